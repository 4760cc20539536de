import AppCore
import Database
import JSONDocuments

/// The agents' mail drafts and signatures.
struct ComposerStore {
    let database: Database

    static func deleteAll(of agent: String, in transaction: Transaction) async throws {
        try await transaction.query("DELETE FROM mail_drafts WHERE agent = \(agent)")
        try await transaction.query("DELETE FROM mail_signatures WHERE agent = \(agent)")
    }

    /// Returns an empty draft if none is saved.
    func draft(of agent: String, in conversation: String) async throws -> NewMailDraft {
        let rows = try await database.query(
            "SELECT draft FROM mail_drafts WHERE conversation = \(conversation) AND agent = \(agent)")
        return try rows.first?.decode("draft", as: NewMailDraft.self) ?? NewMailDraft(json: [:])
    }

    func save(_ draft: NewMailDraft, of agent: String, in conversation: String) async throws {
        try await database.transaction { transaction in
            try await ErasedConversations.refuse(conversation, in: transaction)
            try await transaction.query(
                """
                INSERT INTO mail_drafts VALUES (\(conversation), \(agent), \(draft.json().encodedText))
                ON CONFLICT (conversation, agent) DO UPDATE SET draft = excluded.draft
                """)
        }
    }

    func signature(of agent: String) async throws -> MailSignature? {
        try await database.query("SELECT text, html FROM mail_signatures WHERE agent = \(agent)")
            .first?.decode(MailSignature.self)
    }

    func setSignature(_ signature: MailSignature, of agent: String) async throws {
        try await database.query(
            """
            INSERT INTO mail_signatures VALUES (\(agent), \(signature.text), \(signature.html))
            ON CONFLICT (agent) DO UPDATE SET text = excluded.text, html = excluded.html
            """)
    }
}
