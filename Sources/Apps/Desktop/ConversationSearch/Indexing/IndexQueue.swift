import AppCore
import Database
import Foundation

/// The table `search_queue`: the conversations whose entries are missing or outdated.
struct IndexQueue {
    struct Change {
        let conversation: String
        let division: String?
        let dueAt: Date

        init(_ conversation: String, in division: String? = nil, dueAt: Date) {
            self.conversation = conversation
            self.division = division
            self.dueAt = dueAt
        }
    }

    /// A row as it was before its conversation was read. Each change gives the row a new revision.
    struct Item: Decodable, Sendable {
        let conversation: String
        let revision: String
        let isBacklog: Bool
    }

    /// Another instance takes a claimed conversation over after this long.
    private static let lease: TimeInterval = 60
    /// The pause after a failure doubles up to ``longestPause``.
    private static let firstPause = 10
    private static let longestPause = 900
    /// PostgreSQL rewrites an entry to add to it, so a change waits its delay again for every this many bytes of words.
    private static let bytesForDelay = 30_000

    let services: Services
    let database: any SQLExecutor

    init(_ services: Services, in database: (any SQLExecutor)? = nil) {
        self.services = services
        self.database = database ?? services.database
    }

    func add(_ changes: [Change]) async throws {
        guard !changes.isEmpty else { return }
        let now = services.now
        try await add(
            """
            SELECT conversation, max(nullif(division, '*')), false,
                min(due_at) + greatest(min(due_at) - \(now)::timestamptz, '0') * coalesce((
                    SELECT octet_length(words) / \(Self.bytesForDelay)::integer FROM search_conversations AS entry
                    WHERE entry.conversation = change.conversation), 0)
            FROM unnest(\(changes.map(\.conversation))::text[], \(changes.map { $0.division ?? "*" })::text[],
                \(changes.map(\.dueAt.sqlText))::timestamptz[]) AS change (conversation, division, due_at)
            GROUP BY 1
            """)
    }

    /// Returns the conversations that it added.
    @discardableResult
    func add(ofCustomers customers: [String]) async throws -> [String] {
        guard !customers.isEmpty else { return [] }
        return try await add(
            """
            SELECT conversation, division, false, \(services.now)::timestamptz FROM search_conversations
            WHERE terms && \(customers.map(SearchTerm.Fact.customer.term))::text[]
            """)
    }

    /// Adds conversations that wait until no change is due. The newest come first, because their times are negated.
    /// - Parameter covered: the range of ids that the conversations were listed from. Other entries in it are checked
    ///   too, because their conversations may have been deleted.
    func addBacklog(_ listed: [(id: String, time: Date)], covered: (after: String, last: String)) async throws {
        try await database.query(
            """
            INSERT INTO search_queue (conversation, is_backlog, due_at)
            SELECT conversation, true, to_timestamp(-extract(epoch FROM max(time))) FROM (
                SELECT * FROM unnest(\(listed.map(\.id))::text[], \(listed.map(\.time.sqlText))::timestamptz[])
                UNION ALL SELECT conversation, 'epoch' FROM search_conversations
                WHERE conversation > \(covered.after) AND conversation <= \(covered.last)
            ) AS listed (conversation, time) GROUP BY 1 ORDER BY 1 ON CONFLICT DO NOTHING
            """)
    }

    func remove(_ conversations: [String]) async throws {
        try await database.query(
            """
            DELETE FROM search_queue WHERE conversation IN (
                SELECT conversation FROM search_queue WHERE conversation = ANY(\(conversations)) ORDER BY 1 FOR UPDATE)
            """)
    }

    func claimDue(limit: Int) async throws -> [Item] {
        let now = services.now
        return try await database.query(
            """
            WITH due AS MATERIALIZED (
                SELECT conversation FROM search_queue WHERE due_at <= \(now)
                ORDER BY is_backlog, due_at LIMIT \(limit) FOR UPDATE SKIP LOCKED)
            UPDATE search_queue SET due_at = \(now + Self.lease) FROM due
            WHERE search_queue.conversation = due.conversation RETURNING due.conversation, revision, is_backlog
            """
        ).decode()
    }

    /// Returns changes that the user could see, whether they are due or not.
    func changes(visibleTo user: Principal, limit: Int) async throws -> [Item] {
        try await database.query(
            """
            SELECT conversation, revision, is_backlog FROM search_queue
            WHERE NOT is_backlog AND failures = 0 AND (division IS NULL OR \(sql: user.isVisible("division")))
            ORDER BY is_backlog, due_at LIMIT \(limit)
            """
        ).decode()
    }

    func postpone(failed conversations: [String]) async throws {
        guard !conversations.isEmpty else { return }
        try await database.query(
            """
            UPDATE search_queue SET failures = failures + 1, due_at = \(services.now)::timestamptz
                + make_interval(secs => least(\(Self.firstPause)::int << least(failures, 10), \(Self.longestPause)))
            WHERE conversation IN (
                SELECT conversation FROM search_queue WHERE conversation = ANY(\(conversations)) FOR UPDATE SKIP LOCKED)
            """)
    }

    /// Locks the rows in the order of their ids, so that concurrent calls cannot deadlock.
    @discardableResult
    private func add(_ rows: SQL) async throws -> [String] {
        try await database.query(
            """
            INSERT INTO search_queue AS old (conversation, division, is_backlog, due_at) \(sql: rows) ORDER BY 1
            ON CONFLICT (conversation) DO UPDATE SET revision = excluded.revision, is_backlog = false,
                division = coalesce(excluded.division, old.division), due_at = least(old.due_at, excluded.due_at)
            RETURNING conversation
            """
        ).map { try $0.get("conversation") }
    }
}
