import Database
import Synchronization

/// The consumers' stored state. One query reads it for all of them.
final class FeedPositions: Sendable {
    struct Entry {
        let position: String?
        /// The OID of the position's table, or 0 without a position. A restore replaces the table.
        let table: Int
        let deferred: Int
        /// Whether any instance holds the consumer's lock.
        let isLocked: Bool
        /// The start of the query.
        let readAt: ContinuousClock.Instant
    }

    static let schema = "CREATE TABLE feed_positions (consumer text PRIMARY KEY, position text NOT NULL)"
    static let lockPrefix = "feed "

    private let consumers: [String]
    private let database: Database
    private let entries = Mutex<[String: Entry]>([:])
    private let loading = SharedWork<Int, Void>()

    init(of consumers: [String], in database: Database) {
        self.consumers = consumers
        self.database = database
    }

    /// Waits for the query in progress, and at most one more.
    func entry(of consumer: String, readAfter time: ContinuousClock.Instant) async throws -> Entry {
        while true {
            if let entry = entries.withLock({ $0[consumer] }), entry.readAt >= time { return entry }
            try await loading.value(for: 0) { try await self.load() }
        }
    }

    /// Returns false, and does nothing, unless the position in `table` is still `old`: the lock may have passed to
    /// another instance, or the database may have gone back in time.
    static func move(
        _ consumer: String, from old: String?, to new: String, table: Int, if condition: SQL?,
        in database: some SQLExecutor
    ) async throws -> Bool {
        let first: SQL = "INSERT INTO feed_positions VALUES (\(consumer), \(new)) ON CONFLICT DO NOTHING"
        let later: SQL = """
            UPDATE feed_positions SET position = \(new)
            WHERE consumer = \(consumer) AND position = \(old) AND tableoid::bigint = \(table)
                AND (\(sql: condition ?? "true"))
            """
        // As a query, a move that changes nothing costs no fence. Its caller acknowledges nothing.
        return try await !database.query(
            "WITH moved AS (\(sql: old == nil ? first : later) RETURNING consumer) SELECT FROM moved"
        ).isEmpty
    }

    private func load() async throws {
        let start = ContinuousClock.now
        let rows = try await database.query(
            """
            SELECT name, position, (SELECT count(*) FROM feed_deferred WHERE consumer = name) AS deferred,
                coalesce(feed_positions.tableoid::bigint, 0) AS table_id,
                hashtextextended(\(Self.lockPrefix)::text || name, 0) IN (
                    SELECT (classid::bigint << 32) | objid::bigint FROM pg_locks
                    WHERE locktype = 'advisory' AND objsubid = 1 AND granted
                        AND database = (SELECT oid FROM pg_database WHERE datname = current_database())) AS is_locked
            FROM unnest(\(consumers)::text[]) AS name LEFT JOIN feed_positions ON consumer = name
            """)
        var read: [String: Entry] = [:]
        for row in rows {
            read[try row.get("name")] = try Entry(
                position: row.optional("position"), table: row.get("table_id"), deferred: row.get("deferred"),
                isLocked: row.get("is_locked"), readAt: start)
        }
        entries.withLock { $0 = read }
    }
}
