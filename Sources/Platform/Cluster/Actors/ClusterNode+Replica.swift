public import Primitives

extension ClusterNode {
    /// Reads an entity from this node's own replica, without contacting another node. The state is a few milliseconds
    /// old, or older if the replica lags. Use it only as a hint, where correctness does not depend on it.
    /// - Returns: nil if this node has no replica, or the entity is unknown or evicted.
    public func replica<E: Entity>(of entity: EntityID, as type: E.Type = E.self) async -> E? {
        guard let shard = knownShard(of: entity).flatMap(shard) else { return nil }
        return await withCheckedContinuation { continuation in
            shard.enter { continuation.resume(returning: $0.committed(entity) as? E) }
        }
    }

    /// Reads many entities like ``replica(of:as:)``, but waits for each shard's loop only once.
    public func replicas<E: Entity>(of entities: [EntityID], as type: E.Type) async -> [EntityID: E] {
        var found: [EntityID: E] = [:]
        for (number, ids) in Dictionary(grouping: entities, by: { knownShard(of: $0) }) {
            guard let shard = number.flatMap(shard) else { continue }
            let states: [E?] = await withCheckedContinuation { continuation in
                shard.enter { core in continuation.resume(returning: ids.map { core.committed($0) as? E }) }
            }
            for (id, state) in zip(ids, states) { found[id] = state }
        }
        return found
    }

    /// Whether this node's own replica has an entity, in memory or on disk.
    public func replicaHas(_ entity: EntityID) async -> Bool {
        guard let shard = knownShard(of: entity).flatMap(shard) else { return false }
        return await withCheckedContinuation { continuation in
            shard.enter {
                continuation.resume(returning: $0.history.stubs[entity] != nil || $0.committed(entity) != nil)
            }
        }
    }
}
