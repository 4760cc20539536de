import AppCore
import Database

/// Erases and exports the labels of conversations.
struct LabelData: PersonalData {
    func conversations(after cursor: String, limit: Int) -> SQL {
        "SELECT DISTINCT conversation FROM conversation_labels WHERE conversation > \(cursor) ORDER BY 1 LIMIT \(limit)"
    }

    func erase(_ conversations: [String], in transaction: Transaction) async throws {
        try await transaction.query("DELETE FROM conversation_labels WHERE conversation = ANY(\(conversations))")
    }

    func export(_ conversations: [String], limit: Int) -> KeyValuePairs<String, SQL> {
        [
            "labels": """
            SELECT json_build_object('conversation', conversation, 'label', \(raw: LabelReports.name), 'time', time)
                AS item
            FROM conversation_labels WHERE conversation = ANY(\(conversations)) ORDER BY time LIMIT \(limit)
            """
        ]
    }
}
