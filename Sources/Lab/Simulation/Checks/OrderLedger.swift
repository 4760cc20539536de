internal import Primitives
internal import Routing
internal import Synchronization

/// The waiting tickets of every queue in virtual time, taken from the queues' own decisions, to check guarantee 4
/// across queues.
///
/// A decision has no output but its result, so the checked entities write to this shared state, one run at a time.
struct OrderLedger {
    struct Waiting {
        let ticket: Ticket
        let rank: Rank
        let media: MediaType
        let skills: [SkillRequest]
        let excluded: Set<AgentID>
        /// The start of its current uninterrupted wait.
        let since: Instant
    }

    struct Line {
        var members: Set<AgentID> = []
        /// When the list of members last changed.
        var membersSince = Instant.zero
        var waiting: [ConversationID: Waiting] = [:]
    }

    /// An interaction that waits no longer than this may still be passed (`orderWindow`).
    static let orderWindow = TimeSpan.milliseconds(100)

    /// The clock of the run; nil between runs.
    var now: (@Sendable () -> Instant)?
    /// Whether both entities' shards have had a leader and a fast connection long enough for every message to arrive.
    var isPrompt: @Sendable (EntityID, EntityID) -> Bool = { _, _ in false }
    /// The queues and agents whose decisions are traced, and the function that traces them.
    var followed: Set<String> = []
    var show: @Sendable (String) -> Void = { _ in }
    private var lines: [QueueID: Line] = [:]
    /// The time since which each agent has had capacity for each medium.
    private var freeSince: [AgentID: [MediaType: Instant]] = [:]
    private var found: [String] = []
    /// For each award that is not granted yet, the moment at which the agent chose among its bids.
    private var awarded: [AgentID: [UInt64: Choice]] = [:]

    private struct Choice {
        let time: Instant
        /// A push closed the bid window before its time, so that other bids may have come too late.
        let isEarly: Bool
    }

    private static let shared = Mutex(OrderLedger())

    /// Records an observation of an entity or of the run.
    static func record(_ write: (inout OrderLedger) -> Void) { shared.withLock { write(&$0) } }

    /// Starts a run, and discards the state of the previous one.
    static func begin(
        now: @escaping @Sendable () -> Instant, isPrompt: @escaping @Sendable (EntityID, EntityID) -> Bool,
        following followed: Set<String>, show: @escaping @Sendable (String) -> Void
    ) {
        shared.withLock {
            $0 = OrderLedger()
            $0.now = now
            $0.isPrompt = isPrompt
            $0.followed = followed
            $0.show = show
        }
    }

    static func takeViolations() -> [String] {
        shared.withLock { ledger in
            defer { ledger.found = [] }
            return ledger.found
        }
    }

    /// Traces a decision, if the entity is followed.
    func decided(
        _ key: String, _ command: @autoclosure () -> Any, _ events: @autoclosure () -> [Any],
        _ outgoing: [Outgoing]
    ) {
        guard followed.contains(key) else { return }
        show("\(key) \(command()) → \(events()) sends to \(outgoing.map { "\($0.target) \($0.delivery)" })")
    }

    mutating func report(_ violation: String) { found.append(violation) }

    /// Discards the queues of a failed node, whose last decisions may never have been durable.
    mutating func forget(where isLost: (QueueID) -> Bool) { lines = lines.filter { !isLost($0.key) } }

    /// Records a queue's waiting list after a decision.
    mutating func update(_ queue: QueueState) {
        guard let now = now?() else { return }
        var line = lines[queue.id] ?? Line()
        let members = Set(queue.settings.members.map(\.agent))
        if members != line.members {
            line.members = members
            line.membersSince = now
        }
        let known = line.waiting
        line.waiting = Dictionary(minimumCapacity: known.count)
        for queued in queue.tickets.values where queued.isInLine {
            let conversation = queued.ticket.conversation
            guard queued.exclusions.retryAt == nil, let asked = queued.askedOfAll else { continue }
            let before = known[conversation]
            let excluded = Set(queued.exclusions.agents.keys)
            // A changed ticket counts as new, because the agents do not know the change yet.
            let goesOn =
                before?.ticket == queued.ticket && before?.excluded == excluded && before?.rank == queued.rank
                && before?.skills == asked
            line.waiting[conversation] = Waiting(
                ticket: queued.ticket, rank: queued.rank, media: queued.media, skills: asked,
                excluded: excluded, since: goesOn ? before?.since ?? now : now)
        }
        lines[queue.id] = line
    }

