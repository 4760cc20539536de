/// The configuration of a number or address that customers contact.
public struct ServiceLine: Decodable, Sendable {
    public struct Menu: Decodable, Sendable {
        public let options: [MenuOption]
    }

    public struct MenuOption: Decodable, Sendable {
        public let digit: Int
        public let name: String
        public let queue: String?
        public let menu: Menu?
    }

    public let id: String
    public let name: String
    public let division: String?
    public let addresses: [String]?
    public let queue: String
    public let skills: [SkillRequest]?
    public let language: String?
    public let schedule: String?
    public let menu: Menu?
}
