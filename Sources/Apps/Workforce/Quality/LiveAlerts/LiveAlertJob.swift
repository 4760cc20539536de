import Alerts
import AppCore
import Database
import Foundation
import LanguageModels
import MessageStore
import TandemSDK
import TextAnalysis

/// Applies the rules to one conversation's new messages, and resolves its alerts after its end. It is safe to repeat.
struct LiveAlertJob: Sendable {
    /// A message of the customer or an agent, with its masked text.
    private struct Said {
        let message: Message
        let line: TranscriptLine
        var isSpoken = false
    }

    static let name = "liveAlerts.check"
    /// An older message is no longer live.
    private static let messageAge: TimeInterval = 3_600
    /// Of more unread messages in the cluster, only the newest are read.
    private static let messageLimit = 200
    private static let modelSeconds = 4
    /// An alert stays this long after the end, because a customer's last words often cause it.
    private static let afterEnd: TimeInterval = 900

    private let rules: LiveAlertRules
    private let services: Services
    private let store: LiveAlertStore
    private let topics: ConfigurationStore<Topic>
    private let scorer: SentimentScorer
    private var cluster: TandemClient { services.cluster.client(forChannel: LiveAlerts.name) }

    init(_ rules: LiveAlertRules, _ services: Services) {
        self.rules = rules
        self.services = services
        store = LiveAlertStore(services: services)
        topics = ConfigurationStore(services)
        scorer = SentimentScorer(services)
    }

    var kind: JobKind {
        JobKind(Self.name, .atLeastOnce(attempts: 20), ownSlots: 16, isInteractive: true) { try await run($0.key) }
    }

    static func schedule(_ conversations: [String], _ services: Services, in transaction: Transaction) async throws {
        guard !conversations.isEmpty else { return }
        try await services.jobs.schedule(name, keys: conversations, at: services.now, in: transaction)
    }

    private func run(_ id: String) async throws -> JobKind.Outcome {
        guard let conversation = try await cluster.conversationIfPresent(id), !conversation.isErased else {
            return .done
        }
        let covering = try await rules.active(in: services.database).filter {
            $0.document.covers(division: conversation.division) && $0.document.covers(queue: conversation.queue)
        }
        if !covering.isEmpty { try await check(conversation, against: covering) }
        guard try await !store.openRules(of: id).isEmpty else { return .done }
        let end = conversation.stateValue == .ended ? conversation.endedAt : nil
        let next = (end ?? services.now) + Self.afterEnd
        guard next <= services.now else { return .again(at: next) }
        try await store.close(id)
        return .done
    }

    /// Phrases come first, so that they never wait for a model.
    private func check(_ conversation: Conversation, against covering: [LiveAlertRules.Entry]) async throws {
        var watch = try await store.watch(of: conversation.id)
        // After a transfer, the rules of the new queue have yet to see the earlier messages.
        let newcomers = Set(covering.filter { watch.queue.map($0.document.covers(queue:)) == false }.map(\.id))
        let (all, newest) = try await messages(of: conversation, after: newcomers.isEmpty ? watch.seen : 0)
        guard newest > watch.seen || watch.queue != conversation.queue else { return }
        let unread = all.filter { $0.message.number > watch.seen }
        let alerted = try await store.openRules(of: conversation.id)
        var watching: [LiveAlertRules.Entry] = []
        for rule in covering where !alerted.contains(rule.id) {
            let said = newcomers.contains(rule.id) ? all : unread
            var named: [Topic] = []
            for id in rule.document.topics { if let topic = try await topics.document(id) { named.append(topic) } }
            if let (index, quote) = rule.document.match(in: said.map(\.line), topics: named) {
                let speaker = said[index].line.speaker == .customer ? "The customer" : "An agent"
                try await raise(rule, "\(speaker) used a phrase of this rule", said[index], quote, in: conversation)
            } else if rule.document.fallingSentiment {
                watching.append(rule)
            }
        }
        var customers = unread.filter { $0.line.speaker == .customer && $0.message.choice == nil }
        if watch.moods == nil, !customers.isEmpty {
            customers.removeFirst()
            watch.moods = []
        }
        let scores = try await scorer.scores(
            of: watching.isEmpty ? [] : customers.map { SentimentInput($0.line.text) }, in: conversation.division,
            seconds: Self.modelSeconds)
        for (one, score) in zip(customers, scores) {
            let moods = Array(((watch.moods ?? []) + [score.sentiment]).suffix(LiveAlertRule.moodLimit))
            watch.moods = moods
            for rule in watching where rule.document.isFalling(moods) {
                let source = score.source == .model ? "model" : "word list"
                let cause = "The customer's sentiment is falling, as scored by the \(source)"
                try await raise(rule, cause, one, LiveAlertRule.quote(of: one.line.text), in: conversation)
            }
            watching.removeAll { $0.document.isFalling(moods) }
        }
        watch.seen = max(watch.seen, newest)
        watch.queue = conversation.queue
        try await store.save(watch, of: conversation.id)
    }

    /// Returns the unread messages that count, and the number of the newest one.
    private func messages(of conversation: Conversation, after seen: Int) async throws -> ([Said], newest: Int) {
        let count = conversation.messageCount ?? 0
        let written =
            count > seen
            ? try await cluster.messages(in: conversation.id, after: max(seen, count - Self.messageLimit)) : []
        let isCall = [.voice, .callback].contains(conversation.mediaTypeValue)
        let spoken = isCall ? try await SpokenMessages(services).messages(in: conversation.id, after: seen) : []
        let current = try await services.current(written, in: conversation)
        let all = current + spoken
        let texts = Masking.masked(dialogue: all.map { ($0.from, Words.cleaned($0.text, limit: .max)) })
        let said = all.indices.compactMap { index -> Said? in
            let message = all[index]
            guard message.isFromCustomer || message.from == "agent", message.redacted != true, !texts[index].isEmpty,
                message.time > services.now - Self.messageAge
            else { return nil }
            let line = TranscriptLine(
                message.isFromCustomer ? .customer : .agent, time: message.time, text: texts[index])
            return Said(message: message, line: line, isSpoken: index >= current.count)
        }
        return (said, (written + spoken).map(\.number).max() ?? seen)
    }

    private func raise(
        _ rule: LiveAlertRules.Entry, _ cause: String, _ said: Said, _ quote: String, in conversation: Conversation
    ) async throws {
        let id = conversation.id
        let number = said.message.number
        let names = try await cluster.names(inConversation: id)
        let agent = (said.message.agent ?? conversation.owner).map { " Agent: \(names.agents[$0] ?? $0)." }
        let alert = Alert(
            key: LiveAlertStore.key(of: rule.id, at: number, in: id), severity: rule.document.severity,
            title: "\(rule.document.name): a conversation in \(names.queues[conversation.queue] ?? conversation.queue)",
            detail: "\(cause).\(agent ?? "")",
            link: "/live/\(conversation.owner == nil ? "waiting" : "connected")?conversation=\(id)",
            audience: .permission(.receiveLiveAlerts, division: conversation.division))
        try await store.raise(alert, of: rule.id, at: number, in: id) { transaction in
            let present =
                said.isSpoken
                ? try await SpokenMessages(services).messages(in: id, after: number - 1, using: transaction)
                : try await cluster.messages(in: id, after: number - 1)
            return present.contains { $0.number == number && $0.text == said.message.text } ? quote : nil
        }
    }
}
