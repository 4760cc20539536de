import AppCore
import Foundation

/// The recurring job that raises alerts for failed jobs and deletes old alerts.
enum AlertSweep {
    static let name = "alerts.sweep"
    private static let interval: TimeInterval = 30
    private static let retention: TimeInterval = 30 * 86_400
    /// The most stored alerts. The oldest are deleted first.
    private static let capacity = 50_000
    /// A failed job is reported for this long.
    private static let failureWindow: TimeInterval = 7 * 86_400

    static func job(_ services: Services) -> JobKind {
        JobKind(name, every: interval) { _ in
            let inbox = AlertInbox(services)
            try await inbox.prune(before: services.now - retention, capacity: capacity)
            let failures = try await services.jobs.failures(since: services.now - failureWindow)
            try await inbox.reconcile(failures.map(alert), under: "jobs/", in: services.database)
            return .recur
        }
    }

    /// The key has the hour of the newest failure, so that further failures replace an acknowledged alert at most
    /// hourly. A job's error may quote a customer, so it is left out.
    private static func alert(_ failure: JobQueue.Failures) -> Alert {
        let jobs = failure.count == 1 ? "1 job" : "\(failure.count) jobs"
        return Alert(
            key: "jobs/\(failure.kind)/\(Int(failure.newest.timeIntervalSince1970) / 3_600)", severity: .critical,
            title: "Background work failed: \(failure.kind)",
            detail: "\(jobs) failed in the last 7 days and will not be retried. The server's log has the cause.",
            audience: .permission(.receiveSystemAlerts, division: nil))
    }
}
