import AppCore
import Database
import Foundation
import JSONDocuments

/// A webhook's status, deliveries, dead letters, redelivery and test.
struct WebhookRoutes: Sendable {
    private struct WebhookRedeliveryInput: APIModel {
        static let rules = [
            "deliveries": FieldRule(
                .text(1...18, "^[0-9]+$"), note: "Ids of dead or delivered deliveries. Without it, the dead letters.",
                count: 1...500, unique: "")
        ]
        let deliveries: [String]?

        func problems() -> [FieldProblem] {
            (deliveries ?? []).enumerated().filter { UInt($0.element) == nil }
                .map { FieldProblem("/deliveries/\($0.offset)", "must be the id of a delivery, such as 17") }
        }
    }

    private struct WebhookRedelivery: APIModel {
        static let rules = ["queued": FieldRule(note: "At most 10,000, and no more than the backlog can take.")]
        let queued: Int
    }

    let store: ConfigurationStore<Webhook>
    private let tests = RateLimiter(30, per: 60, of: "test deliveries")

    init(store: ConfigurationStore<Webhook>) { self.store = store }

    var routes: [Route] {
        let path = "/webhooks/{id}"
        let state = Schema.Field.optional("state", .choice(DeliveryState.allCases.map(\.rawValue)))
        return [
            Route(.get, "\(path)/status", "Read a webhook's backlog and health", access: owner, handler: status),
            Route(
                .get, "\(path)/deliveries", "List a webhook's deliveries, newest first", access: owner,
                query: [state] + Route.paging
            ) { call, _ in try await list(call, state: call.query["state"]) },
            Route(
                .get, "\(path)/dead-letters", "List a webhook's dead letters, newest first", access: owner,
                query: Route.paging
            ) { call, _ in try await list(call, state: DeliveryState.dead.rawValue) },
            Route(.delete, "\(path)/dead-letters", "Discard a webhook's dead letters", access: owner, handler: discard),
            Route(.post, "\(path)/redeliver", "Send deliveries again", access: owner, handler: redeliver),
            Route(.post, "\(path)/test", "Send a test event and return the result", access: owner, handler: test),
        ]
    }

    /// A webhook without a division holds the events of all divisions, so only users who see them all have access.
    private var owner: Access<WebhookSender> {
        Access(.permission(.manageWebhooks)) { call in
            let user = try await call.principal()
            try user.require(.manageWebhooks)
            guard let sender = try await WebhookSender(call["id"], store, call.services),
                user.seesAllDivisions || sender.webhook.division.map(user.divisions.contains) ?? false
            else { throw missing(call) }
            return sender
        }
    }

    private func missing(_ call: Call) -> Problem { .notFound("webhook '\(call["id"])'") }

    @Sendable private func status(_ call: Call, _ sender: WebhookSender) async throws -> WebhookStatus {
        guard let status = try await WebhookStatus.read(sender.id, in: call.services.database).first else {
            throw missing(call)
        }
        return status
    }

    private func list(_ call: Call, state: String?) async throws -> ItemList<Delivery> {
        try await deliveries(call).page(inState: state, before: call.descendingCursor(), limit: call.limit)
    }

    private func deliveries(_ call: Call) -> DeliveryStore {
        DeliveryStore(webhook: call["id"], services: call.services)
    }

    @Sendable private func discard(_ call: Call, _: WebhookSender) async throws -> NoContent {
        try await deliveries(call).discardDeadLetters()
        return NoContent()
    }

    @Sendable private func redeliver(
        _ call: Call, _ sender: WebhookSender, _ input: WebhookRedeliveryInput
    ) async throws -> WebhookRedelivery {
        try await call.services.database.transaction { transaction in
            guard let outbox = try await Outbox(locking: sender.id, call.services, in: transaction) else {
                throw missing(call)
            }
            let queued = try await outbox.redeliver(input.deliveries, backlogLimit: sender.webhook.backlogLimit)
            try await deliveries(call).resolveAlert(in: transaction)
            return WebhookRedelivery(queued: queued)
        }
    }

    @Sendable private func test(_ call: Call, _ sender: WebhookSender) async throws -> DeliveryTest {
        try tests.take(sender.id, now: call.services.now)
        let event = OutgoingEvent("test", about: sender.id, call.services)
        return try await sender.endpoint.test(event.json)
    }
}
