public import Primitives

/// The commands of a conversation. Their names follow offer-protocol section 3.
public enum ConversationCommand: EntityCommand, Equatable {  // wire: since=23
    // From the queue, logged.
    /// `attempts` are the earlier, unsuccessful ones.
    case connected(Ticket, Connection, attempts: [FinishedAttempt])  // wire: tag=1 attempts.limit=1_000
    /// `attempts` are the finished ones. `triedDirect`: the wait for one named agent is over.
    // wire: tag=2 attempts.limit=1_000
    case withdrawn(Ticket, wasConnected: Bool, triedDirect: Bool, attempts: [FinishedAttempt])
    case tooLate(Ticket)  // wire: tag=3
    /// The queue will not serve the ticket, so the conversation must take this action.
    case leaveQueue(Ticket, OverflowAction)  // wire: tag=14
    /// The queue has counted the entry as answered.
    indirect case replyCounted(AwaitedReply, at: Instant)  // wire: tag=52 since=26
    // From the agent, logged: after-contact work ran out of time.
    case wrapUpTimedOut(Ticket, attempt: UInt32, code: String?)  // wire: tag=4
    /// From the agent, logged: its connection has been lost for too long.
    case agentLost(Ticket, attempt: UInt32, OnAgentLost)  // wire: tag=17
    /// From the agent, soft: it still waits for a wrap-up code. Gets a reply only if the conversation is unknown.
    case codeAwaited(Ticket, by: AgentID)  // wire: tag=39
    // Requests.
    indirect case create(NewConversation)  // wire: tag=5
    /// The customer of a thread sent a message. Creates the conversation if necessary, or starts a new interaction if
    /// it ended less than `within` ago. Then, and while it is open, the reply gives only the ticket's location, because
    /// a whole view would be cached for every message. After that time, or for another customer, the reply is
    /// ``ConversationReply/alreadyEnded``.
    indirect case follow(NewConversation, within: TimeSpan)  // wire: tag=30
    /// Changes nothing, but makes this id's shard store the request's idempotency key with the hash of its body.
    case claimKey  // wire: tag=13
    /// Links an anonymous conversation, or confirms its link to this customer. Replies with the view.
    case identify(CustomerID)  // wire: tag=28
    /// Gives an anonymous conversation an unverified link. Replies with the view.
    case claim(CustomerID)  // wire: tag=42 since=25
    /// Acts like `claim` or `identify`, as the basis says, and stores the basis.
    case link(CustomerID, IdentityBasis)  // wire: tag=51 since=26
    /// Undoes the link to this customer, and drops the named identifiers of the conversation. Replies with the view.
    case unlink(CustomerID, dropping: [String])  // wire: tag=43 since=25 dropping.limit=NewConversation.attributeLimit
    /// Erases the link to this customer and all messages. If the conversation is still open, replies with its view
    /// instead. Another customer's conversation is not changed.
    case erase(CustomerID?)  // wire: tag=29
    /// Returns the live ticket and its queue. A retry with the same idempotency key gets the same ticket.
    case locate  // wire: tag=26
    case end(by: AgentID?)  // wire: tag=6
    /// Ends a work item for this reason, whichever agent has it.
    case finish(EndReason, by: AgentID?)  // wire: tag=23
    case abandon  // wire: tag=7
    indirect case change(ConversationChange)  // wire: tag=12
    case transfer(Transfer)  // wire: tag=15
    /// The owner transfers the call to this external number, and the conversation ends.
    case transferOut(String, by: AgentID?)  // wire: tag=36
    /// Holds the customer while the owner consults another agent.
    case consult(Transfer)  // wire: tag=18
    /// Completes, cancels or swaps the consult.
    case changeConsult(ConsultChange, by: AgentID?)  // wire: tag=19
    /// Adds a participant or listener beside the owner.
    case join(Participation, by: AgentID?)  // wire: tag=24
    /// Removes a participant. The owner can leave only if another participant can take over.
    case leave(SegmentID, by: AgentID?)  // wire: tag=25
    /// The agent accepted, but the customer could not be connected.
    case connectFailed(by: AgentID?)  // wire: tag=20
    /// The customer hangs up and is called back in turn. `boost` is added to the priority.
    case callBack(Callback, boost: Int32)  // wire: tag=21
    /// Reports the outcome of a call to the customer, with the sender's copy of the queue's callback rules.
    case dialled(DialOutcome, CallbackRules, by: AgentID?)  // wire: tag=22
    /// Holds, resumes, parks or unparks the contact. `by` is nil if the caller may act for the agent.
    case handle(HandlingChange, by: AgentID?)  // wire: tag=16
    /// The code must be one that the segment's queue allows.
    case wrapUp(SegmentID, code: String, notes: String, by: AgentID?)  // wire: tag=8
    /// The segment's agent requests after-contact work, in a queue that leaves this to the agent.
    case requestWrapUp(SegmentID, by: AgentID?)  // wire: tag=27
    /// The owner starts an interaction in a second medium, as an entity with this id. `after` is the last one added,
    /// which the sender has found to be over.
    case add(ConversationID, MediaType, QueueID, after: ConversationID?, by: AgentID?)  // wire: tag=33
    /// Changes nothing, but makes the shard store, under the idempotency key, which added interaction the request
    /// means.
    case refer(ConversationID?)  // wire: tag=34
    /// Stores a supervisor's reason for an intervention, under the name by which the audit log refers to it.
    case giveReason(Attribute)  // wire: tag=35
    /// Adds a message. An agent may post only while connected to the customer.
    indirect case post(MessageContent)  // wire: tag=37
    /// Refused with ``ConversationReply/leaseLost(_:)`` unless the claim names the active lease.
    indirect case useLease(LeaseClaim, LeaseAction)  // wire: tag=40 since=24
    /// Also accepted after the end.
    indirect case reportDelivery(DeliveryReport)  // wire: tag=41 since=24
    /// Exempts the conversation from retention, or ends that.
    case protect(Bool)  // wire: tag=44 since=25
    case retain(Bool)  // wire: tag=50 since=26
    /// Lets these customers' legal holds cover the conversation, whichever customer and addresses it has from now on.
    case holdFor([CustomerID])  // wire: tag=53 since=26 0.limit=NewConversation.heldForLimit
    /// Performs the request if the right covers it, and otherwise replies `undecided`.
    indirect case checked(CheckedRequest, CallerRight)  // wire: tag=45 since=25
    /// Snoozes, wakes or reopens the conversation. `by` is nil if the caller may act for any agent.
    case followUp(FollowUpAction, by: AgentID?)  // wire: tag=46 since=25
    indirect case redact(RedactionCommand)  // wire: tag=47 since=25
    /// From a work item, logged: it was created from this conversation, and started with this customer.
    case addTask(ConversationID, customer: CustomerID?)  // wire: tag=48 since=25
    /// Adds a message. With a ticket, only while that ticket is the latest and no agent is connected. `afterEnd` also
    /// accepts it for a day after the end.
    indirect case postIf(MessageContent, ticket: UInt32?, afterEnd: Bool)  // wire: tag=49 since=25
    // Queries.
    case view  // wire: tag=9
    /// Returns the whole state, for a backup.
    case copy  // wire: tag=31
    /// Restores the state from a backup. If the conversation exists already, replies with the existing one.
    case restore([UInt8])  // wire: tag=32
    /// Archives a batch of the conversation's messages from a backup.
    case putAside([Archived])  // wire: tag=38 0.limit=ProtocolLimits.archiveBatch
    // From the node.
    case due  // wire: tag=10
    case recovered(ShardID)  // wire: tag=11

