import AppCore
import Database
import Foundation
import LanguageModels
import Languages
import TandemSDK
import TextAnalysis

/// Gives a session its ending, summary and wrap-up code once its flow has released the conversation.
struct SessionCloser: FeedConsumer {
    static let jobName = "bots.close"
    static let recheck: TimeInterval = 600

    let name = "bots"
    let eventTypes: EventSelection = ["conversation.leaseReleased"]
    let batchInterval = Duration.milliseconds(250)
    let runner: BotRunner

    private var services: Services { runner.services }

    var job: JobKind {
        JobKind(Self.jobName, .atLeastOnce(attempts: 20), ownSlots: 16, isInteractive: true) { try await close($0.key) }
    }

    /// Every open session has a timer.
    func resynchronize(in database: Database) async throws {}

    func apply(_ events: [TandemEvent], in transaction: Transaction) async throws {
        let released = events.filter { $0.typeValue == .conversationLeaseReleased }
            .map { String($0.subject.trimmingPrefix("conversation/")) }
        guard !released.isEmpty else { return }
        let conversations = try await runner.sessions.conversationsWithOpenSessions(among: released, in: transaction)
        for conversation in conversations {
            try await services.jobs.schedule(Self.jobName, key: conversation, at: services.now, in: transaction)
        }
    }

    /// Closes one session in each run, because a model can take a third of the job's time limit.
    private func close(_ id: String) async throws -> JobKind.Outcome {
        let sessions = try await runner.sessions.openSessions(of: id)
        guard let session = sessions.first else { return .done }
        let cluster = services.cluster.client(forChannel: Bots.name)
        let conversation = try await cluster.conversationIfPresent(id)
        let lease = conversation?.lease?.number == session.lease ? conversation?.lease : nil
        guard lease?.state != "active" else { return .again(at: services.now + Self.recheck) }
        var ending: BotSession.Ending = session.reason == nil ? .completed : .handedOver
        if let lease {
            ending =
                lease.state != "ended" ? .handedOver : conversation?.endReason == "completed" ? .completed : .abandoned
        }
        // A customer who falls silent in the middle of a task has given up, even if the flow then ends in order.
        if ending == .completed, session.isWaiting { ending = .abandoned }

        var summary: String?
        var code: String?
        let bot = try await runner.bots.document(session.bot)
        if let bot {
            var suggested: String?
            if bot.summary, let conversation, !conversation.isErased {
                // A thread can have older conversations, and a request can have opened this one.
                var messages = try await cluster.messageList(in: id)
                messages.items = try await services.current(messages.items, in: conversation)
                messages.items.removeAll {
                    $0.time <= session.startedAt - 60 || $0.time > lease?.releasedAt ?? .distantFuture
                }
                let provider = try await runner.knowledge.providers.document(bot.provider, usableIn: bot.division)
                let routine = bot.serving(session.language, services.catalogue).texts.routine
                messages.items.removeAll { routine.contains($0.text) }
                let writer = SummaryWriter(messages, responder: "system", name: "Bot")
                let written = await writer.write(
                    with: provider.map { ModelClient($0, services) },
                    codes: Dictionary(uniqueKeysWithValues: bot.wrapUpCodes.map { ($0, $0) }))
                summary = written.summary.text
                suggested = written.code
            }
            let ofIntent = session.tasks.compactMap { bot[intent: $0.intent]?.wrapUpCode }.last
            code =
                [ofIntent, suggested].compactMap(\.self).first(where: bot.wrapUpCodes.contains) ?? bot.wrapUpCodes.first
        }
        try await runner.sessions.close(session, as: ending, botName: bot?.name, summary: summary, code: code)
        services.hub.publish(BotSession.signal(for: id))
        return sessions.count > 1 ? .again(at: services.now) : .done
    }
}
