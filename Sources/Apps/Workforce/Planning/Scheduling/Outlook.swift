import Foundation

/// Decides whether ordinary weeks can follow a record without breaking a work plan.
package final class Outlook {
    /// The most weeks that are searched. Beyond that a record gets the benefit of the doubt.
    private static let searchLimit = 1_500
    /// Weeks in a row that a valid plan must allow. A limit on consecutive weekends can take this long to show.
    private static let provenWeeks = 14

    private let options: WeekOptions
    private let costs: [[Double]]
    private var known: [WorkRecord: [Int: Bool]] = [:]
    private var searches = 0

    /// - Parameter weekStart: from 0 for Monday.
    init(_ rules: WorkRules, weekStart: Int) {
        let monday = LocalDate(number: 4)
        options = WeekOptions(
            rules, from: monday + weekStart, on: Timeline(from: monday + weekStart, days: 7, in: .gmt))
        costs = options.days.map { $0.map { _ in 0 } }
    }

    /// Returns a smallest set of constraints that no schedule meets together, or nil if the plan can be met.
    package static func contradiction(
        in rules: WorkRules, weekStart: Int
    ) -> (limits: [WorkRules.Limit], requiredDays: Bool)? {
        func isPossible(_ rules: WorkRules) -> Bool {
            Outlook(rules, weekStart: weekStart).allows(weeks: provenWeeks, after: WorkRecord())
        }
        guard !isPossible(rules) else { return nil }
        var core = rules
        func drop(_ change: (inout WorkRules) -> Void) {
            var fewer = core
            change(&fewer)
            if fewer != core, !isPossible(fewer) { core = fewer }
        }
        for limit in WorkRules.Limit.allCases.reversed() { drop { $0.limits[limit] = nil } }
        drop { $0.requiredDays = [] }
        return (WorkRules.Limit.allCases.filter { core.limits[$0] != nil }, !core.requiredDays.isEmpty)
    }

    /// Looks to the end of the planning period, and through the next one.
    func allowsFuture(after record: WorkRecord) -> Bool {
        let period = options.rules.periodWeeks
        return allows(weeks: max(0, period - record.weeks) + max(2, period), after: record)
    }

    private func allows(weeks: Int, after given: WorkRecord) -> Bool {
        let record = essentials(of: given)
        guard weeks > 0 else { return true }
        if let answer = known[record]?[weeks] { return answer }
        guard isWithinReach(record) else { return false }
        guard searches < Self.searchLimit else { return true }
        searches += 1
        let search = WeekSearch(options: options, record: record)
        let outcomes = search.paths(costs: costs).map { search.outcome($0.state, $0.path) }.filter { $0.shortfall == 0 }
        let answer = promising(outcomes.map { essentials(of: $0.record) }).contains {
            allows(weeks: weeks - 1, after: $0)
        }
        known[record, default: [:]][weeks] = answer
        return answer
    }

    /// With only a minimum of paid time for the period, more pay is never worse. With only a maximum, less is.
    private func promising(_ records: [WorkRecord]) -> [WorkRecord] {
        let hasMinimum = options.rules.limits[.minimumPeriodPaidHours] != nil
        let hasMaximum = options.rules.limits[.maximumPeriodPaidHours] != nil
        var seen: Set<WorkRecord> = []
        return records.sorted {
            hasMinimum ? $0.paid.upperBound > $1.paid.upperBound : $0.paid.lowerBound < $1.paid.lowerBound
        }.filter { record in
            var key = record
            if hasMinimum != hasMaximum { key.paid = 0...0 }
            return seen.insert(key).inserted
        }
    }

    /// Drops what no limit depends on, so that more records are equal.
    private func essentials(of given: WorkRecord) -> WorkRecord {
        let limits = options.rules.limits
        var record = given.weeks >= options.rules.periodWeeks ? given.startingPeriod() : given
        if limits[.minimumPeriodPaidHours] == nil, limits[.maximumPeriodPaidHours] == nil { record.paid = 0...0 }
        if limits[.minimumPeriodDaysOff] == nil, limits[.maximumPeriodDaysOff] == nil { record.workdays = 0 }
        let firstStart = options.days.lazy.compactMap { $0.map(\.start).min() }.first ?? 0
        record.lastEnd = max(record.lastEnd, min(0, firstStart - options.rules[.minimumHoursBetweenShifts]))
        return record
    }

    /// Compares the period's limits with the least and the most that its remaining weeks can add.
    private func isWithinReach(_ record: WorkRecord) -> Bool {
        let rules = options.rules
        let left = rules.periodWeeks - record.weeks
        let daily = rules.dailyPaid
        let all = 7 * rules.periodWeeks
        let weekly = max(rules[.minimumWorkdays], rules.requiredDays.count)
        let ofPeriod = all - record.workdays
        let least = max(left * weekly, ofPeriod - rules[.maximumPeriodDaysOff])
        let most = min(
            left * min(rules[.maximumWorkdays], options.days.count { !$0.isEmpty }),
            ofPeriod - rules[.minimumPeriodDaysOff])
        return least <= most
            && record.paid.lowerBound + max(least * daily.lowerBound, left * rules[.minimumWeeklyPaidHours])
                <= rules[.maximumPeriodPaidHours]
            && record.paid.upperBound + min(most * daily.upperBound, left * rules[.maximumWeeklyPaidHours])
                >= rules[.minimumPeriodPaidHours]
    }
}
