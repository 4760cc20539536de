import Alerts
import AppCore
import Channels
import Database
import Foundation
import MailFormat

/// Reads the mails of one lane of the spool, in order. A mail that cannot be stored delays only the replies to it.
struct SpoolJob: Sendable {
    private struct Spooled: Decodable {
        let id: Int
        let mailbox: String
        /// In Base64.
        let content: String
        let crashes: Int
        let traceId: String?
        let acceptedAt: Date
        let retryAt: Date?
    }

    private static let name = "mail.spool"
    private static let lanes = 4
    private static let batchSize = 20
    /// A mail is set aside after the process has ended this often while parsing it.
    private static let crashLimit = 2
    /// A postponed mail waits for a tenth of its age, within these seconds.
    private static let retryPauses: ClosedRange<TimeInterval> = 5...30
    /// A run starts no further mail after this long, so that slow retries do not hold up new mail.
    private static let runTime = Duration.seconds(5)

    let directory: MailboxDirectory
    let intake: MailIntake
    private var services: Services { intake.services }

    var kind: JobKind {
        JobKind(
            Self.name, .atLeastOnce(attempts: .max), ownSlots: Self.lanes, timeLimit: 300, isInteractive: true, run: run
        )
    }

    /// A sender's mails share a lane, so that a reply finds the mail before it.
    static func lane(of sender: String) -> Int { sender.utf8.reduce(0) { $0 + Int($1) } % lanes }

    /// Schedules the lanes that have mail.
    static func wake(_ services: Services) async throws {
        let rows = try await services.database.query(
            """
            SELECT number FROM generate_series(0, \(lanes - 1)::integer) number
            WHERE (SELECT min(id) FROM mail_spool WHERE lane = number) IS NOT NULL
            """)
        let due: [String] = try rows.map { try $0.get("number") }
        try await services.jobs.schedule(name, keys: due, at: services.now, in: services.database)
    }

    /// Lets each lane resolve its alert after mail was removed.
    static func scheduleAllLanes(_ services: Services, in transaction: Transaction) async throws {
        try await services.jobs.schedule(name, keys: (0..<lanes).map { "\($0)" }, at: services.now, in: transaction)
    }

    func metrics() async -> [MetricFamily] {
        let rows = try? await services.database.query("SELECT count(*) FROM mail_spool")
        guard let count: Int = try? rows?.first?.get("count") else { return [] }
        var family = MetricFamily("tandem_apps_mail_spooled", "Accepted mails that wait to be read.")
        family.add(count, [:])
        return [family]
    }

    /// ``MailSpool`` schedules the lane again while it has postponed mail.
    @Sendable private func run(_ job: Job) async throws -> JobKind.Outcome {
        let deadline = ContinuousClock.now + Self.runTime
        var batch = try await services.database.query(
            """
            SELECT * FROM mail_spool WHERE lane = \(job.key) AND (retry_at IS NULL OR retry_at <= \(services.now))
            ORDER BY retry_at NULLS FIRST, id LIMIT \(Self.batchSize)
            """
        )[...]
        let isFull = batch.count == Self.batchSize
        var stored: [Int] = []
        while let row = batch.popFirst() {
            let id: Int = try row.get("id")
            if let spooled = services.decodeOrReport("mail_spool \(id)", { try row.decode(Spooled.self) }) {
                let isStored = try await Trace(id: spooled.traceId).run {
                    try await take(spooled, afterCrash: job.attempt > 1)
                }
                if isStored { stored.append(id) }
                // The row of a mail that was postponed would hold up the replies to it.
                if spooled.retryAt != nil { try await delete(&stored) }
            } else {
                let time: Date = services.now + Self.retryPauses.upperBound
                try await services.database.query("UPDATE mail_spool SET retry_at = \(time) WHERE id = \(id)")
            }
            guard ContinuousClock.now < deadline else { break }
        }
        try await delete(&stored)
        try await reconcileAlert(lane: job.key)
        return isFull || !batch.isEmpty ? .again(at: services.now) : .done
    }

    /// The rows of a run share one commit. After a crash, their mails are recognized as duplicates.
    private func delete(_ ids: inout [Int]) async throws {
        guard !ids.isEmpty else { return }
        try await services.database.query("DELETE FROM mail_spool WHERE id = ANY(\(ids.map { "\($0)" }))")
        ids = []
    }

