internal import Primitives

/// The soft messages that wait for their target's shard. Those for one target share a look-up.
struct UnlocatedMessages {
    private static let limit = 65_536
    /// Leaves most of ``PendingCalls/windowPerPeer`` to requests.
    private static let targetLimit = 1_024

    private var waiting: [EntityID: [(message: Outgoing, source: ShardID)]] = [:]
    private var count = 0

    /// Returns whether the message is the first for its target, or nil if a limit refuses it.
    mutating func add(_ message: Outgoing, from source: ShardID) -> Bool? {
        let isFirst = waiting[message.target] == nil
        guard count < Self.limit, !isFirst || waiting.count < Self.targetLimit else { return nil }
        waiting[message.target, default: []].append((message, source))
        count += 1
        return isFirst
    }

    mutating func take(for target: EntityID) -> [(message: Outgoing, source: ShardID)] {
        let taken = waiting.removeValue(forKey: target) ?? []
        count -= taken.count
        return taken
    }
}
