internal import Primitives

/// The order of probes: each member once in each round, reshuffled for every round (SWIM, section 4.3).
struct ProbeOrder: Sendable {
    private var order: [NodeID] = []
    private var next = 0

    /// Inserts a new member at a random position in the round.
    mutating func insert(_ member: NodeID, random: inout SeededRandom) {
        let place = Int(random.pick(0...Int64(order.count)))
        order.insert(member, at: place)
        if place < next { next += 1 }
    }

    mutating func remove(_ member: NodeID) {
        guard let place = order.firstIndex(of: member) else { return }
        order.remove(at: place)
        if place < next { next -= 1 }
    }

    mutating func takeNext(random: inout SeededRandom, where isEligible: (NodeID) -> Bool) -> NodeID? {
        for _ in order.indices {
            if next >= order.count {
                next = 0
                order.shuffle(using: &random)
            }
            let member = order[next]
            next += 1
            if isEligible(member) { return member }
        }
        return nil
    }
}
