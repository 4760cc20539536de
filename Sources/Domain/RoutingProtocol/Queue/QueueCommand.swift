public import Primitives

/// Everything that a queue is asked or told. Names are those of the offer protocol, section 3.
public enum QueueCommand: EntityCommand, Equatable {  // wire: since=23
    // From the conversation, logged.
    indirect case enqueue(Enqueue)  // wire: tag=1
    case withdraw(Ticket, WithdrawKind)  // wire: tag=2
    /// What it asks from now on, and the number at which its customer is to be called back; an offer that rings is not
    /// disturbed.
    case change(Ticket, RoutingRequest, callsBack: String? = nil)  // wire: tag=17
    /// The connected agent and the customer were never joined. `retryAt`: when to call the customer again.
    case failed(Ticket, attempt: UInt32, retryAt: Instant? = nil)  // wire: tag=18
    /// Work has a code that its agent did not know when it was done with, perhaps instead of another one.
    case coded(HandledWork, insteadOf: String?)  // wire: tag=27
    /// The agent of this consult or conference ticket is now the owner.
    case handedOver(Ticket)  // wire: tag=32 since=24
    // From the agent, logged.
    case ringing(Ticket, attempt: UInt32, AgentID)  // wire: tag=3
    case refused(Ticket, attempt: UInt32, AgentSnapshot)  // wire: tag=4
    /// `beaten`: the best bids of other queues that the agent has passed over, for the receipt.
    // wire: tag=5 beaten.limit=Receipt.othersListed
    case award(Ticket, reservation: UInt64, media: MediaType, AgentSnapshot, beaten: [Rank] = [])
    case release(Ticket, attempt: UInt32, AgentID)  // wire: tag=6
    case decline(Ticket, attempt: UInt32, AgentID, why: DeclineReason)  // wire: tag=7
    /// The agent is done with an interaction.
    case worked(HandledWork, Ticket, AgentID)  // wire: tag=19
    // From the agent, soft.
    /// `awards` are under way and may be for what waits here: so many more of the best are bid. `queues`: all of the
    /// agent's, where it has several and room for more.
    // wire: tag=8 longTag=30 awards.as=UInt8 queues.limit=ProtocolLimits.sharedQueues
    case available(AgentSnapshot, awards: Int, queues: [QueueID] = [])
    case status(Ticket, attempt: UInt32, AgentID)  // wire: tag=9
    // From other queues, soft.
    /// Asks how this queue stands.
    case measure(for: QueueID)  // wire: tag=20
    case measured(QueueID, QueueMetrics)  // wire: tag=21
    /// On the agent's word of this sequence, the sender has pushed to it the last of a medium that it has room for.
    case spokenFor(AgentID, MediaType, sequence: Instant)  // wire: tag=31
    // From the desktop, requests.
    /// What waits is this agent's at once: ``Approach/taken`` or ``Approach/forced``.
    case assign(Ticket, to: AgentID, Approach)  // wire: tag=28
    case acceptOffer(OfferID, AgentID)  // wire: tag=10
    case declineOffer(OfferID, AgentID)  // wire: tag=11
    /// A closed service line of this queue refused a contact.
    case turnedAway(MediaType, line: String)  // wire: tag=33 since=24
    // Questions.
    case settings  // wire: tag=34 since=24
    case waiting(limit: UInt32)  // wire: tag=12
    /// How many interactions it has: in the line, to be called later, or with agents.
    case openTickets  // wire: tag=25
    /// A page of the interactions that it has, wherever they stand.
    case interactions(after: ConversationID?, limit: UInt32)  // wire: tag=29
    /// The first 1,000 work items that ring at an agent.
    case alertingWorkItems  // wire: tag=36 since=24
    case ticket(Ticket)  // wire: tag=13
    case whyWaiting(Ticket)  // wire: tag=26
    /// What a new interaction would wait.
    case expectedWait(MediaType, [SkillRequest])  // wire: tag=22 1.limit=RoutingRequest.skillLimit
    case figures  // wire: tag=23
    /// Only one open callback of a queue has a number: the first that claims it.
    case claim(number: String, ConversationID)  // wire: tag=24
    // From the node.
    indirect case configure(QueueSettings)  // wire: tag=14
    case followLines(LineStatuses)  // wire: tag=35 since=24
    case due  // wire: tag=15
    case recovered(ShardID)  // wire: tag=16

