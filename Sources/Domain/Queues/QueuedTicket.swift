public import Primitives

/// A ticket in its line, from `enqueue` to `closed`.
public struct QueuedTicket: Sendable, Equatable {
    /// The states of offer-protocol section 2; `closed` is the ticket's absence.
    public enum State: Sendable, Equatable {
        case waiting
        /// Reserved at an agent who has not said that it rings.
        indirect case held(Attempt, answerBy: Instant)
        indirect case alerting(Attempt, until: Instant)
        indirect case connected(Attempt, since: Instant)
        /// A callback whose time in the line, ``QueuedTicket/waitingSince``, is to come.
        case scheduled
    }

    /// One attempt to give the ticket to one agent.
    public struct Attempt: Sendable, Equatable {
        public let number: UInt32
        public let agent: AgentID
        public let nonce: UInt64
        public let offered: Instant
        public let approach: Approach
        /// Why it was given to this agent, until the conversation has heard of it.
        public internal(set) var receipt: Shared<Receipt>?
    }

    /// An agent at whom a stage before the queue's own aims; not open while its score is too low.
    struct Aim: Sendable, Equatable {
        let agent: AgentID
        var score = 0
        var isOpen = true
    }

    public let ticket: Ticket
    /// For the queue's own tables.
    let key: TicketKey
    public private(set) var media: MediaType
    /// The medium in which it came: whose base priority it has, and under which it is counted.
    public let rankedMedia: MediaType
    public let label: String?
    /// What the agent who takes it will be.
    public let role: SegmentRole
    /// To whom alone it is given; nil: it stands in the line.
    public private(set) var assignment: Assignment?
    private var sharedRouting: Shared<RoutingRequest>
    public internal(set) var routing: RoutingRequest {
        _read { yield sharedRouting.value }
        set { sharedRouting = Shared(newValue) }
    }
    public private(set) var waitingSince: Instant
    /// When it came into this queue.
    var entered: Instant
    var progress: StageProgress
    /// Until when the clock has been looked at.
    var asOf: Instant
    public internal(set) var rank: Rank
    /// Declined where the queue puts such tickets before all others.
    var isFront = false
    public internal(set) var exclusions: Exclusions
    public internal(set) var state: State = .waiting
    /// What was to be said of its wait when it came; nil where it had none, or nobody could tell.
    var waitEstimate: ExpectedWait?
    /// k of the last attempt; counted up, never reused.
    public internal(set) var lastAttempt: UInt32 = 0
    /// How earlier attempts ended, oldest first, at most ``finishedLimit``.
    public internal(set) var finished: [FinishedAttempt] = []

    // What follows from the queue's rules at `asOf`.

    /// What it asks of an agent, in the form in which the line is kept.
    var requirement: Requirement
    var aims: [Aim] = []
    /// Some whom the stage names are to be asked later.
    var isPartlyClosed = false
    /// When a rule changes something next.
    var nextRule: Instant?
    /// Its customer is not to be called at this hour, or it waits for its service line to open.
    private(set) var isOutOfHours = false

    static let finishedLimit = 100

    init(
        _ entry: Enqueue, waitingSince: Instant, sequence: UInt64, in queue: QueueID, at time: Instant,
        _ settings: QueueSettings, _ roster: Roster
    ) {
        sharedRouting = Shared(entry.routing)
        exclusions = entry.exclusions
        self.waitingSince = waitingSince
        entered = time
        asOf = time + .microseconds(-1)
        progress = StageProgress(
            StageProgress.Stage(after: nil, for: entry.routing.targets, settings.routing), since: time)
        ticket = entry.ticket
        key = TicketKey(hash: TicketKey.hash(entry.ticket.conversation), sequence: sequence)
        (media, rankedMedia) = (entry.media, entry.media)
        label = entry.label
        role = entry.role
        assignment = entry.assignment
        rank = Rank(entry.routing, entry.media, waitingSince: waitingSince, settings.rank, queue, sequence)
        requirement = Requirement(media: entry.media, label: entry.label, skills: [], openings: nil)
        if entry.isAhead(of: time, waitingSince) { state = .scheduled }
        follow(settings, roster)
    }

    /// From now on its customer is called back; its place stays.
    mutating func callBack() { media = .callback }

    /// Nobody was reached: it comes back to the line later, as if it came then; for its owner, if that one called.
    mutating func postpone(until time: Instant, at now: Instant) {
        if attempt?.agent != routing.targets.direct { routing = routing.served }
        finish(.completed, at: now)
        // Who began it alone has tried: from now on it is a callback like others.
        assignment = nil
        (state, waitingSince, isFront) = (.scheduled, time, false)
    }

