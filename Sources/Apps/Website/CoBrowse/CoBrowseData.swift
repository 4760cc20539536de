import AppCore
import Database

/// Erases and exports the sessions of conversations.
struct CoBrowseData: PersonalData {
    func conversations(after cursor: String, limit: Int) -> SQL {
        "SELECT DISTINCT conversation FROM cobrowse_sessions WHERE conversation > \(cursor) ORDER BY 1 LIMIT \(limit)"
    }

    func erase(_ conversations: [String], in transaction: Transaction) async throws {
        let ids: [String] = try await transaction.query(
            "DELETE FROM cobrowse_sessions WHERE conversation = ANY(\(conversations)) RETURNING id"
        ).map { try $0.get("id") }
        guard !ids.isEmpty else { return }
        try await transaction.query("DELETE FROM cobrowse_messages WHERE session = ANY(\(ids))")
    }

    func export(_ conversations: [String], limit: Int) -> KeyValuePairs<String, SQL> {
        [
            "coBrowseSessions": """
            SELECT json_build_object(
                'conversation', conversation, 'requestedAt', began, 'startedAt', started, 'endedAt', ended,
                'endReason', reason, 'usedControl', used_control) AS item
            FROM cobrowse_sessions WHERE conversation = ANY(\(conversations)) ORDER BY began LIMIT \(limit)
            """
        ]
    }
}
