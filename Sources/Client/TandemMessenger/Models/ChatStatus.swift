/// The progress of the session's newest conversation.
public struct ChatStatus: Decodable, Equatable, Sendable {
    /// `new`, `selfService`, `waiting`, `connected`, `held` or `ended`.
    public let state: String
    public let conversation: String?
    /// The place in the queue.
    public let position: Int?
    public let waitSeconds: Int?
    /// True while the conversation waits and nobody is on queue to answer it.
    public let unstaffed: Bool?
    public let agentName: String?
    /// `wanted` or `given`, if the deployment asks for a rating.
    public let rating: String?
    /// While a flow runs in the queue or after the agent, offer only the buttons from this message number on.
    public let flowStart: Int?
    let agentRead: Int
    let customerRead: Int
}
