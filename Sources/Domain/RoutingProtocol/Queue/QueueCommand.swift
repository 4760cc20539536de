public import Primitives

/// The commands of a queue. Their names follow offer-protocol section 3.
public enum QueueCommand: EntityCommand, Equatable {  // wire: since=23
    // From the conversation, logged.
    indirect case enqueue(Enqueue)  // wire: tag=1
    case withdraw(Ticket, WithdrawKind)  // wire: tag=2
    /// Replaces the routing request and, with `callsBack`, turns the ticket into a callback to that number. A ringing
    /// offer is not disturbed.
    case change(Ticket, RoutingRequest, callsBack: String? = nil)  // wire: tag=17
    /// The agent accepted, but the customer was never connected. `retryAt` is when to call the customer again.
    case failed(Ticket, attempt: UInt32, retryAt: Instant? = nil)  // wire: tag=18
    /// Reports a wrap-up code that was set after the agent finished the work, possibly replacing another.
    case coded(HandledWork, insteadOf: String?)  // wire: tag=27
    /// The agent of this consult or conference ticket is now the owner.
    case handedOver(Ticket)  // wire: tag=32 since=24
    /// The conversation has its first message, so only a reply answers this ticket.
    case awaitReply(Ticket)  // wire: tag=41 since=26
    /// An agent has replied to the customer, or the conversation has ended or entered a queue again without a reply.
    case settleReply(ConversationID, isReplied: Bool)  // wire: tag=42 since=26
    /// A failed reply has changed the outcome of an entry. Nil means that its customer waits.
    indirect case correctReply(AwaitedReply, from: WaitEnd?, to: WaitEnd?)  // wire: tag=43 since=26
    // From the agent, logged.
    case ringing(Ticket, attempt: UInt32, AgentID)  // wire: tag=3
    case refused(Ticket, attempt: UInt32, AgentSnapshot)  // wire: tag=4
    /// `beaten` has the best bids of other queues that the agent passed over, for the receipt.
    // wire: tag=5 beaten.limit=Receipt.othersListed
    case award(Ticket, reservation: UInt64, media: MediaType, AgentSnapshot, beaten: [Rank] = [])
    case release(Ticket, attempt: UInt32, AgentID)  // wire: tag=6
    case decline(Ticket, attempt: UInt32, AgentID, why: DeclineReason)  // wire: tag=7
    /// The agent finished an interaction.
    case worked(HandledWork, Ticket, AgentID)  // wire: tag=19
    /// The agent finished an interaction that it began, which the statistics leave out.
    case workedOutbound(HandledWork, Ticket, AgentID)  // wire: tag=40 since=25
    // From the agent, soft.
    /// `awards` counts the agent's awards in flight. They may be for this queue's best tickets, so it bids that many
    /// more. `queues` lists all the agent's queues, if it has several and has free capacity. A sweep lists only the
    /// receiver, which keeps its previous list.
    // wire: tag=8 longTag=30 awards.as=UInt8 queues.limit=ProtocolLimits.sharedQueues
    case available(AgentSnapshot, awards: Int, queues: [QueueID] = [])
    case status(Ticket, attempt: UInt32, AgentID)  // wire: tag=9
    // From other queues, soft.
    /// Requests this queue's metrics.
    case measure(for: QueueID)  // wire: tag=20
    case measured(QueueID, QueueMetrics)  // wire: tag=21
    /// The sender has pushed a ticket that uses the agent's last capacity for a medium, based on the snapshot with this
    /// sequence.
    case spokenFor(AgentID, MediaType, sequence: Instant)  // wire: tag=31
    // From the desktop, requests.
    /// Connects a waiting ticket to this agent at once: ``Approach/taken`` or ``Approach/forced``.
    case assign(Ticket, to: AgentID, Approach)  // wire: tag=28
    case acceptOffer(OfferID, AgentID)  // wire: tag=10
    case declineOffer(OfferID, AgentID)  // wire: tag=11
    /// A closed service line of this queue refused a contact.
    case turnedAway(MediaType, line: String)  // wire: tag=33 since=24
    // From the publisher of predictive routing's scores, requests.
    indirect case publishScores(ScoreTable)  // wire: tag=37 since=25
    case removeScores  // wire: tag=38 since=25
    // Queries.
    case scores(withRows: Bool)  // wire: tag=39 since=25
    case settings  // wire: tag=34 since=24
    case waiting(limit: UInt32)  // wire: tag=12
    /// Counts the queue's tickets: waiting, scheduled, or with agents.
    case openTickets  // wire: tag=25
    /// Returns a page of the queue's interactions, in any state.
    case interactions(after: ConversationID?, limit: UInt32)  // wire: tag=29
    /// The first 1,000 work items that ring at an agent.
    case alertingWorkItems  // wire: tag=36 since=24
    case ticket(Ticket)  // wire: tag=13
    case whyWaiting(Ticket)  // wire: tag=26
    /// Estimates the wait of a new interaction.
    case expectedWait(MediaType, [SkillRequest])  // wire: tag=22 1.limit=RoutingRequest.skillLimit
    case figures  // wire: tag=23
    /// Claims a phone number for a callback. The first claim wins, so a queue has one open callback for each number.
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
        case .alertingWorkItems, .scores: true
        default: false
        }
    }
}

