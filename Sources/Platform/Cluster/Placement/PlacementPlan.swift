package import Primitives

/// Computes where a cluster's groups should be, with as few moves as possible. It is a pure function of the map.
///
/// The plan first meets the constraints: no replica on a draining node, the required number of replicas, and no two in
/// one zone while another zone can take one. If asked to balance, it then equalizes the nodes' numbers of replicas and
/// of leaders to within one, and roughly equalizes their bytes if sizes are known. Each step is the smallest that
/// helps, so nothing moves needlessly. Ties are broken by name and number, so the same map gives the same plan.
package struct PlacementPlan {
    /// The nodes of each group, by its number; the first is the preferred leader.
    package private(set) var places: [[NodeID]]
    let map: ShardMap
    let members: [ClusterMember]
    private let zones: [NodeID: String]
    /// Bytes of each shard, by its number; empty when they are not known.
    let sizes: [UInt64]
    private var replicas: [NodeID: Int] = [:]
    private var leaders: [NodeID: Int] = [:]

    /// - Parameters:
    ///   - map: the current map. Groups that are moving count as being at their targets.
    ///   - avoided: nodes to vacate, in addition to the draining ones.
    ///   - sizes: the bytes of each shard, by shard number. They are ignored unless there is one for each shard.
    ///   - balances: false to meet only the constraints.
    package init(_ map: ShardMap, avoiding avoided: Set<NodeID> = [], sizes: [UInt64] = [], balances: Bool) {
        self.map = map
        self.sizes = sizes.count == Int(map.shardCount) ? sizes.map { min($0, Self.sizeLimit) } : []
        members = map.members.filter { !$0.isDraining && !avoided.contains($0.node) }
        // A node without a zone counts as a zone of its own.
        zones = Dictionary(
            map.members.map { ($0.node, $0.zone.isEmpty ? "node \($0.node)" : "zone \($0.zone)") },
            uniquingKeysWith: { first, _ in first })
        places = map.groups.map { map.target(of: $0) ?? map.replicas(of: $0) }
        count()
        for group in map.groups {
            vacate(group)
            fill(group)
            spread(group)
        }
        guard balances else { return }
        // A swap by size can enable a move that the zone rules forbade before.
        repeat {
            balanceReplicas()
            balanceBytes()
        } while bestReplicaMove != nil
        balanceLeaders()
    }

    /// The groups whose nodes or order change, in order.
    package var changes: [(group: ShardID, from: [NodeID], to: [NodeID])] {
        map.groups.compactMap { group in
            let from = map.target(of: group) ?? map.replicas(of: group)
            let to = places[Int(group.number)]
            return from == to ? nil : (group, from, to)
        }
    }

    /// Whether the plan puts some group into more zones.
    var reducesCrowding: Bool { changes.contains { crowding($0.to) < crowding($0.from) } }

    /// Whether the plan puts one of this node's groups into fewer zones.
    func crowdsGroup(of node: NodeID) -> Bool {
        changes.contains { $0.from.contains(node) && crowding($0.to) > crowding($0.from) }
    }

    // MARK: Counts

    private mutating func count() {
        for member in map.members {
            replicas[member.node] = 0
            leaders[member.node] = 0
        }
        for group in map.shards { count(places[Int(group.number)], 1) }
    }

    private mutating func count(_ place: [NodeID], _ sign: Int) {
        for node in place { replicas[node, default: 0] += sign }
        if let first = place.first { leaders[first, default: 0] += sign }
    }

    /// The meta group and the key store are only two groups among many, so they are not counted for balance.
    mutating func set(_ group: ShardID, to place: [NodeID]) {
        if group < map.meta { count(places[Int(group.number)], -1) }
        places[Int(group.number)] = place
        if group < map.meta { count(place, 1) }
    }

    private func isEligible(_ node: NodeID) -> Bool { members.contains { $0.node == node } }
    func zone(_ node: NodeID) -> String { zones[node] ?? "" }

    /// Replicas that share their zone with another one of the group.
    func crowding(_ place: [NodeID]) -> Int { place.count - Set(place.map(zone)).count }

    /// Returns the best node for a replica in addition to these: preferably in another zone, and with few replicas.
    private func candidate(beside rest: [NodeID]) -> NodeID? {
        let taken = Set(rest.map(zone))
        return members.map(\.node).filter { !rest.contains($0) }.min { left, right in
            let one = (taken.contains(zone(left)) ? 1 : 0, replicas[left] ?? 0, left)
            let other = (taken.contains(zone(right)) ? 1 : 0, replicas[right] ?? 0, right)
            return one < other
        }
    }

    // MARK: Constraints

    private mutating func vacate(_ group: ShardID) {
        for node in places[Int(group.number)] where !isEligible(node) {
            let rest = places[Int(group.number)].filter { $0 != node }
            if let successor = candidate(beside: rest) {
                set(group, to: rest + [successor])
            } else {
                // No other node can take the replica, so it stays, as the last choice for leader. One that would only
                // be a learner is not needed, and is dropped.
                set(group, to: rest.count == 1 && copies == 1 ? rest : rest + [node])
            }
        }
    }

    /// The number of replicas of each group. A cluster of two nodes has one voter and one learner.
    private var copies: Int {
        map.replicationFactor == 1 && members.count == 2 && map.members.count == 2
            ? 2 : min(map.replicationFactor, members.count)
    }

    private mutating func fill(_ group: ShardID) {
        while places[Int(group.number)].count < copies {
            let place = places[Int(group.number)]
            guard let node = candidate(beside: place) else { return }
            set(group, to: place + [node])
        }
    }

    private mutating func spread(_ group: ShardID) {
        while true {
            let place = places[Int(group.number)]
            guard let better = swaps(of: place).filter({ crowding($0) < crowding(place) }).first else { return }
            set(group, to: better)
        }
    }

    /// Returns the placements that have one replica on another node. Moving the preferred leader comes last.
    private func swaps(of place: [NodeID]) -> [[NodeID]] {
        place.indices.reversed().compactMap { position in
            var rest = place
            rest.remove(at: position)
            guard let node = candidate(beside: rest), node != place[position] else { return nil }
            return rest + [node]
        }
    }

    // MARK: Balance

    private mutating func balanceReplicas() {
        while let (group, place) = bestReplicaMove { set(group, to: place) }
    }

    /// A move from a node with many replicas to one with at least two fewer.
    private var bestReplicaMove: (ShardID, [NodeID])? {
        let ordered = members.map(\.node).sorted { (replicas[$0] ?? 0, $0) < (replicas[$1] ?? 0, $1) }
        for full in ordered.reversed() {
            for empty in ordered where (replicas[full] ?? 0) - (replicas[empty] ?? 0) > 1 {
                if let move = move(from: full, to: empty) { return move }
            }
        }
        return nil
    }

    private func move(from full: NodeID, to empty: NodeID) -> (ShardID, [NodeID])? {
        var found: (ShardID, [NodeID])?
        for group in map.shards {
            let place = places[Int(group.number)]
            guard let position = place.firstIndex(of: full), !place.contains(empty) else { continue }
            var next = place
            next[position] = empty
            guard crowding(next) <= crowding(place) else { continue }
            // A follower is cheaper to move than a leader.
            if position > 0 { return (group, next) }
            found = found ?? (group, next)
        }
        return found
    }

    private mutating func balanceLeaders() {
        while let path = leaderPath {
            for (group, successor) in path {
                let place = places[Int(group.number)]
                set(group, to: [successor] + place.filter { $0 != successor })
            }
        }
    }

    /// A chain of leadership transfers, each to a node that hosts the shard, from the node that leads the most shards
    /// to one that leads at least two fewer.
    private var leaderPath: [(ShardID, NodeID)]? {
        let nodes = members.map(\.node)
        guard let most = nodes.max(by: { (leaders[$0] ?? 0, $1) < (leaders[$1] ?? 0, $0) }) else { return nil }
        var reached: [NodeID: (from: NodeID, group: ShardID)] = [:]
        var frontier = [most]
        while !frontier.isEmpty {
            let node = frontier.removeFirst()
            if (leaders[most] ?? 0) - (leaders[node] ?? 0) > 1 { return path(to: node, from: most, reached) }
            for group in map.shards where places[Int(group.number)].first == node {
                for successor in places[Int(group.number)].dropFirst()
                where successor != most && reached[successor] == nil && isEligible(successor) {
                    reached[successor] = (node, group)
                    frontier.append(successor)
                }
            }
        }
        return nil
    }

    private func path(
        to end: NodeID, from start: NodeID, _ reached: [NodeID: (from: NodeID, group: ShardID)]
    ) -> [(ShardID, NodeID)] {
        var path: [(ShardID, NodeID)] = []
        var node = end
        while node != start, let step = reached[node] {
            path.insert((step.group, node), at: 0)
            node = step.from
        }
        return path
    }
}
