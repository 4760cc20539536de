public import Primitives

/// The details of an offer, which the agent stores in its slot.
public struct OfferedWork: Sendable, Equatable, WireValue {  // wire: since=23
    public var ticket: Ticket
    public var queue: QueueID
    /// k of the protocol: increasing per ticket, never reused.
    public var attempt: UInt32
    public var rank: Rank
    /// Drawn for each attempt. It leaves the cluster only in the ring event for this agent.
    public var nonce: UInt64
    public var media: MediaType
    public var label: String?
    public var customer: CustomerID?
    public var agentMessage: String?
    /// See ``RoutingRequest/isDegraded``.
    public var isDegraded: Bool
    public var role: SegmentRole
    public var approach: Approach
    /// The skills required of the agent at the time of the offer.
    public var skills: [SkillRequest]  // wire: limit=RoutingRequest.skillLimit
    /// The requested skills that were not required of this agent. Statistics count the work under these too.
    public var droppedSkills: [String]  // wire: limit=RoutingRequest.skillLimit
    public var afterContactWork: AfterContactWork
    /// The code that is set if after-contact work times out.
    public var defaultWrapUpCode: String?
    /// How long the offer rings, for display on the desktop.
    public var alert: TimeSpan
    public var declineAction: DeclineAction
    /// The action for the customer if the agent's connection is lost.
    public var onAgentLost: OnAgentLost
    /// A work item that goes straight to this agent, without waiting in its queue.
    public var isPulled = false  // wire: since=24
    /// Whether the agent is the ``TargetedAgents/subscriber``.
    public var isSubscribed = false  // wire: since=24
    /// See ``RoutingRequest/isFollowUp``.
    public var isFollowUp = false  // wire: since=25

    public init(
        ticket: Ticket, queue: QueueID, attempt: UInt32, rank: Rank, nonce: UInt64, media: MediaType,
        label: String? = nil, customer: CustomerID? = nil, agentMessage: String? = nil, isDegraded: Bool = false,
        role: SegmentRole = .owner, approach: Approach = .offered,
        skills: [SkillRequest] = [],
        droppedSkills: [String] = [],
        afterContactWork: AfterContactWork,
        defaultWrapUpCode: String? = nil, alert: TimeSpan,
        declineAction: DeclineAction = .stayAvailable, onAgentLost: OnAgentLost = .requeue
    ) {
        self.customer = customer
        self.agentMessage = agentMessage
        self.isDegraded = isDegraded
        self.role = role
        self.approach = approach
        self.onAgentLost = onAgentLost
        self.declineAction = declineAction
        self.ticket = ticket
        self.queue = queue
        self.attempt = attempt
        self.rank = rank
        self.nonce = nonce
        self.media = media
        self.label = label
        self.skills = skills
        self.droppedSkills = droppedSkills
        self.afterContactWork = afterContactWork
        self.defaultWrapUpCode = defaultWrapUpCode
        self.alert = alert
    }

    /// Whether the agent began the interaction.
    public var isOwn: Bool { approach == .own }
    /// Whether the statistics include its handling times.
    package var isTimed: Bool { !isOwn || isFollowUp }

    public var offer: OfferID { OfferID(queue: queue, ticket: ticket, attempt: attempt, nonce: nonce) }
}

/// Identifies one attempt to give a ticket to an agent. Knowing it proves that the offer rang.
public struct OfferID: Sendable, Hashable, WireValue {
    public let queue: QueueID
    public let ticket: Ticket
    public let attempt: UInt32
    public let nonce: UInt64

    public init(queue: QueueID, ticket: Ticket, attempt: UInt32, nonce: UInt64) {
        self.queue = queue
        self.ticket = ticket
        self.attempt = attempt
        self.nonce = nonce
    }

    /// The opaque string that the API uses.
    public var text: String { Base64URL.encode(encoded) }

    /// Parses the opaque string. Fails if it is not an offer id.
    public init?(text: String) {
        guard text.utf8.count <= 512, let bytes = Base64URL.decode(text) else { return nil }
        guard let offer = try? OfferID(decoding: bytes) else { return nil }
        self = offer
    }

    public func encode(into writer: inout ByteWriter) {
        writer.write(queue)
        writer.write(ticket)
        writer.writeVariable(UInt64(attempt))
        writer.write(nonce)
    }

    public init(from reader: inout ByteReader) throws(WireError) {
        queue = try reader.read(QueueID.self)
        ticket = try reader.read(Ticket.self)
        attempt = UInt32(truncatingIfNeeded: try reader.readVariable())
        nonce = try reader.read(UInt64.self)
    }
}

