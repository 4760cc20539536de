/// The display names of what a conversation refers to, by id.
public struct ConversationNames: Decodable, Sendable {
    public let agents: [String: String]
    public let queues: [String: String]
    public let skills: [String: String]
    public let wrapUpCodes: [String: String]
}
