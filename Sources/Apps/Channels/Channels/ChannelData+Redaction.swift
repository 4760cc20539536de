import AppCore
import Database
import MessageStore
import TandemSDK

extension ChannelData {
    /// A mail's original has its text and all its files, so any redaction deletes it.
    func redact(_ redactions: [Redaction], of conversation: String, in transaction: Transaction) async throws {
        let numbers = redactions.compactMap(\.message)
        guard !numbers.isEmpty else { return }
        let isRedacted = try await ChannelConversation.isIncoming(numbers, in: conversation, transaction)
        let hasLostText = try await ChannelConversation.isIncoming(
            redactions.textNumbers, in: conversation, transaction)
        let originals: [String] = try await transaction.query(
            "SELECT details->>'original' AS file FROM channel_incoming WHERE \(sql: isRedacted) AND details ? 'original'"
        ).map { try $0.get("file") }
        try await Attachments(services).remove(originals, from: conversation, in: transaction)
        try await transaction.query(
            """
            UPDATE channel_incoming SET details = details - ARRAY['original', 'hasHtml', 'hasQuoted']
            WHERE \(sql: isRedacted)
            """)
        try await transaction.query(
            """
            WITH changed AS (
                UPDATE channel_incoming SET details = details - ARRAY['subject', 'payload'], unreadable_content = NULL
                WHERE \(sql: hasLostText) RETURNING id)
            UPDATE consent_reviews SET text = NULL FROM changed WHERE incoming = changed.id
            """)
        try await transaction.query(
            """
            UPDATE channel_replies SET options = (options - 'template') #- '{mail,html}' #- '{mail,subject}'
            WHERE conversation = \(conversation) AND number = ANY(\(redactions.textNumbers.map { "\($0)" })::bigint[])
            """)
    }
}

extension ChannelConversation {
    /// Returns the providers' references of the customer's messages with these numbers.
    package func references(of numbers: [Int], in transaction: Transaction) async throws -> [String] {
        let isSelected = try await Self.isIncoming(numbers, in: id, transaction)
        return try await transaction.query("SELECT reference FROM channel_incoming WHERE \(sql: isSelected)")
            .map { try $0.get("reference") }
    }

    /// Selects rows of `channel_incoming`. A row has only the first number of a message that was split.
    fileprivate static func isIncoming(_ numbers: [Int], in id: String, _ transaction: Transaction) async throws -> SQL
    {
        let digests = try await InboundMessages.outsideIDs(of: numbers, in: id, transaction)
            .map { String($0.prefix(ReceiveJob.digestLength)) }
        return """
            conversation = \(id) AND (number = ANY(\(numbers.map { "\($0)" })::bigint[])
                OR left(external_id, \(ReceiveJob.digestLength)::integer) = ANY(\(digests)))
            """
    }
}
