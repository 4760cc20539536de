internal import Primitives

/// What an agent knows without logging it: bids in hand, the bid window, the patience for awards. A failover forgets
/// it, and the new leader counts afresh.
public struct AgentSoft: Sendable, Equatable {
    /// Where a bid stands: a queue whose best is of a medium that the agent has no room for now bids another one, and
    /// the first counts again when an award comes to nothing.
    struct BidKey: Sendable, Hashable {
        let queue: QueueID
        let media: MediaType

        init(_ bid: Bid) {
            queue = bid.queue
            media = bid.media
        }
    }

    /// What a queue last said there, and when.
    private struct QueueBids: Sendable, Equatable {
        var bids: [Bid]
        let areTentative: Bool
        var received: Instant
    }

    /// A queue's best bid for a room that the agent has no more.
    private struct Outdated: Sendable, Equatable {
        let bid: Bid
        /// What stands behind it in its own medium is in hand then.
        let isAwarded: Bool
        /// A queue that has not bid anew by then has nothing.
        let until: Instant
    }

    private var bidLists: [BidKey: QueueBids] = [:]
    private var outdated: [QueueID: Outdated] = [:]
    /// Work in hand that its queue does not know any more.
    private var forgotten: [Ticket: Forgotten] = [:]
    var reservation = MediumReservation()
    var windowEnds: Instant?
    var awardDeadlines: [UInt64: Instant] = [:]
    /// When `available` and `status?` are said next; at once after a failover.
    var announceAt = Instant.zero
    /// No conversation is asked about its code before this.
    var askForCodesAt = Instant.zero
    /// Queues of which the agent is no member but which aim at it, and until when they are told how it is.
    private var listeners: [QueueID: Instant] = [:]
    private static let listenerLimit = 64
    /// How long a queue that asked is told of every change; it asks again before that.
    private static let listening = TimeSpan.seconds(10)
    /// The sequence of the last word about this agent; each one is newer than the one before.
    var lastSequence = Instant.zero
    /// What follows from the figures, kept so that a word costs no sum; nil until this leader has decided something.
    var shares: TimeShares?

    private struct Forgotten: Sendable, Equatable {
        let attempt: UInt32
        var lastReported: Instant
        var length = TimeSpan.zero
    }

    /// A queue says that it does not know this work any more.
    /// - Returns: for how long it has kept saying so. Silence hardly counts: what holds its answers up holds its stream up, too.
    mutating func forgotten(_ ticket: Ticket, attempt: UInt32, besides slots: [AgentSlot], at now: Instant) -> TimeSpan
    {
        forgotten = forgotten.filter { known in slots.contains { $0.ticket == known.key } }
        var report =
            forgotten[ticket].flatMap { $0.attempt == attempt ? $0 : nil } ?? .init(attempt: attempt, lastReported: now)
        report.length = report.length + min(now - report.lastReported, ProtocolTiming.reannouncement * 2)
        report.lastReported = now
        forgotten[ticket] = report
        return report.length
    }

    // MARK: signs of life

    /// The open sessions, each with the time at which it expires unless it is renewed.
    private var sessions: [UInt64: Instant] = [:]
    private var heartbeatUntil = Instant.zero
    /// From when on the agent counts as lost; nil until this leader has begun to count.
    private(set) var silentFrom: Instant?
    private static let sessionLimit = 16

    /// Records a sign of life: an open session, ``AgentCommand/noSession`` for a request, or nil for a heartbeat.
    mutating func recordSignOfLife(_ session: UInt64?, in context: DecisionContext) {
        let until = context.hasInstantDelivery ? .distantFuture : context.now + AgentState.connectionTimeout
        if session == AgentCommand.allSessions {
            sessions = sessions.mapValues { _ in until }
            if !sessions.isEmpty { silentFrom = until }
            return
        }
        silentFrom = until
        if let session {
            guard session != AgentCommand.noSession else { return }
            // The sessions of a node that has stopped are never closed.
            sessions = sessions.filter { $0.value > context.now && $0.key != session }
            if sessions.count < Self.sessionLimit { sessions[session] = until }
        } else if !context.hasInstantDelivery {
            heartbeatUntil = until
        }
    }

    /// Closes a session. Only other sessions and heartbeats keep the agent connected afterwards; earlier requests do not.
    mutating func close(_ session: UInt64) {
        guard sessions.removeValue(forKey: session) != nil else { return }
        silentFrom = sessions.values.reduce(heartbeatUntil, max)
    }

    // MARK: words

