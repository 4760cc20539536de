internal import Primitives

/// A queue's view of its agents: soft, never logged. A failover forgets it, and the new leader asks all members.
public struct QueueView: Sendable, Equatable {
    /// Those with free capacity, by their last word.
    private(set) var pool = CandidatePool()
    private var announcements: [AgentID: Announcement] = [:]
    /// An agent who has just got free is bid to by all its queues, and pushed to by none: a push that comes before another
    /// queue's higher bid would pass it (promise 4).
    private var fresh: [AgentID: BidWindow] = [:]
    /// Those who said that they are not there: off queue, or not responding.
    private var away: Set<AgentID> = []
    /// Those who are there, for what can be said of waits; and the members among them.
    private(set) var onQueue: [AgentID: [HeldSkill]] = [:]
    @Boxed var members = SkillIndex()
    var arrivals = ArrivalRates()
    /// The shares of time of those who are there, where they are not whole.
    private var shares: [AgentID: Int] = [:]
    /// Tickets whose time has come, and which are pushed once all are known that it concerns.
    var overdue: [Ticket] = []
    /// Tickets that would be too many, unless somebody takes them of whom nothing was heard yet.
    var newcomers: [Ticket] = []
    /// How other queues stand, where rules ask for it.
    var others = OtherQueues()
    /// The service lines, as the node last reported them.
    var lines: LineStatuses?
    /// Tickets whose rules wait for such an answer.
    var asking: Set<Ticket> = []
    /// Those who are no members but aimed at, and were asked how they are since then.
    private(set) var outsiders: Set<AgentID> = []
    /// When they are asked again.
    var askAt: Instant?
    /// Those who may be kept for a medium, as if they had nothing of others in hand.
    private(set) var reserving: [AgentID: AgentSnapshot] = [:]
    /// What agents were last told to be waiting for them.
    var prospects: [AgentID: Prospect] = [:]
    /// What agents were bid tentatively, and have not asked about since.
    var tentativeBids: [AgentID: [Bid]] = [:]
    /// Whom other queues may push to, and have.
    var shared = SharedAgents()
    /// When tickets that found only fresh agents are pushed again.
    var retryAt: Instant?
    /// How many tickets one decision ranks anew; simulation and tests, whose lines are short, take fewer.
    package var ticketsPerSlice = Reranking.sliceLimit
    /// When this leader asked all members how they are.
    var askedAt: Instant?

    /// What is remembered of an agent's last announcement.
    private struct Announcement: Sendable, Equatable {
        var sequence: Instant
        /// Nil unless the agent is listed among those who are there.
        var listing: Listing?
    }

    /// Most announcements change none of this, and then cost no lookup in the tables of those who are there.
    private struct Listing: Sendable, Equatable {
        let skills: [HeldSkill]
        let share: Int
        let isMember: Bool
    }

    /// The time in which an agent is only bid to.
    struct BidWindow: Sendable, Equatable {
        var ends: Instant
        /// The agent's awards that were open when it last spoke.
        var awards = 0
        /// What it was last bid firmly.
        var bids: [Bid] = []
    }

    /// The last word of each agent that has free capacity.
    public var free: [AgentID: AgentSnapshot] { pool.agents }

    /// How many agents are remembered as fresh before those are forgotten who are not any more.
    private static let freshLimit = 64

    /// Takes an agent's word unless a newer one is known.
    /// - Parameter window: for how long other queues may bid to an agent who can take more than it could.
    /// - Returns: whether the agent now stands in the view.
    mutating func record(_ snapshot: AgentSnapshot, isMember: Bool, window: TimeSpan, at now: Instant) -> Bool {
        let known = announcements[snapshot.agent]
        if let known, known.sequence >= snapshot.sequence { return false }
        let listing =
            snapshot.isAvailable ? Listing(skills: snapshot.skills, share: snapshot.timeShare, isMember: isMember) : nil
        announcements[snapshot.agent] = Announcement(sequence: snapshot.sequence, listing: listing)
        recordReservation(snapshot)
        shared.record(snapshot)
        if !snapshot.isAvailable {
            away.insert(snapshot.agent)
            unlist(snapshot.agent)
        } else if listing != known?.listing {
            if !away.isEmpty { away.remove(snapshot.agent) }
            onQueue[snapshot.agent] = snapshot.skills
            shares[snapshot.agent] = snapshot.timeShare == TimeShares.whole ? nil : snapshot.timeShare
            if isMember { members.enter(snapshot.agent, snapshot.skills, share: snapshot.timeShare) }
        }
        // The idle clock tells of a busy time whose words were lost.
        let last = pool[snapshot.agent]
        if snapshot.room.isMore(than: last?.room ?? .none) || snapshot.idleSince != last?.idleSince {
            if fresh.count > Self.freshLimit { fresh = fresh.filter { $0.value.ends > now } }
            fresh[snapshot.agent] = BidWindow(ends: now + window)
        }
        if snapshot.room.isZero {
            pool.leave(snapshot.agent)
            return false
        }
        pool.enter(snapshot)
        return true
    }

