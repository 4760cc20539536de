internal import Primitives
internal import Routing

/// Stages, rings and cascades of a centre (routing-semantics 4), short enough that all are over long before a run is.
///
/// They have their own random generator, so that they do not change the other draws of a run.
struct SimulatedRules {
    private var dice: SeededRandom

    init(seed: UInt64) { dice = SeededRandom(seed: StableHash.combine(seed, StableHash.of("rules"))) }

    private mutating func span(_ milliseconds: ClosedRange<Int64>) -> TimeSpan {
        .milliseconds(dice.pick(milliseconds))
    }

    /// Draws the routing rules of a queue. Its backup queue has a lower number, so that it is created first.
    mutating func routing(ofQueue number: Int) -> RoutingRules {
        var rules = RoutingRules()
        if dice.chance(500) { rules.lastAgent = span(200...3_000) }
        rules.direct.wait = span(200...4_000)
        if number > 1, dice.chance(500) { rules.direct.backupQueue = QueueID("q\(dice.pick(1...Int64(number - 1)))") }
        rules.preferred.rules = [
            .init(minimumScore: 60, wait: span(100...2_000)), .init(wait: span(100...2_000)),
        ]
        rules.preferred.asksSkills = dice.chance(300)
        if dice.chance(500) {
            rules.method = .bullseye([
                Ring(wait: span(100...3_000)), Ring(wait: span(0...2_000), dropSkills: ["billing"]),
            ])
        }
        if dice.chance(250) { rules.method = .conditionalGroups(conditions(ofQueue: number)) }
        if dice.chance(300) { rules.cascade = [CascadeStep(after: span(500...5_000), dropSkills: ["billing"])] }
        return rules
    }

    static let groups = ["early", "late"]

    /// Draws conditions on the state of this queue or an earlier one.
    private mutating func conditions(ofQueue number: Int) -> [ConditionalRule] {
        (0..<dice.pick(1...3)).map { _ in
            let queue = QueueID("q\(dice.pick(1...Int64(number)))")
            return ConditionalRule(
                metric: .waiting, queue: queue, comparison: .greaterThan, value: Double(dice.pick(0...4)),
                groups: Self.groups.filter { _ in dice.chance(600) }, wait: span(100...3_000))
        }
    }

    /// Draws an overflow rule. Work flows only to lower numbers, so that it cannot cycle.
    mutating func overflow(ofQueue number: Int) -> Overflow? {
        guard dice.chance(300) else { return nil }
        let below = number > 1 && dice.chance(700) ? QueueID("q\(dice.pick(1...Int64(number - 1)))") : nil
        var overflow = Overflow(action: below.map { .queue($0) } ?? (dice.chance(500) ? .callback : .end))
        if dice.chance(500) { overflow.maxWaiting = Int(dice.pick(1...8)) }
        if dice.chance(500) { overflow.maxWait = span(2_000...30_000) }
        overflow.flowsOutWithoutAgents = dice.chance(300)
        return overflow
    }

    /// Draws one of three rings. The first two expire, so every member is reached in the end.
    mutating func membership(of agent: AgentID) -> Membership {
        var member = Membership(agent)
        member.ring = Int(dice.pick(1...3))
        if dice.chance(300) { member.delay = span(100...4_000) }
        return member
    }

    /// Draws a conversation's target agents, who need not be members of its queue.
    mutating func targets(among agents: Int) -> TargetedAgents {
        let numbers = 1...Int64(agents)
        var targets = TargetedAgents()
        if dice.chance(300) { targets.lastAgent = AgentID("a\(dice.pick(numbers))") }
        if dice.chance(300) { targets.direct = AgentID("a\(dice.pick(numbers))") }
        if dice.chance(300) {
            targets.preferred = numbers.filter { _ in dice.chance(500) }
                .map { PreferredAgent(AgentID("a\($0)"), score: Int(dice.pick(0...100))) }
        }
        return targets
    }
}
