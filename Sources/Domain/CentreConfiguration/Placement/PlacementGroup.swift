public import Primitives

/// The queues and agents that were created in one division and share a shard. The counts leave out deleted ones.
public struct PlacementGroup: Sendable, Equatable {
    /// The most queues in a group. The limit for agents is a setting of the node.
    public static let queueLimit = 250

    public let shard: ShardID
    public internal(set) var queues = 0
    public internal(set) var agents = 0
}
