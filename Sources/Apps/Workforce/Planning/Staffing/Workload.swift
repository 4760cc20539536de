import Foundation

/// A planning group's forecast and goal, and the agents that it needs in each slot.
package struct Workload: Sendable {
    package typealias Service = QueueModel.Service

    /// Work with at least this target time can wait in a backlog.
    package static let deferredSeconds = 1_800.0
    /// In agents. Above it the formulas are slow, and add next to nothing to the load.
    private static let largestLoad = 10_000.0

    package let offered: [Double]
    package let handleSeconds: [Double]
    package var isOpen: [Bool]
    /// The least level, and the most wait and abandons.
    package var goal = Service(level: 0.8, averageWait: .infinity, abandonRate: 1)
    package var targetSeconds = 20.0
    package var patienceSeconds: Double?
    package var concurrency = 1.0
    package var shrinkage = 0.0
    package var maximumOccupancy = 1.0
    /// The contacts that wait at the start.
    package var backlog = 0.0

    package init(offered: [Double], handleSeconds: [Double]) {
        self.offered = offered
        self.handleSeconds = handleSeconds
        isOpen = offered.map { _ in true }
    }

    package var isDeferred: Bool { targetSeconds >= Self.deferredSeconds }

    /// The agents to schedule by the formulas alone.
    package var need: [Int] { need(corrections: []) }

    /// - Parameters:
    ///   - corrections: agents to add in each slot, before shrinkage.
    ///   - slots: by default all.
    package func need(corrections: [Double], in slots: Range<Int>? = nil) -> [Int] {
        zip(estimates(in: slots ?? offered.indices), slots ?? offered.indices).map { estimate, slot in
            guard estimate.least > 0 else { return 0 }
            let agents = max(estimate.least, estimate.agents + (slot < corrections.count ? corrections[slot] : 0))
            return Int((agents / (1 - shrinkage) - 1e-6).rounded(.up))
        }
    }

    /// Returns by how much a result misses the goal, as a share; 0 or less if it meets it.
    package func miss(_ service: Service) -> Double {
        max(
            goal.level - service.level, service.abandonRate - goal.abandonRate,
            goal.averageWait.isFinite ? 0.2 * (service.averageWait / goal.averageWait - 1) : -1)
    }

    /// Returns how many more agents than the formulas say each slot needs, as a replay has shown. Shared agents make it
    /// negative.
    /// - Parameters:   - earlier: the corrections with which the shifts were chosen. The result is halfway to the
    /// replay's, because replays vary.   - margin: is added to the goal's level.   - staffed: the agents that were
    /// scheduled for the group.   - counted: the replay's contacts in each slot, of which `inTime` met the target.
    package func corrections(
        from earlier: [Double], staffed: [Int], counted: [Double], inTime: [Double], margin: Double
    ) -> [Double] {
        var stricter = self
        stricter.goal.level = min(0.99, goal.level + margin)
        let estimates = estimates(in: offered.indices)
        let aims = stricter.estimates(in: offered.indices)
        // Each hour is judged with its neighbours, and then averaged with the same hour of the other days.
        let near = stride(from: 0, to: offered.count, by: 4).map { start in
            let own = max(0, start - 4)..<min(offered.count, start + 8)
            return own.filter { isOpen[$0] && counted[$0] > 0 }
        }
        let found = near.map { slots -> (weight: Double, agents: Double) in
            let contacts = slots.map { counted[$0] }.sum
            guard contacts > 0 else { return (0, 0) }
            let level = slots.map { inTime[$0] }.sum / contacts
            let agents = slots.map { estimates[$0].agents }.sum / Double(slots.count)
            guard !isDeferred, agents < Self.largestLoad else {
                return (
                    contacts,
                    (level < stricter.goal.level ? 0.2 * agents : 0) + (earlier.isEmpty ? 0 : earlier[slots[0]])
                )
            }
            // Searches for the error in the number of agents at which the formulas give the replay's level.
            let reach = 1 + 1.5 * agents.squareRoot()
            var low = -reach
            var high = reach
            for _ in 0..<8 {
                let middle = (low + high) / 2
                let expected =
                    slots.map {
                        counted[$0] * service(in: $0, agents: Double(staffed[$0]) * (1 - shrinkage) - middle).level
                    }.sum / contacts
                if expected > min(level, 0.98) { low = middle } else { high = middle }
            }
            // Nearly perfect service shows that there were enough agents, and hardly how many fewer would do.
            return (contacts, level > 0.98 ? min(0, low) : (low + high) / 2)
        }
        return offered.indices.map { slot in
            let peers = stride(from: slot / 4 % 24, to: found.count, by: 24).map {
                (found[$0].weight * ($0 == slot / 4 ? 3 : 1), found[$0].agents)
            }
            let weight = peers.map(\.0).sum
            let shown = weight > 0 ? peers.map { $0 * $1 }.sum / weight + aims[slot].agents - estimates[slot].agents : 0
            return earlier.isEmpty ? shown : (earlier[slot] + shown) / 2
        }
    }

    private func service(in slot: Int, agents: Double) -> Service {
        let model = QueueModel(
            perSecond: offered[slot] / Timeline.slotSeconds, handleSeconds: handleSeconds[slot],
            patienceSeconds: patienceSeconds)
        return model.service(servers: agents * concurrency, within: targetSeconds)
    }

    /// For each slot, the agents that meet the goal, and the least that the occupancy cap allows.
    private func estimates(in slots: Range<Int>) -> [(agents: Double, least: Double)] {
        let busy = (isDeferred ? levelledSeconds : zip(offered, handleSeconds).map(*)).map {
            $0 / Timeline.slotSeconds / concurrency
        }
        return slots.map { slot in
            guard isOpen[slot], busy[slot] > 0 else { return (0, 0) }
            let least = busy[slot] / maximumOccupancy
            guard !isDeferred, busy[slot] < Self.largestLoad else { return (least, least) }
            var low = 0.0
            var high = busy[slot] + 2 + 2 * busy[slot].squareRoot()
            while miss(service(in: slot, agents: high)) > 0, high < 100 * (1 + busy[slot]) { high *= 2 }
            while high - low > 0.05 {
                let middle = (low + high) / 2
                if miss(service(in: slot, agents: middle)) > 0 { low = middle } else { high = middle }
            }
            // A whole number that meets the goal must not be rounded up.
            if high.rounded(.down) >= low, miss(service(in: slot, agents: high.rounded(.down))) <= 0 {
                high.round(.down)
            }
            return (max(high, least), least)
        }
    }

    /// Spreads each slot's work evenly over the open slots within its target time, or else over the first two open
    /// hours after it.
    private var levelledSeconds: [Double] {
        var seconds = offered.map { _ in 0.0 }
        let open = offered.indices.filter { isOpen[$0] }
        for slot in offered.indices {
            let later = open.drop { $0 < slot }
            let inTime = later.prefix { Double($0 + 1 - slot) * Timeline.slotSeconds <= targetSeconds }
            let chosen = inTime.count >= 8 || inTime.first == slot ? inTime : later.prefix(8)
            let work = (offered[slot] + (slot == 0 ? backlog : 0)) * handleSeconds[slot]
            // Near the end, the share of the slots beyond the forecast is left to the next schedule.
            let beyond =
                max(0, Double(slot - offered.count) + targetSeconds / Timeline.slotSeconds) * Double(open.count)
                / Double(offered.count)
            for target in chosen { seconds[target] += work / (Double(chosen.count) + beyond) }
        }
        return seconds
    }
}
