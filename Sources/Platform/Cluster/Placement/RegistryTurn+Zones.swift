internal import Primitives

/// Spreading replicas over zones without an operator.
///
/// The first map places replicas by name, because founders of every release must compute the same one, and know only
/// their own zones. The registry corrects that as soon as it knows all zones.
extension RegistryTurn {
    /// The groups that move at a time after founding, when they are still empty.
    private static let foundingConcurrency = 16

    /// Starts a rebalance if some group could be in more zones. It waits for the last founder and for the last node of
    /// an upgrade. Only a changed profile leads here, so an operator's moves and cancellations otherwise stay.
    /// - Parameter previous: the profile that a node has just replaced.
    mutating func spreadOverZones(after previous: NodeProfile, of node: NodeID) {
        guard let map = state.map, let announced = map.member(node)?.profile else { return }
        let isSettled = map.members.allSatisfy { member in
            member.profile.disk != 0 && member.profile.formats.newest == announced.formats.newest
        }
        guard isSettled, PlacementPlan(map, balances: false).reducesCrowding else { return }
        if previous.zone != announced.zone {
            // Their plans are for other zones.
            for operation in state.running where operation.kind == .rebalance { stop(operation) }
        }
        guard let current = state.map, !state.running.contains(where: { $0.kind == .rebalance }) else { return }
        let concurrent = previous.disk == 0 ? Self.foundingConcurrency : ClusterState.usualConcurrency
        _ = rebalance(false, concurrent: concurrent, limit: 0, sizes: [], current)
    }
}
