import AppCore
import Database
import Foundation
import JSONDocuments
import TandemSDK

/// Wakes a run when its conversation changes, or when the customer's message has not woken it already. Also starts the
/// flows for written conversations that wait or end.
struct RunConsumer: FeedConsumer {
    let name = "flowRuns"
    let eventTypes: EventSelection = [
        "conversation.messagePosted", "conversation.leaseReleased", "conversation.waiting", "conversation.connected",
        "conversation.callbackAgreed", "conversation.ended", "conversation.reopened", "queue.returned",
    ]
    let batchInterval = Duration.milliseconds(250)
    let store: RunStore

    func resynchronize(in database: Database) async throws {
        try await store.wakeAll(in: database)
    }

    func isAffected(by events: [TandemEvent], in database: Database) async throws -> Bool {
        let ids = events.filter(Self.wakesRun).map(Self.conversation)
        guard !ids.isEmpty else { return false }
        let running = try await database.query(
            "SELECT FROM flow_runs WHERE conversation = ANY(\(ids)) AND state = 'running' LIMIT 1")
        return running.isEmpty ? try await !candidates(after: events, in: database).isEmpty : true
    }

    func apply(_ events: [TandemEvent], in transaction: Transaction) async throws {
        var conversations: [String] = []
        var numbers: [Int] = []
        var traces: [String: String] = [:]
        for event in events where Self.wakesRun(event) {
            let conversation = Self.conversation(of: event)
            conversations.append(conversation)
            traces[conversation] = event.traceId
            numbers.append(Int(event.document["data"]?["number"]?.integer ?? .max))
        }
        guard !conversations.isEmpty else { return }
        try await store.wake(conversations: conversations, messages: numbers, traces: traces, in: transaction)
        let candidates = try await candidates(after: events, in: transaction)
        guard !candidates.isEmpty else { return }
        let services = store.services
        try await services.jobs.schedule(
            PhaseFlows.jobName, keys: candidates, at: services.now + PhaseFlows.startDelay, in: transaction)
    }

    private static func wakesRun(_ event: TandemEvent) -> Bool {
        event.typeValue != .conversationMessagePosted || event.document["data"]?["from"]?.text == "customer"
    }

    private static func conversation(of event: TandemEvent) -> String {
        event.document["data"]?["conversation"]?.text ?? String(event.subject.trimmingPrefix("conversation/"))
    }

    /// Returns the conversations on which a flow may be due.
    private func candidates(after events: [TandemEvent], in database: some SQLExecutor) async throws -> [String] {
        var queues: [String: String?] = [:]
        for event in events {
            let data = event.document["data"]
            let id = Self.conversation(of: event)
            switch event.typeValue {
            case .conversationWaiting where ["chat", "message"].contains(data?["mediaType"]?.text):
                queues[id] = .some(data?["queue"]?.text)
            case .queueReturned: queues[id] = .some(String(event.subject.trimmingPrefix("queue/")))
            case .conversationEnded where data?["endReason"] == "completed": queues[id] = .some(nil)
            default: break
            }
        }
        return try await PhaseStore(services: store.services).candidates(among: queues, in: database)
    }
}