    /// Its time in the line has come.
    mutating func comeIn(at time: Instant, _ settings: QueueSettings, _ roster: Roster) {
        (state, entered, asOf) = (.waiting, time, time + .microseconds(-1))
        beginStages(at: time, settings)
        follow(settings, roster)
    }

    mutating func beginStages(at time: Instant, _ settings: QueueSettings) {
        progress = StageProgress(
            StageProgress.Stage(after: nil, for: routing.targets, settings.routing), since: time)
    }

    var isConnected: Bool { if case .connected = state { true } else { false } }

    /// Whether it stands in the line.
    public var isInLine: Bool { state == .waiting && assignment == nil }

    /// The place in the line of its own queue.
    var lineKey: LineKey { LineKey(rank, isFront: isFront) }

    /// Whether this agent is not to be asked, by the time that counts for rules.
    public func excludes(_ agent: AgentID) -> Bool { isOutOfHours || exclusions.excludes(agent, at: asOf) }
    var isResting: Bool { isOutOfHours || exclusions.isResting(at: asOf) }

    /// Some agents of those whom its requirement admits are not to be asked.
    var excludesAny: Bool { isOutOfHours || !exclusions.isEmpty || isPartlyClosed }

    /// - Returns: when that changes.
    mutating func followHours(_ hours: CallableHours?) -> Instant? {
        guard media == .callback, let now = hours?.state(at: asOf) else {
            isOutOfHours = awaitsOpening
            return isOutOfHours && routing.opening != .distantFuture ? routing.opening : nil
        }
        isOutOfHours = !now.isOpen
        return now.until
    }

    /// The skills that are asked while every member may be asked; nil while the stage, a ring or a delay keeps some away.
    public var askedOfAll: [SkillRequest]? {
        guard let openings = requirement.openings, openings.ring == .max, !isPartlyClosed else { return nil }
        return requirement.skills
    }

    /// It comes back to the line from an agent.
    mutating func comeBack(
        _ outcome: FinishedAttempt.Outcome, excludedUntil: Instant?, at time: Instant, _ settings: QueueSettings
    ) {
        if let excludedUntil, let attempt {
            exclusions.exclude(attempt.agent, until: excludedUntil)
        }
        // Somebody was named while it rang elsewhere: their time begins now.
        if let attempt, progress.since > attempt.offered { progress = StageProgress(progress.stage, since: time) }
        finish(outcome, at: time)
        state = .waiting
        if outcome == .declined, settings.offers.declineReturn == .front { isFront = true }
        if outcome.isRefusal { exclusions.refused(at: time) }
    }

    /// The attempt in hand, unless the ticket waits.
    public var attempt: Attempt? {
        switch state {
        case .waiting, .scheduled: nil
        case .held(let attempt, _), .alerting(let attempt, _), .connected(let attempt, _): attempt
        }
    }

    /// When something is to be decided about this ticket though nobody asks.
    var timer: Instant? {
        switch state {
        case .waiting: Instant.earlier(exclusions.nextEnd, nextRule)
        case .held(_, let answerBy): answerBy
        case .alerting(_, let until): until
        case .connected: nil
        case .scheduled: waitingSince
        }
    }

    /// The attempt while it can still be accepted: `held` or `alerting`.
    var offered: Attempt? {
        switch state {
        case .held(let attempt, _), .alerting(let attempt, _): attempt
        case .waiting, .connected, .scheduled: nil
        }
    }

    func isOffered(_ number: UInt32, to agent: AgentID) -> Bool {
        offered.map { $0.number == number && $0.agent == agent } ?? false
    }

    mutating func finish(_ outcome: FinishedAttempt.Outcome, at time: Instant) {
        guard let attempt else { return }
        var connected: Instant?
        if case .connected(_, let since) = state { connected = since }
        if finished.count == Self.finishedLimit { finished.removeFirst() }
        finished.append(
            FinishedAttempt(
                attempt: attempt.number, agent: attempt.agent, offered: attempt.offered, connected: connected,
                ended: time, outcome: outcome, receipt: attempt.receipt))
    }

    /// All attempts when the ticket closes now.
    func attemptsAtClose(_ time: Instant) -> [FinishedAttempt] {
        var copy = self
        if case .connected = state { copy.finish(.completed, at: time) } else { copy.finish(.withdrawn, at: time) }
        return copy.finished
    }
}
