import AppCore
import Database
import TandemSDK

/// Erases and exports internal notes and shares.
struct DesktopData: PersonalData {
    func conversations(after cursor: String, limit: Int) -> SQL {
        """
        (SELECT DISTINCT conversation FROM notes WHERE conversation > \(cursor) ORDER BY 1 LIMIT \(limit))
        UNION (SELECT DISTINCT conversation FROM conversation_shares WHERE conversation > \(cursor) ORDER BY 1
            LIMIT \(limit))
        ORDER BY 1 LIMIT \(limit)
        """
    }

    func erase(_ conversations: [String], in transaction: Transaction) async throws {
        try await transaction.query("DELETE FROM notes WHERE conversation = ANY(\(conversations))")
        try await transaction.query("DELETE FROM conversation_shares WHERE conversation = ANY(\(conversations))")
    }

    func redact(_ redactions: [Redaction], of conversation: String, in transaction: Transaction) async throws {
        try await transaction.query(
            """
            UPDATE notes SET text = \(Redaction.placeholder), mentions = NULL
            WHERE conversation = \(conversation) AND id::text = ANY(\(redactions.records(of: "note")))
            """)
    }

    func export(_ conversations: [String], limit: Int) -> KeyValuePairs<String, SQL> {
        [
            "notes": """
            SELECT json_build_object('conversation', conversation, 'kind', kind, 'author', author, 'text', text, 'time',
                time) AS item
            FROM notes WHERE conversation = ANY(\(conversations)) ORDER BY id LIMIT \(limit)
            """,
            "conversationShares": """
            SELECT json_build_object('conversation', conversation, 'user', user_id, 'sharedBy', shared_by, 'time', time)
                AS item
            FROM conversation_shares WHERE conversation = ANY(\(conversations)) ORDER BY time LIMIT \(limit)
            """,
        ]
    }
}
