import AppCore
import Database
import TandemSDK
import TermSearch

/// Queues every conversation of the cluster, a page at a time. It runs beside the feed and survives a restart.
struct IndexScan {
    static let signal = Signal("due", on: "conversation-search")
    private static let lock = "conversation search scan"
    private static let pageSize = 500
    static let isFinished: SQL = "EXISTS (SELECT FROM search_scan WHERE position IS NULL)"
    static let isOutdated = TermFormat.isOutdated(words: "words")

    let services: Services

    func restart(in database: Database) async throws {
        try await database.transaction { transaction in
            try await transaction.lock(Self.lock)
            try await transaction.query("DELETE FROM search_scan")
        }
        services.hub.publish(Self.signal)
    }

    func restartIfOutdated() async throws {
        for condition in [Self.isOutdated, EntryHeader.isMissing] {
            let outdated = try await services.database.query(
                "SELECT FROM search_conversations WHERE \(raw: condition) ORDER BY conversation LIMIT 1")
            if !outdated.isEmpty { return try await restart(in: services.database) }
        }
    }

    /// Returns false if the scan had already finished.
    func advance() async throws -> Bool {
        guard try await services.database.query("SELECT WHERE \(sql: Self.isFinished)").isEmpty else { return false }
        let cluster = services.searchClient
        try await services.database.transaction { transaction in
            try await transaction.lock(Self.lock)
            let scan = try await transaction.query("SELECT position FROM search_scan").first
            let position = try scan?.optional("position", as: String.self)
            if scan != nil, position == nil { return }
            // This fails below version floor 2. Without a feed, the index would be outdated at once.
            if scan == nil { _ = try await cluster.feedPosition() }
            let page = try await cluster.conversations(after: position, limit: Self.pageSize)
            let readable = page.items.filter { $0.mediaTypeValue != .workitem && !$0.isErased }
                .map { (id: $0.id, time: $0.endedAt ?? services.now) }
            try await IndexQueue(services, in: transaction).addBacklog(
                readable + (page.unreadable ?? []).map { (id: $0, time: services.now) },
                covered: (position ?? "", page.nextCursor ?? "~"))
            try await transaction.query("DELETE FROM search_scan")
            try await transaction.query("INSERT INTO search_scan VALUES (\(page.nextCursor))")
        }
        return true
    }
}

extension Services {
    var searchClient: TandemClient { cluster.client(forChannel: "conversation-search") }
}
