public import Cluster
public import Primitives
public import Routing

/// Lists conversations over all shards: keys first, then each conversation from its own log.
public struct ConversationDirectory: Sendable {
    /// The view is nil if no replica can read the conversation.
    public typealias Candidate = (key: String, view: ConversationView?)

    private static let batchSize = 500

    private let system: TandemSystem

    public init(system: TandemSystem) { self.system = system }

    /// Returns candidates in the order of their ids; the caller checks that each one matches.
    /// - Returns: fewer than `limit` only at the end of the list.
    public func list(matching query: IndexQuery, limit: Int, after: ConversationID?) async throws -> [ConversationView]
    {
        try await candidates(matching: query, limit: limit, after: after).map { candidate in
            guard let view = candidate.view else { throw CallError.notExecuted(.unreadable) }
            return view
        }
    }

    /// Like ``list(matching:limit:after:)``, but also returns the unreadable conversations instead of failing.
    public func candidates(matching query: IndexQuery, limit: Int, after: ConversationID?) async throws -> [Candidate] {
        var (views, last) = ([Candidate](), after?.key ?? "")
        // Retention can delete a conversation between the listing of its key and the read.
        while views.count < limit {
            let wanted = limit - views.count
            let keys = try await keys(matching: query, after: last, limit: wanted)
            views += try await read(keys)
            guard keys.count == wanted, let key = keys.last else { break }
            last = key
        }
        return views
    }

    /// Returns the first keys of conversations that have a customer: open ones, and then the newest. It reads none.
    /// - Returns: also the number of all matches, which is exact up to ``RowList/rankedLimit``.
    public func newestKeys(matching query: IndexQuery, limit: Int) async throws -> (keys: [String], total: Int) {
        guard system.node.format >= .v26 else { return try await readNewestKeys(matching: query, limit: limit) }
        var rows: [IndexRow] = []
        while true {
            let wanted = min(limit - rows.count, KeyList.limit)
            let list = try await system.newest(
                of: [.conversation, .workItem], matching: query, after: rows.last, limit: wanted)
            rows += list.rows
            if rows.count >= limit || list.rows.count < wanted { return (rows.map(\.key), Int(list.total)) }
        }
    }

    /// Shards of an earlier format list only by key, so every match is read.
    private func readNewestKeys(matching query: IndexQuery, limit: Int) async throws -> (keys: [String], total: Int) {
        var all: [Candidate] = []
        while all.count < RowList.rankedLimit {
            let last = all.last.map { ConversationID($0.key) }
            let batch = try await candidates(matching: query, limit: Self.batchSize, after: last)
            all += batch
            if batch.count < Self.batchSize { break }
        }
        let rows = all.map { key, view in
            IndexRow(value: view.map { RowOrder.recency(created: $0.created, isOpen: $0.ended == nil) } ?? 0, key: key)
        }
        return (rows.sorted(by: RowOrder.byRecency.precedes).prefix(limit).map(\.key), all.count)
    }

    /// Returns the open conversations of a queue that started under a lease. The queue itself knows neither those in
    /// self-service nor those whose first ticket is still in flight.
    func startedLeased(in queue: QueueID, limit: Int) async throws -> [ConversationView] {
        let views = try await list(matching: IndexQuery(.open, .startedLeased, .queue(queue)), limit: limit, after: nil)
        return views.filter { $0.ended == nil && $0.work.lease != nil && $0.work.queue == queue }
    }

    /// Returns the snoozed conversations of a queue, and its work items in a bin or paused. It has no ticket for them.
    func shelved(in queue: QueueID, limit: Int) async throws -> [ConversationView] {
        let views = try await list(matching: IndexQuery(.shelved, .queue(queue)), limit: limit, after: nil)
        return views.filter { $0.ended == nil && $0.work.queue == queue }
    }

    /// The ids of typed work items sort after those of conversations.
    func keys(matching query: IndexQuery, after: String, limit: Int) async throws -> [String] {
        let keys = try await system.keys(of: .conversation, matching: query, after: after, limit: limit)
        guard keys.count < limit, system.node.format >= .v24 else { return keys }
        return try await keys + system.keys(of: .workItem, matching: query, after: after, limit: limit - keys.count)
    }

    func allIDs(matching query: IndexQuery) async throws -> [ConversationID] {
        var all: [String] = []
        while true {
            let page = try await keys(matching: query, after: all.last ?? "", limit: KeyList.limit)
            all += page
            if page.count < KeyList.limit { return all.map { ConversationID($0) } }
        }
    }

    /// Leaves out the conversations that no longer exist.
    public func read(_ keys: [String]) async throws -> [Candidate] {
        var views: [String: Candidate] = [:]
        try await withThrowingTaskGroup(of: Candidate?.self) { group in
            for key in keys {
                group.addTask {
                    do {
                        return try await system.conversation(ConversationID(key)).view().map { (key, $0) }
                    } catch CallError.notExecuted(.unreadable) { return (key, nil) }
                }
            }
            for try await case .some(let candidate) in group { views[candidate.key] = candidate }
        }
        return keys.compactMap { views[$0] }
    }
}
