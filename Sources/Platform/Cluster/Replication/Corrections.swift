package import Primitives

/// Delays and batches the notifications that a shard's presumed leader has changed. On such a notification, the node
/// retransmits what may have been lost.
///
/// The delay doubles when a guess fails soon after the previous one. While a shard has no leader, the guesses follow
/// each other quickly, and each makes all of the node's shards retransmit their messages for it.
package struct Corrections: Sendable {
    package static let shortest = TimeSpan.milliseconds(300)
    package static let longest = TimeSpan.milliseconds(2_400)

    private struct Pause {
        var length: TimeSpan
        var end: Instant
    }

    private var pauses: [ShardID: Pause] = [:]
    private var waiting: Set<ShardID> = []
    /// The time of the scheduled ``take(at:)``: the earliest end of a waiting shard's delay.
    private var takenAt: Instant?

    package init() {}

    /// Records that a shard's presumed leader has changed.
    /// - Returns: when to call ``take(at:)``, unless a call is already scheduled early enough.
    package mutating func note(_ shard: ShardID, at now: Instant) -> Instant? {
        guard waiting.insert(shard).inserted else { return nil }
        var length = Self.shortest
        if let last = pauses[shard], now - last.end <= last.length { length = min(last.length * 2, Self.longest) }
        let end = now + length
        pauses[shard] = Pause(length: length, end: end)
        if let takenAt, takenAt <= end { return nil }
        takenAt = end
        return end
    }

    /// Handles the call that was scheduled for `moment`.
    /// - Returns: the shards to report to the node now, and the time of the next call. Both are empty if another call
    ///   has superseded this one.
    package mutating func take(at moment: Instant) -> (shards: Set<ShardID>, next: Instant?) {
        guard takenAt == moment else { return ([], nil) }
        let due = waiting.filter { pauses[$0].map { $0.end <= moment } ?? true }
        waiting.subtract(due)
        takenAt = waiting.compactMap { pauses[$0]?.end }.min()
        return (due, takenAt)
    }
}
