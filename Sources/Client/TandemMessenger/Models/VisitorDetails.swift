/// Unverified details for the agent. They are sent when a session starts.
public struct VisitorDetails: Codable, Equatable, Sendable {
    /// The id of a topic. Required if the deployment has several.
    public var topic: String?
    public var name: String?
    public var email: String?
    public var attributes: [String: String]
    /// Whether the app invites a message while nobody is on queue. Such a chat keeps waiting after the app has left.
    public var leavesMessage: Bool?

    public init(
        topic: String? = nil, name: String? = nil, email: String? = nil, attributes: [String: String] = [:],
        leavesMessage: Bool? = nil
    ) {
        self.topic = topic
        self.name = name
        self.email = email
        self.attributes = attributes
        self.leavesMessage = leavesMessage
    }
}