    public typealias Reply = QueueReply
    public static var kind: EntityKind { .queue }
    public static var method: UInt16 { 2 }

    public var isRead: Bool {
        switch self {
        case .waiting, .openTickets, .interactions, .ticket, .whyWaiting, .expectedWait, .figures, .settings: true
        case .alertingWorkItems: true
        default: false
        }
    }
}

/// What a conversation enters a line with.
public struct Enqueue: Sendable, Equatable, WireValue {  // wire: since=23
    public var ticket: Ticket
    public var media: MediaType
    public var label: String?
    public var routing: RoutingRequest
    /// Set when the conversation keeps its place from before; nil takes the queue's own stamp.
    public var waitingSince: Instant?
    public var exclusions: Exclusions
    /// What the agent who takes it will be.
    public var role: SegmentRole
    /// Nil: whom the queue chooses.
    public var assignment: Assignment?
    /// Whom it is to call, where a customer is to be called back.
    public var number: String?
    /// Whether a customer waits in the line with it.
    public var isOffered: Bool { role == .owner && assignment == nil }

    /// Whether its time in the line is still to come. Only a callback's may be: clocks differ a little.
    package func isAhead(of time: Instant, _ waitingSince: Instant) -> Bool {
        media == .callback && waitingSince > time
    }

    public init(
        ticket: Ticket, media: MediaType, label: String? = nil, routing: RoutingRequest = RoutingRequest(),
        waitingSince: Instant? = nil, exclusions: Exclusions = Exclusions(), role: SegmentRole = .owner,
        assignment: Assignment? = nil, number: String? = nil
    ) {
        self.number = number
        self.role = role
        self.assignment = assignment
        self.ticket = ticket
        self.media = media
        self.label = label
        self.routing = routing
        self.waitingSince = waitingSince
        self.exclusions = exclusions
    }
}

/// Why a ticket is taken out of its line.
public enum WithdrawKind: UInt8, Sendable, WireValue {  // wire: since=23
    /// Abandon, end of work, expiry, cancel: always takes effect.
    case end = 0
    /// To another line while nobody is connected; `tooLate` once somebody is.
    case move = 1
    /// By or for the owner: always takes effect.
    case transfer = 2
    /// A consult is called off: always takes effect, and whoever was asked owes nothing.
    case callOff = 3
    /// The customer gave up: as `end`.
    case abandon = 4
}

/// What a queue may know of an agent: soft, and true when it was sent.
public struct AgentSnapshot: Sendable, Equatable, WireValue {  // wire: since=23 validated
    public var agent: AgentID
    /// Shard time of the agent when this was said; an older word never replaces a newer.
    public var sequence: Instant
    /// On queue and responding, with or without room.
    public var isAvailable: Bool
    /// What more can be taken; nothing when the agent is not available.
    public var room: RemainingCapacity
    /// What could be taken were nothing of another medium in hand; nil where the agent is never kept for one.
    public var roomAlone: RemainingCapacity?
    /// What the agent is kept for: the queue goes on telling whether that waits.
    public var keptFor: Ticket?
    public var skills: [HeldSkill]  // wire: limit=500
    public var idleSince: Instant
    /// The same without the moment of going on queue.
    public var lastEnd: Instant
    /// The same as `idleSince` without work that the agent has begun.
    public var idleFromInbound: Instant
    /// How many of each medium are in hand, and how many may be.
    public var load: PerMedia
    public var maximum: PerMedia
    /// Thousandths of the agent's time that go to the queue which is told this (routing-semantics 9).
    public var timeShare: Int = TimeShares.whole  // wire: as=varint

