import AppCore
import Database

/// Erases and exports sessions. An erased session still counts, with its intents but without texts and slots.
struct SessionData: PersonalData {
    func conversations(after cursor: String, limit: Int) -> SQL {
        "SELECT DISTINCT conversation FROM bot_sessions WHERE conversation > \(cursor) ORDER BY 1 LIMIT \(limit)"
    }

    func erase(_ conversations: [String], in transaction: Transaction) async throws {
        let sessions = try await transaction.query(
            """
            UPDATE bot_sessions SET conversation = NULL, summary = NULL, ending = coalesce(ending, 'abandoned'),
                tasks = (SELECT coalesce(json_agg(task::jsonb || '{"slots": {}}'), '[]')
                FROM json_array_elements(tasks) task)
            WHERE conversation = ANY(\(conversations)) RETURNING id
            """)
        let ids: [String] = try sessions.map { try $0.get("id") }
        try await transaction.query("UPDATE bot_turns SET unmatched = NULL WHERE session = ANY(\(ids)::bigint[])")
    }

    func export(_ conversations: [String], limit: Int) -> KeyValuePairs<String, SQL> {
        [
            "botSessions": """
            SELECT json_build_object('conversation', conversation, 'bot', bot, 'startedAt', started_at, 'tasks', tasks,
                'summary', summary) AS item
            FROM bot_sessions WHERE conversation = ANY(\(conversations)) ORDER BY id LIMIT \(limit)
            """
        ]
    }
}
