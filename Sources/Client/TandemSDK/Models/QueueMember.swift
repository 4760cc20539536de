/// An agent's membership of a queue. A setting that is nil has its default.
public struct QueueMember: Codable, Sendable {
    public var agent: String
    public var ring: Int?
    public var queueOrder: Int?
    public var delaySeconds: Double?

    public init(agent: String) { self.agent = agent }
}

/// A queue of which an agent is a member.
public struct AgentQueue: Decodable, Sendable {
    public let id: String
    public let name: String
    public let mediaTypes: [MediaType]
    public let waiting: Int
}
