import Alerts
import AppCore
import Database
import Foundation

/// The recurring job that raises alerts for failing flows and deletes old inputs.
enum RunSweep {
    static let name = "flow-runs.sweep"
    private static let interval: TimeInterval = 600
    /// As long as the cluster's idempotency keys.
    private static let inputRetention: TimeInterval = 86_400
    private static let alertWindow: TimeInterval = 3_600

    static func kind(_ services: Services) -> JobKind {
        JobKind(name, every: interval) { _ in
            let database = services.database
            let now = services.now
            let failing = try await database.query(
                """
                SELECT DISTINCT ON (flow, version, division) flow, version, division, step, phase FROM flow_runs
                WHERE state = 'failed' AND ended_at > \(now - alertWindow)
                """)
            try await AlertInbox(services).reconcile(
                failing.decode(RunFailure.self).map(\.alert), under: "flowRuns/", in: database)
            try await database.query("DELETE FROM flow_run_inputs WHERE time < \(now - inputRetention)")
            return .recur
        }
    }
}
