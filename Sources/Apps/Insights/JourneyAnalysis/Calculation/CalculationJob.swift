import Alerts
import AppCore
import Database
import Foundation

/// Counts one slice in each run and stores the state, so that journeys take turns and any instance can continue.
struct CalculationJob: Sendable {
    static let dailyKind = "journeys.daily"
    private static let kind = "journeys.calculate"
    /// A slice that has failed this often fails the calculation.
    private static let attempts = 4

    let services: Services
    let store: ConfigurationStore<Journey>

    var kinds: [JobKind] {
        let calculate = JobKind(Self.kind, .atLeastOnce(attempts: 1_000), ownSlots: 1) { job in
            guard job.attempt > Self.attempts else { return try await advance(job.key) }
            try await services.database.query(
                "UPDATE journey_results SET state = 'failed', run = NULL WHERE journey = \(job.key)")
            return .done
        }
        let daily = JobKind(Self.dailyKind, .atLeastOnce(attempts: 1_000)) { job in
            guard let journey = try await store.document(job.key, in: services.database), journey.calculatesDaily else {
                return .done
            }
            try await start(job.key)
            return .again(at: try await journey.nextDailyRun(after: services.now, in: services.database))
        }
        return [calculate, daily]
    }

    /// Does nothing while a calculation runs.
    func start(_ id: String) async throws {
        try await services.database.transaction { transaction in
            try await transaction.query("UPDATE journey_results SET state = 'calculating' WHERE journey = \(id)")
            try await services.jobs.schedule(Self.kind, key: id, at: services.now, in: transaction)
        }
    }

    private func advance(_ id: String) async throws -> JobKind.Outcome {
        let database = services.database
        let revision: SQL = "SELECT revision FROM journey_results WHERE journey = \(id) AND state = 'calculating'"
        guard let expected: String = try await database.query(revision).first?.get("revision"),
            let journey = try await store.document(id, in: database)
        else { return .done }
        // A save changes the revision, so a stored run that still has it belongs to this document.
        let unchanged: SQL = "journey = \(id) AND revision = \(expected)"
        let stored = try await database.query(
            "SELECT run FROM journey_results WHERE \(sql: unchanged) AND run IS NOT NULL")
        let funnel = try Funnel(journey)
        var run: Calculation
        if let row = stored.first {
            run = try row.json("run")
        } else {
            run = try await Calculation(funnel, now: services.now, in: database)
        }
        try await run.countNextSlice(funnel, in: database)
        guard run.cursor == nil else {
            try await database.query(
                "UPDATE journey_results SET revision = DEFAULT, run = \(run.jsonText()) WHERE \(sql: unchanged)")
            return .again(at: services.now)
        }
        let result = JourneyResult(run, funnel)
        return try await database.transaction { transaction in
            let updated = try await transaction.query(
                """
                UPDATE journey_results SET revision = DEFAULT, state = 'idle', run = NULL, result = \(result.jsonText())
                WHERE \(sql: unchanged) RETURNING journey
                """)
            guard !updated.isEmpty else { return .again(at: services.now) }
            let completeDays = max(0, result.days.count - (run.includesToday ? 1 : 0))
            for rule in journey.alerts {
                try await report(
                    rule.breach(in: result, completeDays: completeDays), of: rule, id, journey, in: transaction)
            }
            return .done
        }
    }

    /// The inbox ignores an alert that is still unresolved.
    private func report(
        _ breach: String?, of rule: JourneyAlert, _ id: String, _ journey: Journey, in transaction: Transaction
    ) async throws {
        guard let breach else { return try await AlertInbox(services).resolve(rule.key(in: id), in: transaction) }
        let step = journey.nodes.first { $0.id == rule.node }?.name ?? rule.node
        let alert = Alert(
            key: rule.key(in: id), severity: .warning, title: "\(journey.name): \(step)", detail: breach,
            link: "/journeys/\(id)", audience: .permission(.readJourneys, division: journey.division))
        try await AlertInbox(services).raise(alert, in: transaction)
    }
}
