import Database
import Foundation
import TandemSDK

/// Checks that events and jobs are processed. Both read the stored state, so they notice a worker that hangs on any
/// instance.
struct BacklogChecks: Sendable {
    private static let eventLimits = WaitLimits("event", warning: 120, critical: 600)
    private static let jobLimits = WaitLimits("due job", warning: 300, critical: 1_800)
    /// Events that are read after each position. The feed is ordered only within a shard.
    private static let sampleSize = 20

    private let consumers: [String]
    private let jobKinds: [String]
    private let services: Services

    init(_ registry: Registry, _ services: Services) {
        consumers = registry.feedConsumers.map(\.name)
        jobKinds = registry.jobs.map(\.name)
        self.services = services
    }

    func register() {
        services.health.register(
            HealthCheck(
                "events", "Unconsumed events", group: .messages,
                metric: .init("tandem_apps_unconsumed_age_seconds", "The age of the oldest unconsumed event."),
                advice: "Replies, reports or searches are behind. Search the log of tandem-apps for the consumer's "
                    + "name, and restart the instance if it hangs.", read: waitingEvents))
        var failing = HealthCheck(
            "failing-events", "Failing events", group: .messages,
            advice: "The log of tandem-apps has the cause. Correct the record; its events are retried by themselves.",
            read: failingEvents)
        failing.raisesAlerts = false
        services.health.register(failing)
        services.health.register(
            HealthCheck(
                "jobs", "Background jobs", group: .messages,
                advice: "No instance takes these jobs. Look for locks in pg_stat_activity, and restart tandem-apps.",
                read: waitingJobs))
    }

    @Sendable private func waitingEvents() async throws -> [HealthReading] {
        let rows = try await services.database.query(
            "SELECT consumer, position FROM feed_positions WHERE consumer = ANY(\(consumers))")
        let cluster = services.cluster.client(forChannel: "feed")
        var oldest: [String: Date] = [:]
        var expired: [HealthReading] = []
        for (position, rows) in try Dictionary(grouping: rows, by: { try $0.get("position", as: String.self) }) {
            let names: [String] = try rows.map { try $0.get("consumer") }
            do {
                let time = try await cluster.feed(after: position, limit: Self.sampleSize).items.map(\.time).min()
                for name in names { oldest[name] = time }
            } catch let error as TandemError where error.status == 410 {
                guard !services.clock.isSettling else { continue }
                expired += names.map { HealthReading(.warning, subject: $0, "Missed events, and is resynchronizing.") }
            }
        }
        return expired + Self.eventLimits.readings(oldest: oldest, now: services.clock.settled)
    }

    @Sendable private func failingEvents() async throws -> [HealthReading] {
        let rows = try await services.database.query(
            """
            SELECT DISTINCT ON (consumer) consumer, event_id, type, deferred_at, count(*) OVER (PARTITION BY consumer)
            FROM feed_deferred ORDER BY consumer, id
            """)
        guard !rows.isEmpty else { return [HealthReading(.ok, "No event is set aside.")] }
        return try rows.map { row in
            let age = HealthReading.span(services.now.timeIntervalSince(try row.get("deferred_at")))
            let id: String = try row.get("event_id")
            let type: String = try row.get("type")
            let count: Int = try row.get("count")
            return HealthReading(
                .warning, subject: try row.get("consumer"),
                "The event \(id) (\(type)) has been failing for \(age). Events set aside: \(count).")
        }
    }

    /// A kind with a running job is busy, not stuck: long jobs such as simulations wait for each other.
    @Sendable private func waitingJobs() async throws -> [HealthReading] {
        let now = services.now
        let rows = try await services.database.query(
            """
            SELECT kind, min(greatest(run_at, lease_until)) FROM jobs job
            WHERE state = 'pending' AND kind = ANY(\(jobKinds)) AND run_at <= \(now)
                AND \(sql: JobQueue.isFirstInLine)
            GROUP BY kind HAVING count(*) FILTER (WHERE lease_until > \(now)) = 0
            """)
        var oldest: [String: Date] = [:]
        for row in rows { oldest[try row.get("kind")] = try row.get("min", as: Date.self) }
        return Self.jobLimits.readings(oldest: oldest, now: services.clock.settled)
    }
}
