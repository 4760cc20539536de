import AppCore
import Database
import Foundation
import MessageStore
import TandemSDK

/// Sends a thread's messages in order, at least once, and reports their delivery states.
struct SendJob: ChannelJob {
    private struct Pending {
        let id: Int
        let conversation: String?
        let attempts: Int
        let retryAt: Date?
        let failingSince: Date?
        var draft: OutgoingMessage

        init(_ row: Row, _ thread: ChannelThread) throws {
            id = try row.get("id")
            conversation = try row.optional("conversation")
            attempts = try row.get("attempts")
            retryAt = try row.optional("retry_at")
            failingSince = try row.optional("failing_since")
            draft = try OutgoingMessage(
                id: row.get("token"), to: thread.address, threadKey: thread.key, text: row.optional("text") ?? "",
                time: row.get("time"), number: row.optional("number"))
        }
    }

    static let name = "channels.send"
    static let slots = 32
    /// A run starts no further message after this long, so that its time limit never interrupts one.
    private static let runTime = Duration.seconds(30)

    let directory: ChannelDirectory

    static func retry(account: String, _ services: Services, in database: some SQLExecutor) async throws {
        let rows = try await database.query(
            """
            UPDATE channel_outgoing SET retry_at = NULL FROM channel_threads
            WHERE state = 'pending' AND thread = channel_threads.id AND account = \(account) RETURNING thread
            """)
        for thread in Set<String>(try rows.map { try $0.get("thread") }) {
            try await wake(thread, services, in: database)
        }
    }

    func run(_ key: String) async throws -> JobKind.Outcome {
        guard let thread = try await ChannelThread.read(key, in: services.database) else { return .done }
        let (context, deadline) = (try await directory.account(thread.account), ContinuousClock.now + Self.runTime)
        var cursor = 0
        while let row = try await services.database.query(
            "SELECT * FROM channel_outgoing WHERE thread = \(key) AND state = 'pending' AND id > \(cursor) ORDER BY id LIMIT 1"
        ).first {
            let pending = try Pending(row, thread)
            cursor = pending.id
            if let time = pending.retryAt, time > services.now { return .again(at: time) }
            guard .now < deadline else { return .again(at: services.now) }
            guard let context else {
                try await finish(pending, failure: "The channel account was deleted.")
                continue
            }
            do {
                try await send(pending, to: thread, context)
            } catch let failure as ChannelFailure {
                if let time = try await handle(failure, of: pending, context) { return .again(at: time) }
            }
        }
        return .done
    }

    private func send(_ pending: Pending, to thread: ChannelThread, _ context: ChannelContext) async throws {
        var message = pending.draft
        if let id = pending.conversation, let number = message.number {
            guard let posted = try await context.cluster.message(number, in: id) else {
                throw ChannelFailure.unavailable("The message cannot be read from the cluster.")
            }
            // An interrupted run, or one from after a restored backup, has already reported on it.
            if let delivery = posted.delivery, delivery.state != "pending" {
                return try await finish(pending, failure: delivery.reason)
            }
            message = try await admitted(posted, pending, in: ChannelConversation(id: id, thread: thread), context)
        }
        let parts = try await context.account.parts(of: message, context)
        for (index, part) in parts.enumerated() {
            // Read for each part: another instance may have continued while this one was frozen.
            let done: Int? = try await services.database.query(
                """
                UPDATE channel_outgoing SET parts = \(parts.count), is_public = \(message.visibility == .public)
                WHERE id = \(pending.id) AND state = 'pending'
                RETURNING (SELECT count(*) FROM channel_parts WHERE outgoing = id) AS done
                """
            ).first?.get("done")
            guard let done else { return }
            guard index >= done else { continue }
            let externalId = try await part.send("\(message.id)-\(index)")?.storable(ChannelContext.idLimit)
            try await services.database.query(
                """
                INSERT INTO channel_parts SELECT id, \(index), \(context.key), \(externalId) FROM channel_outgoing
                WHERE id = \(pending.id) ON CONFLICT DO NOTHING
                """)
        }
        try await finish(pending, failure: nil)
        try await context.health.didSucceed(.sending)
    }

    private func admitted(
        _ posted: Message, _ pending: Pending, in conversation: ChannelConversation, _ context: ChannelContext
    ) async throws -> OutgoingMessage {
        func token(_ payload: String) -> String { SelectedButton.token(of: payload, outgoing: pending.id) }
        // Files at outside addresses are sent as links.
        let links = posted.attachments.filter { Attachments.fileID(of: $0) == nil }.map(\.url)
        func withLinks(_ text: String) -> String { ([text] + links).filter { !$0.isEmpty }.joined(separator: "\n") }
        var draft = pending.draft
        draft.text = withLinks(posted.text)
        draft.agent = posted.agent
        draft.options = try await ReplyLog(conversation: conversation.id, services: services).options(of: posted)
        draft.quickReplies = (posted.quickReplies ?? []).map { QuickReply($0.label, payload: token($0.payload)) }
        draft.cards = (posted.cards ?? []).map { original in
            var card = original
            card.buttons = card.buttons.map { button in
                button.payload.map { Card.Button(button.label, payload: token($0)) } ?? button
            }
            return card
        }
        return try await SendGate(conversation: conversation, context: context).admit(
            draft, files: posted.attachments.compactMap(Attachments.fileID),
            fallbackText: posted.fallbackText.map(withLinks))
    }

    /// Returns the time of the next attempt, if the thread's later messages must wait for one.
    private func handle(_ failure: ChannelFailure, of pending: Pending, _ context: ChannelContext) async throws -> Date?
    {
        let since = pending.failingSince ?? services.now
        var isFinal = services.now >= since + context.account.retryPeriod
        switch failure {
        case .held: return nil
        case .deferred: break
        case .unavailable, .unauthorized, .uncertain:
            try await context.health.didFail(.sending, failure, hiding: pending.draft.to)
        case .rejected: isFinal = true
        case .optedOut:
            try await Consents(services).set(.optedOut, for: pending.draft.to, on: context.channel, source: "provider")
            isFinal = true
        }
        guard !isFinal else {
            try await finish(pending, failure: "\(failure)")
            return nil
        }
        let time = services.now + failure.pause(attempt: pending.attempts + 1, jitter: .random(in: 0...1))
        try await services.database.query(
            """
            UPDATE channel_outgoing SET attempts = attempts + 1, retry_at = \(time), failing_since = \(since)
            WHERE id = \(pending.id)
            """)
        return time
    }

    private func finish(_ pending: Pending, failure: String?) async throws {
        if let conversation = pending.conversation, let number = pending.draft.number {
            try await services.report(
                failure.map(DeliveryReport.failed) ?? DeliveryReport(.sent), of: number, in: conversation)
        }
        try await services.database.query(
            """
            UPDATE channel_outgoing SET state = \(failure == nil ? "sent" : "failed"), text = NULL
            WHERE id = \(pending.id) AND state = 'pending'
            """)
    }
}
