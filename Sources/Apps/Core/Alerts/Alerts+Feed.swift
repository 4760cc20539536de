import AppCore
import Database

extension Alerts: FeedFailureReporter {
    package static func report(
        failing: [FeedFailure], of consumer: String, _ services: Services, in transaction: Transaction
    ) async throws {
        let prefix = "feed/failing/\(consumer)/"
        let alerts = failing.map { failure in
            Alert(
                key: prefix + failure.record, severity: .critical, title: "An event cannot be processed: \(consumer)",
                detail:
                    "The event \(failure.name) is set aside and will be retried. "
                    + "Later events of this record wait for it. The server's log has the cause.",
                audience: .permission(.receiveSystemAlerts, division: nil))
        }
        try await AlertInbox(services).reconcile(alerts, under: prefix, in: transaction)
    }

    package static func report(
        dropped: FeedFailure, of consumer: String, _ services: Services, in transaction: Transaction
    ) async throws {
        let key = "feed/dropped/\(consumer)"
        try await AlertInbox(services).count(1, under: key, in: transaction) { total in
            Alert(
                key: key, severity: .critical,
                title: "\(total == 1 ? "An event was" : "\(total) events were") dropped: \(consumer)",
                detail: "The event \(dropped.name) failed for a day and will not be retried. "
                    + "The server's log has the cause.",
                audience: .permission(.receiveSystemAlerts, division: nil))
        }
    }
}

extension FeedFailure {
    fileprivate var name: String { "\(eventID) (\(eventType)) of \(record)" }
}
