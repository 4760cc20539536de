import AppCore
import Database
import TandemSDK

/// Erases and exports drafts, and the headings, recipients and reviews of sent mail. They expire with their conversation.
struct MailReplyData: PersonalData {
    let services: Services

    func conversations(after cursor: String, limit: Int) -> SQL {
        let next: SQL = "WHERE conversation > \(cursor) ORDER BY 1 LIMIT \(limit)"
        return """
            (SELECT DISTINCT conversation FROM mail_outgoing \(sql: next))
            UNION (SELECT DISTINCT conversation FROM mail_drafts \(sql: next)) ORDER BY 1 LIMIT \(limit)
            """
    }

    func erase(_ conversations: [String], in transaction: Transaction) async throws {
        let isTheirs: SQL = "conversation = ANY(\(conversations))"
        let divisions = try await ReviewStore(services, in: transaction).pendingDivisions(of: conversations)
        try await transaction.query("DELETE FROM mail_outgoing WHERE \(sql: isTheirs)")
        try await transaction.query("DELETE FROM mail_drafts WHERE \(sql: isTheirs)")
        try await transaction.query("DELETE FROM mail_recipients WHERE \(sql: isTheirs)")
        for division in divisions {
            try await ReviewQueue(services: services).updateAlert(of: division, in: transaction)
        }
    }

    func redact(_ redactions: [Redaction], of conversation: String, in transaction: Transaction) async throws {
        func isAmong(_ numbers: [Int]) -> SQL {
            "conversation = \(conversation) AND number = ANY(\(numbers.map { "\($0)" })::bigint[])"
        }
        let texts = redactions.textNumbers
        let files = redactions.filter { $0.only == nil }.compactMap(\.message)
        try await transaction.query(
            """
            UPDATE mail_reviews SET files = CASE WHEN \(sql: isAmong(files)) THEN '[]' ELSE files END,
                text = CASE WHEN \(sql: isAmong(texts)) THEN \(Redaction.placeholder) ELSE text END
            FROM mail_outgoing
            WHERE mail_outgoing.id = mail_reviews.id AND \(sql: isAmong(redactions.compactMap(\.message)))
            """)
        try await MailRedaction(redactions, of: conversation, services).apply(in: transaction)
    }

    func willRestore(file: String, content: [UInt8]) async throws {
        try await MailRedaction.willRestore(file: file, content: content, services)
    }

    func export(_ conversations: [String], limit: Int) -> KeyValuePairs<String, SQL> {
        [
            "sentMails": """
            SELECT mail || jsonb_build_object('conversation', conversation, 'review', state, 'comment', comment) AS item
            FROM mail_outgoing LEFT JOIN mail_reviews USING (id)
            WHERE conversation = ANY(\(conversations)) ORDER BY conversation, number LIMIT \(limit)
            """,
            "mailRecipients": """
            SELECT to_jsonb(mail_recipients) AS item FROM mail_recipients
            WHERE conversation = ANY(\(conversations)) ORDER BY conversation, address LIMIT \(limit)
            """,
            "mailDrafts": """
            SELECT to_jsonb(mail_drafts) AS item FROM mail_drafts
            WHERE conversation = ANY(\(conversations)) ORDER BY conversation, agent LIMIT \(limit)
            """,
        ]
    }
}
