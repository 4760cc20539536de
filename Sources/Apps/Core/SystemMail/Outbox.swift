import Accounts
import Alerts
import AppCore
import Database
import Foundation

/// Stores emails and what became of them.
package struct Outbox: Sendable {
    static let expiryName = "systemMail.expire"
    private static let lifetime: TimeInterval = 30 * 86_400
    /// The most times in an hour that a user can send a topic's emails.
    private static let hourlyLimit = 10
    private static let reasonLimit = 300

    let services: Services

    package init(_ services: Services) { self.services = services }

    /// Why an email cannot be sent to anyone; nil if it can.
    package func obstacle() async throws -> String? {
        try await AccountSender.current(services) == nil ? Delivery.noSender : nil
    }

    /// Queues an email, which a job of this kind writes and sends.
    /// - Parameter time: the same for the emails that go out together.
    package func add(
        _ id: String, to recipient: String, about subject: String, of topic: OutgoingEmail.Topic, isTest: Bool,
        job: String, at time: Date, in transaction: Transaction
    ) async throws {
        try await transaction.query(
            """
            INSERT INTO system_emails (id, topic, title, owner, page, recipient, subject, is_test, created_at)
            VALUES (\(id), \(topic.id), \(topic.title), \(topic.owner), \(topic.page), \(recipient), \(subject),
                \(isTest), \(time))
            """)
        try await start([id], job: job, in: transaction)
    }

    /// Continues the emails of a topic that wait for their subject.
    package func wake(about subject: String, of topic: String, job: String, in transaction: Transaction) async throws {
        let rows = try await transaction.query(
            "SELECT id FROM system_emails WHERE topic = \(topic) AND subject = \(subject) AND state = 'waiting'")
        if !rows.isEmpty { try await start(rows.map { try $0.get("id") }, job: job, in: transaction) }
    }

    /// Refuses a user's request to send emails now, if there is no sender or the topic has had too many.
    package func admitRequest(on topic: String, in transaction: Transaction) async throws {
        try await transaction.lock("emails of \(topic)")
        let count: Int = try await transaction.query(
            """
            SELECT count(DISTINCT created_at) FROM system_emails
            WHERE topic = \(topic) AND created_at > \(services.now - 3_600)
            """)[0].get("count")
        guard count < Self.hourlyLimit else {
            throw Problem.conflict("This was sent \(Self.hourlyLimit) times in the last hour. Try again later.")
        }
    }

    package func hasStopped(_ recipient: String, _ topic: String, in database: some SQLExecutor) async throws -> Bool {
        try await !database.query("SELECT FROM \(sql: Self.stop(topic, recipient))").isEmpty
    }

    func setStopped(_ isStopped: Bool, _ recipient: String, _ topic: String, in transaction: Transaction) async throws {
        try await transaction.query(
            isStopped
                ? "INSERT INTO system_email_stops VALUES (\(topic), \(recipient)) ON CONFLICT DO NOTHING"
                : "DELETE FROM \(sql: Self.stop(topic, recipient))")
        try await Revocable.emailStop.note(["\(topic) \(recipient)"], services.hub, in: transaction)
    }

    /// Returns the keys of the alerts about a topic's emails that are being retried, and about those that were given up.
    static func alertKeys(of topic: String) -> (delayed: String, lost: String) {
        ("system-emails/\(topic)", "system-emails/lost/\(topic)")
    }

    /// Resolves the alerts about a topic's failures, as when its settings change.
    package func resolveFailure(of topic: String, in transaction: Transaction) async throws {
        let keys = Self.alertKeys(of: topic)
        for key in [keys.delayed, keys.lost] { try await AlertInbox(services).resolve(key, in: transaction) }
    }

    func forget(user id: String, in transaction: Transaction) async throws {
        try await transaction.query("DELETE FROM system_emails WHERE owner = \(id) OR recipient = \(id)")
        try await transaction.query("DELETE FROM system_email_stops WHERE recipient = \(id)")
    }

    /// Returns the newest first.
    func page(
        of user: Principal, topics prefix: String, before cursor: Int, limit: Int
    ) async throws -> ItemList<SentEmail> {
        let rows = try await services.database.query(
            """
            SELECT *, (SELECT name FROM (\(sql: StaffMember.names)) AS staff WHERE staff.id = recipient) AS recipient_name
            FROM system_emails WHERE owner = \(user.id) AND starts_with(topic, \(prefix)) AND number < \(cursor)
            ORDER BY number DESC LIMIT \(limit + 1)
            """)
        return try ItemList(rows: rows, limit: limit, key: "number", services) { try $0.decode(SentEmail.self) }
    }

    func email(_ id: String) async throws -> OutgoingEmail? {
        try await services.database.query("SELECT * FROM system_emails WHERE id = \(id)").first?.decode()
    }

    func hasUnsent(_ topic: String) async throws -> Bool {
        try await !services.database.query(
            "SELECT FROM system_emails WHERE topic = \(topic) AND state IN ('waiting', 'sending') LIMIT 1"
        ).isEmpty
    }

    /// Commits the start of an attempt. Returns false if another instance has made it.
    func claim(_ email: OutgoingEmail) async throws -> Bool {
        try await services.database.transaction { transaction in
            try await !transaction.query(
                """
                UPDATE system_emails SET state = 'sending', attempts = attempts + 1
                WHERE id = \(email.id) AND state = 'waiting' AND attempts = \(email.attempts) RETURNING id
                """
            ).isEmpty
        }
    }

    /// Records an outcome, and alerts the owner to a failure.
    func record(
        _ state: SentEmail.State, of email: OutgoingEmail, reason: String? = nil, retryAt: Date? = nil
    ) async throws {
        let reason = reason.map { String($0.prefix(Self.reasonLimit)) }
        try await services.database.transaction { transaction in
            try await transaction.lock("emails of \(email.topic)")
            let changed = try await transaction.query(
                """
                UPDATE system_emails SET state = \(state.rawValue), reason = \(reason), retry_at = \(retryAt)
                WHERE id = \(email.id) AND state <> 'sent' AND (state <> \(state.rawValue) OR state = 'waiting')
                RETURNING id
                """)
            guard !changed.isEmpty, !email.isTest else { return }
            try await announceDelay(of: email, in: transaction)
            guard state == .failed || state == .unknown else { return }
            // A later success does not deliver this email, so the alert stays until it is acknowledged.
            let key = Self.alertKeys(of: email.topic).lost
            try await AlertInbox(services).count(1, under: key, in: transaction) { total in
                let emails = total == 1 ? "Email" : "\(total) emails"
                return email.alert(key, "\(emails) not \(state == .failed ? "sent" : "confirmed")", reason ?? "")
            }
        }
    }

    /// The alert lasts while one of the topic's emails is being retried.
    private func announceDelay(of email: OutgoingEmail, in transaction: Transaction) async throws {
        let key = Self.alertKeys(of: email.topic).delayed
        let retried = try await transaction.query(
            """
            SELECT reason FROM system_emails
            WHERE topic = \(email.topic) AND state IN ('waiting', 'sending') AND reason IS NOT NULL LIMIT 1
            """)
        guard let row = retried.first else { return try await AlertInbox(services).resolve(key, in: transaction) }
        try await AlertInbox(services).raise(email.alert(key, "Email delayed", row.get("reason")), in: transaction)
    }

    var expiryJob: JobKind {
        JobKind(Self.expiryName, every: 3_600) { _ in
            try await services.database.query(
                "DELETE FROM system_emails WHERE created_at < \(services.now - Self.lifetime)")
            return .recur
        }
    }

    private func start(_ ids: [String], job: String, in transaction: Transaction) async throws {
        try await services.jobs.schedule(job, keys: ids, at: services.now, in: transaction)
    }

    private static func stop(_ topic: String, _ recipient: String) -> SQL {
        "system_email_stops WHERE topic = \(topic) AND recipient = \(recipient)"
    }
}
