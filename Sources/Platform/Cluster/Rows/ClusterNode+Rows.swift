internal import Primitives

extension ClusterNode {
    /// Asks each shard for a little more than its share of the page, and again for a whole page if that was too few.
    func rows(
        matching terms: IndexQuery, _ query: RowQuery, limit: Int, through port: any CallPort
    ) async throws -> RowList {
        let shards = settings.map.shards
        let share = min(limit, 2 * limit / shards.count + 6)
        var lists = try await rows(matching: terms, query, limit: share, of: shards, through: port)
        let merged = RowList(merging: lists, order: query.order, limit: limit)
        let short = lists.indices.filter { index in
            guard share < limit, lists[index].rows.count == share else { return false }
            return merged.rows.count < limit
                || query.order.precedes(lists[index].rows[share - 1], merged.rows[limit - 1])
        }
        guard !short.isEmpty else { return merged }
        let whole = try await rows(matching: terms, query, limit: limit, of: short.map { shards[$0] }, through: port)
        for (index, list) in zip(short, whole) { lists[index] = list }
        return RowList(merging: lists, order: query.order, limit: limit)
    }

    func newest(
        of kinds: [EntityKind], matching terms: IndexQuery, after: IndexRow?, limit: Int, through port: any CallPort
    ) async throws -> RowList {
        var query = RowQuery()
        query.order = .byRecency
        query.after = after
        let request = KeyList.Request(limit: limit, query: terms, rows: query)
        var replies: [RowList] = []
        for kind in kinds {
            replies += try await lists(of: kind, after: "", request, on: settings.map.shards, through: port)
        }
        return RowList(merging: replies, order: query.order, limit: request.limit)
    }

    private func rows(
        matching terms: IndexQuery, _ query: RowQuery, limit: Int, of shards: [ShardID], through port: any CallPort
    ) async throws -> [RowList] {
        let request = KeyList.Request(limit: limit, query: terms, rows: query)
        // A row query covers all kinds, so the kind in its frame has no meaning.
        return try await lists(of: .echo, after: "", request, on: shards, through: port)
    }
}
