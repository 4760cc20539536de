import Primitives
import Routing
import Testing

/// Plans, with all times in hours.
@Suite struct WorkPlanTests {
    private func hours(_ count: Int64) -> TimeSpan { .seconds(count * 3_600) }
    private func at(_ hour: Int64) -> Instant { .zero + hours(hour) }

    /// Fires the plan's timers up to an hour, and compares each hour and effect.
    private func expect(_ plan: inout WorkPlan, until end: Int64 = 1_000, _ expected: String) {
        var fired: [String] = []
        while let now = Instant.earlier(plan.nextEscalation, plan.nextRaise), now <= at(end), fired.count < 50 {
            let effect = plan.takeEscalation(at: now)?.name ?? "+\(plan.takeRaise(at: now))"
            fired.append("\((now - .zero).seconds / 3_600) \(effect)".replacing(".0", with: ""))
        }
        #expect(fired.joined(separator: ", ") == expected)
    }

    private func type(interval: Int64, _ rules: Reprioritisation.Rule...) -> Worktype {
        var type = Worktype(name: "")
        type.reprioritise = Reprioritisation()
        type.reprioritise?.interval = hours(interval)
        type.reprioritise?.rules = rules
        return type
    }

    /// Adds 4 points after 2 hours and then each hour, up to 10.
    private var ageing: Reprioritisation.Rule {
        var rule = Reprioritisation.Rule()
        (rule.waiting, rule.points, rule.period, rule.maximum) = (hours(2), 4, hours(1), 10)
        return rule
    }

    @Test func `a pause stops the SLA in business time, and a stale plan repeats nothing`() throws {
        let nineToFive = OpeningHours.Opening(
            start: .init(seconds: 32_400), end: .init(seconds: 61_200), recurrence: try Recurrence(text: "FREQ=DAILY"))
        let calendar = BusinessCalendar(hours: (OpeningHours(zone: "", openings: [nineToFive]), .utc), holidays: nil)
        let steps = [Escalation(.percentOfSLA(100), .alert), Escalation(.after(hours(1)), .addPriority(1))]
        var plan = try WorkPlan(at: at(16), sla: hours(4), escalations: steps, calendar)
        var (stale, deadlines) = (plan, [plan.slaDeadline])
        expect(&plan, until: 34, "17 addPriority")
        try stale.setSLA(hours(5), calendar)
        plan.adopt(stale)
        // Two of the five hours are used by 10:00 on the second day, and one more after the resume at 16:00.
        plan.pause(at: at(34))
        expect(&plan, "")
        try plan.resume(at: at(40), calendar)
        expect(&plan, "59 alert")
        plan.pause(at: at(60))
        try plan.resume(at: at(70), calendar)
        deadlines += [stale.slaDeadline, plan.slaDeadline]
        #expect(deadlines == [at(36), at(37), at(59)])
    }

    @Test func `rules add up, stop at their maximum and keep the interval`() throws {
        var near = Reprioritisation.Rule()
        (near.dueWithin, near.points) = (hours(3), 50)
        let cases: [(Worktype, due: Int64?, String)] = [
            (type(interval: 1, ageing, near), 10, "2 +4, 3 +4, 4 +2, 7 +50"),
            (type(interval: 5, ageing, near), nil, "2 +4, 7 +6"),
            (type(interval: 1, near), 1, "0 +50"),
            (type(interval: 10), 20, "1 +5, 11 +50, 21 +45"),
            (type(interval: 12), 100, "77.2 +5, 89.2 +50, 101.2 +45"),
            (type(interval: 1), nil, ""),
        ]
        for (type, due, expected) in cases {
            var plan = try type.plan(at: .zero, due: due.map(at), attributes: [], .alwaysOpen)
            expect(&plan, expected)
        }
    }

    @Test func `ageing follows its condition and skips pauses`() throws {
        var (rule, condition) = (ageing, Reprioritisation.Condition())
        (condition.attribute, condition.values) = ("tier", ["gold"])
        rule.conditions = [condition]
        let (type, gold) = (type(interval: 1, rule), [Attribute("tier", "gold")])
        var plan = try type.plan(at: .zero, due: nil, attributes: gold, .alwaysOpen)
        expect(&plan, until: 2, "2 +4")
        plan.adopt(try type.replan(plan, sla: nil, due: nil, attributes: [Attribute("tier", "basic")], .alwaysOpen))
        expect(&plan, "")
        plan.pause(at: at(2))
        plan.adopt(try type.replan(plan, resumingAt: at(12), sla: nil, due: nil, attributes: gold, .alwaysOpen))
        expect(&plan, "13 +4, 14 +2")
    }
}
