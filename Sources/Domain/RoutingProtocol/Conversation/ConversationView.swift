public import Primitives

/// What may be told of a conversation from its own log; the live ticket is the queue's to tell.
public struct ConversationView: Sendable, Equatable, WireValue {  // wire: since=23
    public var id: ConversationID
    public var work: NewConversation
    public var created: Instant
    /// When the interaction began that it is in, or was in last: a thread has several.
    public var began: Instant
    /// Since when it waits, or has waited last.
    public var waitingSince: Instant
    public var ticket: UInt32
    public var ended: Instant?
    public var endReason: EndReason?
    /// The number outside to which it was transferred.
    public var transferredTo: String?
    public var owner: AgentID?
    /// Of the owner.
    public var handling: Handling
    /// On its way to another queue, or to its end.
    public var isLeaving: Bool
    /// Who takes part beside the owner, or is asked to.
    public var participants: [Participant]  // wire: limit=ProtocolLimits.participants
    public var segments: [Segment]  // wire: limit=1_000
    /// Interactions in a second medium, the oldest first; all but the last are over.
    public var added: [AddedInteraction]  // wire: limit=AddedInteraction.limit
    /// Why supervisors have intervened, by the names that the audit has.
    public var reasons: [Attribute]  // wire: limit=ProtocolLimits.reasons
    /// Nil where nothing was written, or is forgotten.
    public var transcript: Transcript?

    /// The owner asks somebody; true once they talk.
    public var consultTalks: Bool? { participants.first { $0.role == .consult }.map(\.talks) }

    /// An open work item without a ticket.
    public var isShelved: Bool { work.isShelved && ended == nil }

    /// The customer is not on the line yet.
    public var isToBeCalled: Bool { work.callback.map { !$0.isReached } ?? false }

    /// Creates the view of a conversation in which nothing has happened yet.
    package init(_ id: ConversationID, _ work: NewConversation, created: Instant) {
        (self.id, self.work) = (id, work)
        (self.created, began, waitingSince) = (created, created, created)
        (ticket, handling, isLeaving) = (0, .active, false)
        (participants, segments, added, reasons) = ([], [], [], [])
    }
}

/// One agent's part in a conversation, from the offer to the code.
///
/// A conversation's state stores segments in a compact, hand-written encoding: add a new field there too.
public struct Segment: Sendable, Equatable, WireValue {  // wire: since=23
    public enum State: UInt8, Sendable, CustomStringConvertible, WireValue {  // wire: since=23
        case connected = 0
        case wrapUp = 1
        case completed = 2
        case declined = 3
        case unanswered = 4
        case withdrawn = 5

        public var description: String {
            switch self {
            case .connected: "connected"
            case .wrapUp: "wrapUp"
            case .completed: "completed"
            case .declined: "declined"
            case .unanswered: "unanswered"
            case .withdrawn: "withdrawn"
            }
        }
    }

    public let id: SegmentID
    public let queue: QueueID
    public let agent: AgentID
    public package(set) var state: State
    public let offered: Instant
    public package(set) var connected: Instant?
    public package(set) var ended: Instant?
    public package(set) var code: String?
    public package(set) var notes: String?
    /// True when the code was set because time ran out.
    public package(set) var codeByDefault = false
    /// Whether its queue, or its agent, asks for a code.
    public package(set) var owesCode: Bool
    /// The agent has begun it: nobody waited, and no queue counts it.
    package let isOwn: Bool
    public package(set) var role = SegmentRole.owner
    /// Why it was offered to this agent; nil where that went down with a lost queue.
    public package(set) var receipt: Shared<Receipt>?

    /// The code may have been given before the queue's word of the end came.
    package var awaitsCode: Bool { owesCode && code == nil && !codeByDefault }

    /// Declined, or not answered.
    package var refused: Bool { state == .declined || state == .unanswered }

    package init(
        id: SegmentID, queue: QueueID, agent: AgentID, state: State, offered: Instant, connected: Instant? = nil,
        ended: Instant? = nil, owesCode: Bool = false, isOwn: Bool = false, receipt: Shared<Receipt>? = nil
    ) {
        self.isOwn = isOwn
        self.receipt = receipt
        self.id = id
        self.queue = queue
        self.owesCode = owesCode
        self.agent = agent
        self.state = state
        self.offered = offered
        self.connected = connected
        self.ended = ended
    }
}
