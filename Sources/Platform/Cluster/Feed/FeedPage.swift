public import Primitives

/// Events of the feed, in log order for each shard, and the position after them.
public struct FeedPage: Sendable {
    public struct Event: Sendable, Equatable {
        public let shard: ShardID
        public let epoch: UInt64
        public let index: UInt64
        /// The event's offset among the retained events of its log record.
        public let number: Int
        public let notice: Notice
    }

    public var events: [Event] = []
    public var next: FeedPosition
    /// The shards that no replica could serve. Their events follow on later pages.
    public var unavailable: Set<ShardID> = []
    /// Whether the page ended at a limit, with more to read.
    public var hasMore = false
}

/// Why the feed cannot continue from a position without a gap.
public enum FeedError: Error, Sendable, Equatable, CustomStringConvertible {
    case expired(ShardID)
    case otherEpoch(ShardID)
    case otherCluster

    public var description: String {
        switch self {
        case .expired(let shard): "The position is too old: later events of shard \(shard) have expired"
        case .otherEpoch(let shard):
            "The position is from another cluster, or from before a restore or forced recovery of shard \(shard)"
        case .otherCluster: "The position is from another cluster"
        }
    }
}
