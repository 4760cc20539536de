package import Primitives

/// Decides when a node's proposals and reads go to its Raft groups (decision 0054).
///
/// A round of replication costs syncs, frames and wake-ups on three nodes, however little it carries. A busy node
/// therefore collects proposals until the next multiple of the interval. A node with little traffic, or whose
/// proposals do not overlap, passes each on at once.
package struct CommitPacer {
    package enum Action: Equatable {
        case sendNow
        case sendAfter(TimeSpan)
        /// The proposal joins a batch that is due already.
        case none
    }

    /// A batch of this size is worth its round, and waits no longer.
    package static let fullBatch = 16
    /// A node is busy once its bucket holds this many intervals. The bucket holds at most twice as many.
    private static let burst: Int64 = 16

    /// Zero turns pacing off.
    private let interval: TimeSpan
    /// A leaky bucket: each concurrent proposal adds half an interval, and it empties with the clock.
    private var emptyAt = Instant.zero
    private var isHolding = false

    package init(interval: TimeSpan) { self.interval = interval }

    /// - Parameter count: the size of the open batch, with the proposal that has just arrived.
    package mutating func added(count: Int, at now: @autoclosure () -> Instant) -> Action {
        guard count == 1 else { return isHolding && count == Self.fullBatch ? .sendNow : .none }
        let now = now()
        isHolding = interval > .zero && emptyAt > now + interval * Self.burst
        guard isHolding else { return .sendNow }
        // On a common grid the nodes' rounds coincide, and their entries share syncs.
        return .sendAfter(.microseconds(interval.microseconds - now.microseconds % interval.microseconds))
    }

    /// Records a batch that was sent.
    /// - Parameter overlaps: whether an earlier proposal was still uncommitted.
    package mutating func sent(count: Int, overlaps: Bool, at now: Instant) {
        guard overlaps || count > 1 else { return }
        let added = TimeSpan.microseconds(interval.microseconds * Int64(count) / 2)
        emptyAt = min(max(emptyAt, now) + added, now + interval * (2 * Self.burst))
    }
}
