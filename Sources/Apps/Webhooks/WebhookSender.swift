import AppCore
import Database
import Foundation

/// Signs and sends requests to one webhook, with its settings as they are stored now.
struct WebhookSender {
    let id: String
    let webhook: Webhook
    /// Whether the receiver has responded with 410 since the webhook was last saved.
    let isGone: Bool
    private let secrets: [SigningSecret]
    private let services: Services

    /// Returns nil if there is no such webhook. Bypasses the cache, which could still show a resumed webhook as paused.
    init?(_ id: String, _ store: ConfigurationStore<Webhook>, _ services: Services) async throws {
        let rows = try await services.database.query(
            """
            SELECT is_gone, CASE WHEN previous_secret_until > \(services.now) THEN previous_secret END AS previous
            FROM webhooks WHERE id = \(id)
            """)
        guard let row = rows.first, let webhook = try await store.document(id, in: services.database) else {
            return nil
        }
        let previous = try row.optional("previous", as: String.self).flatMap {
            services.secrets.open($0, for: Webhook.previousSecretOwner(id))
        }
        (self.id, self.webhook, self.services, isGone) = (id, webhook, services, try row.get("is_gone"))
        secrets = [webhook.secret, previous].compactMap { $0.flatMap(SigningSecret.init) }
    }

    /// Makes one attempt. Throws only if the task is cancelled.
    func send(_ body: String, messageID: String) async throws -> (attempt: DeliveryAttempt, response: [UInt8]) {
        guard !secrets.isEmpty else {
            let error = "The secret cannot be decrypted, because keys.secret has changed. Set the secret again"
            return (DeliveryAttempt(time: services.now, milliseconds: 0, error: error), [])
        }
        let timestamp = Int(services.now.timeIntervalSince1970)
        let signatures = secrets.map { $0.signature(id: messageID, timestamp: timestamp, body: body) }
        let headers = [
            "Content-Type": "application/cloudevents+json; charset=utf-8", "webhook-id": messageID,
            "webhook-timestamp": "\(timestamp)", "webhook-signature": signatures.joined(separator: " "),
        ]
        let began = ContinuousClock.now
        var elapsed: Int { Int(began.duration(to: .now) / .milliseconds(1)) }
        do {
            let response = try await services.outbound.post(
                Array(body.utf8), to: webhook.url, headers: headers, timeoutSeconds: webhook.timeoutSeconds)
            let attempt = DeliveryAttempt(
                time: services.now, milliseconds: elapsed, status: response.status, retryAfter: response.retryAfter)
            return (attempt, response.body)
        } catch let failure as OutboundClient.Failure {
            return (DeliveryAttempt(time: services.now, milliseconds: elapsed, error: failure.description), [])
        }
    }
}
