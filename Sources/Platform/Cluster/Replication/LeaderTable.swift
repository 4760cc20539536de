internal import Primitives

/// A node's view of each group's leader. A local replica supplies it if it can. Otherwise it is a guess, which moves
/// from node to node until one accepts.
struct LeaderTable: Sendable {
    /// How long a guess may stay on a node without a replica. A paused node sends no denial, and would otherwise stop
    /// this node from trying replicas that have long been back.
    static let strayTime = TimeSpan.seconds(1)

    private let node: NodeID
    private var reported: [NodeID?]
    private var guessed: [NodeID?]
    /// The groups for which a review is scheduled.
    private var straying: Set<ShardID> = []

    init(node: NodeID, groups: Int) {
        self.node = node
        reported = [NodeID?](repeating: nil, count: groups)
        guessed = reported
    }

    subscript(group: ShardID) -> NodeID? { reported[Int(group.number)] ?? guessed[Int(group.number)] }

    /// Records the leader that a local replica reports, or that it knows none.
    mutating func record(_ leader: NodeID?, of group: ShardID) { reported[Int(group.number)] = leader }

    /// Brings the guess in line with the map.
    /// - Parameter counts: whether a local replica is a member of the group, and therefore learns its leader.
    /// - Returns: whether the guess has changed.
    mutating func review(_ group: ShardID, in map: ShardMap, counts: Bool) -> Bool {
        let place = Int(group.number)
        let known = guessed[place]
        straying.remove(group)
        if !map.hosts(node, group) { reported[place] = nil }
        if counts {
            guessed[place] = nil
        } else {
            let replicas = map.replicas(of: group)
            if known.map({ $0 == node || !replicas.contains($0) }) ?? true {
                guessed[place] = replicas.first { $0 != node }
            }
        }
        return !counts && guessed[place] != known
    }

    /// Returns true if the guess is a node without a replica and no review is scheduled. The caller must then schedule
    /// ``review(_:in:counts:)``.
    mutating func beginsToStray(_ group: ShardID, from map: ShardMap) -> Bool {
        guard let guess = guessed[Int(group.number)], !map.hosts(guess, group) else { return false }
        return straying.insert(group).inserted
    }

    /// Handles a denial from the guessed leader, which may name the real one.
    /// - Returns: whether the guess has changed.
    mutating func deny(_ group: ShardID, by peer: NodeID, hint: NodeID?, in map: ShardMap) -> Bool {
        let place = Int(group.number)
        // With an outdated map, the leader can be on any node.
        let replicas = map.replicas(of: group)
        let others = (replicas + map.nodes.filter { !replicas.contains($0) }).filter { $0 != node }
        guard reported[place] == nil, guessed[place] == peer, !others.isEmpty else { return false }
        // Ignore the hint of a node without a replica. It is guessing too, and two such nodes could point at each other
        // for ever.
        if let hint, hint != peer, others.contains(hint), replicas.contains(peer) {
            guessed[place] = hint
        } else {
            let last = others.firstIndex(of: peer) ?? others.count - 1
            guessed[place] = others[(last + 1) % others.count]
        }
        return guessed[place] != peer
    }
}
