import Alerts
import AppCore
import Database
import Foundation
import JSONDocuments

/// Reads runs, and changes them together with the jobs of their lanes and the alerts of their triggers.
struct RunStore: Sendable {
    private struct DeadLetter: Decodable {
        let trigger: String
        let triggerName: String
        let division: String
    }

    private struct Lane: Decodable {
        let item: String
        let lane: String
    }

    static let sweepName = "triggers.sweep"
    /// The most runs that one redelivery or early retry changes.
    private static let changeLimit = 5_000
    private static let sweepInterval: TimeInterval = 600
    private static let alertPrefix = "triggers/dead/"

    let services: Services

    func page(_ filter: RunFilter, before cursor: Int, limit: Int) async throws -> ItemList<TriggerRun> {
        let rows = try await services.database.query(
            """
            SELECT \(sql: TriggerRun.columns) FROM trigger_runs
            WHERE \(sql: filter.condition) AND id < \(cursor) ORDER BY id DESC LIMIT \(limit + 1)
            """)
        return try ItemList(rows: rows, limit: limit, services) { try TriggerRun($0) }
    }

    func find(_ id: Int, for user: Principal) async throws -> TriggerRun? {
        try await services.database.query(
            "SELECT * FROM trigger_runs WHERE id = \(id) AND \(sql: RunFilter(user: user).condition)"
        ).first.map { try TriggerRun($0) }
    }

    func backlogs(_ filter: RunFilter) async throws -> [TriggerBacklog] {
        try await services.database.query(
            """
            SELECT trigger, count(*) - count(ended_at) AS pending, count(ended_at) AS dead FROM trigger_runs
            WHERE state IN ('pending', 'dead') AND \(sql: filter.condition) GROUP BY trigger ORDER BY trigger
            """
        ).decode()
    }

    func add(
        _ event: ItemEvent, trigger: String, named name: String, lane: String, in transaction: Transaction
    ) async throws {
        let identity = [trigger, event.item, event.data["eventId"]?.text ?? "", event.data["time"]?.text ?? ""]
        try await queue(
            """
            INSERT INTO trigger_runs (key, trigger, trigger_name, item, lane, division, event, queued_at, due_at)
            VALUES (md5(\(identity)::text)::uuid, \(trigger), \(name), \(event.item), \(lane), \(event.division),
                \(event.data.encodedText), \(services.now), \(services.now)) ON CONFLICT DO NOTHING
            """, in: transaction)
    }

    /// Has no effect if another job has recorded this attempt, which happens after a lease has lapsed.
    func record(_ result: RunAttempt.Result, of id: Int, afterAttempts attempts: Int) async throws {
        let endedAt: Date? = result.state == .pending ? nil : services.now
        try await services.database.transaction { transaction in
            let rows = try await transaction.query(
                """
                UPDATE trigger_runs SET state = \(result.state.rawValue), attempts = attempts + 1,
                    ended_at = \(endedAt),
                    due_at = coalesce(\(result.retryAt), due_at), result = \(result.detail.storable)
                WHERE id = \(id) AND state = 'pending' AND attempts = \(attempts)
                RETURNING trigger, trigger_name, division
                """)
            guard let row = rows.first else { return }
            try await transaction.query(
                endedAt == nil
                    ? "UPDATE trigger_progress SET is_attempted = false WHERE run = \(id)"
                    : "DELETE FROM trigger_progress WHERE run = \(id)")
            if result.state == .dead { try await AlertInbox(services).raise(alert(row), in: transaction) }
        }
    }

    /// Retries pending runs at once, queues dead letters again, oldest first, and returns the number of both.
    func redeliver(_ filter: RunFilter) async throws -> Int {
        try await services.database.transaction { transaction in
            let retried = try await retryNow(filter, in: transaction)
            let queued = try await queue(
                """
                UPDATE trigger_runs SET state = 'pending', attempts = 0, redeliveries = redeliveries + 1,
                    ended_at = NULL, queued_at = \(services.now), due_at = \(services.now)
                WHERE \(sql: oldest("state = 'dead' AND \(sql: filter.condition)"))
                """, in: transaction)
            try await reconcileAlerts(in: transaction)
            return retried + queued
        }
    }

    /// Discards dead letters, and returns their number.
    func discard(_ filter: RunFilter) async throws -> Int {
        try await services.database.transaction { transaction in
            let rows = try await transaction.query(
                """
                WITH changed AS (
                    UPDATE trigger_runs SET state = 'discarded' WHERE state = 'dead' AND \(sql: filter.condition)
                    RETURNING id)
                SELECT count(*) FROM changed
                """)
            try await reconcileAlerts(in: transaction)
            return try rows[0].get("count")
        }
    }

    /// Ends the back-off of pending runs, and returns their number.
    @discardableResult
    func retryNow(_ filter: RunFilter, in transaction: Transaction) async throws -> Int {
        let waiting = oldest("state = 'pending' AND due_at > \(services.now) AND \(sql: filter.condition)")
        return try await wake(
            "UPDATE trigger_runs SET due_at = \(services.now) WHERE \(sql: waiting) RETURNING item, lane",
            in: transaction
        )
    }

    func reconcileAlerts(in transaction: Transaction) async throws {
        let rows = try await transaction.query(
            "SELECT DISTINCT trigger, trigger_name, division FROM trigger_runs WHERE state = 'dead'")
        try await AlertInbox(services).reconcile(rows.map(alert), under: Self.alertPrefix, in: transaction)
    }

    /// Resolves the alerts of dead letters that are gone.
    var sweep: JobKind {
        JobKind(Self.sweepName, every: Self.sweepInterval) { _ in
            try await services.database.transaction { try await reconcileAlerts(in: $0) }
            return .recur
        }
    }

    private func oldest(_ condition: SQL) -> SQL {
        "id IN (SELECT id FROM trigger_runs WHERE \(sql: condition) ORDER BY id LIMIT \(Self.changeLimit) FOR UPDATE)"
    }

    /// Runs a statement that makes runs pending, and gives each its empty progress.
    @discardableResult
    private func queue(_ statement: SQL, in transaction: Transaction) async throws -> Int {
        try await wake(
            """
            WITH queued AS (\(sql: statement) RETURNING id, item, lane),
                started AS (INSERT INTO trigger_progress SELECT id FROM queued)
            SELECT item, lane FROM queued
            """, in: transaction)
    }

    private func wake(_ lanes: SQL, in transaction: Transaction) async throws -> Int {
        let rows = try await transaction.query(lanes)
        for run in try rows.decode(Lane.self) {
            try await services.jobs.schedule(
                LaneJob.name(for: run.lane), key: "\(run.item) \(run.lane)", at: services.now, in: transaction)
        }
        return rows.count
    }

    private func alert(_ row: Row) throws -> Alert {
        let run = try row.decode(DeadLetter.self)
        return Alert(
            key: "\(Self.alertPrefix)\(run.trigger)/\(run.division)", severity: .critical,
            title: "Trigger \(run.triggerName) has dead letters",
            detail: "Runs have failed for good. Remove the cause, then redeliver or discard them.",
            link: "/automation/triggers?tab=runs&state=dead&trigger=\(run.trigger)",
            audience: .permission(.manageTriggers, division: run.division.isEmpty ? nil : run.division))
    }
}
