package import Primitives

/// Tracks how long members have been absent, in one node's view.
///
/// Absence is known only from gossip, so it only triggers a request. The registry decides, and its decision needs a
/// majority of each group.
package struct MissingNodes {
    /// The delay before the replacement of the same node is considered again.
    static let retryInterval = TimeSpan.seconds(60)
    /// A longer gap between two checks means that this node was paused, and observed nothing in that time.
    static let longestCheckGap = TimeSpan.seconds(10)

    private var since: [NodeID: Instant] = [:]
    private var checkedAt: [NodeID: Instant] = [:]
    private var lastCheck: Instant?

    package init() {}

    /// - Parameters:
    ///   - present: the nodes that respond, including this one.
    ///   - timeout: how long a node may be absent.
    /// - Returns: a node whose replicas should now be moved, if there is one. A node is left for an operator if the
    ///   present ones could take its replicas only in fewer zones, which would outlast its zone's outage.
    package mutating func look(_ map: ShardMap, present: Set<NodeID>, timeout: TimeSpan, at now: Instant) -> NodeID? {
        if let last = lastCheck, now - last > Self.longestCheckGap {
            let blind = now - last
            since = since.mapValues { $0 + blind }
        }
        lastCheck = now
        let missing = map.nodes.filter { !present.contains($0) }
        since = since.filter { missing.contains($0.key) }
        for node in missing where since[node] == nil { since[node] = now }
        checkedAt = checkedAt.filter { since[$0.key] != nil }
        // If half of the nodes or more are absent, assume that this node is the isolated one.
        guard missing.count * 2 < map.members.count else { return nil }
        let lost = missing.first { node in
            guard let start = since[node], now - start >= timeout, !map.groups(on: node).isEmpty else { return false }
            return checkedAt[node].map { now - $0 >= Self.retryInterval } ?? true
        }
        guard let lost else { return nil }
        checkedAt[lost] = now
        return PlacementPlan(map, avoiding: Set(missing), balances: false).crowdsGroup(of: lost) ? nil : lost
    }
}
