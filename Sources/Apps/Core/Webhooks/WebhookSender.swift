import AppCore
import Database
import Foundation

/// The endpoint of one webhook, with its settings as they are stored now.
package struct WebhookSender {
    let id: String
    package let webhook: Webhook
    /// Whether the receiver has responded with 410 since the webhook was last saved.
    let isGone: Bool
    package let endpoint: SignedEndpoint

    /// Returns nil if there is no such webhook. Bypasses the cache, which could still show a resumed webhook as paused.
    package init?(_ id: String, _ store: ConfigurationStore<Webhook>, _ services: Services) async throws {
        let rows = try await services.database.query(
            """
            SELECT is_gone, CASE WHEN previous_secret_until > \(services.now) THEN previous_secret END AS previous
            FROM webhooks WHERE id = \(id)
            """)
        guard let row = rows.first, let webhook = try await store.document(id, in: services.database) else {
            return nil
        }
        let previous = try row.optional("previous", as: String.self).flatMap {
            services.openOrReport($0, for: Webhook.previousSecretOwner(id))
        }
        self.id = id
        self.webhook = webhook
        isGone = try row.get("is_gone")
        endpoint = SignedEndpoint(
            url: webhook.url, secrets: [webhook.secret, previous], timeoutSeconds: webhook.timeoutSeconds, services)
    }
}