    private mutating func recordReservation(_ snapshot: AgentSnapshot) {
        guard let alone = snapshot.roomAlone else {
            if !reserving.isEmpty { reserving[snapshot.agent] = nil }
            return
        }
        var free = snapshot
        free.room = alone
        reserving[snapshot.agent] = free
    }

    /// Another queue pushes to this agent; too late to matter where the agent has said something newer since.
    mutating func reserveTentatively(_ agent: AgentID, _ media: MediaType, on sequence: Instant) {
        if let last = announcements[agent], last.sequence <= sequence {
            shared.reserveTentatively(agent, media, on: sequence)
        }
    }

    /// Candidates for this medium stand in the order that the queue's rules prefer.
    mutating func follow(_ rules: RoutingRules, for media: MediaType) { pool.follow(rules, for: media) }

    /// Nil when this agent may be pushed to.
    func bidWindow(of agent: AgentID, at now: Instant) -> BidWindow? {
        fresh[agent].flatMap { $0.ends > now ? $0 : nil }
    }

    /// See ``BidWindow``; of others nothing is remembered.
    mutating func note(_ bids: [Bid], for agent: AgentID) { fresh[agent]?.bids = bids }
    mutating func note(awards: Int, of agent: AgentID) { fresh[agent]?.awards = awards }

    /// Until the agent says something newer it can take fewer of the same medium, and nothing else. For replays, where it says so
    /// at once; see ``QueueTurn/hold(_:for:_:_:)``.
    mutating func give(_ queued: QueuedTicket, to agent: AgentID) {
        guard var snapshot = pool[agent], let left = snapshot.room.left(beside: queued.media, queued.label) else {
            return drop(agent)
        }
        snapshot.room = left
        snapshot.load[queued.media] += 1
        pool.enter(snapshot)
    }

    /// The agent stays out until it says something newer.
    mutating func drop(_ agent: AgentID) { pool.leave(agent) }

    /// The agent does not answer, or has gone: it will say so itself.
    mutating func lose(_ agent: AgentID) {
        pool.leave(agent)
        unlist(agent)
        away.insert(agent)
    }

    private mutating func unlist(_ agent: AgentID) {
        announcements[agent]?.listing = nil
        onQueue[agent] = nil
        shares[agent] = nil
        members.leave(agent)
    }

    /// The queue has other members than before.
    mutating func follow(_ roster: Roster) {
        members = SkillIndex()
        for (agent, skills) in onQueue where roster.members[agent] != nil {
            members.enter(agent, skills, share: share(of: agent))
        }
    }

    /// Thousandths of this agent's time that go to this queue.
    func share(of agent: AgentID) -> Int { shares[agent] ?? TimeShares.whole }

    func hasSnapshot(of agent: AgentID) -> Bool { announcements[agent] != nil }

    /// Whether this agent is known not to be there; who was not heard may be.
    func isAway(_ agent: AgentID) -> Bool { away.contains(agent) }

    /// From now on the words of these count, and no earlier ones; those of other outsiders do no longer.
    /// - Parameter members: are asked and heard apart from this.
    mutating func listen(to agents: Set<AgentID>, besides members: Set<AgentID>) {
        forget(outsiders.symmetricDifference(agents).subtracting(members))
        outsiders = agents
    }

    /// Forgets agents altogether: who is not asked any more, or a recovered one, which may count its time anew.
    mutating func forget(where gone: (AgentID) -> Bool) {
        forget(away.union(announcements.keys).filter(gone))
    }

    private mutating func forget(_ agents: Set<AgentID>) {
        for agent in agents {
            pool.forget(agent)
            shared.forget(agent)
            unlist(agent)
            (announcements[agent], fresh[agent], reserving[agent], tentativeBids[agent]) = (nil, nil, nil, nil)
            away.remove(agent)
        }
    }
}
