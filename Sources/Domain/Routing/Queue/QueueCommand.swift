public import Primitives

/// Everything that a queue is asked or told. Names are those of the offer protocol, section 3.
public enum QueueCommand: EntityCommand, Equatable {
    // From the conversation, logged.
    indirect case enqueue(Enqueue)
    case withdraw(Ticket, WithdrawKind)
    /// What it asks from now on, and the number at which its customer is to be called back; an offer that rings is not
    /// disturbed.
    case change(Ticket, RoutingRequest, callsBack: String? = nil)
    /// The connected agent and the customer were never joined. `retryAt`: when to call the customer again.
    case failed(Ticket, attempt: UInt32, retryAt: Instant? = nil)
    /// Work has a code that its agent did not know when it was done with, perhaps instead of another one.
    case coded(HandledWork, insteadOf: String?)
    // From the agent, logged.
    case ringing(Ticket, attempt: UInt32, AgentID)
    case refused(Ticket, attempt: UInt32, AgentSnapshot)
    /// `beaten`: the best bids of other queues that the agent has passed over, for the receipt.
    case award(Ticket, reservation: UInt64, media: MediaType, AgentSnapshot, beaten: [Rank] = [])
    case release(Ticket, attempt: UInt32, AgentID)
    case decline(Ticket, attempt: UInt32, AgentID, why: DeclineReason)
    /// The agent is done with an interaction.
    case worked(HandledWork, Ticket, AgentID)
    // From the agent, soft.
    /// `awards` are under way and may be for what waits here: so many more of the best are bid. `queues`: all of the
    /// agent's, where it has several and room for more.
    case available(AgentSnapshot, awards: Int, queues: [QueueID] = [])
    case status(Ticket, attempt: UInt32, AgentID)
    // From other queues, soft.
    /// Asks how this queue stands.
    case measure(for: QueueID)
    case measured(QueueID, QueueMetrics)
    /// On the agent's word of this sequence, the sender has pushed to it the last of a medium that it has room for.
    case spokenFor(AgentID, MediaType, sequence: Instant)
    // From the desktop, requests.
    /// What waits is this agent's at once: ``Approach/taken`` or ``Approach/forced``.
    case assign(Ticket, to: AgentID, Approach)
    case acceptOffer(OfferID, AgentID)
    case declineOffer(OfferID, AgentID)
    // Questions.
    case waiting(limit: UInt32)
    /// How many interactions it has: in the line, to be called later, or with agents.
    case openTickets
    /// A page of the interactions that it has, wherever they stand.
    case interactions(after: ConversationID?, limit: UInt32)
    case ticket(Ticket)
    case whyWaiting(Ticket)
    /// What a new interaction would wait.
    case expectedWait(MediaType, [SkillRequest])
    case figures
    /// Only one open callback of a queue has a number: the first that claims it.
    case claim(number: String, ConversationID)
    // From the node.
    indirect case configure(QueueSettings)
    case due
    case recovered(ShardID)

    public typealias Reply = QueueReply
    public static var kind: EntityKind { .queue }
    public static var method: UInt16 { 2 }

    public var isRead: Bool {
        switch self {
        case .waiting, .openTickets, .interactions, .ticket, .whyWaiting, .expectedWait, .figures: true
        default: false
        }
    }
}

/// What a conversation enters a line with.
public struct Enqueue: Sendable, Equatable, WireValue {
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
    func isAhead(of time: Instant, _ waitingSince: Instant) -> Bool { media == .callback && waitingSince > time }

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

    public func encode(into writer: inout ByteWriter) {
        writer.write(ticket)
        writer.write(media)
        writer.write(label)
        writer.write(routing)
        writer.write(waitingSince)
        writer.write(exclusions)
        writer.write(role)
        writer.write(assignment)
        writer.write(number)
    }

    public init(from reader: inout ByteReader) throws(WireError) {
        ticket = try reader.read()
        media = try reader.read()
        label = try reader.readOptional()
        routing = try reader.read()
        waitingSince = try reader.readOptional()
        exclusions = try reader.read()
        role = try reader.read()
        assignment = try reader.readOptional()
        number = try reader.readOptional()
    }
}

/// Why a ticket is taken out of its line.
public enum WithdrawKind: UInt8, Sendable, WireValue {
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

    public func encode(into writer: inout ByteWriter) { writer.write(rawValue) }
    public init(from reader: inout ByteReader) throws(WireError) {
        self = try readCase(WithdrawKind.self, from: &reader)
    }
}

