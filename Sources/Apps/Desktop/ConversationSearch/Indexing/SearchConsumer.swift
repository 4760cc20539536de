import AppCore
import Database
import Foundation
import JSONDocuments
import TandemSDK

/// Queues the conversations that events have changed, with one statement for a batch.
struct SearchConsumer: FeedConsumer {
    /// The messages of this period share one indexing. The ``IndexQueue`` extends it for a long entry.
    private static let messageDelay: TimeInterval = 45
    /// These change nothing that the index stores, or reach it through ``SearchData``.
    private static let ignored: Set<EventType> = [
        .conversationDeliveryChanged, .conversationHeld, .conversationAssigned, .conversationMonitorBegan,
        .conversationMonitorEnded, .conversationCoachBegan, .conversationCoachEnded, .conversationErased,
        .conversationDeleted,
    ]

    let name = "conversationSearch"
    /// The end of a wrap-up shows that the agent's summary is final.
    let eventTypes: EventSelection = [
        "conversation", "queue.handled", "queue.outboundHandled", "customer.updated", "customer.merged",
        "customer.unmerged",
    ]
    let batchInterval = Duration.seconds(2)
    let needsEveryEvent = true
    let services: Services

    func canWait(_ event: TandemEvent) -> Bool { true }

    func isAffected(by events: [TandemEvent], in database: Database) -> Bool {
        !changes(in: events).isEmpty || !Self.customers(in: events).isEmpty
    }

    func apply(_ events: [TandemEvent], in transaction: Transaction) async throws {
        let queue = IndexQueue(services, in: transaction)
        try await queue.add(changes(in: events))
        try await queue.add(ofCustomers: Self.customers(in: events))
    }

    func resynchronize(in database: Database) async throws {
        try await IndexScan(services: services).restart(in: database)
    }

    func changes(in events: [TandemEvent]) -> [IndexQueue.Change] {
        let now = services.now
        return events.filter { !Self.ignored.contains($0.typeValue) }.compactMap { event in
            let isOwn = event.subject.hasPrefix("conversation/")
            let id = isOwn ? String(event.subject.trimmingPrefix("conversation/")) : nil
            // Work items have their own list.
            guard let id = id ?? event.document.string(at: "data", "conversation"), !id.hasPrefix("w-") else {
                return nil
            }
            let delay = event.postedNumber == nil ? 0 : Self.messageDelay
            return IndexQueue.Change(id, in: event.division, dueAt: now + delay)
        }
    }

    /// Returns the customers whose names or addresses have changed.
    static func customers(in events: [TandemEvent]) -> [String] {
        events.filter { event in
            event.subject.hasPrefix("customer/")
                && (event.typeValue != .customerUpdated
                    || event.document.strings(at: "data", "changed").contains { $0 == "name" || $0 == "identifiers" })
        }
        .map { String($0.subject.trimmingPrefix("customer/")) }
    }
}
