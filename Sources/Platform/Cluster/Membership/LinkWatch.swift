package import Primitives

/// Detects a partial partition: gossip through other nodes shows that a peer is alive, but this node has no link to it.
///
/// Only gossip is relayed, so shards that are led by these two nodes could not exchange messages (decision 0036).
package struct LinkWatch: Sendable {
    /// How long a live peer may be without a link: twice the longest delay between reconnection attempts.
    private static let timeout = TimeSpan.seconds(10)
    /// How long a link still counts as missing afterwards, because it may fail again, or a suspected peer may refute.
    private static let probation = TimeSpan.seconds(10)

    /// A peer whose link is missing; nil when none is.
    package private(set) var missing: NodeID?
    private var missedAt = Instant.zero
    private var unlinkedSince: [NodeID: Instant] = [:]
    private var hosts: Set<NodeID> = []

    package init(_ map: ShardMap) { follow(map) }

    /// Tracks only nodes that host a group. A node that has just joined or has been drained leads no shard.
    package mutating func follow(_ map: ShardMap) { hosts = Set(map.groups.flatMap { map.replicas(of: $0) }) }

    /// - Parameter unlinked: the peers that are alive and have no link now.
    /// - Returns: whether ``missing`` has changed.
    package mutating func look(unlinked: Set<NodeID>, at now: Instant) -> Bool {
        let before = missing
        unlinkedSince = Dictionary(
            uniqueKeysWithValues: unlinked.intersection(hosts).map { ($0, unlinkedSince[$0] ?? now) })
        let overdue = unlinkedSince.filter { $0.key == before || now - $0.value >= Self.timeout }
        if let peer = overdue.keys.min() {
            missing = peer
            missedAt = now
        } else if now - missedAt >= Self.probation {
            missing = nil
        }
        return missing != before
    }
}
