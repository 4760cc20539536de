import AppCore
import Database
import Foundation
import Labels
import MessageStore

/// Reads the sources of the index in PostgreSQL, and writes the table `search_conversations`.
struct IndexStore {
    /// Empties the entries with expired messages, and has them indexed again without those. The cluster deletes whole
    /// files, and so can still return such messages for a while.
    static let expiredMessages = ExpiryRule("search_conversations", heldBy: [.conversation()], batchSize: 200) {
        "oldest_message < \($0)"
    }.deleting { batch in
        let changes: [IndexQueue.Change] = try await batch.transaction.query(
            """
            UPDATE search_conversations SET expired_before = \(batch.cutoff), oldest_message = NULL, subject = NULL,
                passages = '[]', words = '', terms = '{}'
            WHERE \(sql: batch.rows) RETURNING conversation, division
            """
        ).map { .init(try $0.get("conversation"), in: try $0.get("division") as String, dueAt: batch.services.now) }
        try await IndexQueue(batch.services, in: batch.transaction).add(changes)
    }

    let services: Services
    let database: any SQLExecutor

    init(_ services: Services, in transaction: Transaction? = nil) {
        self.services = services
        database = transaction ?? services.database
    }

    /// Adds the labels and the texts of other features, and removes expired messages, with one statement.
    func complete(_ contents: inout [String: IndexEntry.Content]) async throws {
        guard !contents.isEmpty else { return }
        let ids = Array(contents.keys)
        let labels: SQL = """
            SELECT conversation, 'epoch'::timestamptz AS time, label AS text, 'label' AS kind
            FROM (\(sql: ConversationLabels.rows(of: ids))) AS labelled
            """
        let expiries: SQL = """
            SELECT conversation, expired_before, '', 'expiry' FROM search_conversations
            WHERE conversation = ANY(\(ids)) AND expired_before IS NOT NULL
            """
        let texts = services.providers(of: (any ConversationTextSource.Type).self).map { $0.texts(of: ids) }
        for row in try await database.query(([labels, expiries] + texts).joined(" UNION ALL ")) {
            let id: String = try row.get("conversation")
            switch try row.get("kind", as: String.self) {
            case "label": contents[id]?.labels.append(try row.get("text"))
            case "expiry": contents[id]?.removeMessages(before: try row.get("time"))
            default: contents[id]?.texts.append((try row.get("time"), try row.decode()))
            }
        }
    }

    /// Takes the items off the queue and replaces their entries, unless they have changed since they were read.
    /// An item without an entry loses the one that it had.
    func save(_ entries: [IndexEntry], for items: [IndexQueue.Item]) async throws {
        let assignments = """
            sort_key division queue media channel state agents subject customer has_gap is_shortened passages words
            terms oldest_message
            """.split(whereSeparator: \.isWhitespace).map { "\($0) = excluded.\($0)" }.joined(separator: ", ")
        try await database.query(
            """
            WITH done AS (
                DELETE FROM search_queue WHERE conversation IN (
                    SELECT conversation FROM search_queue WHERE conversation = ANY(\(items.map(\.conversation)))
                        AND revision = ANY(\(items.map(\.revision))::uuid[]) FOR UPDATE SKIP LOCKED)
                RETURNING conversation
            ), gone AS (
                DELETE FROM search_conversations
                WHERE conversation IN (TABLE done) AND conversation <> ALL(\(entries.map(\.conversation))))
            INSERT INTO search_conversations
            SELECT * FROM json_populate_recordset(NULL::search_conversations, \(try entries.jsonText()))
            WHERE conversation IN (TABLE done)
            ON CONFLICT (conversation) DO UPDATE SET \(raw: assignments)
            """)
    }

    /// Change the conversations' rows in the ``IndexQueue`` first.
    func delete(_ conversations: [String]) async throws {
        try await database.query("DELETE FROM search_conversations WHERE conversation = ANY(\(conversations))")
    }
}
