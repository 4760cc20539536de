import AppCore
import Database
import Foundation
import JSONDocuments
import Planning
import Reporting

/// A time in which an agent did one thing while scheduled for another.
struct AdherenceException: APIModel {
    static let rules = [
        "scheduled": FieldRule(note: "At its start; absent outside a shift."),
        "actual": FieldRule(note: "At its start: onQueue, notResponding or a presence."),
    ]
    let start: Date
    var end: Date
    let scheduled: String?
    let actual: String
}

/// How an agent kept to the schedule in a period. Times are seconds.
struct Adherence: APIModel {
    static let schemaName = "AgentAdherence"
    static let rules = [
        "scheduled": FieldRule(note: "The scheduled time so far, without time off and ignored categories."),
        "adherent": FieldRule(note: "Of that, the time without an exception."),
        "onQueue": FieldRule(note: "Divided by scheduledOnQueue, the conformance."),
    ]

    let agent: String
    let date: LocalDate
    private(set) var scheduled = 0.0
    private(set) var adherent = 0.0
    private(set) var scheduledOnQueue = 0.0
    private(set) var onQueue = 0.0
    private(set) var exceptions: [AdherenceException] = []

    /// A deviation counts in full once it lasts longer than the threshold. One that crosses the period's edge is judged by all that is known of it.
    init(
        of agent: String, date: LocalDate, period: Range<Date>, known: Range<Date>, _ entries: [AgendaEntry],
        _ statuses: [RecordedDemand.Status], _ settings: ManagementUnit.Adherence
    ) {
        self.agent = agent
        self.date = date
        let pieces = Self.pieces(in: known, entries, statuses, ignoring: settings.ignoredCategories)
        let counted = Self.deviations(in: pieces).filter {
            $0.end.timeIntervalSince($0.start) > 60 * Double(settings.thresholdMinutes)
        }
        exceptions = counted.filter { period.overlaps($0.start..<$0.end) }
        for piece in pieces {
            let own = piece.period.clamped(to: period)
            let length = own.upperBound.timeIntervalSince(own.lowerBound)
            if piece.status?.isOnQueue == true { onQueue += length }
            guard let category = piece.entry?.category, ![.timeOff, .unavailable].contains(category),
                !settings.ignoredCategories.contains(category)
            else { continue }
            scheduled += length
            if category == .onQueue { scheduledOnQueue += length }
            if !exceptions.contains(where: { $0.start <= own.lowerBound && own.lowerBound < $0.end }) {
                adherent += length
            }
        }
    }

    typealias Piece = (period: Range<Date>, entry: AgendaEntry?, status: RecordedDemand.Status?, isAdherent: Bool)

    /// Cuts a period wherever the schedule or the status changes.
    static func pieces(
        in period: Range<Date>, _ entries: [AgendaEntry], _ statuses: [RecordedDemand.Status],
        ignoring ignored: [ActivityCategory]
    ) -> [Piece] {
        let changes =
            entries.flatMap { [$0.start, $0.end] } + statuses.flatMap { [$0.period.lowerBound, $0.period.upperBound] }
        let times = Set(changes.filter(period.contains) + [period.lowerBound, period.upperBound]).sorted()
        var later = statuses[...]
        return zip(times, times.dropFirst()).map { start, end in
            later = later.drop { $0.period.upperBound <= start }
            let (entry, status) = (
                entries.first { $0.start <= start && start < $0.end },
                later.first.flatMap { $0.period.contains(start) ? $0 : nil }
            )
            return (
                start..<end, entry, status,
                entry.map { ignored.contains($0.category) } == true || fits(status, entry?.category)
            )
        }
    }

    static func deviations(in pieces: [Piece]) -> [AdherenceException] {
        var found: [AdherenceException] = []
        for piece in pieces where !piece.isAdherent {
            if found.last?.end == piece.period.lowerBound {
                found[found.count - 1].end = piece.period.upperBound
            } else {
                found.append(
                    AdherenceException(
                        start: piece.period.lowerBound, end: piece.period.upperBound, scheduled: piece.entry?.name,
                        actual: piece.status?.activity ?? "offline"))
            }
        }
        return found
    }