/// What a queue may know of an agent: soft, and true when it was sent.
public struct AgentSnapshot: Sendable, Equatable, WireValue {
    public var agent: AgentID
    /// Shard time of the agent when this was said; an older word never replaces a newer.
    public var sequence: Instant
    /// On queue and responding, with or without room.
    public var isAvailable: Bool
    /// What more can be taken; nothing when the agent is not available.
    public var room: Room
    /// What could be taken were nothing of another medium in hand; nil where the agent is never kept for one.
    public var roomAlone: Room?
    /// What the agent is kept for: the queue goes on telling whether that waits.
    public var keptFor: Ticket?
    public var skills: [HeldSkill]
    public var idleSince: Instant
    /// The same without the moment of going on queue.
    public var lastEnd: Instant
    /// The same as `idleSince` without work that the agent has begun.
    public var idleFromInbound: Instant
    /// How many of each medium are in hand, and how many may be.
    public var load: PerMedia
    public var maximum: PerMedia
    /// Thousandths of the agent's time that go to the queue which is told this (routing-semantics 9).
    public var timeShare = TimeShares.whole

    public init(
        agent: AgentID, sequence: Instant, isAvailable: Bool = true, room: Room, skills: [HeldSkill],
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

    public func encode(into writer: inout ByteWriter) {
        writer.write(agent)
        writer.write(sequence)
        writer.write(isAvailable)
        writer.write(room)
        writer.write(roomAlone)
        writer.write(keptFor)
        writer.write(skills)
        writer.write(idleSince)
        writer.write(lastEnd)
        writer.write(idleFromInbound)
        writer.write(load)
        writer.write(maximum)
        writer.writeVariable(UInt64(clamping: timeShare))
    }

    public init(from reader: inout ByteReader) throws(WireError) {
        agent = try reader.read()
        sequence = try reader.readInstant()
        isAvailable = try reader.readFlag()
        room = try reader.read()
        roomAlone = try reader.readOptional()
        keptFor = try reader.readOptional()
        skills = try reader.readList(limit: 500)
        idleSince = try reader.readInstant()
        lastEnd = try reader.readInstant()
        idleFromInbound = try reader.readInstant()
        load = try reader.read()
        maximum = try reader.read()
        timeShare = Int(try reader.readVariable32())
        guard timeShare <= TimeShares.whole else { throw .unknownTag("share of time", timeShare) }
    }

    /// When the idle clock of a queue began (routing-semantics 3).
    func idleSince(by clock: IdleClock) -> Instant {
        switch clock {
        case .any: idleSince
        case .inboundOnly: idleFromInbound
        case .lastInteraction: lastEnd
        }
    }

    /// The share of what the agent may have of a medium that it has in hand.
    func share(of media: MediaType) -> Double {
        room.weightShare ?? Double(load[media]) / Double(max(1, maximum[media]))
    }
}

/// What a queue answers.
public enum QueueReply: EntityMessage, Equatable {
    case done
    /// The accept is committed: the work is this agent's.
    case accepted(Ticket)
    /// Over, taken by somebody else, or never offered to this agent: 410, nothing changed.
    case gone
    case waiting(total: UInt32, [QueuedTicketView])
    case openTickets(UInt32)
    /// Behind `next` come more.
    case interactions([QueuedTicketView], next: ConversationID?)
    indirect case ticket(QueuedTicketView?)
    /// nil: it does not wait here.
    indirect case reason(WhyWaiting?)
    /// nil: nobody can tell. With how good such words of the queue have been.
    case wait(ExpectedWait?, ToldWaits?)
    /// With how many wait now.
    indirect case figures(QueueFigures, waiting: UInt32)
    /// Another callback has the number.
    case taken(ConversationID)
}

/// What may be told of a ticket. The nonce of an attempt is not part of it.
public struct QueuedTicketView: Sendable, Equatable, WireValue {
    public enum State: UInt8, Sendable {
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
    public var finished: [FinishedAttempt]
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

    public func encode(into writer: inout ByteWriter) {
        writer.write(ticket)
        writer.write(state.rawValue)
        writer.write(media)
        writer.write(priority)
        writer.write(waitingSince)
        writer.write(position)
        writer.write(agent)
        writer.write(attempt)
        writer.write(since)
        writer.write(finished)
        writer.write(receipt)
        writer.write(expectedWait)
    }

    public init(from reader: inout ByteReader) throws(WireError) {
        ticket = try reader.read()
        state = try readCase(State.self, from: &reader)
        media = try reader.read()
        priority = try reader.read(Int32.self)
        waitingSince = try reader.readInstant()
        position = try reader.read(UInt32.self)
        agent = try reader.readOptional()
        attempt = try reader.read(UInt32.self)
        since = try reader.readInstant()
        finished = try reader.readList(limit: 1_000)
        receipt = try reader.readOptional()
        expectedWait = try reader.readOptional()
    }
}
