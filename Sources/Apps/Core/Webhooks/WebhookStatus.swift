import AppCore
import Database

/// The backlog and health of one webhook.
struct WebhookStatus: APIModel {
    static let rules = [
        "dropped": FieldRule(note: "Events that were ever dropped because the backlog was full."),
        "isGone": FieldRule(note: "The receiver responded with 410. Nothing is sent until the webhook is saved again."),
    ]

    let id: String
    let pending: Int
    let dead: Int
    let dropped: Int
    let isGone: Bool

    /// - Parameter id: nil reads all webhooks.
    static func read(_ id: String?, in database: Database) async throws -> [WebhookStatus] {
        try await database.query(
            """
            SELECT id, dropped, is_gone,
                (SELECT count(*) FROM webhook_deliveries WHERE webhook = webhooks.id AND state = 'pending') AS pending,
                (SELECT count(*) FROM webhook_deliveries WHERE webhook = webhooks.id AND state = 'dead') AS dead
            FROM webhooks WHERE id = coalesce(\(id), id) ORDER BY id
            """
        ).decode()
    }

    static func metrics(in database: Database) async throws -> [MetricFamily] {
        var deliveries = MetricFamily("tandem_apps_webhook_deliveries", "Undelivered events, of all instances.")
        var dropped = MetricFamily("tandem_apps_webhook_dropped_total", "Events dropped because the backlog was full.")
        for status in try await read(nil, in: database) {
            deliveries.add(status.pending, ["webhook": status.id, "state": "pending"])
            deliveries.add(status.dead, ["webhook": status.id, "state": "dead"])
            dropped.add(status.dropped, ["webhook": status.id])
        }
        return [deliveries, dropped]
    }
}
