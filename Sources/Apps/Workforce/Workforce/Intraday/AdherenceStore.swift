import AppCore
import Database
import Foundation
import Planning

/// The table `adherence_days`, which reports read.
struct AdherenceStore {
    let database: any SQLExecutor

    /// Returns the start of the unit's newest stored day.
    func newestDay(of unit: PlanningUnit, after time: Date) async throws -> Date? {
        try await database.query(
            "SELECT max(began) FROM adherence_days WHERE began > \(time) AND unit = ANY(\(Array(unit.units.keys)))")[0]
            .optional("max")
    }

    func replace(_ days: [Adherence], on date: LocalDate, of unit: PlanningUnit) async throws {
        let start = date.start(in: unit.zone)
        let rows = days.map {
            [$0.scheduled, $0.adherent, $0.scheduledOnQueue, $0.onQueue, Double($0.exceptions.count)]
        }
        let columns: [SQL] = (0..<5).map { column in "\(rows.map { "\($0[column])" })::float8[]" }
        try await database.query(
            "DELETE FROM adherence_days WHERE began = \(start) AND agent = ANY(\(Array(unit.members.keys)))")
        try await database.query(
            """
            INSERT INTO adherence_days SELECT agent, \(start), \(start), unit, \(unit.division), a, b, c, d, e
            FROM unnest(\(days.map(\.agent))::text[], \(days.map { unit.members[$0.agent]?.unit ?? "" })::text[],
                \(sql: columns.joined(", "))) AS day (agent, unit, a, b, c, d, e)
            """)
    }

    func deleteAll(of agent: String) async throws {
        try await database.query("DELETE FROM adherence_days WHERE agent = \(agent)")
    }
}
