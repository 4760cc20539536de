public import Primitives

/// Queries the authority on the shards of queues and agents, for an entity that a node's directory lacks.
public protocol EntityLocator: Sendable {
    /// Completes with the entity's permanent shard, or with nil if it has none yet.
    /// - Parameter pins: whether an entity without a shard gets that of its hash, permanently.
    func locate(
        _ entity: EntityID, pins: Bool, from node: ClusterNode, timeout: TimeSpan,
        complete: @escaping @Sendable (Result<ShardID?, CallError>) -> Void)

    /// Makes a shard permanent for those of the entities that have none yet. Completes with false after a failure.
    func pin(
        _ entities: [EntityID], to shard: ShardID, from node: ClusterNode, complete: @escaping @Sendable (Bool) -> Void)
}
