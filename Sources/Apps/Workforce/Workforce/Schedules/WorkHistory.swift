import AppCore
import Database
import Foundation
import Planning

/// Agents' shifts and time off, week by week, as their work plans judge them.
struct WorkHistory: Sendable {
    /// Covers the longest planning period and the longest run of weekends.
    private static let weeksBack = 13

    let unit: PlanningUnit
    let timeline: Timeline
    let agenda: Agenda
    /// By agent and date.
    var shifts: [String: [LocalDate: Shift]] = [:]
    /// The first days of the weeks that have a schedule.
    private var knownWeeks: Set<LocalDate> = []

    /// Reads one version of a schedule, the published weeks before it, and the published week after it.
    /// For a draft, the newest other draft stands in for an earlier week that is not published.
    init(
        around schedule: Schedule, isPublished: Bool, agents: [String], _ unit: PlanningUnit,
        in database: some SQLExecutor
    ) async throws {
        self.unit = unit
        timeline = unit.timeline(from: schedule.start, weeks: schedule.weeks)
        let dates = schedule.start - 7 * Self.weeksBack..<schedule.dates.upperBound + 7
        agenda = try await Agenda(of: agents, dates: dates, zone: unit.zone, codes: unit.codes, in: database)
        let schedules = ScheduleStore(database: database)
        var sources = try await schedules.published(in: unit.id, during: dates).map { ($0, true) }
        if !isPublished {
            sources += try await schedules.drafts(in: unit.id, startingIn: dates.lowerBound..<schedule.start).map {
                ($0, false)
            }
        }
        let candidates = [(schedule, isPublished)] + sources
        var weeks: [ShiftStore.Source] = []
        for start in stride(from: dates.lowerBound, to: dates.upperBound, by: 7) {
            guard let (source, isPublished) = candidates.first(where: { $0.0.dates.contains(start) }) else { continue }
            knownWeeks.insert(start)
            weeks.append(ShiftStore.Source(schedule: source.id, isPublished: isPublished, dates: start..<start + 7))
        }
        // A page at a time, because a large unit has half a million.
        for first in stride(from: 0, to: agents.count, by: 500) {
            let page = Array(agents[first...].prefix(500))
            for shift in try await ShiftStore(database: database).shifts(of: page, during: dates, from: weeks) {
                shifts[shift.agent, default: [:]][shift.date] = shift
            }
        }
    }
    /// Returns an agent's record at the start of a week, and how the weeks from `since` on break the work plan.
    func review(
        _ agent: String, until end: LocalDate, since: LocalDate? = nil
    ) -> (record: WorkRecord, breaches: [ScheduleWarning]) {
        guard let member = unit.members[agent], let plan = member.plan else { return (WorkRecord(), []) }
        let rules = unit.rules[plan]
        let own = shifts[agent] ?? [:]
        let origin = (unit.units[member.unit]?.periodStart ?? end).startOfWeek(on: end.weekday)
        var record = WorkRecord()
        var breaches = [ScheduleWarning]()
        for start in stride(from: timeline.firstDay - 7 * Self.weeksBack, through: end, by: 7) {
            if ((start - origin) / 7).isMultiple(of: rules.periodWeeks) { record = record.startingPeriod() }
            guard start < end else { break }
            var week = WorkedWeek(from: start, on: timeline)
            week.timeOff = agenda.daysOff[agent] ?? []
            for date in start..<start + 7 where !week.timeOff.contains(date) {
                week.shifts[date] = own[date]?.slots(on: timeline, unit.codes)
            }
            // An agent who joined later has not missed the earlier weeks.
            guard knownWeeks.contains(start),
                timeline.dates.contains(start) || week.timeOff.union(own.keys).contains(where: { $0 < start + 7 })
            else {
                record = record.skippingWeek()
                continue
            }
            let result = week.check(rules, after: record)
            record = result.record
            guard let since, start >= since else { continue }
            func add(_ date: LocalDate, _ rule: String, _ text: String) {
                breaches.append(ScheduleWarning(agent: agent, date: date, rule: rule, text: text))
            }
            for limit in WorkRules.Limit.allCases where result.broken.contains(limit) {
                add(start, limit.rawValue, limit.breach(of: rules))
            }
            for date in result.missing { add(date, "requiredDays", "A day that is always worked has no shift.") }
            for date in week.shifts.keys.sorted() where own[date].map({ fits($0, rules) }) == false {
                add(date, "shifts", "The shift's day, start or paid time is not in the work plan.")
            }
        }
        return (record, breaches)
    }

    func breaches(of agent: String) -> [ScheduleWarning] {
        let next = timeline.dates.upperBound
        // Of the following week, only the rest after this schedule's last shift is a matter of this one.
        return review(agent, until: next + 7, since: timeline.firstDay).breaches.filter {
            $0.date < next
                || [
                    WorkRules.Limit.minimumHoursBetweenShifts.rawValue, WorkRules.Limit.maximumConsecutiveDays.rawValue,
                ].contains($0.rule)
        }
    }

    private func fits(_ shift: Shift, _ rules: WorkRules) -> Bool {
        let quarter =
            (Int(shift.start.timeIntervalSince1970) + unit.zone.secondsFromGMT(for: shift.start)) % 86_400 / 900
        let paid = shift.slots(on: timeline, unit.codes).paid
        return rules.patterns.contains {
            $0.weekdays.contains(shift.date.weekday) && $0.starts[0] <= quarter
                && quarter <= $0.starts[$0.starts.count - 1] && $0.paid[0] <= paid && paid <= $0.paid[$0.paid.count - 1]
        }
    }
}

/// A breach of a work plan.
struct ScheduleWarning: APIModel, Hashable {
    static let rules = [
        "date": FieldRule(note: "Of the shift, or the first of the week."),
        "rule": FieldRule(note: "The field of the work plan."),
    ]
    let agent: String
    let date: LocalDate
    let rule: String
    let text: String
}

extension WorkRules.Limit {
    fileprivate func breach(of rules: WorkRules) -> String {
        let limit = Double(rules[self]) / (isInHours ? 4 : 1)
        func amount(_ unit: String) -> String {
            "\(isMinimum ? "Fewer" : "More") than \(limit.formatted()) \(unit)\(limit == 1 ? "" : "s")"
        }
        return switch self {
        case .minimumWeeklyPaidHours, .maximumWeeklyPaidHours: "\(amount("paid hour")) in the week."
        case .minimumWorkdays, .maximumWorkdays: "\(amount("workday")) in the week."
        case .minimumWeeklyRestHours: "\(amount("hour")) of unbroken rest in the week."
        case .maximumConsecutiveWeekends: "\(amount("weekend")) in a row."
        case .maximumWeekendsPerPeriod: "\(amount("weekend")) in the planning period."
        case .minimumPeriodDaysOff, .maximumPeriodDaysOff: "\(amount("day")) off in the planning period."
        case .minimumPeriodPaidHours, .maximumPeriodPaidHours: "\(amount("paid hour")) in the planning period."
        case .maximumConsecutiveDays: "\(amount("workday")) in a row."
        case .minimumHoursBetweenShifts: "\(amount("hour")) between two shifts."
        }
    }
}
