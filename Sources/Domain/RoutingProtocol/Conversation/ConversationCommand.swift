public import Primitives

/// Everything that a conversation is asked or told. Names are those of the offer protocol, section 3.
public enum ConversationCommand: EntityCommand, Equatable {  // wire: since=23
    // From the queue, logged.
    /// `attempts` are those that came to nothing before.
    case connected(Ticket, Connection, attempts: [FinishedAttempt])  // wire: tag=1 attempts.limit=1_000
    /// `attempts` are the finished ones. `triedDirect`: the wait for one named agent is over.
    // wire: tag=2 attempts.limit=1_000
    case withdrawn(Ticket, wasConnected: Bool, triedDirect: Bool, attempts: [FinishedAttempt])
    case tooLate(Ticket)  // wire: tag=3
    /// Nobody for whom it waits there will take it: it is to move on.
    case leaveQueue(Ticket, OverflowAction)  // wire: tag=14
    // From the agent, logged: after-contact work ran out of time.
    case wrapUpTimedOut(Ticket, attempt: UInt32, code: String?)  // wire: tag=4
    /// Also from the agent, logged: it has been away for too long.
    case agentLost(Ticket, attempt: UInt32, OnAgentLost)  // wire: tag=17
    /// From the agent, soft: its after-contact work goes on. Answered only where the conversation is unknown.
    case codeAwaited(Ticket, by: AgentID)  // wire: tag=39
    // Requests.
    indirect case create(NewConversation)  // wire: tag=5
    /// The customer of a thread has written. Creates it where it is not there yet; within this time of its end a new interaction
    /// begins. Then, and while it is open, it says where its ticket stands: a whole view would be kept for each message. Later, and
    /// for another customer, ``ConversationReply/alreadyEnded``.
    indirect case follow(NewConversation, within: TimeSpan)  // wire: tag=30
    /// Changes nothing: makes this id's shard keep the key that the request carries, with the hash of its body.
    case claimKey  // wire: tag=13
    /// Links an anonymous conversation, or confirms its link to this customer. Replies with the view.
    case identify(CustomerID)  // wire: tag=28
    /// Gives an anonymous conversation an unverified link. Replies with the view.
    case claim(CustomerID)  // wire: tag=42 since=25
    /// Undoes the link to this customer, and drops the named identifiers of the conversation. Replies with the view.
    case unlink(CustomerID, dropping: [String])  // wire: tag=43 since=25 dropping.limit=NewConversation.attributeLimit
    /// Forgets that it was this customer's, and all that was said; answered with what is there while it has not ended. Another
    /// customer's stays as it is.
    case erase(CustomerID?)  // wire: tag=29
    /// Where its live ticket stands. A repetition with the same key is told of the same ticket.
    case locate  // wire: tag=26
    case end(by: AgentID?)  // wire: tag=6
    /// Of a work item: how it ends, whoever has it.
    case finish(EndReason, by: AgentID?)  // wire: tag=23
    case abandon  // wire: tag=7
    indirect case change(ConversationChange)  // wire: tag=12
    case transfer(Transfer)  // wire: tag=15
    /// The owner lets go, and the call goes to this number outside; here it ends.
    case transferOut(String, by: AgentID?)  // wire: tag=36
    /// The customer is held while the owner asks somebody.
    case consult(Transfer)  // wire: tag=18
    /// The consulted agent takes over, or leaves.
    case changeConsult(ConsultChange, by: AgentID?)  // wire: tag=19
    /// Somebody takes part beside the owner, or listens.
    case join(Participation, by: AgentID?)  // wire: tag=24
    /// Somebody takes part no longer; the owner, where another one can have the customer.
    case leave(SegmentID, by: AgentID?)  // wire: tag=25
    /// The agent has accepted, but the customer could not be joined.
    case connectFailed(by: AgentID?)  // wire: tag=20
    /// The customer hangs up, and is called when it is its turn. `boost` is added to the priority.
    case callBack(Callback, boost: Int32)  // wire: tag=21
    /// How the call to the customer went. The rules are those of the queue, as the asker has them.
    case dialled(DialOutcome, CallbackRules, by: AgentID?)  // wire: tag=22
    /// Hold, resume, park or unpark the connected contact; nil by somebody who may do it for the agent.
    case handle(HandlingChange, by: AgentID?)  // wire: tag=16
    /// The code is one of those that the segment's queue allows.
    case wrapUp(SegmentID, code: String, notes: String, by: AgentID?)  // wire: tag=8
    /// The segment's agent wants time after the contact, where its queue leaves that to the agent.
    case requestWrapUp(SegmentID, by: AgentID?)  // wire: tag=27
    /// The owner begins an interaction in a second medium, which is an entity of this name.
    /// `after`: the one that was added last, which the asker has found to be over.
    case add(ConversationID, MediaType, QueueID, after: ConversationID?, by: AgentID?)  // wire: tag=33
    /// Changes nothing: makes the shard keep, with the request's key, which added interaction the request means.
    case refer(ConversationID?)  // wire: tag=34
    /// Why a supervisor intervenes, under the name by which the audit knows it.
    case giveReason(Attribute)  // wire: tag=35
    /// Somebody writes in it; an agent, only while the customer is with it.
    indirect case post(MessageContent)  // wire: tag=37
    /// Refused with ``ConversationReply/leaseLost(_:)`` unless the claim names the active lease.
    indirect case useLease(LeaseClaim, LeaseAction)  // wire: tag=40 since=24
    /// Also accepted after the end.
    indirect case reportDelivery(DeliveryReport)  // wire: tag=41 since=24
    // Questions.
    case view  // wire: tag=9
    /// All that it is, for a backup.
    case copy  // wire: tag=31
    /// As a backup has it; answered with what is there where it is known.
    case restore([UInt8])  // wire: tag=32
    /// Some of its messages, as a backup has them.
    case putAside([Archived])  // wire: tag=38 0.limit=ProtocolLimits.archiveBatch
    // From the node.
    case due  // wire: tag=10
    case recovered(ShardID)  // wire: tag=11

