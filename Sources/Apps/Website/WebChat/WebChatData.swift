import AppCore
import Database
import MessageStore

/// Erases and exports visitors' sessions, with their timers and unsent uploads.
struct WebChatData: PersonalData {
    let services: Services

    func conversations(after cursor: String, limit: Int) -> SQL {
        "SELECT DISTINCT conversation FROM web_conversations WHERE conversation > \(cursor) ORDER BY 1 LIMIT \(limit)"
    }

    /// One erased conversation ends the whole session, because the visitor's details belong to all of its
    /// conversations.
    func erase(_ conversations: [String], in transaction: Transaction) async throws {
        let sessions = try await sessions(of: conversations, in: transaction)
        try await Attachments(services).deleteUnused(owners: sessions.map(VisitorSession.fileOwner), in: transaction)
        for session in sessions { try await VisitorSessions(services).delete(session, in: transaction) }
        for kind in [VisitorSessions.expiryKind, ChatTimeoutJob.name] {
            try await services.jobs.delete(kind, keys: sessions, in: transaction)
        }
    }

    /// Keeps the session, which may still be in use and expires by itself.
    func expire(_ conversations: [String], in transaction: Transaction) {}

    func export(_ conversations: [String], limit: Int) async throws -> KeyValuePairs<String, SQL> {
        let sessions = try await sessions(of: conversations, in: services.database)
        return [
            "webSessions": """
            SELECT json_build_object('deployment', deployment, 'visitor', visitor, 'seenAt', seen_at) AS item
            FROM web_sessions WHERE id = ANY(\(sessions)) ORDER BY seen_at LIMIT \(limit)
            """,
            "unsentUploads": Attachments.exportUnused(owners: sessions.map(VisitorSession.fileOwner), limit: limit),
        ]
    }

    private func sessions(of conversations: [String], in database: some SQLExecutor) async throws -> [String] {
        try await database.query(
            "SELECT DISTINCT session FROM web_conversations WHERE conversation = ANY(\(conversations)) ORDER BY 1"
        ).map { try $0.get("session") }
    }
}
