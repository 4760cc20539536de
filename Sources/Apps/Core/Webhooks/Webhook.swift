import Alerts
import AppCore
import Database
import Foundation
import JSONDocuments

/// A receiver of events.
package struct Webhook: ConfigurationKind {
    package static let lastingChanges: LastingChanges = .changeAndDeletion
    package static let info = KindInfo(
        path: "webhooks", title: "Webhooks", singular: "webhook",
        description: "Send events to your own systems as signed HTTP requests.", read: .manageWebhooks,
        write: .manageWebhooks, isShared: false)
    package static let lossOnDeletion: String? = "The events that it had not delivered do not come back."
    package static let rules = [
        "name": FieldRule(.text(1...200)),
        "url": FieldRule(.text(1...2_000), note: "Receives one POST request for each event."),
        "eventTypes": FieldRule(
            .text(1...200), note: "For example conversation.ended, conversation.*, or * for all events.",
            count: 1...100,
            unique: ""),
        "division": FieldRule(.identifier, note: "Sends only this division's events. Without one, sends all."),
        "secret": FieldRule(
            .text(1...200), title: "Signing secret",
            note: "Required for a new webhook, and never shown again. Leave it out to keep the current one.",
            widget: .signingSecret, isSecret: true),
        "paused": FieldRule(note: "Events collect in the backlog and are sent when you resume.", standard: false),
        "timeoutSeconds": FieldRule(.integer(1...15), note: "The time limit of one attempt.", standard: 15),
        "retryHours": FieldRule(
            .integer(0...168), note: "An event that still fails after this time becomes a dead letter.", standard: 72),
        "backlogLimit": FieldRule(
            .integer(1...100_000), note: "While this many events are pending, new ones are dropped.",
            standard: 100_000),
    ]
    /// The most webhooks. Each costs a few statements for every batch of the feed.
    private static let limit = 100
    /// A replaced secret signs requests, beside the new one, for this long.
    private static let rotationOverlap: TimeInterval = 86_400

    let name: String
    package let url: String
    let eventTypes: [String]
    package let division: String?
    let secret: String?
    package let paused: Bool
    let timeoutSeconds: Int
    let retryHours: Int
    let backlogLimit: Int

    package func problems(checkedWith services: Services) async throws -> [FieldProblem] {
        let known = try await EventTypes.known(services)
        let problems: [FieldProblem] = eventTypes.enumerated().compactMap { index, pattern in
            EventTypes.problem(of: pattern, among: known).map { FieldProblem("/eventTypes/\(index)", $0) }
        }
        return problems + SignedEndpoint.problems(url: url, at: "/url", secret: secret, at: "/secret", services)
    }

    package static func didChange(
        _ id: String, from old: Webhook?, to new: Webhook?, _ services: Services, in transaction: Transaction
    ) async throws {
        guard let new else {
            try await transaction.query("DELETE FROM webhooks WHERE id = \(id)")
            return try await AlertInbox(services).resolve(alertKey(id), in: transaction)
        }
        guard new.secret != nil else { throw Problem.invalid("/secret", "is required, and \(SigningSecret.rule)") }
        try await transaction.lock("webhook count")
        try await transaction.query(
            "INSERT INTO webhooks VALUES (\(id)) ON CONFLICT (id) DO UPDATE SET is_gone = false")
        guard try await transaction.query("SELECT FROM webhooks").count <= limit else {
            throw Problem.conflict("There can be at most \(limit) webhooks. Delete one first.")
        }
        if let previous = old?.secret, previous != new.secret {
            try await transaction.query(
                """
                UPDATE webhooks SET previous_secret = \(services.secrets.seal(previous, for: previousSecretOwner(id))),
                    previous_secret_until = \(services.now + rotationOverlap) WHERE id = \(id)
                """)
        }
        try await Outbox(locking: id, services, in: transaction)?.retryNow()
    }

    func deadLetterAlert(id: String) -> Alert {
        Alert(
            key: Self.alertKey(id), severity: .critical, title: "Webhook \(name) has dead letters",
            detail: "Events could not be delivered. Repair the receiver, then redeliver or discard them.",
            link: "/admin/webhooks/\(id)", audience: .permission(.manageWebhooks, division: division))
    }

    static func alertKey(_ id: String) -> String { "webhooks/\(id)" }

    static func previousSecretOwner(_ id: String) -> String { "webhooks/\(id)/previousSecret" }
}
