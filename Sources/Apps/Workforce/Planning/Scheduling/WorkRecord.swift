/// What an agent's earlier weeks mean for the next one.
package struct WorkRecord: Sendable, Hashable {
    /// The end of the last shift, in slots from the week's start.
    var lastEnd = -WorkRules.unlimited
    var consecutiveDays = 0
    var consecutiveWeekends = 0
    /// Of the planning period. Weeks without a schedule do not count.
    var weeks = 0
    var workdays = 0
    var weekends = 0
    /// Time off makes it a range.
    var paid = 0...0

    package init() {}

    /// Passes over a week without a schedule.
    package func skippingWeek() -> WorkRecord {
        var next = self
        next.lastEnd = -WorkRules.unlimited
        next.consecutiveDays = 0
        next.consecutiveWeekends = 0
        return next
    }

    /// Forgets the planning period.
    package func startingPeriod() -> WorkRecord {
        var next = self
        next.weeks = 0
        next.workdays = 0
        next.weekends = 0
        next.paid = 0...0
        return next
    }
}

/// An agent's week as it is scheduled, by whatever means.
package struct WorkedWeek: Sendable {
    package let firstDay: LocalDate
    package let timeline: Timeline
    /// In slots, by the day on which they start.
    package var shifts: [LocalDate: (start: Int, end: Int, paid: Int)] = [:]
    package var timeOff: Set<LocalDate> = []

    package init(from firstDay: LocalDate, on timeline: Timeline) {
        self.firstDay = firstDay
        self.timeline = timeline
    }

    /// Returns the limits that the week breaks, the required days that it lacks, and the record for the next week.
    package func check(
        _ rules: WorkRules, after earlier: WorkRecord
    ) -> (broken: Set<WorkRules.Limit>, missing: [LocalDate], record: WorkRecord) {
        let slots = timeline.slots(of: firstDay).lowerBound..<timeline.slots(of: firstDay + 6).upperBound
        var broken = Set<WorkRules.Limit>()
        var missing = [LocalDate]()
        var record = earlier
        func expect(_ limit: WorkRules.Limit, _ value: Int) {
            if limit.isMinimum ? value < rules[limit] : value > rules[limit] { broken.insert(limit) }
        }
        var end = slots.lowerBound + earlier.lastEnd
        var longestRest = 0
        var worked = 0
        var paid = 0
        var daysOff = 0
        for date in firstDay..<firstDay + 7 {
            let startsWeekend = date.weekday == 5 || (date.weekday == 6 && record.consecutiveDays == 0)
            guard let shift = shifts[date] else {
                if date.weekday == 6, startsWeekend { record.consecutiveWeekends = 0 }
                record.consecutiveDays = 0
                if timeOff.contains(date), rules.allowsWork(on: date) {
                    daysOff += 1
                } else if rules.requiredDays.contains(date.weekday) {
                    missing.append(date)
                }
                continue
            }
            expect(.minimumHoursBetweenShifts, shift.start - end)
            longestRest = max(longestRest, shift.start - max(end, slots.lowerBound))
            end = shift.end
            worked = worked + 1
            paid = paid + shift.paid
            record.consecutiveDays += 1
            expect(.maximumConsecutiveDays, record.consecutiveDays)
            guard startsWeekend else { continue }
            record.consecutiveWeekends = record.consecutiveWeekends + 1
            record.weekends = record.weekends + 1
            expect(.maximumConsecutiveWeekends, record.consecutiveWeekends)
            expect(.maximumWeekendsPerPeriod, record.weekends)
        }
        expect(.minimumWeeklyRestHours, max(longestRest, slots.upperBound - max(end, slots.lowerBound)))
        let totals = WeekTotals(rules, worked: worked, paid: paid, timeOff: daysOff)
        record = totals.added(to: record)
        record.lastEnd = max(-WorkRules.unlimited, end - slots.upperBound)
        for (limit, value) in totals.values(with: record, rules) { expect(limit, value) }
        return (broken, missing, record)
    }
}

/// A week's workdays and paid time, with its time off.
struct WeekTotals {
    let workdays: Int
    let paid: ClosedRange<Int>

    /// Time off beyond the week's most workdays or paid time is ordinary rest.
    init(_ rules: WorkRules, worked: Int, paid: Int, timeOff: Int) {
        guard timeOff > 0 else {
            workdays = worked
            self.paid = paid...paid
            return
        }
        let daily = rules.dailyPaid
        let counted = min(timeOff, rules[.maximumWorkdays], rules[.maximumWeeklyPaidHours] / max(1, daily.lowerBound))
        workdays = worked + counted
        self.paid = paid + counted * daily.lowerBound...paid + counted * daily.upperBound
    }

    func added(to earlier: WorkRecord) -> WorkRecord {
        var record = earlier
        record.weeks = earlier.weeks + 1
        record.workdays = earlier.workdays + workdays
        record.paid = earlier.paid.lowerBound + paid.lowerBound...earlier.paid.upperBound + paid.upperBound
        return record
    }

    /// Returns the value to compare with each limit on totals. A period's minimums apply once all its weeks are known.
    func values(with record: WorkRecord, _ rules: WorkRules) -> [(WorkRules.Limit, Int)] {
        let daysOff = 7 * rules.periodWeeks - record.workdays
        let always: [(WorkRules.Limit, Int)] = [
            (.minimumWorkdays, workdays), (.maximumWorkdays, workdays), (.minimumWeeklyPaidHours, paid.upperBound),
            (.maximumWeeklyPaidHours, paid.lowerBound), (.minimumPeriodDaysOff, daysOff),
            (.maximumPeriodPaidHours, record.paid.lowerBound),
        ]
        return always
            + (record.weeks < rules.periodWeeks
                ? [] : [(.maximumPeriodDaysOff, daysOff), (.minimumPeriodPaidHours, record.paid.upperBound)])
    }
}
