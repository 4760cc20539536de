/// The queues and agents that a conversation can be transferred to.
public struct TransferTargets: Decodable, Sendable {
    public struct Queue: Decodable, Sendable {
        public let id: String
        public let name: String
        public let waiting: Int
    }

    public struct Agent: Decodable, Sendable {
        public let id: String
        public let name: String
        public let presence: Presence
        public let routingStatus: RoutingStatus
        public let canConsult: Bool
    }

    public let queues: [Queue]
    public let agents: [Agent]
    /// Whether the limit left some out.
    public let more: Bool
}