/// The data with which a conversation enters a queue.
public struct Enqueue: Sendable, Equatable, WireValue {  // wire: since=23
    public var ticket: Ticket
    public var media: MediaType
    public var label: String?
    public var routing: RoutingRequest
    /// Set if the conversation keeps its age. If nil, the queue uses its own clock.
    public var waitingSince: Instant?
    public var exclusions: Exclusions
    /// The role of the agent who takes the ticket.
    public var role: SegmentRole
    /// Nil if the queue chooses the agent.
    public var assignment: Assignment?
    /// The phone number, for a callback.
    public var number: String?
    /// Whether it counts as answered at an agent's first reply, and not when an agent accepts it.
    public var awaitsReply = false  // wire: since=26
    /// Whether it has left its owner, and keeps its queue and waiting time. That is no new entry into the queue.
    public var isPassedOn = false  // wire: since=26
    /// Whether the ticket represents a new contact in the waiting list.
    public var isOffered: Bool { role == .owner && assignment == nil && !routing.isFollowUp && !isPassedOn }

    /// Returns whether the ticket is scheduled for later. Only a callback can be; for others, a future time is clock
    /// skew.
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

/// Why a conversation withdraws its ticket.
public enum WithdrawKind: UInt8, Sendable, WireValue {  // wire: since=23
    /// Abandon, end of work, expiry, cancel: always takes effect.
    case end = 0
    /// A move to another queue. The reply is `tooLate` if an agent is connected.
    case move = 1
    /// By or for the owner: always takes effect.
    case transfer = 2
    /// A consult is cancelled: always takes effect, and the consulted agent has no after-contact work.
    case callOff = 3
    /// The customer gave up. Otherwise like `end`.
    case abandon = 4
    /// Always takes effect, and the agent has no after-contact work.
    case snooze = 5  // wire: since=25
}

/// An agent's availability, as sent to its queues. It is soft state, and may be stale on arrival.
public struct AgentSnapshot: Sendable, Equatable, WireValue {  // wire: since=23 validated
    public var agent: AgentID
    /// The time on the agent's shard when the snapshot was taken. An older snapshot never replaces a newer one.
    public var sequence: Instant
    /// On queue and responding, with or without free capacity.
    public var isAvailable: Bool
    /// The remaining capacity; none if the agent is not available.
    public var room: RemainingCapacity
    /// The remaining capacity if the agent had no work of other media. Nil unless it can be reserved for a medium.
    public var roomAlone: RemainingCapacity?
    /// The ticket that the agent is reserved for. Its queue keeps that ticket as the prospect while it waits.
    public var keptFor: Ticket?
    public var skills: [HeldSkill]  // wire: limit=500
    public var idleSince: Instant
    /// Like `idleSince`, but going on queue does not reset it.
    public var lastEnd: Instant
    /// Like `idleSince`, but ignoring work that the agent began.
    public var idleFromInbound: Instant
    /// The number of assigned interactions in each medium. `maximum` has the limits.
    public var load: PerMedia
    public var maximum: PerMedia
    /// The thousandths of the agent's time that go to the receiving queue (routing-semantics 9).
    public var timeShare: Int = TimeShares.whole  // wire: as=varint
    /// Set if the agent is available and the receiving queue has sent ``AgentCommand/reportOccupancy(_:)``.
    public var occupancy: RecentOccupancy?  // wire: since=25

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

    /// Returns when the agent became idle by a queue's idle clock (routing-semantics 3).
    package func idleSince(by clock: IdleClock) -> Instant {
        switch clock {
        case .any: idleSince
        case .inboundOnly: idleFromInbound
        case .lastInteraction: lastEnd
        }
    }

    /// Returns the fraction of the agent's capacity for a medium that is in use.
    package func share(of media: MediaType) -> Double {
        room.weightShare ?? Double(load[media]) / Double(max(1, maximum[media]))
    }
}
