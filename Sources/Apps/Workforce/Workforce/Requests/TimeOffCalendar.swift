import AppCore
import Database
import Foundation
import Planning

/// Measures an agent's time off. Requests, limits, schedules and reports all use this figure.
///
/// A day counts with its published shift. Without a published schedule, it counts as the work plan says, and a holiday
/// not at all.
struct TimeOffCalendar {
    private let unit: PlanningUnit
    private let rules: WorkRules?
    private let holidays: Set<LocalDate>
    private let scheduled: [Range<LocalDate>]
    private let shifts: [Shift]
    /// The minutes of each whole day that the agent has requested or taken off.
    private let daysOff: [LocalDate: Int]
    /// Those that are approved, for which a schedule has no shift.
    private let approvedDays: Set<LocalDate>

    /// - Parameter holidays: from ``PlanningUnit/closedDays(during:_:)``, which calls the cluster.
    init(
        of agent: String, during dates: Range<LocalDate>, holidays: Set<LocalDate>, _ unit: PlanningUnit,
        in database: some SQLExecutor
    ) async throws {
        let weeks = dates.lowerBound - 7..<dates.upperBound + 7
        self.unit = unit
        self.holidays = holidays
        rules = unit.members[agent]?.plan.map { unit.rules[$0] }
        scheduled = try await ScheduleStore(database: database).published(in: unit.id, during: weeks).map(\.dates)
        shifts = try await ShiftStore(database: database).published(of: [agent], during: weeks)
        let open = try await TimeOffStore(database: database).open(of: agent, endingFrom: weeks.lowerBound)
        let whole = open.filter { $0.from == nil }
        daysOff = Dictionary(whole.flatMap { zip($0.dates, $0.dayMinutes) }) { first, _ in first }
        approvedDays = Set(whole.filter { $0.state == .approved }.flatMap(\.dates))
    }

    /// Returns the minutes of each date, if these whole days are taken off together.
    /// - Parameters:
    ///   - dates: in order.
    ///   - code: gives the length of a day to an agent without a work plan.
    ///   - replaced: the dates of the request that this one replaces.
    func minutes(on dates: [LocalDate], code: ActivityCode, replacing replaced: [LocalDate] = []) -> [Int] {
        var taken = daysOff.filter { !dates.contains($0.key) && !replaced.contains($0.key) }
        return dates.map { date in
            let start = date.startOfWeek(on: unit.business.weekStart.number)
            let week = (start..<start + 7).compactMap { taken[$0] }
            let own = fixedMinutes(on: date) ?? rules?.minutesOff(on: date, after: week) ?? code.minutes
            taken[date] = own
            return own
        }
    }

    /// Returns the paid minutes within a part of a day.
    func minutes(on date: LocalDate, from: ClockTime, length: Int) -> Int {
        guard isScheduled(date) else {
            return min(length, fixedMinutes(on: date) ?? rules?.minutesOff(on: date) ?? length)
        }
        let start =
            date.time(atMinute: from.minutes, in: unit.zone) ?? date.start(in: unit.zone) + 60 * Double(from.minutes)
        let period = start..<start + 60 * Double(length)
        return shifts.reduce(0) { $0 + $1.paidMinutes(unit.codes, during: period) }
    }

    /// Returns nil where the work plan decides.
    private func fixedMinutes(on date: LocalDate) -> Int? {
        guard isScheduled(date) else { return holidays.contains(date) ? 0 : nil }
        if let shift = shifts.first(where: { $0.date == date }) { return shift.paidMinutes(unit.codes) }
        return approvedDays.contains(date) ? daysOff[date] : 0
    }

    private func isScheduled(_ date: LocalDate) -> Bool { scheduled.contains { $0.contains(date) } }
}
