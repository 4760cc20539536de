import Primitives
import Routing
import Scenarios

/// Section 9 with skills and priorities, by a scan of all items and a bisection.
extension ReferencePlayer {
    struct Arrival {
        var queue: QueueID
        var skills: [SkillRequest]
        var priority: Int64
        var at: Instant
    }

    mutating func noteArrival(_ item: Int) {
        let it = items[item]
        let skills = rules(of: item).routing.evaluation == .disregardSkills ? [] : it.skills.sorted()
        if recentArrivals(it.queue).isEmpty { ledger.arrivals.removeAll { $0.queue == it.queue } }
        ledger.arrivals.append(
            Arrival(queue: it.queue, skills: skills, priority: Int64(it.priority) + Int64(it.basePriority), at: now))
    }

    private var windowStart: Instant { Instant(microseconds: (now.microseconds / 1_800_000_000 - 1) * 1_800_000_000) }

    private func recentArrivals(_ queue: QueueID) -> [Arrival] {
        ledger.arrivals.filter { $0.queue == queue && $0.at >= windowStart }
    }

    /// - Parameter gap: the mean seconds until the next of the item's agents finishes.
    /// - Returns: infinity where the engine may exceed its 32 classes, and so approximates.
    func competingWait(_ item: Int, gap: Double) -> Double {
        let queue = rules(of: item)
        let ahead = items.indices.filter {
            items[$0].phase == .waiting && items[$0].queue == queue.id && isBefore($0, item)
        }
        let open: [[SkillRequest]] = ahead.filter { items[$0].stages.first == .own }.map { asked($0).sorted() }
        guard open.count < 32, ledger.arrivals.count(where: { $0.queue == queue.id }) <= 32 else { return .infinity }
        var later = recentArrivals(queue.id).map { (skills: $0.skills, lead: lead(of: $0, over: item)) }
        later.removeAll { $0.lead <= 0 }
        if later.count < 5 { later = [] }
        let first = ledger.arrivals.first { $0.queue == queue.id }?.at ?? now
        let window = max(300, (now - max(first, windowStart)).seconds)
        let measured: Double = (1 - 1.5 / Double(max(5, later.count)).squareRoot()) / window
        let classes = Set(open + later.map(\.skills)).map { skills in
            (overlap(skills, item), open.count { $0 == skills }, later.filter { $0.skills == skills }.map(\.lead))
        }
        let load: Double = classes.reduce(0) { $0 + $1.0.weight * Double($1.2.count) } * gap * measured
        let rate: Double = min(1, 0.8 / load) * measured
        var (low, high) = (0.0, 10 * gap * Double(ahead.count + 1))
        for _ in 0..<64 {
            let wait = (low + high) / 2
            var work = Double(1 + ahead.count - open.count)
            for (overlap, count, leads) in classes {
                let arriving: Double = leads.reduce(0) { $0 + rate * min(wait, $1) }
                work += min(overlap.weight * (Double(count) + arriving), overlap.coverage * wait / gap)
            }
            if work * gap > wait { low = wait } else { high = wait }
        }
        return high
    }

    /// Returns for how many seconds an arrival of this priority would rank before the item.
    private func lead(of arrival: Arrival, over item: Int) -> Double {
        let (rules, key) = (rules(of: item).rank, rank(item).key)
        if rules.ordering == .priority { return -arrival.priority < key ? .infinity : 0 }
        return Double(key - now.milliseconds) / 1_000 + Double(arrival.priority * rules.secondsPerPriorityPoint)
    }

    private func overlap(_ skills: [SkillRequest], _ item: Int) -> (weight: Double, coverage: Double) {
        let queue = rules(of: item)
        func shares(_ skills: [SkillRequest]) -> Double {
            queue.members.compactMap { place(of: $0.agent) }
                .filter { agents[$0].isOnQueue && !agents[$0].isNotResponding && Self.holds(skills, agents[$0].skills) }
                .reduce(0) { $0 + share(of: $1, for: queue.id) }
        }
        let (ours, common) = (shares(asked(item)), shares(asked(item) + skills))
        return ours > 0 ? (common / max(1, shares(skills)), common / ours) : (1, 1)
    }
}
