import AppCore
import Database
import Foundation

/// The table `web_confirmations`, and the columns of sessions that concern mail.
struct VisitorMailStore {
    /// A request to confirm an address.
    struct Confirmation: Decodable {
        let id: String
        let session: String
        let address: String
    }

    let database: any SQLExecutor

    /// Returns those of the conversations, or of all for nil, whose deployment has a mailbox and whose visitor has
    /// given an address.
    func mailable(_ conversations: [String]?) async throws -> [String] {
        let among: SQL = conversations.map { "conversation = ANY(\($0))" } ?? "true"
        return try await database.query(
            """
            SELECT conversation FROM web_conversations JOIN web_sessions ON web_sessions.id = session
            WHERE \(sql: among) AND mail_stopped IS NOT true
                AND coalesce(confirmed_email, visitor ->> 'email', '') <> ''
                AND deployment IN (SELECT id FROM configuration
                    WHERE kind = \(WebDeployment.info.path) AND document ->> 'mailbox' IS NOT NULL)
            """
        ).map { try $0.get("conversation") }
    }

    /// Returns the number of the last message that a mail has covered.
    func mailed(in conversation: String) async throws -> Int {
        try await database.query("SELECT mailed FROM web_conversations WHERE conversation = \(conversation)").first?
            .optional("mailed") ?? 0
    }

    func setMailed(_ number: Int, in conversation: String) async throws {
        try await database.query(
            "UPDATE web_conversations SET mailed = greatest(mailed, \(number)) WHERE conversation = \(conversation)")
    }

    func confirmation(_ id: String) async throws -> Confirmation? {
        try await database.query("SELECT * FROM web_confirmations WHERE id = \(id)").first?.decode()
    }

    func confirmationCount(of session: String) async throws -> Int {
        try await database.query("SELECT count(*) FROM web_confirmations WHERE session = \(session)")[0].get("count")
    }

    func confirmationCount(to inbox: String, after time: Date) async throws -> Int {
        try await database.query(
            "SELECT count(*) FROM web_confirmations WHERE inbox = \(inbox) AND requested_at > \(time)")[0].get("count")
    }

    func add(_ new: Confirmation, inbox: String, now: Date) async throws {
        try await database.query(
            "INSERT INTO web_confirmations VALUES (\(new.id), \(new.session), \(new.address), \(inbox), \(now))")
    }

    func confirm(_ confirmation: Confirmation) async throws {
        try await database.query(
            """
            UPDATE web_sessions SET confirmed_email = \(confirmation.address), mail_stopped = NULL
            WHERE id = \(confirmation.session)
            """)
    }

    func stop(_ session: String) async throws {
        try await database.query("UPDATE web_sessions SET mail_stopped = true WHERE id = \(session)")
    }
}
