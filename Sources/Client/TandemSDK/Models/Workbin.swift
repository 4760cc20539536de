/// A place where work items stay without being routed.
public struct Workbin: Decodable, Sendable {
    public struct Owner: Decodable, Sendable {
        /// `general`, `agent`, `group` or `supervisor`.
        public let kind: String
        public let id: String?
    }

    public let id: String
    public let name: String
    public let division: String?
    public let owner: Owner?
}
