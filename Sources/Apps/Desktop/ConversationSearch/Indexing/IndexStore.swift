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

    /// Returns the headers of the entries to which new messages can be added. Read them after the items' revisions.
    func headers(of items: [IndexQueue.Item]) async throws -> [String: EntryHeader] {
        let ids = items.filter { !$0.isBacklog }.map(\.conversation)
        guard !ids.isEmpty else { return [:] }
        return try await database.query(
            """
            SELECT conversation, split_part(words, ' ', 1) AS header FROM search_conversations
            WHERE conversation = ANY(\(ids)) AND \(raw: EntryHeader.isPresent) AND NOT has_gap
            """
        ).reduce(into: [:]) { $0[try $1.get("conversation", as: String.self)] = EntryHeader(try $1.get("header")) }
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
    /// An item without an entry or an addition loses the entry that it had.
    func save(_ entries: [IndexEntry], additions: [IndexEntry], for items: [IndexQueue.Item]) async throws {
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
                WHERE conversation IN (TABLE done) AND conversation <> ALL(\((entries + additions).map(\.conversation)))
            ), extended AS (
                UPDATE search_conversations AS old SET sort_key = greatest(old.sort_key, added.sort_key),
                    subject = coalesce(old.subject, added.subject),
                    oldest_message = coalesce(old.oldest_message, added.oldest_message),
                    passages = (old.passages::jsonb || added.passages::jsonb)::json,
                    words = split_part(added.words, '|', 1) || \(raw: Self.passageLines(of: "old"))
                        || \(raw: Self.passageLines(of: "added")),
                    terms = old.terms || ARRAY(SELECT unnest(added.terms) EXCEPT SELECT unnest(old.terms))
                FROM json_populate_recordset(NULL::search_conversations, \(try additions.jsonText())) AS added
                WHERE old.conversation = added.conversation AND old.conversation IN (TABLE done)
                    AND json_array_length(added.passages) > 0)
            INSERT INTO search_conversations
            SELECT * FROM json_populate_recordset(NULL::search_conversations, \(try entries.jsonText()))
            WHERE conversation IN (TABLE done)
            ON CONFLICT (conversation) DO UPDATE SET \(raw: assignments)
            """)
    }

    /// Returns an expression for the words of a row with an ``EntryHeader``, without their first line.
    private static func passageLines(of row: String) -> String {
        "substr(\(row).words, length(split_part(\(row).words, '|', 1)) + 1)"
    }

    /// Change the conversations' rows in the ``IndexQueue`` first.
    func delete(_ conversations: [String]) async throws {
        try await database.query("DELETE FROM search_conversations WHERE conversation = ANY(\(conversations))")
    }
}
