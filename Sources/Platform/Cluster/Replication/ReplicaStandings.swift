internal import Primitives
internal import Synchronization

/// The standing of each of a node's replicas in its group, readable from any loop.
final class ReplicaStandings: Sendable {
    enum Standing: Sendable {
        /// The only voter, which cannot have been deposed. This is updated before any other replica could vote.
        case alone
        case member
        /// Hosted here but not a member of the group, so no leader contacts it.
        case outside
    }

    private let special: Mutex<[ShardID: Standing]> = Mutex([:])

    func isAlone(_ shard: ShardID) -> Bool { special.withLock { $0[shard] == .alone } }
    func isOutside(_ shard: ShardID) -> Bool { special.withLock { $0[shard] == .outside } }

    func set(_ shard: ShardID, _ standing: Standing) {
        special.withLock { $0[shard] = standing == .member ? nil : standing }
    }
}
