/// The shards of the queues and agents that one node knows, and the inputs for placing new ones.
///
/// An entity's shard never changes. A directory can therefore lack an entry, but has no outdated one
/// (docs/decisions/0078-placement-groups.md).
public struct EntityDirectory: Sendable {
    /// A change to a copy duplicates only one bucket.
    private static let bucketCount: UInt32 = 256

    private var buckets: [ShardID: [EntityID: ShardID]] = [:]
    /// Whether the node has read the whole configuration since it started.
    public var isLoaded = false
    /// The most agents in a placement group; 0 if new entities are placed by hash.
    public var groupAgents = 0
    /// The preferred leader of each shard, by shard number.
    public var leaders: [NodeID?] = []

    public init() {}

    public subscript(entity: EntityID) -> ShardID? {
        get { buckets.isEmpty ? nil : buckets[entity.shard(of: Self.bucketCount)]?[entity] }
        set { buckets[entity.shard(of: Self.bucketCount), default: [:]][entity] = newValue }
    }
}

extension EntityKind {
    /// Whether an ``EntityDirectory`` gives the shard. Such a kind must not use the archive or be a
    /// ``Lifetime/dependencies`` entry, because both go by hash.
    public var isPlaceable: Bool { self == .queue || self == .agent }
}

extension DecisionContext {
    /// Returns an entity's shard, or that of its hash if the directory lacks it.
    public func shard(of entity: EntityID) -> ShardID { directory[entity] ?? entity.shard(of: shardCount) }
}