    public typealias Reply = ConversationReply
    public static var kind: EntityKind { .conversation }
    public static func target(_ key: String) -> EntityID { ConversationID(key).entity }
    public static var method: UInt16 { 4 }
    public var isRead: Bool { self == .view || self == .copy }
    public var isRepeatable: Bool { if case .reportDelivery = self { true } else { isRead } }
}

/// What a conversation is made from. The id comes from the idempotency key, so that a retry finds the first.
public struct NewConversation: Sendable, Equatable, WireValue {  // wire: since=23
    public var queue: QueueID
    public var division: String
    public var media: MediaType
    /// Counts in the agents' utilization beside the medium.
    public var label: String?
    public var routing: RoutingRequest
    public var customer: [Attribute]  // wire: limit=Self.attributeLimit
    public var attributes: [Attribute]  // wire: limit=Self.attributeLimit
    public var externalID: String?
    /// Who is never asked.
    public var excluded: [AgentID]  // wire: limit=Self.excludedLimit
    /// The agent who has begun it, on behalf of the queue; nil where the customer has.
    public var outboundBy: AgentID?
    /// Where the customer is called instead of waiting.
    public var callback: Callback?
    /// The name of a work item.
    public var subject: String?
    public var identification = Identification.anonymous
    public var treatment: AppliedTreatment?
    /// What its customer writes there later belongs to it, too.
    public var thread: ThreadID?
    /// The conversation to which it was added as a second medium.
    public var partOf: ConversationID?
    /// The lease under which the interaction started. It stays here after its release.
    public var lease: Lease?  // wire: since=24
    /// It has no ticket, because it is a work item in a bin or paused.
    public package(set) var isShelved = false  // wire: since=24
    /// A program has contacted the customer, such as a dialer. It is outbound, but is routed like inbound work.
    public var isAutomated = false  // wire: since=24
    /// Nil if it follows from the conversation's source. Read ``isUnverified`` instead.
    public var verification: LinkVerification?  // wire: since=25

    public var isOutbound: Bool { outboundBy != nil || isAutomated }

    /// Agents whom one interaction excludes.
    public static let excludedLimit = 100
    public static let attributeLimit = 100

    public init(
        queue: QueueID, division: String = "", media: MediaType, label: String? = nil,
        routing: RoutingRequest = RoutingRequest(), customer: [Attribute] = [], attributes: [Attribute] = [],
        externalID: String? = nil, excluded: [AgentID] = [], outboundBy: AgentID? = nil, callback: Callback? = nil,
        subject: String? = nil
    ) {
        self.subject = subject
        self.callback = callback
        self.outboundBy = outboundBy
        self.queue = queue
        self.division = division
        self.media = media
        self.label = label
        self.routing = routing
        self.customer = customer
        self.attributes = attributes
        self.externalID = externalID
        self.excluded = excluded
    }

    /// What somebody has written of the customer, or for it, goes; what was routed stays.
    package mutating func erase() {
        (customer, attributes, subject, externalID, treatment, thread) = ([], [], nil, nil, nil, nil)
        callback?.number = ""
        identification = .forgotten
        verification = nil
        (routing.customer, routing.agentMessage) = (nil, nil)
    }
}

/// The agent to whom a queue has given an interaction.
public struct Connection: Sendable, Equatable, WireValue {  // wire: since=23
    public let agent: AgentID
    public let attempt: UInt32
    public let offered: Instant
    /// Whether the queue asks for a code after the contact.
    public let owesCode: Bool
    /// The agent has begun it.
    public let isOwn: Bool
    /// Why it was given to this agent.
    public let receipt: Shared<Receipt>?
    /// Whether the conversation starts parked, because its subscriber declined or missed the offer.
    public var isParked = false  // wire: since=24

    public init(
        agent: AgentID, attempt: UInt32, offered: Instant, owesCode: Bool = false, isOwn: Bool = false,
        receipt: Shared<Receipt>? = nil
    ) {
        self.isOwn = isOwn
        self.receipt = receipt
        self.agent = agent
        self.attempt = attempt
        self.offered = offered
        self.owesCode = owesCode
    }
}