    public typealias Reply = ConversationReply
    public static var kind: EntityKind { .conversation }
    public static func target(_ key: String) -> EntityID { ConversationID(key).entity }
    public static var method: UInt16 { 4 }
    public var isRead: Bool { self == .view || self == .copy }
    public var isRestore: Bool { if case .restore = self { true } else { false } }
    public var isRepeatable: Bool {
        switch self {
        case .redact, .reportDelivery, .protect, .retain, .holdFor: true
        default: isRead
        }
    }
}

/// The initial values of a conversation. Its id derives from the idempotency key, so a retry finds the original.
public struct NewConversation: Sendable, Equatable, WireValue {  // wire: since=23
    public var queue: QueueID
    public var division: String
    public var media: MediaType
    /// A utilization label, which counts in addition to the medium.
    public var label: String?
    public var routing: RoutingRequest
    public var customer: [Attribute]  // wire: limit=Self.attributeLimit
    public var attributes: [Attribute]  // wire: limit=Self.attributeLimit
    public var externalID: String?
    /// The first agents of ``allExcluded``.
    public var excluded: [AgentID]  // wire: limit=Self.excludedLimit
    /// The agent who began it on behalf of the queue; nil if the customer did.
    public var outboundBy: AgentID?
    /// Set if the customer is called back instead of waiting.
    public var callback: Callback?
    /// The name of a work item.
    public var subject: String?
    public var identification = Identification.anonymous
    public var treatment: AppliedTreatment?
    /// The thread whose later messages also belong to this conversation.
    public var thread: ThreadID?
    /// The conversation to which it was added as a second medium.
    public var partOf: ConversationID?
    /// The lease under which the interaction started. It stays here after its release.
    public var lease: Lease?  // wire: since=24
    /// It has no ticket, because it is snoozed, or is a work item in a bin or paused.
    public package(set) var isShelved = false  // wire: since=24
    /// A program has contacted the customer, such as a dialer. It is outbound, but is routed like inbound work.
    public var isAutomated = false  // wire: since=24
    /// Nil if it follows from the conversation's source. Read ``isUnverified`` instead.
    public var verification: LinkVerification?  // wire: since=25
    /// Whether retention must keep the conversation. An erasure still applies.
    public package(set) var isProtected = false  // wire: since=25
    /// The rest of them.
    public var moreExcluded: [AgentID] = []  // wire: since=25 limit=Self.allExcludedLimit
    /// Nil also if the conversation was erased before format 25.
    public package(set) var erasedAt: Instant?  // wire: since=25
    public package(set) var followUp: FollowUp?  // wire: since=25
    /// The work items that were created from it. They follow its link to a customer.
    public package(set) var tasks: [ConversationID] = []  // wire: since=25 limit=Self.taskLimit
    /// Whether a policy keeps the conversation. Unlike ``isProtected``, this holds none of the data that refers to it.
    public package(set) var isRetained = false  // wire: since=26
    /// Read ``basis`` instead.
    public package(set) var statedBasis: IdentityBasis?  // wire: since=26
    /// The customers whose legal holds covered it when its link or its addresses changed. They still do.
    public package(set) var heldFor: [CustomerID] = []  // wire: since=26 limit=Self.heldForLimit

