/// Finds an agent's cheapest weeks by dynamic programming over the days. Rest rules and maximums always hold.
struct WeekSearch {
    /// What the later days of a week need to know about the earlier ones.
    struct State: Hashable {
        var worked = 0
        var paid = 0
        var consecutiveDays = 0
        var consecutiveWeekends = 0
        var weekends = 0
        var hasRested = false
        var missedDays = 0
    }

    struct Path {
        var end: Int
        var cost: Double
        /// For each day, 16 bits with the number of its option plus 1.
        var choices: UInt128
    }

    let options: WeekOptions
    let record: WorkRecord
    /// By the day's position.
    var timeOff: Set<Int> = []
    /// The week's first days, which cannot change. Their shifts count, and no limit applies to them.
    var fixed: [(start: Int, end: Int, paid: Int)?] = []
    var following: (start: Int, consecutiveDays: Int)?

    /// Returns the ways to end the week. Of two with the same state, one that ends later is kept only if it is cheaper.
    /// - Parameter costs: of each day's options.
    func paths(costs: [[Double]]) -> [(state: State, path: Path)] {
        let rules = options.rules
        let slots = options.slots
        let rest = rules[.minimumHoursBetweenShifts]
        let longRest = rules[.minimumWeeklyRestHours]
        let maximumRun = rules[.maximumConsecutiveDays]
        let weekendRun = rules[.maximumConsecutiveWeekends]
        let weekendLimit = rules[.maximumWeekendsPerPeriod]
        let taken = WeekTotals(rules, worked: 0, paid: 0, timeOff: daysOff)
        let mostDays =
            min(rules[.maximumWorkdays], 7 * rules.periodWeeks - rules[.minimumPeriodDaysOff] - record.workdays)
            - taken.workdays
        let mostPaid =
            min(rules[.maximumWeeklyPaidHours], rules[.maximumPeriodPaidHours] - record.paid.lowerBound)
            - taken.paid.lowerBound
        let first = State(
            consecutiveDays: record.consecutiveDays, consecutiveWeekends: record.consecutiveWeekends,
            weekends: record.weekends, hasRested: longRest == 0)
        var layer = [(state: first, paths: [Path(end: slots.lowerBound + record.lastEnd, cost: 0, choices: 0)])]
        for (day, allowed) in options.days.enumerated() {
            let isFixed = day < fixed.count
            let shifts =
                isFixed
                ? fixed[day].map { [SlotShift(pattern: 0, start: $0.start, end: $0.end, paid: $0.paid)] } ?? []
                : allowed
            let weekday = (options.firstDay + day).weekday
            // Ends before this slot constrain nothing, so they need not be told apart.
            let harmless =
                day + 1 < fixed.count
                ? .min
                : (options.days[(day + 1)...].lazy.compactMap { $0.map(\.start).min() }.first ?? slots.upperBound)
                    - rest
            var next: [(state: State, paths: [Path])] = []
            var places: [State: Int] = [:]
            func place(of state: State) -> Int {
                if let place = places[state] { return place }
                places[state] = next.count
                next.append((state, []))
                return next.count - 1
            }
            func add(_ path: Path, at place: Int) {
                var path = path
                if next[place].state.hasRested { path.end = max(path.end, harmless) }
                for other in next[place].paths where other.end <= path.end && other.cost <= path.cost { return }
                next[place].paths.removeAll { $0.end >= path.end && $0.cost >= path.cost }
                next[place].paths.append(path)
            }
            let byPaid =
                timeOff.contains(day) && !isFixed
                ? [] : Dictionary(grouping: shifts.indices) { shifts[$0].paid }.sorted { $0.key < $1.key }
            let isRequired = rules.requiredDays.contains(weekday) && !timeOff.contains(day) && !isFixed
            for (state, paths) in layer {
                let startsWeekend = weekday == 5 || (weekday == 6 && state.consecutiveDays == 0)
                var off = state
                var on = state
                off.consecutiveDays = 0
                off.missedDays = state.missedDays + (isRequired ? 1 : 0)
                if weekday == 6, startsWeekend { off.consecutiveWeekends = 0 }
                if !isFixed || shifts.isEmpty {
                    let offPlace = place(of: off)
                    for path in paths { add(path, at: offPlace) }
                }
                on.worked = state.worked + 1
                on.consecutiveDays = maximumRun == WorkRules.unlimited ? 1 : state.consecutiveDays + 1
                if startsWeekend, weekendRun != WorkRules.unlimited { on.consecutiveWeekends += 1 }
                if startsWeekend, weekendLimit != WorkRules.unlimited { on.weekends += 1 }
                let fitsWeekends =
                    !startsWeekend || (on.consecutiveWeekends <= weekendRun && on.weekends <= weekendLimit)
                guard isFixed || (on.worked <= mostDays && on.consecutiveDays <= maximumRun && fitsWeekends) else {
                    continue
                }
                for (paid, indices) in byPaid where isFixed || state.paid + paid <= mostPaid {
                    on.paid = state.paid + paid
                    var targets = (plain: -1, rested: -1)
                    for index in indices {
                        let start = shifts[index].start
                        let end = shifts[index].end
                        for path in paths where isFixed || start - path.end >= rest {
                            on.hasRested = state.hasRested || start - max(path.end, slots.lowerBound) >= longRest
                            if on.hasRested, targets.rested < 0 { targets.rested = place(of: on) }
                            if !on.hasRested, targets.plain < 0 { targets.plain = place(of: on) }
                            let longer =
                                isFixed
                                ? Path(end: end, cost: 0, choices: 0)
                                : Path(
                                    end: end, cost: path.cost + costs[day][index],
                                    choices: path.choices | UInt128(index + 1) << (16 * day))
                            add(longer, at: on.hasRested ? targets.rested : targets.plain)
                        }
                    }
                }
            }
            layer = next
        }
        return layer.flatMap { state, paths in
            paths.filter {
                state.hasRested || slots.upperBound - max($0.end, slots.lowerBound) >= longRest || state.worked == 0
            }.map { (state, $0) }
        }
    }

