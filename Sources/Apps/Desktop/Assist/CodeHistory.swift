import AgentScripts
import AppCore
import Bots
import Database
import Foundation
import JSONDocuments
import LanguageModels
import TandemSDK
import TextAnalysis

/// Learns which wrap-up codes agents choose in each queue, and predicts them.
///
/// It also records when threads reopen, which a conversation does not show.
struct CodeHistory: FeedConsumer {
    private struct Example: Decodable {
        let text: String
        let code: String
    }

    static let backfillJob = "assist.backfill"
    private static let learnJob = "assist.learn"
    /// The newest examples of a queue that are stored and trained on.
    private static let exampleLimit = 2_000
    private static let textLimit = 1_000
    /// A queue's classifier is trained again after each new example up to this number, and then after ten minutes.
    private static let eagerLimit = 100
    private static let leastConfidence = 0.1
    private static let classifiers = ExpiringCache<String, TextClassifier>(lifetime: 600, capacity: 50)
    private static let training = SharedWork<String, TextClassifier>()

    let name = "assist"
    let eventTypes: EventSelection = ["conversation.wrappedUp", "conversation.reopened"]
    let batchInterval = Duration.milliseconds(250)
    let sources: AssistSources

    private var services: Services { sources.services }
    private var cluster: TandemClient { services.cluster.client(forChannel: Assist.name) }

    var jobs: [JobKind] {
        [
            JobKind(Self.learnJob, .atLeastOnce(attempts: 10), ownSlots: 4, isInteractive: true) {
                try await learn($0.key)
            },
            JobKind(Self.backfillJob, .atLeastOnce(attempts: 10)) { try await backfill($0.key) },
        ]
    }

    /// Returns up to three allowed codes.
    /// - Parameter suggested: a language model's choice, which comes first unless the history is sure.
    func predict(
        from transcript: SummaryWriter, in queue: String, among allowed: Set<String>, suggested: String?
    ) async throws -> [String] {
        let count: Int = try await services.database.query(
            "SELECT count(*) FROM assist_examples WHERE queue = \(queue)")[0].get("count")
        let key = "\(queue) \(min(count, Self.eagerLimit))"
        let classifier = try await Self.classifiers.value(for: key, now: services.now) {
            try await Self.training.value(for: key) {
                let rows = try await services.database.query(
                    "SELECT text, code FROM assist_examples WHERE queue = \(queue) ORDER BY id")
                return await IntentModels.train(
                    try rows.decode(Example.self).map { .init($0.text, label: $0.code) })
            }
        }
        let guesses = classifier.guesses(for: Self.text(of: transcript)).filter {
            $0.confidence >= Self.leastConfidence
        }
        let ordered =
            guesses.filter { $0.confidence >= 0.5 }.map(\.label) + [suggested].compactMap(\.self) + guesses.map(\.label)
        var remaining = allowed
        return Array(ordered.filter { remaining.remove($0) != nil }.prefix(3))
    }

    func resynchronize(in database: Database) async throws {
        for queue in try await sources.copilots.readableDocuments(in: database).flatMap(\.document.learningQueues) {
            try await services.jobs.schedule(Self.backfillJob, key: queue, at: services.now, in: database)
        }
    }

    func apply(_ events: [TandemEvent], in transaction: Transaction) async throws {
        let relevant = events.filter { $0.typeValue == .conversationWrappedUp || $0.typeValue == .conversationReopened }
        guard !relevant.isEmpty, try await QueueAssignments.copilot.isUsed(in: transaction) else { return }
        for event in relevant {
            let conversation = String(event.subject.trimmingPrefix("conversation/"))
            if event.typeValue == .conversationWrappedUp {
                try await services.jobs.schedule(Self.learnJob, key: conversation, at: services.now, in: transaction)
            } else {
                try await transaction.query(
                    """
                    INSERT INTO assist_reopenings VALUES (\(conversation), \(event.document["time"]?.text))
                    ON CONFLICT (conversation) DO UPDATE SET time = excluded.time
                    """)
            }
        }
    }

    private func backfill(_ queue: String) async throws -> JobKind.Outcome {
        var cursor: String?
        for _ in 0..<Self.exampleLimit / 500 {
            let page = try await cluster.conversations(queue: queue, state: .ended, after: cursor, limit: 500)
            for conversation in page.items where conversation.segments.contains(where: { $0.wrapUpCode != nil }) {
                try await services.jobs.schedule(Self.learnJob, key: conversation.id, at: services.now)
            }
            cursor = page.nextCursor
            if cursor == nil { break }
        }
        return .done
    }

    /// Records the codes that agents chose. A code that the queue set by default says nothing about the conversation.
    private func learn(_ id: String) async throws -> JobKind.Outcome {
        guard let conversation = try await cluster.conversationIfPresent(id), !conversation.isErased else {
            return .done
        }
        for segment in conversation.segments.suffix(10) where segment.wrapUpByDefault != true {
            guard let code = segment.wrapUpCode,
                try await sources.copilot(of: segment.queue)?.copilot.predictCodes == true
            else { continue }
            let messages = try await conversation.messages(upTo: segment, by: cluster, services)
            let text = Self.text(of: SummaryWriter(messages, responder: "agent", name: "Agent"))
            try await services.database.transaction { transaction in
                guard (try? await ErasedConversations.refuse(id, in: transaction)) != nil else { return }
                try await SummaryStore(services: services).choose(code, for: segment.id, in: transaction)
                guard !text.isEmpty else { return }
                try await transaction.query(
                    """
                    INSERT INTO assist_examples (conversation, segment, queue, text, code)
                    VALUES (\(id), \(segment.id), \(segment.queue), \(text), \(code)) ON CONFLICT (segment)
                    DO UPDATE SET code = excluded.code
                    """)
                try await transaction.query(
                    """
                    DELETE FROM assist_examples WHERE queue = \(segment.queue) AND id <= (
                        SELECT id FROM assist_examples WHERE queue = \(segment.queue)
                        ORDER BY id DESC OFFSET \(Self.exampleLimit) LIMIT 1)
                    """)
            }
        }
        return .done
    }

    /// The customer's words come first, so that a cut loses the agent's.
    private static func text(of transcript: SummaryWriter) -> String {
        let lines = transcript.lines.filter(\.isCustomer) + transcript.lines.filter { !$0.isCustomer }
        return String(
            lines.flatMap { Words.of($0.text) }.filter { !Words.filler.contains($0) }.joined(separator: " ").prefix(
                textLimit))
    }
}