    private static func fits(_ status: RecordedDemand.Status?, _ category: ActivityCategory?) -> Bool {
        let activity = status?.activity ?? "offline"
        return switch category {
        case .onQueue: activity == "onQueue" || status?.isBusy == true
        case .offQueue: ["available", "busy", "meeting", "training"].contains(activity)
        case .break, .meal: ["break", "meal", "away", "offline"].contains(activity)
        case .meeting, .training, .coaching: ["meeting", "training"].contains(activity)
        case .timeOff, .unavailable, nil: activity != "onQueue"
        }
    }

    /// Returns the days of published schedules, up to now, on which the agents had a shift or were on queue.
    static func days(
        of agents: [String], on timeline: Timeline, _ unit: PlanningUnit, _ services: Services
    ) async throws -> [Adherence] {
        let now = services.now
        let agenda = try await Agenda.published(
            for: agents, dates: timeline.firstDay..<timeline.dates.upperBound + 1, unit, in: services.database)
        var days: [Adherence] = []
        let schedules = try await Schedule.published(in: unit.id, during: timeline.dates, services.database)
        for date in timeline.dates
        where date.start(in: unit.zone) < now && schedules.contains(where: { $0.dates.contains(date) }) {
            let day = date.start(in: unit.zone)..<min(now, (date + 1).start(in: unit.zone))
            let known = day.lowerBound - 3_600..<min(now, day.upperBound + 3_600)
            let statuses = try await RecordedDemand(services).statuses(of: agents, in: known)
            for agent in agents {
                guard let settings = unit.settings(of: agent)?.adherence else { continue }
                let entries = (agenda.entries[agent] ?? []).filter { known.overlaps($0.start..<$0.end) }
                let one = Adherence(
                    of: agent, date: date, period: day, known: known, entries, statuses[agent] ?? [], settings)
                if one.scheduled > 0 || one.onQueue > 0 { days.append(one) }
            }
        }
        return days
    }
}

/// Stores the adherence of recent days for reports, while a business unit has a published schedule.
struct AdherenceJob {
    static let name = "workforce.adherence"
    private static let interval: TimeInterval = 900

    let services: Services

    var kind: JobKind {
        JobKind(Self.name, .atLeastOnce(attempts: 1_000), ownSlots: 1, timeLimit: 600) { [services] job in
            let database = services.database
            guard try await services.hasDocument(BusinessUnit.info.path, job.key) else { return .done }
            let unit = try await PlanningUnit(job.key, services, in: database)
            let today = LocalDate(of: services.now, in: unit.zone)
            // After an outage, or for a schedule that is published late, the days since the last stored one are made up.
            let newest: Date? = try await database.query(
                "SELECT max(began) FROM adherence_days WHERE began > \(services.now - 31 * 86_400) AND unit = ANY(\(Array(unit.units.keys)))"
            )[0].optional("max")
            let first = min(today - 1, newest.map { LocalDate(of: $0, in: unit.zone) } ?? today - 31)
            let schedules = try await Schedule.published(in: unit.id, during: first..<today + 3_650, database)
            for date in first...today where schedules.contains(where: { $0.dates.contains(date) }) {
                let (days, start) = (
                    try await Adherence.days(
                        of: Array(unit.members.keys), on: Timeline(from: date, days: 1, in: unit.zone), unit, services),
                    date.start(in: unit.zone)
                )
                let rows = days.map {
                    [$0.scheduled, $0.adherent, $0.scheduledOnQueue, $0.onQueue, Double($0.exceptions.count)]
                }
                let columns: [SQL] = (0..<5).map { column in "\(rows.map { "\($0[column])" })::float8[]" }
                try await database.transaction { transaction in
                    try await transaction.query(
                        "DELETE FROM adherence_days WHERE began = \(start) AND agent = ANY(\(Array(unit.members.keys)))"
                    )
                    try await transaction.query(
                        """
                        INSERT INTO adherence_days SELECT agent, \(start), \(start), unit, \(unit.division), a, b, c, d, e
                        FROM unnest(\(days.map(\.agent))::text[], \(days.map { unit.members[$0.agent]?.unit ?? "" })::text[], \(sql: columns.joined(", "))) AS day (agent, unit, a, b, c, d, e)
                        """)
                }
            }
            guard let start = schedules.filter({ $0.dates.upperBound >= today }).map(\.start).min() else {
                return .done
            }
            return .again(at: max(start.start(in: unit.zone), services.now + Self.interval))
        }
    }
}