    /// Returns the number of each day's option.
    static func choices(of path: Path) -> [Int?] {
        (0..<7).map { (day: Int) -> Int? in
            let number = Int(UInt16(truncatingIfNeeded: path.choices >> (16 * day)))
            return number == 0 ? nil : number - 1
        }
    }
    /// Returns the next week's record, and by how many quarter-hours and days the week misses its minimums.
    func outcome(_ state: State, _ path: Path) -> (record: WorkRecord, shortfall: Int) {
        let rules = options.rules
        let totals = WeekTotals(rules, worked: state.worked, paid: state.paid, timeOff: daysOff)
        var next = totals.added(to: record)
        next.consecutiveDays = state.consecutiveDays
        next.consecutiveWeekends = state.consecutiveWeekends
        next.weekends = state.weekends
        next.lastEnd = max(path.end - options.slots.upperBound, -rules[.minimumHoursBetweenShifts])
        let clashes =
            following.map {
                $0.start - path.end < rules[.minimumHoursBetweenShifts]
                    || (state.consecutiveDays > 0
                        && state.consecutiveDays + $0.consecutiveDays > rules[.maximumConsecutiveDays])
            } == true
        // Rest comes before any minimum.
        let shortfall = totals.values(with: next, rules).reduce(state.missedDays + (clashes ? 10_000 : 0)) {
            $0 + max(0, $1.0.isMinimum ? rules[$1.0] - $1.1 : $1.1 - rules[$1.0])
        }
        return (
            next,
            shortfall
                + (state.hasRested
                    || options.slots.upperBound - max(path.end, options.slots.lowerBound)
                        >= rules[.minimumWeeklyRestHours]
                    ? 0 : 1)
        )
    }

    private var daysOff: Int { timeOff.count { options.rules.allowsWork(on: options.firstDay + $0) } }
}
