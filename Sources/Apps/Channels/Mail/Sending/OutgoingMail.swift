import AppCore
import Channels
import Database
import Foundation

/// The facts of a sent mail that its message lacks. They are fixed before the first attempt and before any review.
struct OutgoingMail: APIModel {
    static let rules = [
        "number": FieldRule(note: "Of the message in the transcript."),
        "inReplyTo": FieldRule(
            note: "The number of the email that it answers or forwards, if that is in this conversation."),
        "isFormatted": FieldRule(note: "Whether its HTML, or that of its signature, has more than the text."),
    ]

    let number: Int
    let messageId: String
    let heading: MailHeading
    let inReplyTo: Int?
    var signature: String?
    var isFormatted: Bool?

    static func read(_ id: String, in database: some SQLExecutor) async throws -> OutgoingMail? {
        try await database.query("SELECT mail FROM mail_outgoing WHERE id = \(id)").first?.json("mail")
    }

    static func read(_ number: Int, in conversation: String, _ database: Database) async throws -> OutgoingMail? {
        try await database.query(
            "SELECT mail FROM mail_outgoing WHERE conversation = \(conversation) AND number = \(number)"
        ).first?.json("mail")
    }

    /// Returns the signature as HTML. It is stored apart from the other facts, because it can hold a logo.
    static func signatureHTML(of number: Int, in conversation: String, _ database: Database) async throws -> String? {
        try await database.query(
            "SELECT signature_html FROM mail_outgoing WHERE conversation = \(conversation) AND number = \(number)"
        ).first?.optional("signature_html")
    }

    /// Returns a conversation's newest mails between two message numbers, oldest first.
    static func list(
        in conversation: String, after first: Int = 0, before number: Int = .max, limit: Int,
        _ database: some SQLExecutor
    ) async throws -> [OutgoingMail] {
        try await database.query(
            """
            SELECT mail FROM mail_outgoing WHERE conversation = \(conversation) AND number > \(first)
                AND number < \(number) ORDER BY number DESC LIMIT \(limit)
            """
        ).reversed().map { try $0.json("mail") }
    }

    func store(as id: String, in conversation: String, signatureHTML: String?, _ transaction: Transaction) async throws
    {
        try await ErasedConversations.refuse(conversation, in: transaction)
        // A cluster that was restored from a backup gives out some numbers a second time.
        try await transaction.query(
            "DELETE FROM mail_outgoing WHERE conversation = \(conversation) AND number = \(number) AND id <> \(id)")
        try await transaction.query(
            "INSERT INTO mail_outgoing VALUES (\(id), \(conversation), \(number), \(json().encodedText), \(signatureHTML))"
        )
    }
}
