internal import Primitives

/// The indexes of one replica. They derive from its committed entities and are in no log or snapshot.
struct ShardIndexes {
    var byKind: [EntityKind: EntityIndex] = [:]
    /// Entities that changed since the last refresh, with the terms that they are still listed under.
    var stale: [EntityID: [IndexTerm]] = [:]

    mutating func update(_ id: EntityID, from old: [IndexTerm], to new: [IndexTerm]) {
        if old != new { byKind[id.kind, default: EntityIndex()].update(id.key, from: old, to: new) }
    }
}

/// Lists of a shard's entities. A commit only marks its entities, so a burst of changes costs one index update.
extension ShardCore {
    /// Replies with the first keys of a kind after `after`. A request without a query scans all entities.
    func list(_ kind: EntityKind, after: String, _ request: KeyList.Request, slot: ReplySlot) {
        guard isLeading else { return refuse(slot, .notExecuted(.notHere)) }
        let list: KeyList
        if request.query.clauses.isEmpty {
            list = KeyList.select(from: cells.keys, kind: kind, after: after, limit: request.limit)
        } else {
            refreshIndexes()
            let keys = indexes.byKind[kind]?.keys(matching: request.query, after: after, limit: request.limit)
            list = KeyList(keys: keys ?? [])
        }
        answer(.reply(slot, .success(.typed(list))))
    }

    /// Call before the committed state of an entity changes.
    func markIndexStale(_ id: EntityID) {
        guard indexes.stale[id] == nil else { return }
        indexes.stale[id] = indexTerms(of: id)
    }

    func refreshIndexes() {
        for (id, old) in exchange(&indexes.stale, with: [:]) { indexes.update(id, from: old, to: indexTerms(of: id)) }
    }

    /// Compares the indexes with ones built from scratch, for invariant checks.
    func hasCorrectIndexes() -> Bool {
        refreshIndexes()
        var rebuilt = ShardIndexes()
        for id in cells.keys { rebuilt.update(id, from: [], to: indexTerms(of: id)) }
        return indexes.byKind.filter { $0.value != EntityIndex() } == rebuilt.byKind
    }

    private func indexTerms(of id: EntityID) -> [IndexTerm] { committed(id)?.indexTerms ?? [] }
}
