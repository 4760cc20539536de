public import Primitives

extension ClusterNode {
    /// An entity as this node's own replica has it: without a word to anybody, and some milliseconds old; older where the replica
    /// has yet to catch up. For what helps a decision and needs no proof.
    /// - Returns: nil where this node keeps no replica, or that one knows nothing of the entity.
    public func replica<E: Entity>(of entity: EntityID, as type: E.Type = E.self) async -> E? {
        guard let shard = shard(settings.map.shard(of: entity)) else { return nil }
        return await withCheckedContinuation { continuation in
            shard.enter { continuation.resume(returning: $0.committed(entity) as? E) }
        }
    }
}