    /// Those who are told of every change.
    func audience(_ state: AgentState, at now: Instant) -> [QueueID] {
        if listeners.isEmpty { return state.settings.queues }
        return state.settings.queues + listeners.filter { $0.value > now }.keys.sorted()
    }

    /// A queue that aims at this agent has asked. Those beyond the limit hear only the answer to their question.
    mutating func listen(_ queue: QueueID, in context: DecisionContext) {
        listeners = listeners.filter { $0.value > context.now }
        guard listeners.count < Self.listenerLimit || listeners[queue] != nil else { return }
        listeners[queue] = context.hasInstantDelivery ? .distantFuture : context.now + Self.listening
    }

    func announces(_ state: AgentState) -> Bool {
        state.slots.contains { $0.isReserved || $0.isConnected || lacksDeadline($0) } || !state.room.isZero
    }

    /// When its conversation is asked next; nil unless only a code can free this slot.
    func codeQueryDue(_ slot: AgentSlot) -> Instant? {
        guard case .wrapUp(_, nil) = slot.state, askForCodesAt != .distantFuture else { return nil }
        return slot.contact.ended.map { max($0 + AgentState.codeQueryInterval, askForCodesAt) }
    }

    /// An award whose patience a failover forgot: it is counted afresh.
    func lacksDeadline(_ slot: AgentSlot) -> Bool { slot.reservation.map { awardDeadlines[$0] == nil } ?? false }

    /// Bids in hand, in no order.
    var bids: [Bid] { bidLists.values.flatMap(\.bids) }
    /// Those that say what waits now. While a window waits for a late timer they grow no older: it will award one of them.
    func claims(at now: Instant) -> [Bid] {
        let time = min(now, windowEnds ?? now)
        return bidLists.values.flatMap { time - $0.received <= AgentState.bidClaim ? $0.bids : [] }
    }

    /// A queue's new word takes the place of its last one.
    mutating func keep(_ bids: [Bid], areTentative: Bool, at now: Instant) {
        guard let first = bids.first else { return }
        bidLists[BidKey(first)] = QueueBids(bids: bids, areTentative: areTentative, received: now)
        if !outdated.isEmpty { outdated[first.queue] = nil }
    }

    /// The queues of these bids, the highest first, are hearing that the agent's room has changed, and will bid anew.
    mutating func expectBids(after bids: [Bid], areAwarded: Bool = false, in context: DecisionContext) {
        if bids.isEmpty || context.hasInstantDelivery { return }
        outdated = outdated.filter { $0.value.until >= context.now }
        for bid in bids.reversed() {
            outdated[bid.queue] = Outdated(bid: bid, isAwarded: areAwarded, until: context.now + AgentState.bidClaim)
        }
    }

    /// Of the queues whose new bids are still expected and may tell more about this medium, in no order.
    func outdatedBids(hiding media: MediaType, at now: Instant) -> [Bid] {
        outdated.values.filter { $0.until >= now && !($0.isAwarded && $0.bid.media == media) }.map(\.bid)
    }

    func isTentative(_ bid: Bid) -> Bool { bidLists[BidKey(bid)]?.areTentative ?? false }

    /// They go on keeping lower work away while their queues are asked.
    mutating func renewTentativeBids(at now: Instant) {
        for (key, list) in bidLists where list.areTentative { bidLists[key]?.received = now }
    }

    mutating func forgetTentativeBids(of queue: QueueID) {
        bidLists = bidLists.filter { $0.key.queue != queue || !$0.value.areTentative }
    }

    /// What a queue bid for other media, and ranks above its best of now, is not there any more, or never was the agent's turn.
    /// - Parameter fits: whether the agent could take it: only then would the queue have named it.
    mutating func forget(above best: Bid, where fits: (Bid) -> Bool) {
        for key in bidLists.keys where key.queue == best.queue && key.media != best.media {
            bidLists[key]?.bids.removeAll { ($0.rank, $0.ticket) < (best.rank, best.ticket) && fits($0) }
        }
    }

    /// The best that a queue has now: what it bid before and ranks lower stands behind it.
    mutating func keep(next bid: Bid, at now: Instant) {
        let behind = (bidLists[BidKey(bid)]?.bids ?? []).filter { ($0.rank, $0.ticket) > (bid.rank, bid.ticket) }
        keep([bid] + behind, areTentative: false, at: now)
    }

    /// Nothing that this queue has bid is there any more.
    mutating func forget(_ queue: QueueID) { bidLists = bidLists.filter { $0.key.queue != queue } }

    mutating func drop(_ bid: Bid) { bidLists[BidKey(bid)]?.bids.removeAll { $0 == bid } }

    mutating func forgetBids() {
        bidLists = [:]
        windowEnds = nil
    }
}
