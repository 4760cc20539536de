internal import Primitives

extension ShardCore {
    /// Bounds the revised replies of one entity. Further ones are dropped, as they are from a full cache.
    private static let revisedBytes = 8 << 20

    /// Makes the record drop the entity's cached replies, and cache the revised ones in their place.
    func eraseCachedReplies(of entity: EntityID, in record: inout ShardRecord) {
        let owner = RequestTable.owner(entity)
        record.forgotten.append(owner)
        guard let revise = active(entity)?.replyRevision else { return }
        var replies = state.requests.replies(of: owner, shardCount: settings.map.shardCount)
        for uncommitted in pending {
            if uncommitted.record.forgotten.contains(owner) { replies = [] }
            replies += uncommitted.record.kept.filter { $0.owner == owner }
        }
        var remaining = Self.revisedBytes
        for var cached in replies {
            guard let reply = revise(cached.reply), reply.count <= remaining else { continue }
            remaining -= reply.count + cached.key.scope.utf8.count
            cached.reply = reply
            record.kept.append(cached)
        }
    }
}
