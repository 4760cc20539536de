import AppCore
import Campaigns
import Channels
import Database
import Foundation
import TandemSDK

/// Sends one message at most once. The job is repeated, but `is_sending` is committed before the provider is called,
/// and is cleared only when the provider has certainly not taken the message.
struct DeliveryJob: Sendable {
    static let name = "notifications.send"
    /// The pause while a message's campaign is stopped, or a provider of do-not-contact lists is down.
    private static let pause: TimeInterval = 3
    private static let interrupted = "Sending was interrupted. The message may have been sent, and is not repeated."

    private static let failurePause: TimeInterval = 300

    let outbox: Outbox
    let failures = Streaks(limit: 10)
    private var services: Services { outbox.services }
    private var ledger: AttemptLedger { outbox.ledger }

    var kind: JobKind {
        JobKind(Self.name, .atLeastOnce(attempts: .max), ownSlots: 8, timeLimit: 600, isInteractive: true) { job in
            do {
                try await reopenIfReturned(job.key)
                if let time = try await advance(job.key, isFirstRun: job.attempt == 1) { return .again(at: time) }
                return try await conclude(job.key)
            } catch  where !Task.isCancelled && job.attempt > 3 {
                // Restarts the back-off, which would otherwise delay messages long after an outage has ended.
                services.failures.report("a notification could not be processed", error)
                return .again(at: services.now + 15)
            }
        }
    }

    /// Makes a message unsent again after ``MessageCampaigns/takeBack(noticeIn:_:in:)``.
    private func reopenIfReturned(_ id: String) async throws {
        let isReturned: SQL = "attempt = \(id) AND is_returned"
        guard try await !services.database.query("SELECT FROM notification_outbox WHERE \(sql: isReturned)").isEmpty
        else { return }
        try await services.database.transaction { transaction in
            let isReopened = try await ledger.reopen(id, in: transaction)
            try await transaction.query(
                """
                UPDATE notification_outbox SET is_returned = false, is_sending = is_sending AND NOT \(isReopened)
                WHERE \(sql: isReturned)
                """)
        }
    }

    /// Returns the time of the next try, or nil once the attempt has ended.
    private func advance(_ id: String, isFirstRun: Bool) async throws -> Date? {
        guard let attempt = try await AttemptStore(services.database).attempt(id), attempt.endedAt == nil else {
            return nil
        }
        // After a failover that lost writes, the outbox can have messages that were sent.
        guard try await !DatabaseRollbacks(services).isRepairPending() else { return services.now + 1 }
        let row = try await services.database.query("SELECT * FROM notification_outbox WHERE attempt = \(id)").first
        guard let row, try !row.get("is_sending"), let parcel = try outbox.parcel(in: row) else {
            // A receipt can have shown that it was sent.
            try await ledger.settle(
                id, as: attempt.result ?? .unknown, detail: attempt.result == nil ? Self.interrupted : nil)
            return nil
        }
        guard attempt.address != nil else {
            try await ledger.release(id, .skip(.noAddress, "The contact was erased."))
            return nil
        }
        // After an earlier run there may be a conversation, which must be ended.
        if isFirstRun, attempt.conversation == nil, let campaign = attempt.campaign,
            try await !CampaignRuns(services).isRunning(campaign, in: services.database)
        {
            try await ledger.release(id, .wait(until: services.now, .withdrawn, "The campaign is not running."))
            return nil
        }
        guard let context = try await outbox.directory.account(parcel.account) else {
            try await ledger.settle(id, as: .rejected, detail: "The sending account was deleted.")
            return nil
        }
        let gate = AccountGate(context, job: Self.name, key: id, isNotice: true)
        do {
            return try await send(parcel, attempt, through: gate, on: context)
        } catch let wait as AccountGate.Wait {
            return try await hold(parcel, for: wait)
        } catch let failure as ChannelFailure {
            guard let wait = try await gate.didFail(failure, hiding: parcel.notice.to) else {
                return try await handle(failure, number: row.get("failures") + 1, parcel, attempt, context)
            }
            try await services.database.query(
                "UPDATE notification_outbox SET is_sending = false, is_deferred = false WHERE attempt = \(id)")
            return try await hold(parcel, for: wait)
        }
    }

    /// Returns the time of the next try.
    private func hold(_ parcel: Outbox.Parcel, for wait: AccountGate.Wait) async throws -> Date {
        guard wait.isForBlock, let expiry = parcel.extendedExpiry, expiry > parcel.expiresAt else {
            return min(wait.until, parcel.expiresAt)
        }
        try await services.database.query(
            "UPDATE notification_outbox SET is_extended = true WHERE attempt = \(parcel.notice.id)")
        return min(wait.until, expiry)
    }

