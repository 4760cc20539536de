/// The public settings of a deployment.
public struct ChatSettings: Decodable, Equatable, Sendable {
    public struct Topic: Decodable, Equatable, Identifiable, Sendable {
        public let id: String
        public let label: String
        /// True while nobody is on queue to answer it.
        public let unstaffed: Bool?
    }

    /// `chat` or `messaging`.
    public let mode: String
    public let title: String
    public let welcomeMessage: String
    /// As `#2f5bea`.
    public let color: String
    public let topics: [Topic]
    public let open: Bool
    public let closedMessage: String
    public let allowFiles: Bool
    public let fileExtensions: [String]
}
