package import Primitives

/// How an agent's handling time is divided among its queues, in thousandths (routing-semantics 9).
///
/// The shares come from the half-hour in which the agent last finished work and the one before. The passing of time
/// alone therefore changes nothing, and no timer is needed to update the queues. They are integers, so that sums do not
/// depend on the order.
package struct TimeShares: Sendable, Equatable {
    package static let whole = 1_000
    /// The minimum share. An agent still takes work from a quiet queue, whose estimate must not become endless.
    package static let least = 50
    /// With less handling time than this, every share is whole.
    private static let history = TimeSpan.seconds(300)

    private var shares: [QueueID: Int] = [:]

    package init(among queues: [QueueID], _ figures: AgentFigures, upTo lastEnd: Instant) {
        guard queues.count > 1 else { return }
        var times: [String: Int64] = [:]
        for part in figures.halfHours.two(upTo: lastEnd) {
            for (key, counts) in part.queues.counts { times[key.name, default: 0] += counts.times.total.microseconds }
        }
        let total = queues.reduce(0) { $0 + times[$1.key, default: 0] }
        guard total >= Self.history.microseconds else { return }
        for queue in queues {
            let share = Double(times[queue.key, default: 0]) * Double(Self.whole) / Double(total)
            shares[queue] = min(Self.whole, max(Self.least, Int(share.rounded())))
        }
    }

    /// The share is whole without enough history, and for a queue that only targets the agent.
    package subscript(queue: QueueID) -> Int { shares[queue] ?? Self.whole }
}