    private func send(
        _ parcel: Outbox.Parcel, _ attempt: Attempt, through gate: AccountGate, on context: ChannelContext
    ) async throws -> Date? {
        var change = AttemptChange(conversation: attempt.conversation)
        if change.conversation == nil {
            do { change.conversation = try await parcel.notice.record(on: context) } catch TandemError.refused(
                let refusal) where [409, 422].contains(refusal.status)
            {
                throw ChannelFailure.unavailable("The cluster refuses its conversation: \(refusal.cause)")
            }
            try await ledger.note(attempt.id, change)
        }
        switch try await verdict(on: parcel, attempt, context) {
        case .attempt: break
        case .wait(let time, let reason, _)
        where (attempt.campaign == nil || reason == .withdrawn) && time < parcel.expiresAt:
            return max(time, services.now + Self.pause)
        case let verdict:
            try await ledger.release(attempt.id, verdict)
            return nil
        }
        try await gate.pass {
            // A campaign's message that returns after its expiry gives its contact back.
            let lastReturn =
                attempt.campaign == nil
                ? parcel.extendedExpiry ?? parcel.expiresAt : services.now + Outbox.longestLifetime
            let keepUntil: Date? = context.account.refusesInReceipts ? lastReturn : nil
            let claimed = try await services.database.query(
                """
                UPDATE notification_outbox SET is_sending = true, keep_until = \(keepUntil)
                WHERE attempt = \(attempt.id) AND NOT is_sending RETURNING 1
                """
            )
            guard !claimed.isEmpty else { throw AccountGate.Wait(until: services.now + Self.pause) }
            // A shutdown lets the provider respond.
            try await Task { [change] in
                var change = change
                change.parts = try await parcel.notice.send(in: change.conversation ?? "", on: context)
                try await ledger.note(attempt.id, change)
                try await ledger.settle(attempt.id, as: .sent)
            }.value
        }
        if let campaign = attempt.campaign { _ = failures.add(isBad: false, to: campaign) }
        return nil
    }

    private func verdict(
        on parcel: Outbox.Parcel, _ attempt: Attempt, _ context: ChannelContext
    ) async throws -> Gate.Verdict {
        guard services.now < parcel.expiresAt else {
            let cause = try await context.health.block().map { " Its account is blocked. \($0.explanation)" }
            return .wait(until: services.now, .withdrawn, "The message has expired.\(cause ?? "")")
        }
        if let campaign = attempt.campaign {
            var plan = try await ledger.stores.plan(campaign)
            plan?.gate.isMarketing = parcel.isMarketing == true
            return try await ledger.clear(attempt, plan)
        }
        var candidate = Candidate(addresses: [parcel.notice.to])
        candidate.timeZone = parcel.timeZone
        let lists = ListScope(
            ofSingleMessageIn: parcel.divisions ?? [attempt.division].compactMap(\.self), adding: parcel.lists,
            ignoring: parcel.ignoredLists ?? [])
        do {
            var gate = try await ledger.stores.gate(on: attempt.channel, lists: lists, times: parcel.times)
            if parcel.keepsToDaytime == true { gate.times = .daytime }
            return try await ledger.clear(attempt, for: candidate, through: gate)
        } catch let failure as ProviderFailure {
            return .wait(until: services.now, .withdrawn, "\(failure)")
        } catch let problem as Problem where problem.status == 409 {
            return .skip(.withdrawn, problem.detail)
        }
    }

    private func handle(
        _ failure: ChannelFailure, number: Int, _ parcel: Outbox.Parcel, _ attempt: Attempt, _ context: ChannelContext
    ) async throws -> Date? {
        if case .rejected(let reason) = failure, let refusal = NoticeRefusal(reason: reason) {
            try await ledger.apply(refusal, because: reason, to: attempt)
            return nil
        }
        let next = services.now + failure.pause(attempt: number, jitter: .random(in: 0...1))
        var result: AttemptResult? = next < parcel.expiresAt ? nil : .rejected
        var isDeferred = false
        switch failure {
        case .uncertain: result = .unknown
        case .rejected, .held: result = .rejected
        case .optedOut:
            try await Consents(services).set(.optedOut, for: parcel.notice.to, on: context.channel, source: "provider")
            result = .rejected
        case .deferred: isDeferred = attempt.channel == .email
        case .unavailable, .unauthorized, .blocked: break
        }
        let runs = CampaignRuns(services)
        let reason = "\(failure)".replacing(parcel.notice.to, with: "the recipient")
        if let result {
            try await ledger.settle(attempt.id, as: result, detail: "\(failure)")
            if let campaign = attempt.campaign, failures.add(isBad: true, to: campaign) {
                try await runs.hold(
                    campaign, seconds: Self.failurePause,
                    because: "The last \(failures.limit) messages have failed. \(reason)")
            }
            return nil
        }
        try await services.database.query(
            """
            UPDATE notification_outbox SET is_sending = false, is_deferred = \(isDeferred), failures = \(number)
            WHERE attempt = \(attempt.id)
            """
        )
        if let campaign = attempt.campaign, number > 1, !isDeferred {
            try await runs.hold(
                campaign, seconds: min(60, next.timeIntervalSince(services.now)),
                because: "Messages cannot be sent. \(reason)")
        }
        return next
    }

    /// Shows the result in the conversation, and deletes the message once no receipt can return it.
    private func conclude(_ id: String) async throws -> JobKind.Outcome {
        let attempt = try await AttemptStore(services.database).attempt(id)
        if let attempt, let conversation = attempt.conversation {
            let isSent = [.sent, .delivered, .read, .undelivered].contains(attempt.result)
            try await ChannelNotice.report(
                failure: isSent ? nil : attempt.detail ?? "It was not sent.",
                mayHaveArrived: isSent || attempt.result == .unknown,
                in: conversation, services)
        }
        let mayReturn = attempt?.result == .sent && attempt?.address != nil
        let kept = try await services.database.query(
            """
            WITH deleted AS (
                DELETE FROM notification_outbox WHERE attempt = \(id) AND NOT is_returned
                    AND (NOT \(mayReturn) OR keep_until IS NULL OR keep_until <= \(services.now)) RETURNING 1)
            SELECT keep_until FROM notification_outbox WHERE attempt = \(id) AND NOT EXISTS (SELECT FROM deleted)
            """)
        return try kept.first.map { .again(at: try $0.optional("keep_until") ?? services.now) } ?? .done
    }
}