/// The work that an agent does between the end of a contact and the next offer (routing-semantics 5).
public enum AfterContactWork: Sendable, Hashable, WireValue {  // wire: since=23
    case none  // wire: tag=0
    /// A code may be given; the slot is free at once.
    case optional  // wire: tag=1
    /// The slot stays until a code is given.
    case mandatory  // wire: tag=2
    /// Mandatory, with a time limit after which the queue's default code is set. With `isFixed`, the slot stays for the
    /// whole time even if a code is given.
    case mandatoryTimed(TimeSpan, isFixed: Bool = false)  // wire: tag=3
    /// None, unless the agent requests it during the contact. The slot then stays until a code is given or the limit
    /// passes.
    case agentRequested(TimeSpan?)  // wire: tag=4

    public var owesCode: Bool {
        switch self {
        case .none, .optional, .agentRequested: false
        case .mandatory, .mandatoryTimed: true
        }
    }

    /// The mode after the agent's request. It also covers a queue that allowed requests only after this contact began.
    package var requested: AfterContactWork {
        switch self {
        case .none, .optional, .agentRequested(nil): .mandatory
        case .agentRequested(let limit?): .mandatoryTimed(limit)
        case .mandatory, .mandatoryTimed: self
        }
    }

    /// How long the slot stays even if a code is given.
    package var fixedTime: TimeSpan? { if case .mandatoryTimed(let length, true) = self { length } else { nil } }
}

/// Why a slot is freed.
public enum FreeReason: UInt8, Sendable, Hashable, WireValue {  // wire: since=23
    /// The offer was withdrawn or given up, or the agent went off queue. The agent is not penalized.
    case off = 0
    /// The offer rang without an answer. The agent is `notResponding` until it goes on queue again.
    case rona = 1
    /// Connected work has ended. After-contact work follows if it is due.
    case end = 2
    /// The agent declined: the queue's decline action applies.
    case declined = 3
    /// The customer was never connected, so the work does not count.
    case failed = 4
    /// A callback did not reach the customer. The work ends without after-contact work.
    case notReached = 5
}

/// Why an attempt is declined. Only ``declined`` excludes the agent from the ticket for a while.
public enum DeclineReason: UInt8, Sendable, Hashable, WireValue {  // wire: since=23
    /// The agent chose to decline.
    case declined = 0
    /// The agent went off queue while it rang.
    case offQueue = 1
    /// The agent's desktop disconnected.
    case disconnected = 2
    /// The agent no longer has a required skill.
    case unskilled = 3
}

/// How one attempt ended; becomes a segment of the conversation.
///
/// A queue's state stores attempts in a compact, hand-written encoding: add a new field there too.
public struct FinishedAttempt: Sendable, Equatable, WireValue {  // wire: since=23
    public enum Outcome: UInt8, Sendable, WireValue {  // wire: since=23
        case declined = 0
        case unanswered = 1
        case withdrawn = 2
        case completed = 3

        /// Declined or not answered.
        package var isRefusal: Bool { self == .declined || self == .unanswered }
    }

    public var attempt: UInt32
    public var agent: AgentID
    public var offered: Instant
    public var connected: Instant?
    public var ended: Instant
    public var outcome: Outcome
    /// Explains the offer. Nil if the conversation already has the receipt.
    public var receipt: Shared<Receipt>?

    public init(
        attempt: UInt32, agent: AgentID, offered: Instant, connected: Instant?, ended: Instant, outcome: Outcome,
        receipt: Shared<Receipt>? = nil
    ) {
        self.receipt = receipt
        self.attempt = attempt
        self.agent = agent
        self.offered = offered
        self.connected = connected
        self.ended = ended
        self.outcome = outcome
    }
}

extension FinishedAttempt {
    /// Set in the outcome's byte if the attempt was connected.
    private static let connectedBit: UInt8 = 0x80

    package func encodeState(into writer: inout ByteWriter, since start: Instant) {
        writer.write(outcome.rawValue | (connected == nil ? 0 : Self.connectedBit))
        writer.writeVariable(UInt64(attempt))
        writer.write(agent)
        writer.write(offered, since: start)
        if let connected { writer.write(connected, since: start) }
        writer.write(ended, since: start)
        writer.write(receipt)
    }

    package init(decodingState reader: inout ByteReader, since start: Instant) throws(WireError) {
        let bits = try reader.read(UInt8.self)
        guard let outcome = Outcome(rawValue: bits & ~Self.connectedBit) else {
            throw .unknownTag("outcome of an attempt", Int(bits))
        }
        self.outcome = outcome
        attempt = try reader.readVariable32()
        agent = try reader.read()
        offered = try reader.readInstant(since: start)
        connected = bits & Self.connectedBit == 0 ? nil : try reader.readInstant(since: start)
        ended = try reader.readInstant(since: start)
        receipt = try reader.readOptional()
    }
}
