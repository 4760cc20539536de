public import Primitives

/// A ticket in a queue, from `enqueue` to `closed`.
public struct QueuedTicket: Sendable, Equatable {
    /// The states of offer-protocol section 2. A `closed` ticket is removed, so that state has no case.
    public enum State: Sendable, Equatable {
        case waiting
        /// Offered to an agent who has not yet replied `ringing`.
        indirect case held(Attempt, answerBy: Instant)
        indirect case alerting(Attempt, until: Instant)
        indirect case connected(Attempt, since: Instant)
        /// A callback that enters the waiting list at ``QueuedTicket/waitingSince``, which is in the future.
        case scheduled
    }

    /// One attempt to give the ticket to one agent.
    public struct Attempt: Sendable, Equatable {
        public let number: UInt32
        public let agent: AgentID
        public let nonce: UInt64
        public let offered: Instant
        public let approach: Approach
        /// Explains the choice of this agent. Cleared once it has been sent to the conversation.
        public internal(set) var receipt: Shared<Receipt>?
    }

    /// An agent that a stage before the queue's own targets. It is not open while its score is too low.
    struct Aim: Sendable, Equatable {
        let agent: AgentID
        var score = 0
        var isOpen = true
    }

    public let ticket: Ticket
    /// The key in the queue's internal tables.
    let key: TicketKey
    public private(set) var media: MediaType
    /// The medium in which the ticket arrived. It determines the base priority, and statistics count under it.
    public let rankedMedia: MediaType
    public let label: String?
    /// The role of the agent who takes the ticket.
    public let role: SegmentRole
    /// The only agent who can receive the ticket. Nil if it goes through the waiting list.
    public private(set) var assignment: Assignment?
    private var sharedRouting: Shared<RoutingRequest>
    public internal(set) var routing: RoutingRequest {
        _read { yield sharedRouting.value }
        set { sharedRouting = Shared(newValue) }
    }
    public private(set) var waitingSince: Instant
    /// When the ticket entered this queue.
    var entered: Instant
    var progress: StageProgress
    /// The time up to which time-based rules have been applied.
    var asOf: Instant
    public internal(set) var rank: Rank
    /// Whether the ticket was declined in a queue that returns such tickets to the front.
    var isFront = false
    /// Whether an agent's reply answers it, and none has been sent.
    var awaitsReply: Bool
    /// See ``Enqueue/isPassedOn``.
    var isPassedOn: Bool
    public internal(set) var exclusions: Exclusions
    public internal(set) var state: State = .waiting
    /// The wait estimate at arrival. Nil if the ticket did not wait or no estimate was possible.
    var waitEstimate: ExpectedWait?
    /// The number of the last attempt, k in the protocol. It only increases.
    public internal(set) var lastAttempt: UInt32 = 0
    /// How earlier attempts ended, oldest first, at most ``finishedLimit``.
    public internal(set) var finished: [FinishedAttempt] = []

    // The following fields are derived from the queue's rules at `asOf`.

