public import Foundation

/// A list of current activity. The cluster limits its length.
public struct ActivityList<Item: Decodable & Sendable>: Decodable, Sendable {
    public let items: [Item]
    /// More than the number of `items` if some were left out.
    public let total: Int
}

/// What an agent is doing now.
public struct AgentActivity: Decodable, Sendable {
    public let id: String
    public let name: String
    /// Empty if the agent has none, and nil from a node of an earlier release.
    public let division: String?
    public let queues: [String]
    public let presence: Presence
    public let awayReason: String?
    public let routingStatus: RoutingStatus
    public let inHand: [Agent.Assignment]
    /// The media for which the agent has capacity.
    public let freeFor: [MediaType]
}

/// The queues and agents that have changed since an earlier response.
public struct ActivityChanges: Decodable, Sendable {
    public struct ChangedQueue: Decodable, Sendable {
        private enum CodingKeys: CodingKey {
            case members
        }

        public let summary: AgentQueue
        /// Nil if they are the same as before.
        public let members: [String]?

        public init(from decoder: any Decoder) throws {
            summary = try AgentQueue(from: decoder)
            members = try decoder.container(keyedBy: CodingKeys.self).decodeIfPresent([String].self, forKey: .members)
        }
    }

    /// If true, `queues` has all queues, and any agent may have changed.
    public let reset: Bool
    public let queues: [ChangedQueue]
    public let removedQueues: [String]
    /// The agents whose document or status has changed, and those who were deleted.
    public let agents: [String]
    public let configurationVersion: Int
    public let next: String
    public let asOf: Date
}

/// The load of some queues at one time.
public struct QueueActivityList: Decodable, Sendable {
    public let items: [QueueActivity]
    public let asOf: Date
}

/// A queue's current load.
public struct QueueActivity: Decodable, Sendable {
    public let id: String
    public let name: String
    public let division: String
    public let waiting: Int
    public let connected: Int
    public let longestWaitSeconds: Double
    /// False if there were too many open interactions to count them all.
    public let complete: Bool
    public let statistics: StatisticsRow
}
