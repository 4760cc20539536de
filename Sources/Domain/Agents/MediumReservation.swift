internal import Primitives

/// Reserves an agent for one medium (routing-semantics 1, `reserveAfterSeconds`).
///
/// Consider the best interaction that the agent could take if it had no work of other media. Once that has waited long
/// enough, the agent takes no other medium until it gets that interaction, even if higher-ranked work arrives.
struct MediumReservation: Sendable, Equatable {
    /// The ticket that the agent is reserved for. Nil if the agent takes anything.
    private(set) var bid: Bid?
    var kept: MediaType? { bid?.media }
    /// When the reservation for that ticket began.
    private var since = Instant.zero
    /// The same ticket, once all queues have had time to send their prospects. Only then is its queue notified, and
    /// keeps that ticket as its prospect. Any earlier, two messages in flight could trigger each other for ever.
    private(set) var settled: Bid?
    /// When a reservation next begins or settles, as far as is known.
    private(set) var next: Instant?
    private var prospects: [QueueID: Entry] = [:]

    /// A queue's last prospect, and its expiry.
    private struct Entry: Equatable {
        let prospect: Prospect
        let until: Instant
    }

    /// A queue repeats its prospect at each review, and in reply to each announcement of the agent.
    private static let validity = ProtocolTiming.reannouncement * 3

    /// When the first prospect expires, which can begin or end a reservation.
    var expiry: Instant? { prospects.values.lazy.map(\.until).filter { $0 < .distantFuture }.min() }

    mutating func record(_ prospect: Prospect?, of queue: QueueID, in context: DecisionContext) {
        let until = context.hasInstantDelivery ? .distantFuture : context.now + Self.validity
        prospects[queue] = prospect.map { Entry(prospect: $0, until: until) }
    }

    /// Drops the prospects after the agent's work has changed, because the queues will send new ones. The prospect of a
    /// settled reservation stays.
    mutating func forgetProspects(in context: DecisionContext) {
        if prospects.isEmpty { return }
        let queue = isOld(in: context) ? bid?.queue : nil
        prospects = prospects.filter { $0.key == queue }
    }

    /// Returns whether all queues have had time to send their prospects.
    private func isOld(in context: DecisionContext) -> Bool { since + context.bidWindow < context.now }

    /// Updates the reservation for the current time. It begins just after its deadline, so that other events of that
    /// instant come first.
    mutating func follow(_ utilization: Utilization, in context: DecisionContext) {
        next = nil
        let last = bid
        bid = nil
        settled = nil
        if prospects.isEmpty { return }
        let now = context.now
        prospects = prospects.filter { $0.value.until > now }
        // The queue sends no other prospect while this ticket waits, but the ticket may have become a callback.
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
