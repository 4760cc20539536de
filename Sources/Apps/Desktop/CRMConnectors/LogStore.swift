import Alerts
import AppCore
import Database
import Foundation
import TandemSDK

/// Stores the entries of the log, and schedules their delivery.
struct LogStore: PersonalData {
    let services: Services

    func add(connector: String, in transaction: Transaction) async throws {
        try await transaction.query(
            "INSERT INTO crm_connectors VALUES (\(connector), \(services.now)) ON CONFLICT DO NOTHING")
    }

    func remove(connector: String, in transaction: Transaction) async throws {
        try await transaction.query("DELETE FROM crm_connectors WHERE id = \(connector)")
        try await AlertInbox(services).reconcile([], under: Self.alertKey(connector, ""), in: transaction)
    }

    /// Returns the time at which the oldest connector was created.
    func start(in database: Database) async throws -> Date? {
        try await database.query("SELECT min(since) AS since FROM crm_connectors").first?.optional("since")
    }

    /// Adds an entry, or has an existing one compared with the conversation again. It skips a part that ended before the
    /// connector was created.
    func queue(_ segment: Segment, of conversation: String, for connector: String) async throws {
        try await services.database.transaction { transaction in
            try await ErasedConversations.refuse(conversation, in: transaction)
            let rows = try await transaction.query(
                """
                INSERT INTO crm_entries (connector, conversation, segment, agent, ended_at)
                SELECT id, \(conversation), \(segment.id), \(segment.agent), \(segment.endedAt)::timestamptz
                FROM crm_connectors WHERE id = \(connector) AND since <= \(segment.endedAt)::timestamptz
                ON CONFLICT (conversation, segment, connector) DO UPDATE SET agent = excluded.agent RETURNING id
                """)
            try await schedule(rows, in: transaction)
        }
    }

    func retry(connector: String, in transaction: Transaction) async throws {
        let rows = try await transaction.query(
            """
            UPDATE crm_entries SET state = 'pending', attempts = 0
            WHERE connector = \(connector) AND state IN ('pending', 'failed') RETURNING id
            """)
        try await schedule(rows, in: transaction)
    }

    private func schedule(_ rows: [Row], in transaction: Transaction) async throws {
        guard !rows.isEmpty else { return }
        let keys: [String] = try rows.map { try $0.get("id") }
        try await services.jobs.schedule(LogDelivery.jobName, keys: keys, at: services.now, in: transaction)
    }

    func read(_ id: String) async throws -> CRMEntry? {
        try await services.database.query("SELECT * FROM crm_entries WHERE id = \(id)").first?.decode()
    }

    func page(
        of connector: String, in state: String?, before cursor: Int, limit: Int
    ) async throws -> ItemList<CRMEntry> {
        let selected: SQL = state.map { "state = \($0)" } ?? "true"
        let rows = try await services.database.query(
            """
            SELECT * FROM crm_entries WHERE connector = \(connector) AND \(sql: selected) AND id < \(cursor)
            ORDER BY id DESC LIMIT \(limit + 1)
            """)
        return try ItemList(rows: rows, limit: limit, services)
    }

    func delete(_ entry: CRMEntry) async throws {
        try await services.database.query("DELETE FROM crm_entries WHERE id = \(entry.id)")
        try await resolveAlerts(of: entry.connector)
    }

    /// Commits the time before which the entry must not be created again. Returns false if it has been erased.
    @discardableResult func hold(_ entry: CRMEntry, until time: Date?) async throws -> Bool {
        try await services.database.transaction { transaction in
            try await !transaction.query(
                "UPDATE crm_entries SET create_after = \(time) WHERE id = \(entry.id) RETURNING id"
            ).isEmpty
        }
    }

    func markLogged(_ entry: CRMEntry, version: String, record: String?) async throws {
        try await services.database.query(
            """
            UPDATE crm_entries SET state = 'logged', attempts = 0, failure = NULL, create_after = NULL,
                version = \(version), record = \(record), logged_at = \(services.now)
            WHERE id = \(entry.id)
            """)
        try await resolveAlerts(of: entry.connector)
    }

    func markFailure(_ entry: CRMEntry, _ state: CRMEntry.State, cause: String) async throws {
        try await services.database.query(
            """
            UPDATE crm_entries SET state = \(state.rawValue), attempts = attempts + 1, failure = \(cause)
            WHERE id = \(entry.id)
            """)
    }

    /// The alert ends when no entry in this state has a failure.
    static func alertKey(_ connector: String, _ state: String) -> String { "crmConnectors/\(connector)/\(state)" }

    private func resolveAlerts(of connector: String) async throws {
        for state in [CRMEntry.State.pending.rawValue, CRMEntry.State.failed.rawValue] {
            let remaining = try await services.database.query(
                "SELECT FROM crm_entries WHERE connector = \(connector) AND state = \(state) AND attempts > 0 LIMIT 1")
            guard remaining.isEmpty else { continue }
            try await AlertInbox(services).resolve(Self.alertKey(connector, state), in: services.database)
        }
    }

    func conversations(after cursor: String, limit: Int) -> SQL {
        "SELECT DISTINCT conversation FROM crm_entries WHERE conversation > \(cursor) ORDER BY 1 LIMIT \(limit)"
    }

    func erase(_ conversations: [String], in transaction: Transaction) async throws {
        try await transaction.query("DELETE FROM crm_entries WHERE conversation = ANY(\(conversations))")
    }

    func export(_ conversations: [String], limit: Int) -> KeyValuePairs<String, SQL> {
        [
            "crmEntries": """
            SELECT json_build_object('conversation', conversation, 'connector', connector, 'state', state, 'record',
                record, 'loggedAt', logged_at) AS item
            FROM crm_entries WHERE conversation = ANY(\(conversations)) ORDER BY id LIMIT \(limit)
            """
        ]
    }
}
