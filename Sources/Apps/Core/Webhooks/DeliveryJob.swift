import Alerts
import AppCore
import Database
import Foundation

/// Sends the due deliveries of one lane of a webhook, one at a time. Its key is `<webhook>/<lane>`.
struct DeliveryJob: Sendable {
    private struct DeadLetter: Error, CustomStringConvertible {
        let description: String
    }

    static let name = "webhooks.deliver"
    /// Runs in progress on one instance, apart from all other jobs.
    private static let slots = 64
    /// A run starts no request after this time, so that it ends within its lease and the next run sees changed
    /// settings.
    private static let runLength = Duration.seconds(5)

    let services: Services
    let store: ConfigurationStore<Webhook>

    /// The attempts count failures of the database. A receiver's failure is recorded in the delivery instead.
    var kind: JobKind {
        JobKind(Self.name, .atLeastOnce(attempts: 100), ownSlots: Self.slots) { job in
            let key = job.key.split(separator: "/").map(String.init)
            // Saving the webhook schedules its lanes again.
            guard key.count == 2, let sender = try await WebhookSender(key[0], store, services), !sender.webhook.paused,
                !sender.isGone
            else { return .done }
            try await Outbox.schedulePruning(of: sender.id, services)
            return try await drain(lane: key[1], sender)
        }
    }

    private func drain(lane: String, _ sender: WebhookSender) async throws -> JobKind.Outcome {
        let end = ContinuousClock.now + Self.runLength
        let deliveries = DeliveryStore(webhook: sender.id, services: services)
        while ContinuousClock.now < end {
            guard let delivery = try await deliveries.next(inLane: lane), let due = delivery.nextAttemptAt else {
                return .done
            }
            guard due <= services.now else { return .again(at: due) }
            // A failure ends the run, which slows requests to a struggling receiver to the pace of the job worker.
            guard try await deliver(delivery, sender) else { break }
        }
        return .again(at: services.now)
    }

    /// Returns whether the receiver accepted the event.
    private func deliver(_ delivery: Delivery, _ sender: WebhookSender) async throws -> Bool {
        let attempt = try await sender.endpoint.send(delivery.body, messageID: delivery.messageId).attempt
        let deadline = delivery.queuedAt + TimeInterval(sender.webhook.retryHours * 3_600)
        let outcome = attempt.outcome(number: delivery.attempts + 1, deadline: deadline, jitter: .random(in: 0...1))
        try await services.database.transaction { transaction in
            guard let outbox = try await Outbox(locking: sender.id, services, in: transaction) else { return }
            try await outbox.record(attempt, of: delivery, outcome)
            guard outcome == .dead else { return }
            try await AlertInbox(services).raise(sender.webhook.deadLetterAlert(id: sender.id), in: transaction)
        }
        if outcome == .dead {
            services.failures.report(
                "a webhook delivery became a dead letter",
                DeadLetter(description: attempt.summary),
                ["webhook": "\(sender.id)", "delivery": "\(delivery.id)"])
        }
        return attempt.isSuccess
    }
}
