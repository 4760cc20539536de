public import Primitives

/// The queues and agents of one division that were placed on one shard. The counts leave out deleted ones.
public struct PlacementGroup: Sendable, Equatable {
    public let division: String
    public let shard: ShardID
    public internal(set) var queues = 0
    public internal(set) var agents = 0
}
