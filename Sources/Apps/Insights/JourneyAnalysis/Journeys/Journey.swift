import Alerts
import AppCore
import Database
import Foundation
import JSONDocuments
import JourneyEvents

/// A graph of events that customers pass through, with the period to analyse and its alerts.
package struct Journey: ConfigurationKind {
    package static let timeZonePath = ["timeZone"]
    package static let info = KindInfo(
        path: "journeys", title: "Journeys", singular: "journey",
        description: "Count how many customers move on or drop out at each step.", read: .readJourneys,
        write: .editJourneys, isShared: false)
    package static let dependentFields = ["nodes/*/flowOutcome"]
    package static let rules = [
        "name": FieldRule(.text(1...100)), "owner": FieldRule(.text(1...200), note: "The person to ask about it."),
        "division": FieldRule(.identifier, note: "Counts only this division's events. Without one, counts all."),
        "periodDays": FieldRule(.integer(30...366), standard: 365),
        "lastDay": FieldRule(.text(10...10), note: "The period's last day, as 2026-01-31. By default, today."),
        "timeZone": FieldRule.timeZone("Of its days."), "calculatesDaily": FieldRule(standard: false),
        "nodes": FieldRule(count: 1...20, unique: "id"), "connectors": FieldRule(standard: [], count: 0...40),
        "alerts": FieldRule(standard: [], count: 0...20),
    ]
    private static let limit = 500

    let name: String
    let owner: String?
    package let division: String?
    let periodDays: Int
    let lastDay: String?
    let timeZone: String
    let calculatesDaily: Bool
    let nodes: [JourneyNode]
    let connectors: [JourneyConnector]
    let alerts: [JourneyAlert]

    package func problems(checkedWith services: Services) async throws -> [FieldProblem] {
        _ = try Funnel(self)
        var problems: [FieldProblem] = []
        let flows = nodes.contains { $0.flow != nil || $0.flowOutcome != nil } ? try await services.journeyFlows() : []
        let counted = flows.filter { division == nil || $0.division == nil || $0.division == division }
        for (index, node) in nodes.enumerated() {
            problems += node.flowProblems(at: "/nodes/\(index)", flows: counted)
            for (place, filter) in node.filters.enumerated() where !filter.isValid {
                problems.append(FieldProblem("/nodes/\(index)/filters/\(place)/values", "must be one number"))
            }
        }
        for (index, alert) in alerts.enumerated() { problems += alert.problems(at: "/alerts/\(index)", in: self) }
        let days = Date.ISO8601FormatStyle().year().month().day()
        if let lastDay, (try? days.parse(lastDay)).map(days.format) != lastDay || lastDay < "2000" {
            problems.append(FieldProblem("/lastDay", "must be a date such as 2026-01-31"))
        }
        if timeZone != "UTC",
            try await services.database.query("SELECT FROM pg_timezone_names WHERE name = \(timeZone)").isEmpty
        {
            problems.append(FieldProblem("/timeZone", "must be a time zone such as Europe/Berlin"))
        }
        return problems
    }

    package static func didChange(
        _ id: String, from old: Journey?, to new: Journey?, _ services: Services, in transaction: Transaction
    ) async throws {
        // Also waits for a calculation that is raising alerts, and makes a running one read the new document.
        try await transaction.query("UPDATE journey_results SET revision = DEFAULT WHERE journey = \(id)")
        for alert in old?.alerts ?? [] where new?.alerts.contains(alert) != true || new?.division != old?.division {
            try await AlertInbox(services).resolve(alert.key(in: id), in: transaction)
        }
        if let old, new?.countsLike(old) != true {
            try await transaction.query("DELETE FROM journey_results WHERE journey = \(id)")
        }
        guard let new else { return }
        try await transaction.query("INSERT INTO journey_results VALUES (\(id)) ON CONFLICT DO NOTHING")
        guard try await transaction.query("SELECT FROM journey_results").count <= limit else {
            throw Problem.conflict("There can be at most \(limit) journeys. Delete one first.")
        }
        guard new.calculatesDaily else { return }
        let next = try await new.nextDailyRun(after: services.now, in: transaction)
        try await services.jobs.schedule(CalculationJob.dailyKind, key: id, at: next, in: transaction)
    }

    /// Returns a quarter past the next midnight, by when the events of the day before have arrived.
    func nextDailyRun(after now: Date, in database: some SQLExecutor) async throws -> Date {
        try await database.query(
            "SELECT timezone(\(timeZone), timezone(\(timeZone), \(now)::timestamptz)::date + 1 + time '00:15') AS next"
        )[0].get("next")
    }

    private func countsLike(_ other: Journey) -> Bool {
        (division, periodDays, lastDay, timeZone) == (other.division, other.periodDays, other.lastDay, other.timeZone)
            && nodes == other.nodes && connectors == other.connectors
    }
}
