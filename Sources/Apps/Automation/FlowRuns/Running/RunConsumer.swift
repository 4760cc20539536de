import AppCore
import Database
import JSONDocuments
import TandemSDK

/// Wakes a run when its lease is released, or when the customer's message has not woken it already.
struct RunConsumer: FeedConsumer {
    let name = "flowRuns"
    let eventTypes: EventSelection = ["conversation.messagePosted", "conversation.leaseReleased"]
    let batchInterval = Duration.milliseconds(250)
    let store: RunStore

    func resynchronize(in database: Database) async throws {
        try await store.wakeAll(in: database)
    }

    func isAffected(by events: [TandemEvent], in database: Database) async throws -> Bool {
        let ids = events.filter(Self.wakesRun).map { String($0.subject.trimmingPrefix("conversation/")) }
        guard !ids.isEmpty else { return false }
        return try await !database.query("SELECT FROM flow_runs WHERE conversation = ANY(\(ids)) LIMIT 1").isEmpty
    }

    private static func wakesRun(_ event: TandemEvent) -> Bool {
        event.typeValue == .conversationLeaseReleased || event.document["data"]?["from"]?.text == "customer"
    }

    func apply(_ events: [TandemEvent], in transaction: Transaction) async throws {
        var conversations: [String] = []
        var numbers: [Int] = []
        var traces: [String: String] = [:]
        for event in events where Self.wakesRun(event) {
            let data = event.document["data"]
            let conversation = String(event.subject.trimmingPrefix("conversation/"))
            conversations.append(conversation)
            traces[conversation] = event.traceId
            numbers.append(Int(data?["number"]?.integer ?? .max))
        }
        guard !conversations.isEmpty else { return }
        try await store.wake(conversations: conversations, messages: numbers, traces: traces, in: transaction)
    }
}
