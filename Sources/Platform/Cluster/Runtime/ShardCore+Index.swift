internal import Primitives

/// Lists of a shard's entities. A commit only marks its entities, so a burst of changes costs one index update.
extension ShardCore {
    /// Replies with the first keys of a kind after `after`. A request without a query scans all resident entities.
    func list(_ kind: EntityKind, after: String, _ request: KeyList.Request, slot: ReplySlot) {
        guard isLeading else { return refuse(slot, .notExecuted(.notHere)) }
        let (query, limit) = (request.query, request.limit)
        if let rows = request.rows {
            let page =
                rows.order == .byRecency ? newest(kind, query, rows, limit: limit) : list(query, rows, limit: limit)
            return answer(.reply(slot, .success(.typed(page))))
        }
        var keys = residentKeys(of: kind, matching: query, after: after, limit: limit)
        keys += state.history.stubs.entities(matching: query, after: EntityID(kind, after), limit: limit).map(\.key)
        answer(.reply(slot, .success(.typed(KeyList(keys: Array(keys.sorted().prefix(limit)))))))
    }

    /// Returns at least the first `limit` matches among the entities in memory, in any order.
    func residentKeys(of kind: EntityKind, matching query: IndexQuery, after: String, limit: Int) -> [String] {
        guard !query.clauses.isEmpty else {
            let packed = kind == .keys ? packedKeys.keys(after: after, limit: limit) : []
            return packed + KeyList.select(from: cells.keys, kind: kind, after: after, limit: limit).keys
        }
        refreshIndexes()
        let keys = indexes.byKind[kind]?.keys(matching: query, after: after, limit: limit) ?? []
        var (terms, rows) = (query, RowQuery())
        terms.require(.kind(kind))
        rows.after = IndexRow(value: 0, key: after)
        return keys + indexes.rows.list(matching: terms, rows, limit: limit).rows.map(\.key)
    }

    private func list(_ terms: IndexQuery, _ query: RowQuery, limit: Int) -> RowList {
        refreshIndexes()
        var list = indexes.rows.list(matching: terms, query, limit: limit)
        if limit > 0 { state.history.stubs.addRows(matching: terms, query, to: &list.rows, limit: limit) }
        return list
    }

    /// Ranks the matches in the index alone. An evicted entity has only the second of its creation.
    private func newest(_ kind: EntityKind, _ terms: IndexQuery, _ query: RowQuery, limit: Int) -> RowList {
        var rows = state.history.stubs.recencies(of: kind, matching: terms, limit: RowList.rankedLimit)
        for key in residentKeys(of: kind, matching: terms, after: "", limit: RowList.rankedLimit) {
            if let value = indexes.recencies[EntityID(kind, key)] { rows.append(IndexRow(value: value, key: key)) }
        }
        var list = RowList(total: UInt32(rows.count))
        for row in rows where limit > 0 && query.isAfterCursor(row) {
            query.order.insert(row, into: &list.rows, limit: limit)
        }
        return list
    }

    /// Call before the committed state of an entity changes.
    func markIndexStale(_ id: EntityID) {
        guard indexes.stale[id] == nil else { return }
        let listing = ShardIndexes.Listing(committed(id))
        indexes.stale[id] = listing
        if !listing.values.isEmpty || cells[id]?.kind.hasPacedTimers == true { indexes.staleRows.append(id) }
    }

    /// Updates changed rows with each record. Timers change thousands a second, which the next list should not pay for.
    func refreshRows() {
        while let id = indexes.staleRows.popLast() {
            guard let old = indexes.stale.removeValue(forKey: id) else { continue }
            indexes.update(id, from: old, to: .init(committed(id)))
        }
    }

    func refreshIndexes() {
        for (id, old) in exchange(&indexes.stale, with: [:]) { indexes.update(id, from: old, to: .init(committed(id))) }
    }

    /// Compares the indexes with ones built from scratch, for invariant checks.
    func hasCorrectIndexes() -> Bool {
        refreshIndexes()
        var rebuilt = ShardIndexes()
        for id in cells.keys { rebuilt.update(id, from: .init(nil), to: .init(committed(id))) }
        return indexes.byKind.filter { $0.value != EntityIndex() } == rebuilt.byKind
            && indexes.rows.hasSameContent(as: rebuilt.rows) && indexes.recencies == rebuilt.recencies
    }
}
