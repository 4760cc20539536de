import AppCore
import Database
import TandemSDK

/// Erases and exports attachments, read marks, transcripts of calls and the records of inbound messages.
struct MessagingData: PersonalData {
    let attachments: Attachments

    func conversations(after cursor: String, limit: Int) -> SQL {
        """
        (SELECT DISTINCT conversation FROM conversation_files WHERE conversation > \(cursor) ORDER BY 1 LIMIT \(limit))
        UNION (SELECT DISTINCT conversation FROM inbound_messages WHERE conversation > \(cursor)
            ORDER BY 1 LIMIT \(limit))
        UNION (SELECT DISTINCT conversation FROM spoken_messages WHERE conversation > \(cursor)
            ORDER BY 1 LIMIT \(limit))
        UNION (SELECT conversation FROM read_marks WHERE conversation > \(cursor) ORDER BY 1 LIMIT \(limit))
        ORDER BY 1 LIMIT \(limit)
        """
    }

    func erase(_ conversations: [String], in transaction: Transaction) async throws {
        let unlinked = try await transaction.query(
            "DELETE FROM conversation_files WHERE conversation = ANY(\(conversations)) RETURNING file")
        try await attachments.deleteUnused(ids: unlinked.map { try $0.get("file") }, in: transaction)
        try await transaction.query("DELETE FROM inbound_messages WHERE conversation = ANY(\(conversations))")
        try await transaction.query("DELETE FROM spoken_messages WHERE conversation = ANY(\(conversations))")
        try await transaction.query("DELETE FROM read_marks WHERE conversation = ANY(\(conversations))")
    }

    func redact(_ redactions: [Redaction], of conversation: String, in transaction: Transaction) async throws {
        try await SpokenMessages(attachments.services).redact(redactions, of: conversation, in: transaction)
        guard let first = redactions.compactMap(\.message).min() else { return }
        let messages = try await attachments.services.cluster.client(forChannel: "redaction")
            .ifPresent { try await $0.messages(in: conversation, after: first - 1, limit: .max) }
        let files = (messages ?? []).flatMap(\.attachments).filter { $0.redacted == true }
        try await attachments.remove(files.compactMap(Attachments.fileID), from: conversation, in: transaction)
    }

    func export(_ conversations: [String], limit: Int) -> KeyValuePairs<String, SQL> {
        [
            "files": """
            SELECT json_build_object(
                'conversation', conversation, 'name', name, 'contentType', content_type, 'size', size, 'time',
                created_at,
                'url', format('/api/v1/conversations/%s/files/%s', conversation, id)) AS item
            FROM files JOIN conversation_files ON file = id WHERE conversation = ANY(\(conversations))
            ORDER BY created_at LIMIT \(limit)
            """,
            "inboundMessages": """
            SELECT json_build_object('conversation', conversation, 'number', number, 'channel', channel, 'externalId',
                outside_id) AS item
            FROM inbound_messages WHERE conversation = ANY(\(conversations)) ORDER BY conversation, number
                LIMIT \(limit)
            """,
            "spokenMessages": """
            SELECT to_json(spoken_messages) AS item FROM spoken_messages WHERE conversation = ANY(\(conversations))
            ORDER BY conversation, number LIMIT \(limit)
            """,
            "readMarks": """
            SELECT to_json(read_marks) AS item FROM read_marks WHERE conversation = ANY(\(conversations))
            ORDER BY conversation LIMIT \(limit)
            """,
        ]
    }
}
