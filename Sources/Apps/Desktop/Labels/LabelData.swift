import AppCore
import Database

/// Erases and exports the labels of conversations. The reports retain them, as they do wrap-up codes.
struct LabelData: PersonalData {
    func conversations(after cursor: String, limit: Int) -> SQL {
        "SELECT DISTINCT conversation FROM conversation_labels WHERE conversation > \(cursor) ORDER BY 1 LIMIT \(limit)"
    }

    func erase(_ conversations: [String], in transaction: Transaction) async throws {
        try await LabelReports.retained.add(
            deleting: """
                DELETE FROM conversation_labels WHERE conversation = ANY(\(conversations))
                RETURNING conversation, label, time
                """, in: transaction)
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
