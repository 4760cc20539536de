/// Shares the agents of each slot among the planning groups that they can serve, so that the shortage costs least.
///
/// Agents who serve the same groups form a team. Adding or removing one moves others along an augmenting path.
package struct Coverage: Sendable {
    /// The cost of a missing agent for a slot, in paid slots. It rises with the shortage, which spreads an unavoidable
    /// one.
    static let shortageCosts = [4.0, 8.0, 16.0]

    /// By group and slot.
    let need: [[Int]]
    /// The groups of each team.
    let teams: [[Int]]
    package private(set) var staffed: [[Int]]
    /// By slot, team and group.
    private var flows: [Int32]
    private let teamsOfGroup: [[Int]]

    package init(need: [[Int]], teams: [[Int]]) {
        self.need = need
        self.teams = teams
        staffed = need.map { $0.map { _ in 0 } }
        flows = Array(repeating: 0, count: (need.first?.count ?? 0) * teams.count * need.count)
        teamsOfGroup = need.indices.map { group in teams.indices.filter { teams[$0].contains(group) } }
    }

    var slots: Range<Int> { 0..<(need.first?.count ?? 0) }

    /// Returns how many missing agents have each of the costs.
    static func tiers(of need: Int) -> [Int] { [need / 10, need / 4, need - need / 10 - need / 4] }

    func shortageCost(in slots: Range<Int>) -> Double {
        var cost = 0.0
        for group in need.indices {
            for slot in slots {
                let need = need[group][slot]
                let count = staffed[group][slot]
                guard count < need else { continue }
                let first = min(need - count, need / 10)
                let second = min(need - count, need / 10 + need / 4)
                cost +=
                    Self.shortageCosts[0] * Double(first) + Self.shortageCosts[1] * Double(second - first)
                    + Self.shortageCosts[2] * Double(need - count - second)
            }
        }
        return cost
    }

    /// Returns the agents of a team in a slot.
    func supply(of team: Int, at slot: Int) -> Int { teams[team].reduce(0) { $0 + Int(flows[index(slot, team, $1)]) } }

    /// Returns the cost that one more agent of the team would save.
    func gain(of team: Int, at slot: Int) -> Double {
        if teams[team].count == 1, teamsOfGroup[teams[team][0]].count == 1 {
            return value(teams[team][0], slot, after: staffed[teams[team][0]][slot])
        }
        return best(from: team, slot, adds: true)?.value ?? 0
    }

    /// Slots outside the coverage are ignored.
    package mutating func change(_ team: Int, at slot: Int, adds: Bool) {
        guard slots.contains(slot), let (_, path) = best(from: team, slot, adds: adds), var step = path.last else {
            return
        }
        let sign: Int32 = adds ? 1 : -1
        staffed[step.group][slot] += Int(sign)
        while true {
            flows[index(slot, step.team, step.group)] += sign
            guard step.previous >= 0 else { return }
            flows[index(slot, step.team, path[step.previous].group)] -= sign
            step = path[step.previous]
        }
    }

    private func index(_ slot: Int, _ team: Int, _ group: Int) -> Int {
        (slot * teams.count + team) * need.count + group
    }

    /// A surplus has a tiny value that falls with its size, so it goes where it helps most.
    private func value(_ group: Int, _ slot: Int, after count: Int) -> Double {
        let need = need[group][slot]
        let missing = need - count
        guard missing > 0 else { return 0.01 * Double(need) / Double(count + 1) }
        return Self.shortageCosts[missing <= need / 10 ? 0 : missing <= need / 10 + need / 4 ? 1 : 2] + 0.01
            * Double(missing) / Double(need)
    }

    /// Searches the groups that can gain or lose an agent. The path's last step is the chosen group.
    private func best(
        from team: Int, _ slot: Int, adds: Bool
    ) -> (value: Double, path: [(group: Int, team: Int, previous: Int)])? {
        var steps: [(group: Int, team: Int, previous: Int)] = []
        func reach(from team: Int, previous: Int) {
            for group in teams[team]
            where (adds || flows[index(slot, team, group)] > 0) && !steps.contains(where: { $0.group == group }) {
                steps.append((group, team, previous))
            }
        }
        reach(from: team, previous: -1)
        var position = 0
        var chosen = -1
        var chosenValue = 0.0
        while position < steps.count {
            let group = steps[position].group
            let value = value(group, slot, after: staffed[group][slot] - (adds ? 0 : 1))
            if chosen < 0 || (adds ? value > chosenValue : value < chosenValue) {
                chosen = position
                chosenValue = value
            }
            for other in teamsOfGroup[group]
            where steps.count < need.count && (!adds || flows[index(slot, other, group)] > 0) {
                reach(from: other, previous: position)
            }
            position += 1
        }
        guard chosen >= 0 else { return nil }
        steps.removeLast(steps.count - chosen - 1)
        return (chosenValue, steps)
    }
}
