import Alerts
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
        let states = state.map { [$0] } ?? DeliveryState.allCases.map(\.rawValue)
        // One subquery for each state, so that the index by state can supply the order.
        let rows = try await call.services.database.query(
            """
            SELECT page.* FROM unnest(\(states)::text[]) AS wanted, LATERAL (
                SELECT * FROM webhook_deliveries
                WHERE webhook = \(call["id"]) AND state = wanted AND id < \(try call.descendingCursor())
                ORDER BY id DESC LIMIT \(call.limit + 1)) AS page
            ORDER BY id DESC LIMIT \(call.limit + 1)
            """)
        return ItemList(try rows.map(Delivery.init), limit: call.limit, cursor: \.id)
    }

    @Sendable private func discard(_ call: Call, _ sender: WebhookSender) async throws -> NoContent {
        try await call.services.database.query(
            "DELETE FROM webhook_deliveries WHERE webhook = \(sender.id) AND state = 'dead'")
        try await resolveAlert(sender.id, call, in: call.services.database)
        return NoContent()
    }

    /// Resolves the webhook's alert if no dead letter is left.
    private func resolveAlert(_ id: String, _ call: Call, in transaction: any SQLExecutor) async throws {
        let left = try await transaction.query(
            "SELECT FROM webhook_deliveries WHERE webhook = \(id) AND state = 'dead' LIMIT 1")
        if left.isEmpty { try await AlertInbox(call.services).resolve(Webhook.alertKey(id), in: transaction) }
    }

    @Sendable private func redeliver(
        _ call: Call, _ sender: WebhookSender, _ input: WebhookRedeliveryInput
    ) async throws -> WebhookRedelivery {
        try await call.services.database.transaction { transaction in
            guard let outbox = try await Outbox(locking: sender.id, call.services, in: transaction) else {
                throw missing(call)
            }
            let queued = try await outbox.redeliver(input.deliveries, backlogLimit: sender.webhook.backlogLimit)
            try await resolveAlert(sender.id, call, in: transaction)
            return WebhookRedelivery(queued: queued)
        }
    }

    @Sendable private func test(_ call: Call, _ sender: WebhookSender) async throws -> DeliveryTest {
        try tests.take(sender.id, now: call.services.now)
        let event = OutgoingEvent("test", about: sender.id, call.services)
        return try await sender.endpoint.test(event.json)
    }
}
