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
    static let fileOwner = "mail:filtered"
    static let retention: TimeInterval = 30 * 86_400
    private static let lookupInterval: TimeInterval = 86_400
    private static let jobName = "mail.filtered"

    let services: Services

    /// - Parameter party: the address of the person whom the mail is about, if that is not its sender.
    func add(
        _ mail: ArrivedMail, _ reason: FilterReason, mailbox: String, division: String?, about party: String? = nil
    ) async throws {
        let (parsed, files) = (mail.parsed, Attachments(services))
        let file = try await files.store(
            mail.original, name: ArrivedMail.fileName, type: ArrivedMail.fileType, owner: Self.fileOwner,
            lifetime: ChannelContext.fileLifetime)
        try await services.database.transaction { transaction in
            let rows = try await transaction.query(
                """
                INSERT INTO mail_filtered
                    (mailbox, fingerprint, division, reason, sender, sender_name, subject, party, file, time)
                VALUES (\(mailbox), \(mail.key), \(division), \(reason.rawValue), \(parsed.from?.address),
                    \(parsed.from?.name?.storable(200)), \(parsed.subject.storable(500)),
                    \(party ?? parsed.from?.address), \(file.id), \(services.now))
                ON CONFLICT DO NOTHING RETURNING id
                """)
            guard let row = rows.first else { return try await files.deleteUnused(ids: [file.id], in: transaction) }
            try await services.jobs.schedule(Self.jobName, key: row.get("id"), at: services.now, in: transaction)
        }
    }

    func delete(where condition: SQL, in transaction: Transaction) async throws {
        let rows = try await transaction.query("DELETE FROM mail_filtered WHERE \(sql: condition) RETURNING file")
        guard !rows.isEmpty else { return }
        try await Attachments(services).deleteUnused(ids: rows.map { try $0.get("file") }, in: transaction)
    }

    func delete(_ id: String) async throws {
        try await services.database.transaction { try await delete(where: "id = \(id)", in: $0) }
    }

    /// Links a mail to its customer, who may be created later, so that an erasure finds it. Deletes it when it expires.
    var upkeep: JobKind {
        JobKind(Self.jobName, .atLeastOnce(attempts: 1_000)) { job in
            let rows = try await services.database.query("SELECT * FROM mail_filtered WHERE id = \(job.key)")
            guard let row = rows.first else { return .done }
            let expiry = try row.get("time", as: Date.self) + Self.retention
            guard services.now < expiry else {
                try await delete(job.key)
                return .done
            }
            guard let party: String = try row.optional("party") else { return .again(at: expiry) }
            guard let customer = try await customer(with: party) else {
                return .again(at: min(expiry, services.now + Self.lookupInterval))
            }
            try await services.database.query("UPDATE mail_filtered SET customer = \(customer) WHERE id = \(job.key)")
            return .again(at: expiry)
        }
    }

    private func customer(with address: String) async throws -> String? {
        let cluster = services.cluster.client(forChannel: Mailbox.channel)
        do {
            return try await cluster.json("customers?email=\(FormEncoding.escape(address))")["items"]?.list?.first?[
                "id"]?.text
        } catch let error as TandemError where error.status == 400 || error.status == 422 {
            return nil
        }
    }
}
