import AppCore
import Channels
import Database
import Foundation
import JSONDocuments
import MailFormat
import MessageStore
import TandemSDK

/// Stores the mail that no agent gets, until a supervisor releases it or it expires.
struct FilteredFolder: Sendable {
    struct Entry: APIModel {
        let id: String
        let mailbox: String
        let reason: FilterReason
        let sender: String?
        let senderName: String?
        let subject: String
        /// The id of the original.
        let file: String
        let time: Date
    }

    private struct Upkeep: Decodable {
        let party: String?
        let time: Date
    }

    static let fileOwner = "mail:filtered"
    private static let lookupPeriod: TimeInterval = 30 * 86_400
    private static let lookupInterval: TimeInterval = 86_400
    private static let jobName = "mail.filtered"

    let services: Services

    var retentionDays: Int? {
        get async throws { try await RetentionPeriods(in: services.database).days(of: Mail.filteredMail) }
    }

    /// - Parameter party: the address of the person whom the mail is about, if that is not its sender.
    func add(
        _ arrived: ArrivedMail, _ reason: FilterReason, mailbox: String, division: String?, about party: String? = nil
    ) async throws {
        let mail =
            try await reason == .unreadable
            ? arrived.scannedAsWhole(services) : arrived.masked(services).scanned(services)
        let parsed = mail.parsed
        let party = party ?? parsed.customer(at: nil).address
        let isErased = InputsInFlight(services).isErased(party.map { [$0] } ?? [], receivedAt: mail.acceptedAt)
        let files = Attachments(services)
        let file = try await files.store(
            mail.original, name: ArrivedMail.fileName, type: ArrivedMail.fileType, owner: Self.fileOwner,
            lifetime: ChannelContext.fileLifetime)
        try await services.database.transaction { transaction in
            let rows = try await transaction.query(
                """
                INSERT INTO mail_filtered
                    (mailbox, fingerprint, division, reason, sender, sender_name, subject, party, file, time, party_due)
                SELECT \(mailbox), \(mail.key), \(division), \(reason.rawValue), \(parsed.from?.address),
                    \(parsed.from?.name?.storable(200)), \(parsed.subject.storable(500)),
                    \(party), \(file.id), \(mail.acceptedAt ?? services.now), NULL WHERE NOT \(sql: isErased)
                ON CONFLICT DO NOTHING RETURNING id
                """)
            guard let row = rows.first else { return try await files.deleteUnused(ids: [file.id], in: transaction) }
            try await services.jobs.schedule(Self.jobName, key: row.get("id"), at: services.now, in: transaction)
        }
    }

    /// Returns the newest entries first.
    /// - Parameter text: a part of an address, of the sender's name or of the subject.
    func entries(
        for user: Principal, reason: FilterReason?, containing text: String, before cursor: Int, limit: Int
    ) async throws -> ItemList<Entry> {
        let rows = try await services.database.query(
            """
            SELECT * FROM mail_filtered
            WHERE id < \(cursor) AND \(sql: Self.isVisible(to: user)) AND reason = coalesce(\(reason?.rawValue), reason)
              AND concat_ws(' ', sender, sender_name, party, subject) ILIKE \(SQL.containing(text))
            ORDER BY id DESC LIMIT \(limit + 1)
            """
        )
        return try ItemList(rows: rows, limit: limit, services)
    }

    func entry(_ id: String, for user: Principal) async throws -> Entry {
        let rows = try await services.database.query(
            "SELECT * FROM mail_filtered WHERE id = \(Int(id)) AND \(sql: Self.isVisible(to: user))")
        guard let row = rows.first else { throw Problem.notFound("such filtered mail") }
        return try row.decode()
    }

    /// Returns nil for a mail that was filtered as unreadable.
    func mail(of entry: Entry) async throws -> ArrivedMail? {
        guard entry.reason != .unreadable else { return nil }
        guard let bytes = try await services.files.get(entry.file) else { throw Problem.notFound("such filtered mail") }
        return try await ArrivedMail(bytes, now: entry.time)
    }

    func delete(where condition: SQL, in transaction: Transaction) async throws {
        let rows = try await transaction.query("DELETE FROM mail_filtered WHERE \(sql: condition) RETURNING file")
        guard !rows.isEmpty else { return }
        try await Attachments(services).deleteUnused(ids: rows.map { try $0.get("file") }, in: transaction)
    }

    func delete(_ id: String) async throws {
        try await services.database.transaction { try await delete(where: "id = \(id)", in: $0) }
    }

    /// Links a mail to its customer, who may be created later, so that an erasure finds it.
    var upkeep: JobKind {
        JobKind(Self.jobName, .atLeastOnce(attempts: 1_000)) { job in
            let rows = try await services.database.query("SELECT * FROM mail_filtered WHERE id = \(job.key)")
            guard let mail = try rows.first?.decode(Upkeep.self) else { return .done }
            guard let party = mail.party, services.now < mail.time + Self.lookupPeriod else { return .done }
            guard let customer = try await customer(with: party) else {
                return .again(at: services.now + Self.lookupInterval)
            }
            try await services.database.query("UPDATE mail_filtered SET customer = \(customer) WHERE id = \(job.key)")
            return .done
        }
    }

    private func customer(with address: String) async throws -> String? {
        let cluster = services.cluster.client(forChannel: Mailbox.channel)
        do {
            return try await cluster.customers(with: .email(address)).first?.id
        } catch let error as TandemError where error.status == 400 || error.status == 422 {
            return nil
        }
    }

    private static func isVisible(to user: Principal) -> SQL {
        user.seesAllDivisions ? "true" : "division = ANY(\(user.divisions))"
    }
}