    /// The conditions for an agent, by which the waiting list is indexed.
    var requirement: Requirement
    var aims: [Aim] = []
    /// Whether some agents of the current stage are admitted only later.
    var isPartlyClosed = false
    /// When the next rule takes effect.
    var nextRule: Instant?
    /// Whether the ticket is outside the callable hours, or waits for its service line to open.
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
        media = entry.media
        rankedMedia = entry.media
        label = entry.label
        role = entry.role
        assignment = entry.assignment
        awaitsReply = entry.awaitsReply
        isPassedOn = entry.isPassedOn
        rank = Rank(entry.routing, entry.media, waitingSince: waitingSince, settings.rank, queue, sequence)
        requirement = Requirement(media: entry.media, label: entry.label, skills: [], openings: nil)
        if entry.isAhead(of: time, waitingSince) { state = .scheduled }
        follow(settings, roster)
    }

    /// Turns the ticket into a callback, at the same rank.
    mutating func callBack() {
        media = .callback
        awaitsReply = false
    }

    /// Schedules a callback that reached no customer to wait again from `time`. If its owner made the call, it still
    /// targets that owner.
    mutating func postpone(until time: Instant, at now: Instant) {
        if attempt?.agent != routing.targets.direct { routing = routing.served }
        finish(.completed, at: now)
        // The agent who began the call has had one attempt. From now on it is an ordinary callback.
        assignment = nil
        isPassedOn = false
        state = .scheduled
        waitingSince = time
        isFront = false
    }

    /// Moves a scheduled callback into the waiting list.
    mutating func comeIn(at time: Instant, _ settings: QueueSettings, _ roster: Roster) {
        state = .waiting
        entered = time
        asOf = time + .microseconds(-1)
        beginStages(at: time, settings)
        follow(settings, roster)
    }

    mutating func beginStages(at time: Instant, _ settings: QueueSettings) {
        progress = StageProgress(
            StageProgress.Stage(after: nil, for: routing.targets, settings.routing), since: time)
    }

    var isConnected: Bool { if case .connected = state { true } else { false } }

    /// Whether the ticket is in the waiting list.
    public var isInLine: Bool { state == .waiting && assignment == nil }

    /// The ticket's sort key in its queue's waiting list.
    var lineKey: LineKey { LineKey(rank, isFront: isFront) }

    /// Returns whether the ticket must not be offered to this agent at `asOf`.
    public func excludes(_ agent: AgentID) -> Bool { isOutOfHours || exclusions.excludes(agent, at: asOf) }
    var isResting: Bool { isOutOfHours || exclusions.isResting(at: asOf) }

    /// Whether any agent who fulfils the requirement may be excluded.
    var excludesAny: Bool { isOutOfHours || !exclusions.isEmpty || isPartlyClosed }

    /// Updates ``isOutOfHours``, and returns when it next changes.
    mutating func followHours(_ hours: CallableHours?) -> Instant? {
        guard media == .callback, let now = hours?.state(at: asOf) else {
            isOutOfHours = awaitsOpening
            return isOutOfHours && routing.opening != .distantFuture ? routing.opening : nil
        }
        isOutOfHours = !now.isOpen
        return now.until
    }

    /// The required skills if every member is admitted. Nil while the stage, a ring or a delay excludes some.
    public var askedOfAll: [SkillRequest]? {
        guard let openings = requirement.openings, openings.ring == .max, !isPartlyClosed else { return nil }
        return requirement.skills
    }

    /// Returns the ticket from an agent to the waiting list.
    mutating func comeBack(
        _ outcome: FinishedAttempt.Outcome, excludedUntil: Instant?, at time: Instant, _ settings: QueueSettings
    ) {
        if let excludedUntil, let attempt {
            exclusions.exclude(attempt.agent, until: excludedUntil)
        }
        // The targets changed during the offer, so the new stage's clock starts now.
        if let attempt, progress.since > attempt.offered { progress = StageProgress(progress.stage, since: time) }
        finish(outcome, at: time)
        state = .waiting
        if outcome == .declined, settings.offers.declineReturn == .front { isFront = true }
        if outcome.isRefusal { exclusions.refused(at: time) }
    }

    /// The current attempt; nil while the ticket is waiting or scheduled.
    public var attempt: Attempt? {
        switch state {
        case .waiting, .scheduled: nil
        case .held(let attempt, _), .alerting(let attempt, _), .connected(let attempt, _): attempt
        }
    }

    /// When the ticket next needs a decision without any incoming command.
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

    /// Returns all attempts as they would be if the ticket closed at `time`.
    func attemptsAtClose(_ time: Instant) -> [FinishedAttempt] {
        var copy = self
        if case .connected = state { copy.finish(.completed, at: time) } else { copy.finish(.withdrawn, at: time) }
        return copy.finished
    }
}