/// A named text of the customer or of the case.
public struct Attribute: Sendable, Equatable, WireValue {  // wire: since=23
    public var name: String
    public var value: String

    public init(_ name: String, _ value: String) {
        self.name = name
        self.value = value
    }
}

/// One agent's part in a conversation: ticket and attempt, as one opaque text in the API.
public struct SegmentID: Sendable, Hashable, WireValue {
    public let ticket: Ticket
    public let attempt: UInt32

    public init(_ ticket: Ticket, attempt: UInt32) {
        self.ticket = ticket
        self.attempt = attempt
    }

    public var text: String { Base64URL.encode(encoded) }

    public init?(text: String) {
        guard text.utf8.count <= 512, let bytes = Base64URL.decode(text) else { return nil }
        guard let segment = try? SegmentID(decoding: bytes) else { return nil }
        self = segment
    }

    public func encode(into writer: inout ByteWriter) {
        writer.write(ticket)
        writer.writeVariable(UInt64(attempt))
    }

    public init(from reader: inout ByteReader) throws(WireError) {
        ticket = try reader.read()
        attempt = UInt32(truncatingIfNeeded: try reader.readVariable())
    }
}

/// What a conversation answers.
public enum ConversationReply: EntityMessage, Equatable {  // wire: since=23
    case done  // wire: tag=0
    case unknown  // wire: tag=1
    /// `isNew` is false where an earlier request had created it: that one's stays, and nothing changed.
    indirect case created(ConversationView, isNew: Bool)  // wire: tag=2
    case located(Ticket, QueueID)  // wire: tag=19
    indirect case view(ConversationView)  // wire: tag=3
    /// An agent is connected: too late for what was asked; nothing changed.
    case alreadyConnected  // wire: tag=4
    /// It has ended already; nothing changed.
    case alreadyEnded  // wire: tag=5
    /// Asked by an agent who is not the owner; nothing changed.
    case notOwner  // wire: tag=6
    case unknownSegment  // wire: tag=7
    /// The contact of this segment goes on; nothing changed.
    case segmentOpen  // wire: tag=8
    /// No agent is connected who could transfer it; nothing changed.
    case notConnected  // wire: tag=9
    /// It is on its way to another queue; nothing changed.
    case leaving  // wire: tag=10
    /// The agent to whom it was to go is off queue; nothing changed.
    case agentOffQueue  // wire: tag=11
    /// The contact is not in a state from which this leads; nothing changed.
    case handledOtherwise(Handling)  // wire: tag=12
    /// A consult is under way; nothing changed.
    case consulting  // wire: tag=13
    /// No consult is under way that could end so; nothing changed.
    case notConsulting  // wire: tag=14
    /// The customer is called back already: hanging up is not giving up. Nothing changed.
    case isCallback  // wire: tag=15
    /// The customer is being called, or has yet to be; nothing changed.
    case dialing  // wire: tag=16
    /// Nobody is being called; nothing changed.
    case notDialing  // wire: tag=17
    /// As many take part as may; nothing changed.
    case crowded  // wire: tag=18
    case copy([UInt8])  // wire: tag=20
    /// It is in that medium itself, or has a second one, or is one; nothing changed.
    case mediumOpen  // wire: tag=21
    /// The request means this added interaction; nil: two are open. Nothing changed.
    case referred(ConversationID?)  // wire: tag=22
    /// The place that a message was given. Never its words: answers are kept for repetitions, unsealed.
    case posted(UInt64, at: Instant)  // wire: tag=23 0.as=varint
    /// Nobody writes in its medium; nothing changed.
    case notWritten  // wire: tag=24
    /// The command needs a ticket, and the conversation is in self-service; nothing changed.
    case leased  // wire: tag=25 since=24
    /// The claimed lease was released in this way, or (nil) is not the conversation's lease. The command had no effect.
    case leaseLost(Lease.State?)  // wire: tag=26 since=24
    /// The state of the reported message, or nil if it has none.
    case delivery(DeliveryState?)  // wire: tag=27 since=24
}

/// Why a conversation ended.
public enum EndReason: UInt8, Sendable, CustomStringConvertible, WireValue {  // wire: since=23
    case completed = 0
    case abandoned = 1
    case cancelled = 2
    /// What an agent began could not be connected.
    case failed = 3
    /// Its queue let go of it.
    case flowOut = 4
    /// A callback that reached nobody, as often as its queue tries.
    case exhausted = 5
    /// Its owner gave it to a number outside.
    case transferredOut = 6
    /// A work item passed its expiration date without an agent.
    case expired = 7  // wire: since=24

    public var description: String {
        switch self {
        case .completed: "completed"
        case .abandoned: "abandoned"
        case .cancelled: "cancelled"
        case .failed: "failed"
        case .flowOut: "flowOut"
        case .exhausted: "exhausted"
        case .transferredOut: "transferredOut"
        case .expired: "expired"
        }
    }
}