    /// The agents who are never offered the conversation.
    public var allExcluded: [AgentID] { excluded + moreExcluded }
    public var isOutbound: Bool { outboundBy != nil || isAutomated }

    /// The most agents that one interaction can exclude, and the most before format 25.
    public static let allExcludedLimit = 5_000
    public static let excludedLimit = 100
    public static let attributeLimit = 100
    /// Far above the API's limit, which concurrent requests can exceed.
    public static let taskLimit = 2_000
    /// Beyond this, the oldest are dropped.
    public static let heldForLimit = 100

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
        self.excluded = Array(excluded.prefix(Self.excludedLimit))
        moreExcluded = Array(excluded.dropFirst(Self.excludedLimit))
    }

    /// Erases the customer's data and all free text. The routing data stays.
    package mutating func erase() {
        customer = []
        attributes = []
        subject = nil
        externalID = nil
        treatment = nil
        thread = nil
        callback?.number = ""
        identification = .forgotten
        verification = nil
        statedBasis = nil
        routing.customer = nil
        routing.agentMessage = nil
    }
}

/// The agent to whom a queue has connected an interaction.
public struct Connection: Sendable, Equatable, WireValue {  // wire: since=23
    public let agent: AgentID
    public let attempt: UInt32
    public let offered: Instant
    /// Whether the queue requires a wrap-up code.
    public let owesCode: Bool
    /// Whether the agent began the interaction.
    public let isOwn: Bool
    /// Explains the choice of this agent.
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

/// A named text value that describes the customer or the case.
public struct Attribute: Sendable, Equatable, WireValue {  // wire: since=23
    public var name: String
    public var value: String