    /// An agent chooses among its bids.
    mutating func award(_ reservation: UInt64, by agent: AgentID, closesWindow isEarly: Bool) {
        if let now = now?() { awarded[agent, default: [:]][reservation] = Choice(time: now, isEarly: isEarly) }
    }

    /// Records an agent's capacity after a decision, ignoring its awards.
    mutating func update(_ agent: AgentState) {
        guard let now = now?() else { return }
        let room = agent.room
        var since = freeSince[agent.id] ?? [:]
        for media in MediaType.allCases {
            let isFree = room.free(media) > 0
            if isFree != (since[media] != nil) { since[media] = isFree ? now : nil }
        }
        freeSince[agent.id] = since
    }

    /// Whether the agent chose before it could know of the other ticket. That holds if it gained capacity for `other`
    /// only just before the choice, and either had capacity for `media` earlier or a push closed the bid window.
    private func wasDecidedBefore(_ media: MediaType, _ other: MediaType, _ agent: AgentID, _ choice: Choice) -> Bool {
        guard let since = freeSince[agent]?[media], let otherSince = freeSince[agent]?[other] else { return false }
        return (since < otherSince || choice.isEarly)
            && choice.time - otherSince < ProtocolTiming.bidWindow + .milliseconds(20)
    }

    /// Returns the tickets of other queues that outrank `work`, may go to the agent, and whose messages must have
    /// arrived, highest first. Tickets that the agent has awarded are left out, because they already occupy its
    /// capacity.
    private func higher(than work: OfferedWork, for agent: AgentState, at now: Instant) -> [(QueueID, Waiting)] {
        let queues = agent.settings.queues.filter { queue in
            guard queue != work.queue, let line = lines[queue], line.members.contains(agent.id) else { return false }
            return now - line.membersSince > .seconds(3) && isPrompt(agent.id.entity, queue.entity)
        }
        let waiting = queues.flatMap { queue in lines[queue]?.waiting.values.map { (queue, $0) } ?? [] }
        return waiting.filter { _, other in
            (other.rank, other.ticket) < (work.rank, work.ticket) && !other.excluded.contains(agent.id)
                && agent.settings.skills.satisfies(other.skills)
                && !agent.slots.contains { $0.reservation != nil && $0.ticket == other.ticket }
        }
        .sorted { ($0.1.rank, $0.1.ticket) < ($1.1.rank, $1.1.ticket) }
    }

    /// Checks an alert for `work`: no higher ticket that the agent may take has waited elsewhere for longer than the
    /// window.
    mutating func ring(_ work: OfferedWork, at agent: AgentState, award: UInt64?) {
        let chosen = award.flatMap { awarded[agent.id]?.removeValue(forKey: $0) }
        guard let now = now?(), isPrompt(agent.id.entity, work.queue.entity) else { return }
        let choice = chosen ?? Choice(time: now, isEarly: false)
        // Tickets that arrived too late to count are added to this copy. The agent may still have known one, and then
        // that ticket, not `work`, displaced whatever does not fit beside it.
        var rest = agent
        for (number, (queue, other)) in higher(than: work, for: agent, at: now).enumerated()
        where rest.room.free(other.media) > 0 {
            guard now - other.since > Self.orderWindow else {
                let bid = Bid(queue: queue, ticket: other.ticket, rank: other.rank, media: other.media)
                rest.apply(.awarded(bid, reservation: .max - UInt64(number)), at: now)
                continue
            }
            if wasDecidedBefore(work.media, other.media, agent.id, choice) { continue }
            found.append(
                "promise 4: \(agent.id) rings for \(work.ticket) of \(work.queue) though \(other.ticket) ranks "
                    + "higher and has waited in \(queue) for \((now - other.since).milliseconds) ms")
            return
        }
    }
}
