import AppCore
import Database
import MessageStore

extension Mail {
    package static let storedData: [DataKind] = [
        filteredMail, .configured("mail_addresses", "mail_cursors", "mail_deltas", "mail_grants"),
        .working.tables("mail_delta_items", bound: "30 days after the email was received")
            .sweeping(ExpiryRule("mail_grants", fixedDays: 1, heldBy: []) { "mailbox IS NULL AND created_at < \($0)" }),
        .working.tables("mail_spool", bound: "50,000 emails, until they are read"),
    ]

    static let filteredMail = DataKind(
        "filtered-mail", "Spam", "Spam, bounces and automatic replies that reached no agent.",
        period: .init(30, minimum: 1)
    ).expiring(
        ExpiryRule("mail_filtered", heldBy: [.customer(), .identifier("party")], batchSize: 50) { "time < \($0)" }
            .deleting { try await FilteredFolder(services: $0.services).delete(where: $0.rows, in: $0.transaction) })
}

extension Mail: FileKeeper {
    package static func keeps(file id: String, in database: Database) async throws -> Bool {
        try await !database.query("SELECT FROM mail_filtered WHERE file = \(id)").isEmpty
    }
}
