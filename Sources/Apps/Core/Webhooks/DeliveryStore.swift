import Alerts
import AppCore
import Database

/// Reads and discards the deliveries of one webhook. Changes that affect their order go through ``Outbox``.
struct DeliveryStore {
    let webhook: String
    let services: Services

    /// Returns deliveries, newest first.
    /// - Parameter state: nil for all.
    func page(inState state: String?, before cursor: Int, limit: Int) async throws -> ItemList<Delivery> {
        let states = state.map { [$0] } ?? DeliveryState.allCases.map(\.rawValue)
        // One subquery for each state, so that the index by state can supply the order.
        let rows = try await services.database.query(
            """
            SELECT page.* FROM unnest(\(states)::text[]) AS wanted, LATERAL (
                SELECT * FROM webhook_deliveries WHERE webhook = \(webhook) AND state = wanted AND id < \(cursor)
                ORDER BY id DESC LIMIT \(limit + 1)) AS page
            ORDER BY id DESC LIMIT \(limit + 1)
            """)
        return try ItemList(rows: rows, limit: limit, services, decode: Delivery.init)
    }

    /// Returns the delivery of a lane that has the earliest due time.
    func next(inLane lane: String) async throws -> Delivery? {
        try await services.database.query(
            """
            SELECT * FROM webhook_deliveries WHERE webhook = \(webhook) AND lane = \(lane) AND due_at IS NOT NULL
            ORDER BY due_at, id LIMIT 1
            """
        ).first.map(Delivery.init)
    }

    func discardDeadLetters() async throws {
        try await services.database.query(
            "DELETE FROM webhook_deliveries WHERE webhook = \(webhook) AND state = 'dead'")
        try await resolveAlert(in: services.database)
    }

    /// Resolves the webhook's alert if no dead letter is left.
    func resolveAlert(in transaction: any SQLExecutor) async throws {
        let left = try await transaction.query(
            "SELECT FROM webhook_deliveries WHERE webhook = \(webhook) AND state = 'dead' LIMIT 1")
        if left.isEmpty { try await AlertInbox(services).resolve(Webhook.alertKey(webhook), in: transaction) }
    }
}
