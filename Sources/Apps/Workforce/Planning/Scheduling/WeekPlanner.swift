import Primitives

/// Schedules one week. CBC chooses the number of agents for each shift; each agent then gets a whole week that obeys
/// the work plan.
///
/// The cost is the paid time plus the cost of shortages, in slots.
package final class WeekPlanner: @unchecked Sendable {  // Proof: its one user awaits each step before the next.
    /// All that decides which weeks an agent can work.
    private struct Situation: Hashable {
        let plan: Int
        let record: WorkRecord
        let timeOff: Set<Int>
        let fixed: [[Int]?]
    }

    /// Preferences decide only among weeks that cost about the same.
    private static let dayOffCost = 0.5
    private static let timeCost = 0.2
    /// For each slot of an appointment that is within a shift.
    private static let bookingGain = 1_000.0
    /// Missing a minimum is the last resort, and leaving no valid next week the one before it.
    private static let shortfallCost = 1e6
    private static let deadEndCost = 1e5
    /// In entries of the matrix. A larger week is scheduled without the solver.
    private static let programLimit = 3_000_000

    package private(set) var agents: [PlannedAgent]
    package private(set) var coverage: Coverage
    private let options: [WeekOptions]
    private let outlooks: [Outlook]
    /// The slots whose shortage counts. They end where the next week's shifts can start.
    private let slots: Range<Int>
    private let midnights: [Int]
    private var counts: ShiftCounts?
    private var random: SeededRandom

    package init(
        _ agents: [PlannedAgent], plans: [WorkRules], coverage: Coverage, from firstDay: LocalDate,
        on timeline: Timeline, seed: UInt64 = 1
    ) {
        self.agents = agents
        self.coverage = coverage
        random = SeededRandom(seed: seed)
        options = plans.map { WeekOptions($0, from: firstDay, on: timeline) }
        outlooks = plans.map { Outlook($0, weekStart: firstDay.weekday) }
        midnights = (0...7).map { timeline.slots(of: firstDay + $0).lowerBound }
        let lead = min(
            LocalDate.quarters, (options.compactMap { $0.days[0].map(\.start).min() }.min() ?? .max) - midnights[0])
        slots = ((midnights[0] > 0 ? midnights[0] + lead : 0)..<midnights[7] + lead).clamped(to: coverage.slots)
    }

    package var cost: Double {
        coverage.shortageCost(in: slots)
            + Double(agents.reduce(0) { $0 + $1.shifts.reduce(0) { $0 + ($1?.paid ?? 0) } })
    }

    /// Returns the program for the solver, or nil if it would be too large or has nothing to choose.
    package func program() -> LinearProgram? {
        var kinds: [ShiftCounts.Kind: ShiftCounts.Totals] = [:]
        var known: [Situation: [(state: WeekSearch.State, path: WeekSearch.Path)]] = [:]
        for agent in agents {
            let search = search(for: agent)
            let week = options[agent.plan]
            let key = Situation(
                plan: agent.plan, record: agent.record, timeOff: search.timeOff,
                fixed: agent.fixed.map { $0.map { [$0.start, $0.end, $0.paid] } } + [
                    agent.next.map { [$0.start, $0.consecutiveDays] }
                ])
            let weeks =
                known[key] ?? fittest(search.paths(costs: week.days.map { $0.map { _ in 0 } }), search, agent.plan)
            known[key] = weeks
            let kind = ShiftCounts.Kind(plan: agent.plan, team: agent.team)
            let fixed = agent.fixed.compactMap(\.self)
            let workdays = weeks.map { $0.state.worked - fixed.count }
            let paid = weeks.map { $0.state.paid - fixed.reduce(0) { $0 + $1.paid } }
            var totals = kinds[kind] ?? ShiftCounts.Totals()
            totals.agents += 1
            totals.workdays = (
                totals.workdays.low + (workdays.min() ?? 0), totals.workdays.high + (workdays.max() ?? 0)
            )
            totals.paid = (totals.paid.low + (paid.min() ?? 0), totals.paid.high + (paid.max() ?? 0))
            for day in agent.fixed.count..<7 where !search.timeOff.contains(day) && !week.days[day].isEmpty {
                totals.days[day].high += 1
                if week.rules.requiredDays.contains((week.firstDay + day).weekday),
                    weeks.allSatisfy({ $0.state.missedDays == 0 })
                {
                    totals.days[day].low += 1
                }
            }
            kinds[kind] = totals
        }
        let entries =
            kinds.keys.reduce(0) { $0 + 8 * options[$1.plan].days.joined().count } + 3 * slots.count
            * coverage.teams.joined().count
        guard !kinds.isEmpty, entries <= Self.programLimit else { return nil }
        counts = ShiftCounts(kinds, options: options, coverage: coverage, slots: slots)
        return counts?.program
    }

    /// Gives every agent a week, as close to the solver's numbers as the work plan allows.
    package func assign(following solution: LinearProgram.Solution?) {
        guard let counts, var left = solution?.values else {
            return agents.indices.shuffled(using: &random).forEach(replan)
        }
        let kinds = Dictionary(grouping: agents.indices) {
            ShiftCounts.Kind(plan: agents[$0].plan, team: agents[$0].team)
        }
        for (kind, members) in kinds.sorted(by: { $0.value[0] < $1.value[0] }) {
            guard let columns = counts.shiftColumns[kind] else { continue }
            let week = options[kind.plan]
            // Those with time off choose first, while most is left.
            for (position, index) in members.sorted(by: { agents[$0].timeOff.count > agents[$1].timeOff.count })
                .enumerated()
            {
                let waiting = Double(members.count - position)
                let shares = columns.map { $0.map { max(0, left[$0] ?? 0) }.sum / waiting }
                let paid =
                    zip(columns.joined(), week.days.joined()).map { max(0, left[$0] ?? 0) * Double($1.paid) }.sum
                    / waiting
                let costs = week.days.enumerated().map { day, shifts in
                    // Early shifts go first, so that each agent's times are alike, and leave enough rest.
                    zip(shifts, columns[day]).map {
                        (left[$1] ?? 0 > 0.5 ? 0 : 30) - 20 * (shares[day] - 0.5) + 0.02
                            * Double($0.start - midnights[day])
                    }
                }
                for (day, choice) in choose(for: agents[index], costs, extra: { 0.3 * abs(Double($0.paid) - paid) })
                    .enumerated()
                {
                    guard let choice else { continue }
                    var shift = week.days[day][choice]
                    left[columns[day][choice], default: 0] -= 1
                    for pause in week.rules.patterns[shift.pattern].pauses {
                        let window = ShiftCounts.Window(pause, of: shift, team: kind.team)
                        guard
                            let (start, column) = zip(window.starts, counts.pauseColumns[window] ?? []).max(by: {
                                left[$0.1] ?? 0 < left[$1.1] ?? 0
                            })
                        else { continue }
                        left[column, default: 0] -= 1
                        shift.pauseStarts.append(start)
                    }
                    agents[index].shifts[day] = shift
                }
                book(index, adds: true)
            }
        }
    }

    /// Gives each agent in turn the week that is cheapest beside all the others.
    package func improveEach() { agents.indices.shuffled(using: &random).forEach(replan) }

    /// Plans a few agents afresh, and keeps the result unless it costs more.
    package func improveGroups(attempts: Int) {
        guard agents.count > 1 else { return }
        var best = cost + agents.indices.map(dislike).sum
        for _ in 0..<attempts {
            let chosen = Array(
                Set(
                    (0..<Int.random(in: 2...3, using: &random)).map { _ in
                        Int.random(in: agents.indices, using: &random)
                    })
            ).sorted().shuffled(using: &random)
            let before = chosen.map { agents[$0].shifts }
            let disliked = chosen.map(dislike).sum
            let base = best - cost - disliked
            for index in chosen { set([SlotShift?](repeating: nil, count: 7), of: index) }
            for index in chosen + chosen.dropLast() { replan(index) }
            let result = cost + base + chosen.map(dislike).sum
            if result <= best + 0.05 {
                best = result
            } else {
                for (index, shifts) in zip(chosen, before) { set(shifts, of: index) }
            }
        }
    }

    /// Exchanges whole weeks between agents who are interchangeable, where that meets more preferences.
    package func exchangeByPreference() {
        for first in agents.indices where dislike(first) > 0 {
            let one = agents[first]
            for second in agents.indices where dislike(first) > 0 {
                let other = agents[second]
                guard
                    (one.plan, one.team, one.record, one.timeOff, one.blocked) == (
                        other.plan, other.team, other.record, other.timeOff, other.blocked
                    ), one.fixed.isEmpty, other.fixed.isEmpty, one.next == nil, other.next == nil
                else { continue }
                let before = dislike(first) + dislike(second)
                let own = agents[first].shifts
                agents[first].shifts = other.shifts
                agents[second].shifts = own
                if dislike(first) + dislike(second) >= before {
                    agents[first].shifts = own
                    agents[second].shifts = other.shifts
                }
            }
        }
    }

    private func replan(_ index: Int) {
        set([SlotShift?](repeating: nil, count: 7), of: index)
        let agent = agents[index]
        let week = options[agents[index].plan]
        var sums = [0.0]
        for slot in midnights[0]..<midnights[7] + LocalDate.quarters + 4 {
            sums.append(
                sums[sums.count - 1]
                    + (slots.contains(slot) && !agent.blocked.contains(slot)
                        ? coverage.gain(of: agent.team, at: slot) : agent.booked.contains(slot) ? Self.bookingGain : 0))
        }
        let origin = midnights[0]
        func gain(_ start: Int, _ length: Int) -> Double { sums[start + length - origin] - sums[start - origin] }
        /// Of equal places, the one nearest to the middle of its window is taken.
        func place(_ pause: WorkRules.Pause, after start: Int) -> (start: Int, loss: Double) {
            var best = (start: 0, loss: Double.infinity)
            for offset in pause.offsets {
                let loss =
                    gain(start + offset, pause.length) + 1e-6
                    * Double(abs(2 * offset - pause.offsets.lowerBound - pause.offsets.upperBound))
                if loss < best.loss { best = (start + offset, loss) }
            }
            return best
        }
        let costs = week.days.enumerated().map { day, shifts in
            shifts.map { shift in
                var cost =
                    Double(shift.paid) - gain(shift.start, shift.end - shift.start) + dislike(shift, on: day, agent)
                for pause in week.rules.patterns[shift.pattern].pauses { cost += place(pause, after: shift.start).loss }
                return cost
            }
        }
        let shifts = choose(for: agent, costs).enumerated().map { day, choice in
            choice.map { choice in
                var shift = week.days[day][choice]
                shift.pauseStarts = week.rules.patterns[shift.pattern].pauses.map {
                    place($0, after: shift.start).start
                }
                return shift
            }
        }
        set(shifts, of: index)
    }

    private func search(for agent: PlannedAgent) -> WeekSearch {
        let week = options[agent.plan]
        return WeekSearch(
            options: week, record: agent.record,
            timeOff: Set(agent.timeOff.map { $0 - week.firstDay }.filter((0..<7).contains)), fixed: agent.fixed,
            following: agent.next)
    }

    private func penalty(
        _ state: WeekSearch.State, _ path: WeekSearch.Path, _ search: WeekSearch, _ plan: Int
    ) -> Double {
        let (record, shortfall) = search.outcome(state, path)
        return shortfall > 0
            ? Self.shortfallCost * Double(shortfall) : outlooks[plan].allowsFuture(after: record) ? 0 : Self.deadEndCost
    }

    /// Returns the weeks with the least penalty.
    private func fittest(
        _ weeks: [(state: WeekSearch.State, path: WeekSearch.Path)], _ search: WeekSearch, _ plan: Int
    ) -> [(state: WeekSearch.State, path: WeekSearch.Path)] {
        let penalties = weeks.map { penalty($0.state, $0.path, search, plan) }
        let least = penalties.min()
        return zip(weeks, penalties).filter { $1 == least }.map(\.0)
    }

    private func choose(
        for agent: PlannedAgent, _ costs: [[Double]], extra: (WeekSearch.State) -> Double = { _ in 0 }
    ) -> [Int?] {
        let search = search(for: agent)
        var best: (cost: Double, path: WeekSearch.Path)?
        for (cost, state, path) in search.paths(costs: costs).map({
            ($0.path.cost + extra($0.state), $0.state, $0.path)
        }).sorted(by: { $0.0 < $1.0 }) {
            guard cost < best?.cost ?? .infinity else { break }
            let total = cost + penalty(state, path, search, agent.plan)
            if total < best?.cost ?? .infinity { best = (total, path) }
        }
        return best.map { WeekSearch.choices(of: $0.path) } ?? Array(repeating: nil, count: 7)
    }

    private func dislike(_ index: Int) -> Double {
        agents[index].shifts.enumerated().map { day, shift in shift.map { dislike($0, on: day, agents[index]) } ?? 0 }
            .sum
    }

    private func dislike(_ shift: SlotShift, on day: Int, _ agent: PlannedAgent) -> Double {
        let wishes = agent.preferences
        let isOutside =
            shift.start - midnights[day] < wishes.earliestStart || shift.end - midnights[day] > wishes.latestEnd
        return (isOutside ? Self.timeCost : 0)
            + (!wishes.daysOff.isEmpty && wishes.daysOff.contains((options[agent.plan].firstDay + day).weekday)
                ? Self.dayOffCost : 0)
    }

    private func set(_ shifts: [SlotShift?], of index: Int) {
        book(index, adds: false)
        agents[index].shifts = shifts
        book(index, adds: true)
    }

    private func book(_ index: Int, adds: Bool) {
        let agent = agents[index]
        for case let shift? in agent.shifts {
            for slot in shift.queueSlots(options[agent.plan].rules) where !agent.blocked.contains(slot) {
                coverage.change(agent.team, at: slot, adds: adds)
            }
        }
    }
}
