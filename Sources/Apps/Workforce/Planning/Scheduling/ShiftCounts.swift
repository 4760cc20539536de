/// The linear program for how many agents of each kind work each shift, and when they pause.
///
/// It has only the sums of the agents' constraints. Its size therefore does not grow with the agents, and its bound
/// holds for every schedule.
struct ShiftCounts {
    /// Agents with the same work plan and team.
    struct Kind: Hashable {
        let plan: Int
        let team: Int
    }

    /// The pauses of a team that have the same length and can start in the same slots.
    struct Window: Hashable {
        let team: Int
        let starts: ClosedRange<Int>
        let length: Int

        init(_ pause: WorkRules.Pause, of shift: SlotShift, team: Int) {
            self.team = team
            starts = shift.start + pause.offsets.lowerBound...shift.start + pause.offsets.upperBound
            length = pause.length
        }
    }

    /// What the agents of a kind can do, summed.
    struct Totals {
        var agents = 0
        var workdays = (low: 0, high: 0)
        var paid = (low: 0, high: 0)
        var days = [(low: Int, high: Int)](repeating: (0, 0), count: 7)
    }

    private(set) var program = LinearProgram()
    private(set) var shiftColumns: [Kind: [[Int]]] = [:]
    private(set) var pauseColumns: [Window: [Int]] = [:]

    /// - Parameter coverage: has the shifts that are fixed.
    init(_ kinds: [Kind: Totals], options: [WeekOptions], coverage: Coverage, slots: Range<Int>) {
        var program = LinearProgram()
        // A team's agents in a slot are a variable, and each row states its change. That keeps the matrix sparse.
        let changes = coverage.teams.indices.map { _ in slots.map { _ in program.addRow(low: 0, high: 0) } }
        let needs = coverage.need.map { need in
            slots.map { need[$0] > 0 ? program.addRow(low: need[$0], high: nil) : nil }
        }
        func entries(_ team: Int, _ span: Range<Int>, _ factor: Int) -> [(row: Int, factor: Int)] {
            let inside = span.clamped(to: slots)
            return inside.isEmpty
                ? []
                : [(inside.lowerBound, factor), (inside.upperBound, -factor)].filter { $0.0 < slots.upperBound }.map {
                    (changes[team][$0 - slots.lowerBound], $1)
                }
        }
        for (offset, slot) in slots.enumerated() {
            for (team, groups) in coverage.teams.enumerated() {
                let rows = groups.compactMap { needs[$0][offset] }
                let shared = rows.isEmpty ? nil : program.addRow(low: -coverage.supply(of: team, at: slot), high: nil)
                program.addColumn(entries(team, slot..<slot + 1, -1) + (shared.map { [($0, 1)] } ?? []))
                if let shared { for row in rows { program.addColumn([(shared, -1), (row, 1)]) } }
            }
            for (group, rows) in needs.enumerated() {
                guard let row = rows[offset] else { continue }
                for (size, cost) in zip(Coverage.tiers(of: coverage.need[group][slot]), Coverage.shortageCosts)
                where size > 0 { program.addColumn(cost: cost, high: size, [(row, 1)]) }
            }
        }
        var windowRows: [Window: Int] = [:]
        for (kind, totals) in kinds.sorted(by: { ($0.key.plan, $0.key.team) < ($1.key.plan, $1.key.team) }) {
            let week = options[kind.plan]
            let rules = options[kind.plan].rules
            let workdays = program.addRow(low: totals.workdays.low, high: totals.workdays.high)
            let paid = program.addRow(low: totals.paid.low, high: totals.paid.high)
            let run = rules[.maximumConsecutiveDays]
            let runs = (0..<max(0, 7 - run)).map {
                (days: $0...$0 + run, row: program.addRow(low: nil, high: run * totals.agents))
            }
            shiftColumns[kind] = week.days.enumerated().map { day, shifts in
                let row = program.addRow(low: totals.days[day].low, high: totals.days[day].high)
                return shifts.map { shift in
                    var all =
                        entries(kind.team, shift.start..<shift.end, 1) + [(row, 1), (workdays, 1), (paid, shift.paid)]
                    all += runs.filter { $0.days.contains(day) }.map { ($0.row, 1) }
                    for pause in rules.patterns[shift.pattern].pauses {
                        let window = Window(pause, of: shift, team: kind.team)
                        let row = windowRows[window] ?? program.addRow(low: 0, high: 0)
                        if windowRows.updateValue(row, forKey: window) == nil {
                            pauseColumns[window] = window.starts.map {
                                program.addColumn(entries(kind.team, $0..<$0 + pause.length, -1) + [(row, -1)])
                            }
                        }
                        all.append((row, 1))
                    }
                    return program.addColumn(cost: Double(shift.paid), high: totals.days[day].high, all)
                }
            }
        }
        self.program = program
    }
}
