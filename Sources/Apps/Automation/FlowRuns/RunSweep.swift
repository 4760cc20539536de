import Alerts
import AppCore
import Database
import Flows
import Foundation

/// The recurring job that raises alerts for failing flows and deletes old runs.
enum RunSweep {
    static let name = "flow-runs.sweep"
    private static let interval: TimeInterval = 600
    private static let retention: TimeInterval = 400 * 86_400
    /// As long as the cluster's idempotency keys.
    private static let inputRetention: TimeInterval = 86_400
    private static let alertWindow: TimeInterval = 3_600
    private static let batchLimit = 2_000

    static func kind(_ services: Services) -> JobKind {
        JobKind(name, .atLeastOnce(attempts: .max)) { _ in
            let (database, now) = (services.database, services.now)
            let failing = try await database.query(
                """
                SELECT DISTINCT ON (flow, version, division) flow, version, division, step FROM flow_runs
                WHERE state = 'failed' AND ended_at > \(now - alertWindow)
                """)
            try await AlertInbox(services).reconcile(failing.map(alert), under: "flowRuns/", in: database)
            try await database.query("DELETE FROM flow_run_inputs WHERE time < \(now - inputRetention)")
            let deleted = try await database.query(
                """
                DELETE FROM flow_runs
                WHERE id IN (SELECT id FROM flow_runs WHERE started_at < \(now - retention) LIMIT \(batchLimit)) RETURNING id
                """)
            return .again(at: deleted.count < batchLimit ? now + interval : now)
        }
    }

    /// - Parameter run: a row of `flow_runs`.
    static func alert(_ run: Row) throws -> Alert {
        let (flow, division): (String, String) = (try run.get("flow"), try run.get("division"))
        let (version, step): (Int, String?) = (try run.get("version"), try run.optional("step"))
        return Alert(
            key: "flowRuns/\(flow)/\(version)/\(division)", severity: .warning, title: "The flow \(flow) is failing",
            detail:
                "Version \(version) failed at the step '\(step ?? "")', and the customer went to the fallback queue.",
            link: "/automation/flows/\(flow)",
            audience: .permission(.editFlows, division: division.isEmpty ? nil : division))
    }
}
