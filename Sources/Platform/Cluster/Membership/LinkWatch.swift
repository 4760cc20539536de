package import Primitives

/// Notices a partial partition: a peer lives, as gossip hears through others, and this node has no link to it.
///
/// Nothing but gossip is relayed, so shards that are led at the two ends would not hear of each other (decision 0036).
package struct LinkWatch: Sendable {
    /// So long a living peer may be without a link: twice the longest pause before it is dialled again.
    private static let timeout = TimeSpan.seconds(10)
    /// So long a link still counts as missing: it may go again, and a peer that is suspected may refute.
    private static let probation = TimeSpan.seconds(10)

    /// A peer whose link is missing; nil when none is.
    package private(set) var missing: NodeID?
    private var missedAt = Instant.zero
    private var unlinkedSince: [NodeID: Instant] = [:]
    private var keepers: Set<NodeID> = []

    package init(_ map: ShardMap) { follow(map) }

    /// Only nodes that keep a group count: one that has just joined, or is emptied, leads nothing that could be missed.
    package mutating func follow(_ map: ShardMap) { keepers = Set(map.groups.flatMap { map.replicas(of: $0) }) }

    /// - Parameter unlinked: the peers that are alive and have no link now.
    /// - Returns: whether ``missing`` has changed.
    package mutating func look(unlinked: Set<NodeID>, at now: Instant) -> Bool {
        let before = missing
        unlinkedSince = Dictionary(
            uniqueKeysWithValues: unlinked.intersection(keepers).map { ($0, unlinkedSince[$0] ?? now) })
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
