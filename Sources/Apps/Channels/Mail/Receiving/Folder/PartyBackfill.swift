import AppCore
import Database
import Foundation
import MailFormat

/// Reads whom the mail is about that release 5f47f1c has filtered. It stored a contact form's own address, and none for
/// unreadable mail. Its rows have a `party_due`.
struct PartyBackfill: Sendable {
    static let name = "mail.readParties"
    /// The job covers the restore of that release's backup.
    static let migration = """
        ALTER TABLE mail_filtered ADD COLUMN party_due timestamptz DEFAULT 'epoch';
        CREATE INDEX ON mail_filtered (file) WHERE party_due IS NOT NULL;
        INSERT INTO jobs (kind, key, run_at) SELECT '\(name)', '', now() FROM mail_filtered LIMIT 1;
        """
    private static let batchSize = 20
    private static let pause: TimeInterval = 60

    let services: Services

    var job: JobKind {
        JobKind(Self.name, .atLeastOnce(attempts: .max), ownSlots: 1, timeLimit: 600) { _ in
            let isFinal = try await !PreviousRelease.isRunning(services.database)
            guard try await readBatch() else { return .again(at: services.now) }
            let left = try await services.database.query(
                "SELECT FROM mail_filtered WHERE party_due IS NOT NULL LIMIT 1")
            return isFinal && left.isEmpty ? .done : .again(at: services.now + Self.pause)
        }
    }

    /// Returns whether no more mail is due.
    func readBatch() async throws -> Bool {
        let rows = try await services.database.query(
            "SELECT * FROM mail_filtered WHERE party_due <= \(services.now) ORDER BY party_due LIMIT \(Self.batchSize)")
        for row in rows {
            let entry: FilteredFolder.Entry = try row.decode()
            if let bytes = try await services.files.get(entry.file) {
                try await read(entry, party: row.optional("party"), bytes)
            } else {
                // A restore supplies the files after the rows.
                try await services.database.query(
                    """
                    UPDATE mail_filtered SET party_due = \(services.now + Self.pause)
                    WHERE id = \(entry.id) AND party_due IS NOT NULL
                    """)
            }
        }
        return rows.count < Self.batchSize
    }

    /// Reads a file that a restore is about to store, if it is such a mail.
    func read(file: String, content: [UInt8]) async throws {
        let rows = try await services.database.query(
            "SELECT * FROM mail_filtered WHERE file = \(file) AND party_due IS NOT NULL")
        for row in rows { try await read(row.decode(), party: row.optional("party"), content) }
    }

    private func read(_ entry: FilteredFolder.Entry, party stored: String?, _ bytes: [UInt8]) async throws {
        let mail = entry.reason == .unreadable ? ParsedMail(sendersOf: bytes) : try await ParsedMail.read(bytes)
        let mailbox = try await ConfigurationStore<Mailbox>(services).document(entry.mailbox)
        // A bounce is already stored under its recipient.
        let party = stored == entry.sender ? mail.customer(at: mailbox).address : stored
        try await services.database.transaction { transaction in
            try await transaction.query("UPDATE mail_filtered SET party_due = NULL WHERE id = \(entry.id)")
            guard let party, party != stored else { return }
            try await transaction.query(
                "UPDATE mail_filtered SET party = \(party), customer = NULL WHERE id = \(entry.id)")
            guard try await ErasedIdentifiers(services).covers(party, at: entry.time, in: transaction) else { return }
            try await FilteredFolder(services: services).delete(where: "id = \(entry.id)", in: transaction)
        }
    }
}