    public init(
        agent: AgentID, sequence: Instant, isAvailable: Bool = true, room: RemainingCapacity, skills: [HeldSkill],
        idleSince: Instant, lastEnd: Instant? = nil, idleFromInbound: Instant? = nil, load: PerMedia = .none,
        maximum: PerMedia? = nil
    ) {
        self.lastEnd = lastEnd ?? idleSince
        self.idleFromInbound = idleFromInbound ?? idleSince
        self.load = load
        self.maximum = maximum ?? room.media
        self.agent = agent
        self.sequence = sequence
        self.isAvailable = isAvailable
        self.room = room
        self.skills = skills
        self.idleSince = idleSince
    }

    func validateDecoded() throws(WireError) {
        guard timeShare <= TimeShares.whole else { throw .unknownTag("share of time", timeShare) }
    }

    /// When the idle clock of a queue began (routing-semantics 3).
    package func idleSince(by clock: IdleClock) -> Instant {
        switch clock {
        case .any: idleSince
        case .inboundOnly: idleFromInbound
        case .lastInteraction: lastEnd
        }
    }

    /// The share of what the agent may have of a medium that it has in hand.
    package func share(of media: MediaType) -> Double {
        room.weightShare ?? Double(load[media]) / Double(max(1, maximum[media]))
    }
}

/// What a queue answers.
public enum QueueReply: EntityMessage, Equatable {  // wire: since=23
    case done  // wire: tag=0
    /// The accept is committed: the work is this agent's.
    case accepted(Ticket)  // wire: tag=1
    /// Over, taken by somebody else, or never offered to this agent: 410, nothing changed.
    case gone  // wire: tag=2
    case waiting(total: UInt32, [QueuedTicketView])  // wire: tag=3 1.limit=1_000
    case openTickets(UInt32)  // wire: tag=8
    /// Behind `next` come more.
    case interactions([QueuedTicketView], next: ConversationID?)  // wire: tag=10 0.limit=1_000
    indirect case ticket(QueuedTicketView?)  // wire: tag=4
    /// nil: it does not wait here.
    indirect case reason(WhyWaiting?)  // wire: tag=9
    /// nil: nobody can tell. With how good such words of the queue have been.
    case wait(ExpectedWait?, WaitEstimateCalibration?)  // wire: tag=5
    /// With how many wait now.
    indirect case figures(QueueFigures, waiting: UInt32)  // wire: tag=6
    /// Another callback has the number.
    case taken(ConversationID)  // wire: tag=7
    indirect case settings(QueueSettings)  // wire: tag=11 since=24
}

/// What may be told of a ticket. The nonce of an attempt is not part of it.
public struct QueuedTicketView: Sendable, Equatable, WireValue {  // wire: since=23
    public enum State: UInt8, Sendable, WireValue {  // wire: since=23
        case waiting = 0
        case held = 1
        case alerting = 2
        case connected = 3
        /// Its time is to come.
        case scheduled = 4
    }

    public var ticket: Ticket
    public var state: State
    public var media: MediaType
    public var priority: Int32
    public var waitingSince: Instant
    /// 1 for the first in line; 0 when not waiting.
    public var position: UInt32
    public var agent: AgentID?
    public var attempt: UInt32
    public var since: Instant
    // Only for a question about this one ticket:
    public var finished: [FinishedAttempt]  // wire: limit=1_000
    /// Why it is offered to `agent`, until the conversation has heard of it.
    public var receipt: Shared<Receipt>?
    /// From now on.
    public var expectedWait: ExpectedWait?

    public init(
        ticket: Ticket, state: State, media: MediaType, priority: Int32, waitingSince: Instant, position: UInt32,
        agent: AgentID?, attempt: UInt32, since: Instant, finished: [FinishedAttempt],
        receipt: Shared<Receipt>? = nil, expectedWait: ExpectedWait? = nil
    ) {
        self.receipt = receipt
        self.expectedWait = expectedWait
        self.ticket = ticket
        self.state = state
        self.media = media
        self.priority = priority
        self.waitingSince = waitingSince
        self.position = position
        self.agent = agent
        self.attempt = attempt
        self.since = since
        self.finished = finished
    }
}
