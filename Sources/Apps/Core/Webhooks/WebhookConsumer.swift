import AppCore
import Database
import TandemSDK

/// Copies each event of the feed into the outboxes of the webhooks that subscribe to it.
struct WebhookConsumer: FeedConsumer {
    let name = "webhooks"
    let eventTypes = EventSelection.all
    let batchInterval = Duration.milliseconds(250)
    /// With `isAffected`, a restart could give the first webhook events from before its creation.
    let idleCondition: SQL? = "NOT EXISTS (SELECT FROM webhooks)"
    let services: Services
    let store: ConfigurationStore<Webhook>

    func apply(_ events: [TandemEvent], in transaction: Transaction) async throws {
        for (id, webhook) in try await webhooks(in: transaction) {
            let matching = Self.subscribed(events, by: webhook)
            guard !matching.isEmpty else { continue }
            try await Outbox(locking: id, services, in: transaction)?
                .add(matching.map(OutgoingEvent.init), backlogLimit: webhook.backlogLimit)
        }
    }

    func didDrop(_ event: TandemEvent, in transaction: Transaction) async throws {
        for (id, webhook) in try await webhooks(in: transaction)
        where !Self.subscribed([event], by: webhook).isEmpty {
            try await Outbox(locking: id, services, in: transaction)?.reportGap(reason: "feedInterrupted")
        }
    }

    /// A webhook that cannot be read misses events, so its receiver is notified of a gap.
    private func webhooks(in transaction: Transaction) async throws -> [(id: String, document: Webhook)] {
        try await store.readableDocuments(in: transaction) { id in
            try await Outbox(locking: id, services, in: transaction)?.reportGap(reason: "feedInterrupted")
        }
    }

    private static func subscribed(_ events: [TandemEvent], by webhook: Webhook) -> [TandemEvent] {
        let patterns = webhook.eventTypes.compactMap(EventPattern.init)
        return events.filter { event in
            (webhook.division == nil || webhook.division == event.division)
                && patterns.contains { $0.matches(event.type) }
        }
    }

    /// Missed events cannot be reconstructed, so each receiver is asked to resynchronize itself.
    func resynchronize(in database: Database) async throws {
        try await database.transaction { transaction in
            for (id, _) in try await webhooks(in: transaction) {
                try await Outbox(locking: id, services, in: transaction)?.reportGap(reason: "feedInterrupted")
            }
        }
    }
}
