import AppCore
import Database
import Foundation
import Planning

/// Stores the adherence of recent days for reports, while a business unit has a published schedule.
struct AdherenceJob {
    static let name = "workforce.adherence"
    private static let interval: TimeInterval = 900

    let services: Services

    var kind: JobKind {
        JobKind(Self.name, every: Self.interval, isPerKey: true, ownSlots: 1, timeLimit: 600) { [services] job in
            let database = services.database
            guard try await services.hasDocument(BusinessUnit.info.path, job.key) else { return .done }
            let unit = try await PlanningUnit(job.key, services, in: database)
            let today = LocalDate(of: services.now, in: unit.zone)
            // After an outage, or for a schedule that is published late, the days since the last stored one are made
            // up.
            let newest = try await AdherenceStore(database: database).newestDay(
                of: unit, after: services.now - 31 * 86_400)
            let first = min(today - 1, newest.map { LocalDate(of: $0, in: unit.zone) } ?? today - 31)
            let schedules = try await ScheduleStore(database: database).published(
                in: unit.id, during: first..<today + 3_650)
            for date in first...today where schedules.contains(where: { $0.dates.contains(date) }) {
                let days = try await Adherence.days(
                    of: Array(unit.members.keys), on: Timeline(from: date, days: 1, in: unit.zone), unit, services)
                try await database.transaction {
                    try await AdherenceStore(database: $0).replace(days, on: date, of: unit)
                }
            }
            guard let start = schedules.filter({ $0.dates.upperBound >= today }).map(\.start).min() else {
                return .done
            }
            let firstDay = start.start(in: unit.zone)
            return firstDay > services.now ? .again(at: firstDay) : .recur
        }
    }
}
