package import Primitives

/// Balancing bytes: between nodes with equally many replicas, a large replica is swapped with a small one.
extension PlacementPlan {
    /// The cap on a shard's size in these sums: a petabyte.
    static let sizeLimit: UInt64 = 1 << 50
    /// A difference between two nodes is ignored up to the average bytes per node divided by this number.
    private static let tolerance: UInt64 = 5
    /// A difference is also ignored up to this many bytes.
    private static let leastDifference: UInt64 = 64 << 20

    /// A node that stores more bytes and one that stores fewer.
    private struct Pair: Hashable {
        let full: NodeID
        let empty: NodeID
    }

    /// A large replica of one node and a smaller one of another.
    private struct Exchange {
        let pair: Pair
        let large: ShardID
        let small: ShardID
        /// How far apart the two nodes are afterwards, in bytes.
        let difference: UInt64
    }

    /// Returns the total size of a node's replicas.
    package func bytes(on node: NodeID) -> UInt64 {
        guard !sizes.isEmpty else { return 0 }
        return map.shards.reduce(0) { sum, shard in
            places[Int(shard.number)].contains(node) ? sum + sizes[Int(shard.number)] : sum
        }
    }

    /// Terminates because each exchange reduces the sum of the squares of the nodes' sizes. A pair of nodes without a
    /// useful exchange is skipped until the replicas of one of them change.
    mutating func balanceBytes() {
        guard !sizes.isEmpty, members.count > 1 else { return }
        var stored = Dictionary(
            members.map { ($0.node, bytes(on: $0.node)) }, uniquingKeysWith: { first, _ in first })
        let least = max(Self.leastDifference, stored.values.reduce(0, +) / UInt64(members.count) / Self.tolerance)
        var exhausted: Set<Pair> = []
        while let exchange = bestExchange(stored, above: least, &exhausted) {
            let (full, empty) = (exchange.pair.full, exchange.pair.empty)
            replace(full, by: empty, in: exchange.large)
            replace(empty, by: full, in: exchange.small)
            let moved = sizes[Int(exchange.large.number)] - sizes[Int(exchange.small.number)]
            stored[full, default: 0] -= moved
            stored[empty, default: 0] += moved
            exhausted = exhausted.filter { Set([$0.full, $0.empty]).isDisjoint(with: [full, empty]) }
        }
    }

    /// Returns an exchange for the most unequal pair of nodes that has one.
    private func bestExchange(
        _ stored: [NodeID: UInt64], above least: UInt64, _ exhausted: inout Set<Pair>
    ) -> Exchange? {
        let ordered = members.map(\.node).sorted { (stored[$0] ?? 0, $0) < (stored[$1] ?? 0, $1) }
        for full in ordered.reversed() {
            for empty in ordered {
                let difference = (stored[full] ?? 0) - min(stored[full] ?? 0, stored[empty] ?? 0)
                guard difference > least else { break }
                let pair = Pair(full: full, empty: empty)
                if exhausted.contains(pair) { continue }
                if let exchange = exchange(between: pair, apart: difference) { return exchange }
                exhausted.insert(pair)
            }
        }
        return nil
    }

    private func exchange(between pair: Pair, apart difference: UInt64) -> Exchange? {
        let larges = candidates(from: pair.full, to: pair.empty)
        let smalls = candidates(from: pair.empty, to: pair.full)
        var best: Exchange?
        for large in larges {
            for small in smalls {
                let (one, other) = (sizes[Int(large.number)], sizes[Int(small.number)])
                guard one > other, one - other < difference else { continue }
                let moved = 2 * (one - other)
                let left = moved > difference ? moved - difference : difference - moved
                // The gain must be worth the bytes that are copied.
                guard left < difference, 2 * (difference - left) >= one + other, left < best?.difference ?? .max
                else { continue }
                best = Exchange(pair: pair, large: large, small: small, difference: left)
            }
        }
        return best
    }

    /// Returns the shards that the zone rules allow to move from one node to the other.
    private func candidates(from node: NodeID, to other: NodeID) -> [ShardID] {
        let isSameZone = zone(node) == zone(other)
        return map.shards.filter { shard in
            let place = places[Int(shard.number)]
            guard place.contains(node), !place.contains(other) else { return false }
            return isSameZone || crowding(place.map { $0 == node ? other : $0 }) <= crowding(place)
        }
    }

    private mutating func replace(_ node: NodeID, by other: NodeID, in shard: ShardID) {
        set(shard, to: places[Int(shard.number)].map { $0 == node ? other : $0 })
    }
}
