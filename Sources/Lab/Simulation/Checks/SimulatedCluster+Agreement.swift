internal import Cluster
internal import Membership
internal import Primitives

/// Checks that all nodes agree at the end of a run.
extension SimulatedCluster {
    /// Describes two replicas that have applied the same records and have different states, if there are any.
    func differingReplicas() -> String? {
        let found = Digests()
        for node in alive { node.digests { found.take($0, of: node.id) } }
        return found.difference
    }

    /// Describes a node that considers another running node dead, or lacks a link; nil if all views are correct.
    func wrongMembership() -> String? {
        for node in alive {
            if let peer = node.membership.missingLink {
                return "membership: \(node.id) still misses its link to \(peer)"
            }
            let seen = node.membership.members
            for peer in alive where seen.first(where: { $0.id == peer.id })?.status != .alive {
                return "membership: \(node.id) does not see that \(peer.id) is alive"
            }
        }
        return nil
    }

    /// Proof for `@unchecked Sendable`: filled synchronously on the simulator's thread.
    private final class Digests: @unchecked Sendable {
        private var known: [ShardID: [UInt64: (hash: UInt64, node: NodeID)]] = [:]
        private(set) var difference: String?

        func take(_ digest: ShardDigest, of node: NodeID) {
            if !digest.hasCorrectIndexes {
                difference = "indexes: those of shard \(digest.shard) on \(node) do not match its entities"
            }
            guard let other = known[digest.shard]?[digest.index] else {
                known[digest.shard, default: [:]][digest.index] = (digest.hash, node)
                return
            }
            guard other.hash != digest.hash, difference == nil else { return }
            difference = "replicas: \(other.node) and \(node) differ in shard \(digest.shard) at index \(digest.index)"
        }
    }
}