    public init(_ name: String, _ value: String) {
        self.name = name
        self.value = value
    }
}

/// Identifies one agent's part in a conversation by ticket and attempt. The API shows it as an opaque string.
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

/// The reply of a conversation.
public enum ConversationReply: EntityMessage, Equatable {  // wire: since=23
    case done  // wire: tag=0
    case unknown  // wire: tag=1
    /// `isNew` is false if an earlier request created the conversation; nothing changed then.
    indirect case created(ConversationView, isNew: Bool)  // wire: tag=2
    case located(Ticket, QueueID)  // wire: tag=19
    indirect case view(ConversationView)  // wire: tag=3
    /// Too late, because an agent is connected; nothing changed.
    case alreadyConnected  // wire: tag=4
    /// The conversation has ended already; nothing changed.
    case alreadyEnded  // wire: tag=5
    /// The requesting agent is not the owner; nothing changed.
    case notOwner  // wire: tag=6
    case unknownSegment  // wire: tag=7
    /// This segment's contact has not ended; nothing changed.
    case segmentOpen  // wire: tag=8
    /// The command needs a connected agent; nothing changed.
    case notConnected  // wire: tag=9
    /// The conversation is moving to another queue; nothing changed.
    case leaving  // wire: tag=10
    /// The target agent is off queue; nothing changed.
    case agentOffQueue  // wire: tag=11
    /// The change does not apply to the contact's current handling; nothing changed.
    case handledOtherwise(Handling)  // wire: tag=12
    /// A consult is in progress; nothing changed.
    case consulting  // wire: tag=13
    /// There is no consult to which the change applies; nothing changed.
    case notConsulting  // wire: tag=14
    /// The conversation is a callback, so hanging up does not abandon it; nothing changed.
    case isCallback  // wire: tag=15
    /// The callback has not reached the customer yet; nothing changed.
    case dialing  // wire: tag=16
    /// No call to the customer is in progress; nothing changed.
    case notDialing  // wire: tag=17
    /// The participant limit is reached; nothing changed.
    case crowded  // wire: tag=18
    case copy([UInt8])  // wire: tag=20
    /// The conversation is in that medium, has an open second medium, or is itself one; nothing changed.
    case mediumOpen  // wire: tag=21
    /// The added interaction that the request means, or nil if two are open; nothing changed.
    case referred(ConversationID?)  // wire: tag=22
    /// The message's number. The text is left out, because replies are cached for retries without encryption.
    case posted(UInt64, at: Instant)  // wire: tag=23 0.as=varint
    /// The conversation's medium has no messages; nothing changed.
    case notWritten  // wire: tag=24
    /// The command needs a ticket, and the conversation is in self-service; nothing changed.
    case leased  // wire: tag=25 since=24
    /// The claimed lease was released in this way, or (nil) is not the conversation's lease. The command had no effect.
    case leaseLost(Lease.State?)  // wire: tag=26 since=24
    /// The state of the reported message, or nil if it has none.
    case delivery(DeliveryState?)  // wire: tag=27 since=24
    /// The conversation alone cannot allow a checked request; nothing changed. `awaitsOwner`: the queue's message that
    /// makes the caller the owner may be in flight.
    case undecided(awaitsOwner: Bool)  // wire: tag=28 since=25
    /// A checked request has asked, at this time, for the end of the interaction that has this ticket.
    case ending(ticket: UInt32, at: Instant)  // wire: tag=29 since=25
    case followUpRefused(FollowUpRefusal)  // wire: tag=30 since=25

    public var isTransient: Bool {
        if case .undecided = self { true } else { false }
    }
}

/// Why a conversation ended.
public enum EndReason: UInt8, Sendable, CustomStringConvertible, WireValue {  // wire: since=23
    case completed = 0
    case abandoned = 1
    case cancelled = 2
    /// An interaction that an agent began could not be connected.
    case failed = 3
    /// An overflow rule of its queue ended it.
    case flowOut = 4
    /// A callback used all its attempts without reaching the customer.
    case exhausted = 5
    /// Its owner transferred it to an external number.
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
