import Foundation
import Planning
import Primitives
import Testing

@Suite struct SchedulingTests {
    private let eightHours = WorkRules.Pattern(weekdays: Set(0..<7), starts: [32], paid: [32], pauses: [])

    @Test func aContradictionNamesOnlyItsOwnLimits() {
        let rules = WorkRules(
            patterns: [eightHours],
            limits: [
                .minimumWeeklyPaidHours: 160, .maximumWorkdays: 4, .maximumConsecutiveDays: 5,
                .minimumHoursBetweenShifts: 44,
            ])
        #expect(Outlook.contradiction(in: rules, weekStart: 0)?.limits == [.minimumWeeklyPaidHours, .maximumWorkdays])
    }

    @Test func aContradictionAcrossWeeksIsFound() {
        let rules = WorkRules(patterns: [eightHours], limits: [.minimumWorkdays: 6, .maximumConsecutiveWeekends: 3])
        #expect(
            Outlook.contradiction(in: rules, weekStart: 0)?.limits == [.minimumWorkdays, .maximumConsecutiveWeekends])
    }

    /// The search and the check of finished weeks share no logic for rest and runs of days.
    @Test(arguments: 1...40 as ClosedRange<UInt64>, ["UTC", "Europe/Berlin"])
    func weeksOfARandomPlanBreakNoLimit(seed: UInt64, zone: String) throws {
        var random = SeededRandom(seed: seed)
        func pick(_ range: ClosedRange<Int>) -> Int { Int.random(in: range, using: &random) }
        let (period, firstDay) = (pick(1...2), try #require(LocalDate("2027-03-15")) + pick(0...6))
        var rules: WorkRules
        repeat {
            let (start, paid) = (pick(0...70), pick(16...30))
            let pause = WorkRules.Pause(code: "meal", length: 2, offsets: 6...9, isPaid: false)
            let all: [WorkRules.Limit: Int] = [
                .minimumWeeklyPaidHours: pick(40...130), .maximumWeeklyPaidHours: pick(100...170),
                .minimumWorkdays: pick(2...5), .maximumWorkdays: pick(4...7),
                .minimumWeeklyRestHours: pick(96...240), .maximumConsecutiveWeekends: pick(0...2),
                .maximumWeekendsPerPeriod: pick(0...2), .minimumPeriodDaysOff: period * pick(1...3),
                .maximumPeriodDaysOff: period * pick(2...4), .minimumPeriodPaidHours: period * pick(60...130),
                .maximumPeriodPaidHours: period * pick(100...160),
                .maximumConsecutiveDays: pick(2...6), .minimumHoursBetweenShifts: pick(32...60),
            ]
            let chosen = WorkRules.Limit.allCases.filter { _ in pick(0...1) == 0 }
            rules = WorkRules(
                patterns: [
                    .init(
                        weekdays: Set(0..<7).subtracting([pick(0...12)]), starts: [start, start + 12, start + 24],
                        paid: [paid, paid + 4], pauses: [pause])
                ],
                limits: all.filter { chosen.contains($0.key) }, periodWeeks: period)
        } while Outlook.contradiction(in: rules, weekStart: firstDay.weekday) != nil
        let timeline = Timeline(from: firstDay, days: 28, in: try #require(TimeZone(identifier: zone)))
        var coverage = Coverage(
            need: [(0..<timeline.count + 96).map { _ in pick(0...1) * Int(seed % 3) }], teams: [[0]])
        var agent = PlannedAgent(plan: 0, team: 0)
        for week in 0..<4 {
            if week.isMultiple(of: period) { agent.record = agent.record.startingPeriod() }
            let planner = WeekPlanner(
                [agent], plans: [rules], coverage: coverage, from: firstDay + 7 * week, on: timeline)
            planner.assign(following: nil)
            var worked = WorkedWeek(from: firstDay + 7 * week, on: timeline)
            for (day, shift) in planner.agents[0].shifts.enumerated() {
                worked.shifts[worked.firstDay + day] = shift.map { ($0.start, $0.end, $0.paid) }
            }
            let result = worked.check(rules, after: agent.record)
            // A tight plan can leave too little room for its minimums in a week that is an hour short.
            let excused: Set<WorkRules.Limit> =
                zone == "UTC"
                ? [] : [.minimumPeriodPaidHours, .maximumPeriodDaysOff, .minimumWeeklyPaidHours, .minimumWorkdays]
            #expect(result.broken.isSubset(of: excused), "week \(week) of \(rules)")
            (agent.record, coverage) = (result.record, planner.coverage)
        }
    }
}
