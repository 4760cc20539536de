import AppCore
import Database
import Foundation

/// Commits the mail of the listeners.
/// Small mails of concurrent connections share one commit, and ``SpoolJob`` reads them.
actor MailSpool {
    private struct Entry {
        let lane: Int
        let mailbox: String
        let content: String
        let traceId = Trace.current?.id
        let committed: CheckedContinuation<Void, any Error>
    }

    /// A larger mail goes straight to the file store, which takes less memory.
    private static let sizeLimit = 256 << 10
    private static let batchLimit = 32
    /// Senders are deferred while this many mails wait.
    private static let backlogLimit = 50_000
    private static let schedulingPause = Duration.milliseconds(50)
    private static let sweepInterval = Duration.seconds(5)

    private let directory: MailboxDirectory
    private let intake: MailIntake
    /// A connection outside the pool, which the routing of a burst keeps busy.
    private let database: Database
    private let arrivals: Loop
    /// At most one entry for each connection.
    private var waiting: [Entry] = []
    private var isWriting = false
    /// The large mails that are being stored, by mailbox and key.
    private var storing: [[String]: Task<Void, any Error>] = [:]

    init(directory: MailboxDirectory, intake: MailIntake) {
        arrivals = intake.services.scheduler.loop(
            "mail spool", every: Self.sweepInterval, spacing: Self.schedulingPause, followsClock: true)
        self.directory = directory
        self.intake = intake
        database = intake.services.database.pool(connections: 1)
    }

    nonisolated func mailbox(of recipient: String) async throws -> String? {
        try await directory.owner(ofRecipient: recipient, using: database)
    }

    /// Returns the mailboxes for which the mail is committed.
    nonisolated func accept(_ envelope: SMTPSession.Envelope) async -> Set<String> {
        var committed: Set<String> = []
        do {
            let isLarge = envelope.content.count > Self.sizeLimit
            let large = isLarge ? try await ArrivedMail(envelope.content, now: intake.services.now) : nil
            for id in Set(envelope.mailboxes) {
                if let large {
                    try await store(large, for: id)
                } else {
                    let small = try await ArrivedMail.masked(envelope.content, for: id, intake.services)
                    let content = Data(small).base64EncodedString()
                    try await add(content, for: id, lane: SpoolJob.lane(of: envelope.sender))
                }
                committed.insert(id)
                intake.services.logStep("mail accepted", ["mailbox": "\(id)"])
            }
        } catch {
            intake.services.failures.report("a mail was deferred", error)
        }
        return committed
    }

    /// A sender that gives up and repeats a mail joins its first attempt, and so does not slow that down.
    private func store(_ mail: ArrivedMail, for id: String) async throws {
        let key = [id, mail.key]
        if let first = storing[key] { return try await first.value }
        let task = Task { try await intake.take(mail, for: directory.mailbox(id), id: id) }
        storing[key] = task
        defer { storing[key] = nil }
        try await task.value
    }

    private func add(_ content: String, for mailbox: String, lane: Int) async throws {
        try await withCheckedThrowingContinuation { continuation in
            waiting.append(Entry(lane: lane, mailbox: mailbox, content: content, committed: continuation))
            guard !isWriting else { return }
            isWriting = true
            Task { await writeWaiting() }
        }
    }

    private func writeWaiting() async {
        while !waiting.isEmpty {
            let batch = Array(waiting.prefix(Self.batchLimit))
            waiting.removeFirst(batch.count)
            do {
                try await commit(batch)
                for entry in batch { entry.committed.resume() }
            } catch {
                for entry in batch { entry.committed.resume(throwing: error) }
            }
        }
        isWriting = false
    }

    private nonisolated func commit(_ batch: [Entry]) async throws {
        let values: [SQL] = batch.map { "(\($0.lane)::integer, \($0.mailbox), \($0.content), \($0.traceId)::text)" }
        // The range of the ids is cheaper than the count, but one stuck mail widens it.
        let rows = try await database.query(
            """
            INSERT INTO mail_spool (lane, mailbox, content, trace_id, accepted_at)
            SELECT *, \(intake.services.now)::timestamptz FROM (VALUES \(sql: values.joined(", "))) batch
            WHERE (SELECT coalesce(max(id) - min(id), 0) FROM mail_spool) < \(Self.backlogLimit)
                OR (SELECT count(*) FROM mail_spool) < \(Self.backlogLimit)
            RETURNING id
            """)
        guard !rows.isEmpty else { throw Problem.unavailable("Too many accepted emails wait to be read.") }
        arrivals.wake()
    }

    /// Schedules the jobs after each commit, off the senders' path, and at intervals for the mail of a
    /// crashed instance.
    @Sendable nonisolated func scheduleJobs() async {
        await arrivals.run { try await SpoolJob.wake(intake.services) }
    }
}
