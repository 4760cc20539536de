internal import Primitives

/// Whether an agent is kept for a medium (routing-semantics 1, `reserveAfterSeconds`): when the first interaction that it could
/// take were it free of other media has waited for long enough, it takes nothing of another medium until it has that, whatever
/// comes in front of it.
struct MediumReservation: Sendable, Equatable {
    /// For what; nil: the agent takes anything.
    private(set) var bid: Bid?
    var kept: MediaType? { bid?.media }
    /// Since when it is kept for that.
    private var since = Instant.zero
    /// The same once all queues have had the time to say what they have. Only then its own queue hears of it, and stays with it:
    /// before, two words under way could each call forth the other for ever.
    private(set) var settled: Bid?
    /// When it begins, or is settled, as far as is known.
    private(set) var next: Instant?
    private var prospects: [QueueID: Entry] = [:]

    /// What a queue last said, and until when that counts.
    private struct Entry: Equatable {
        let prospect: Prospect
        let until: Instant
    }

    /// A queue says it again with each word of the agent.
    private static let validity = ProtocolTiming.reannouncement * 3

    mutating func record(_ prospect: Prospect?, of queue: QueueID, in context: DecisionContext) {
        let until = context.hasInstantDelivery ? .distantFuture : context.now + Self.validity
        prospects[queue] = prospect.map { Entry(prospect: $0, until: until) }
    }

    /// The agent has more or less in hand than the queues knew, and hears from them again; what it is kept for stays.
    mutating func forgetProspects(in context: DecisionContext) {
        if prospects.isEmpty { return }
        let queue = isOld(in: context) ? bid?.queue : nil
        prospects = prospects.filter { $0.key == queue }
    }

    /// Whether all queues have had the time to say what they have.
    private func isOld(in context: DecisionContext) -> Bool { since + context.bidWindow < context.now }

    /// Looks at the clock. The moment itself still belongs to what else happens in it.
    mutating func follow(_ utilization: Utilization, in context: DecisionContext) {
        next = nil
        let last = bid
        (bid, settled) = (nil, nil)
        if prospects.isEmpty { return }
        let now = context.now
        prospects = prospects.filter { $0.value.until > now }
        // Its queue tells of nothing else while that waits; it may have become a callback.
        if let last, isOld(in: context), let current = prospects[last.queue]?.prospect.bid,
            current.ticket == last.ticket, utilization[current.media].reserveAfter != nil
        {
            (bid, settled) = (current, current)
            return
        }
        let first = prospects.values.map(\.prospect).min {
            ($0.bid.rank, $0.bid.ticket) < ($1.bid.rank, $1.bid.ticket)
        }
        guard let first, let after = utilization[first.bid.media].reserveAfter else { return }
        let begin = first.waitingSince + after + .microseconds(1)
        if begin > now { return next = begin }
        if last?.ticket != first.bid.ticket { since = now }
        bid = first.bid
        next = since + context.bidWindow + .microseconds(1)
    }
}
