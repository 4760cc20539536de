import Database
import TandemSDK

extension OutgoingMail {
    /// Replaces the subjects of these sent mails, also where their agents have entered them.
    static func redactSubjects(of numbers: [Int], in conversation: String, _ transaction: Transaction) async throws {
        guard !numbers.isEmpty else { return }
        let isAmong: SQL = "conversation = \(conversation) AND number = ANY(\(numbers.map { "\($0)" })::bigint[])"
        try await transaction.query(
            """
            UPDATE mail_outgoing SET mail = jsonb_set(mail, '{heading,subject}', to_jsonb(\(Redaction.placeholder)::text))
            WHERE \(sql: isAmong)
            """)
        try await transaction.query(
            "UPDATE channel_replies SET options = options #- '{mail,subject}' WHERE \(sql: isAmong)")
    }
}
