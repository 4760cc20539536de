public import Primitives

/// Pacing of moves: which one starts next, and when.
extension ClusterState {
    /// The cooldown after each move of a rebalance, during which its concurrency slot stays unused.
    ///
    /// A call to a shard is delayed while the shard changes its leader. A customer's requests involve three shards. If
    /// one of 64 shards is moving for half a second in every two, about one customer in a hundred is affected. Draining
    /// or replacing a node, and adding missing replicas, are urgent: they go first, ignore cooldowns and cause none.
    package static let rest = TimeSpan.milliseconds(1_500)
    /// The number of recent moves whose cooldown counts. No operation has more concurrency slots.
    fileprivate static let cooldownsCounted = 16

    /// Returns the earliest start of a step that waits only for a cooldown.
    public func nextDue(soft: Soft) -> Instant? {
        guard nextStep(at: .distantFuture) != nil else { return nil }
        return Set(running.flatMap(\.cooldownEnds)).sorted().first { nextStep(at: $0) != nil }
    }

    /// Returns the operation and the index of a step that may start now.
    func nextStep(at now: Instant) -> (Operation, Int)? {
        guard let map else { return nil }
        // A group that is returning to its original nodes does not count as moving.
        let moving = map.groups.count { group in
            let place = map.place(of: group)
            return place.target.map { $0 != place.replicas } ?? false
        }
        let coolingDown = running.flatMap(\.cooldownEnds).count { $0 > now }
        for operation in running where moving < operation.concurrent {
            let waiting = operation.steps.indices.filter { index in
                let step = operation.steps[index]
                return step.state == .waiting && map.place(of: step.shard).target == nil
            }
            let urgent = waiting.first { operation.kind != .rebalance || operation.steps[$0].addsCopies }
            if let urgent { return (operation, urgent) }
            if let next = waiting.first, moving + coolingDown < operation.concurrent { return (operation, next) }
        }
        return nil
    }
}

extension Operation {
    /// When the cooldowns of the newest moves end.
    fileprivate var cooldownEnds: [Instant] {
        guard kind == .rebalance else { return [] }
        let moves = steps.filter { $0.state == .done && $0.started > .zero && !$0.addsCopies }
        return moves.map { $0.ended + ClusterState.rest }.sorted().suffix(ClusterState.cooldownsCounted)
    }
}

extension Operation.Step {
    /// Whether the shard has more replicas afterwards.
    fileprivate var addsCopies: Bool { to.count > from.count }
}