    /// Stores a mail and returns true, or postpones it. Throws if the database allows neither.
    private func take(_ spooled: Spooled, afterCrash: Bool) async throws -> Bool {
        let id = spooled.id
        let owner = spooled.mailbox
        let mail = try await parse(spooled, afterCrash: afterCrash)
        do {
            let mailbox = try await directory.mailbox(owner)
            if let mail {
                if try await repliesToPostponed(mail, id: id, mailbox: owner) {
                    try await postpone(spooled, mail)
                    return false
                }
                try await intake.take(mail, for: mailbox, id: owner)
            } else {
                try await setAside(spooled, at: mailbox)
            }
        } catch  where !Task.isCancelled {
            services.failures.report("an accepted mail cannot be stored", error, ["row": "\(id)"])
            try await postpone(spooled, mail)
            return false
        }
        return true
    }

    /// Returns nil for an unreadable mail.
    ///
    /// The parsers are C libraries. Without the count, a mail that crashes one would do so after every restart.
    private func parse(_ spooled: Spooled, afterCrash: Bool) async throws -> ArrivedMail? {
        let id = spooled.id
        guard let bytes = Data(base64Encoded: spooled.content), spooled.crashes < Self.crashLimit else { return nil }
        if afterCrash {
            try await services.database.query("UPDATE mail_spool SET crashes = crashes + 1 WHERE id = \(id)")
        }
        // The time can be part of the mail's key, which must be the same in every attempt.
        var mail = try await ArrivedMail(Array(bytes), now: spooled.acceptedAt)
        mail.acceptedAt = spooled.acceptedAt
        if afterCrash { try await services.database.query("UPDATE mail_spool SET crashes = 0 WHERE id = \(id)") }
        return mail
    }

    /// Moves an unreadable mail to the filtered mail. Content that does not decode is retained as it is.
    private func setAside(_ spooled: Spooled, at mailbox: Mailbox?) async throws {
        let bytes = Data(base64Encoded: spooled.content) ?? Data(spooled.content.utf8)
        let mail = ArrivedMail(unreadable: Array(bytes), key: spooled.content.digest, acceptedAt: spooled.acceptedAt)
        let division = mailbox?.division
        try await FilteredFolder(services: services).add(
            mail, .unreadable, mailbox: spooled.mailbox, division: division,
            about: mail.parsed.customer(at: mailbox).address)
        try await services.database.transaction { transaction in
            let key = "mail/unreadable/\(spooled.mailbox)"
            try await transaction.lock(key)
            try await AlertInbox(services).count(1, under: key, in: transaction) { total in
                Alert(
                    key: key, severity: .warning,
                    title: total == 1 ? "An accepted email is unreadable" : "\(total) accepted emails are unreadable",
                    detail: "Unreadable email reaches no agent. Download the original from Spam.",
                    link: "/filtered-mail", audience: .permission(.reviewFilteredMail, division: division))
            }
        }
    }

    /// A reply that passed its predecessor would open a conversation of its own.
    private func repliesToPostponed(_ mail: ArrivedMail, id: Int, mailbox: String) async throws -> Bool {
        let references: [String] = mail.parsed.references.map(\.digest)
        guard !references.isEmpty else { return false }
        let earlier = try await services.database.query(
            "SELECT FROM mail_spool WHERE reference = ANY(\(references)) AND mailbox = \(mailbox) AND id < \(id)")
        return !earlier.isEmpty
    }

    private func postpone(_ spooled: Spooled, _ mail: ArrivedMail?) async throws {
        let id = spooled.id
        let age = services.now.timeIntervalSince(spooled.acceptedAt)
        let time: Date = services.now + min(max(age / 10, Self.retryPauses.lowerBound), Self.retryPauses.upperBound)
        try await services.database.query(
            "UPDATE mail_spool SET retry_at = \(time), reference = \(mail?.parsed.messageId?.digest) WHERE id = \(id)")
    }

    private func reconcileAlert(lane: String) async throws {
        let key = "mail/spool/\(lane)"
        try await services.database.transaction { transaction in
            let postponed = try await transaction.query(
                "SELECT FROM mail_spool WHERE lane = \(lane) AND retry_at IS NOT NULL LIMIT 1")
            try await AlertInbox(services).reconcile(
                postponed.isEmpty ? [] : [Self.alert(key)], under: key, in: transaction)
        }
    }

    private static func alert(_ key: String) -> Alert {
        Alert(
            key: key, severity: .critical, title: "Accepted email cannot be stored",
            detail:
                "It waits in the database, and Tandem keeps trying. Check the file store, the virus scanner and the log.",
            link: "/admin/channels", audience: .permission(.manageChannels, division: nil))
    }
}
