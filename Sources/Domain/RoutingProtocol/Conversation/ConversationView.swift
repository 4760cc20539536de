public import Primitives

/// A conversation as its own log has it. Only the queue knows the state of the live ticket.
public struct ConversationView: Sendable, Equatable, WireValue {  // wire: since=23
    public var id: ConversationID
    var boxedWork: Boxed<NewConversation>
    public var created: Instant
    /// When the current or last interaction began. A thread has several.
    public var began: Instant
    /// When the current or last wait began.
    public var waitingSince: Instant
    public var ticket: UInt32
    public var ended: Instant?
    public var endReason: EndReason?
    /// The external number to which it was transferred.
    public var transferredTo: String?
    public var owner: AgentID?
    /// How the owner is handling it.
    public var handling: Handling
    /// Whether it is moving to another queue or ending.
    public var isLeaving: Bool
    /// The connected and invited participants other than the owner.
    public var participants: [Participant]  // wire: limit=ProtocolLimits.participants
    public var segments: [Segment]  // wire: limit=1_000
    /// The interactions in a second medium, oldest first. Only the last can be open.
    public var added: [AddedInteraction]  // wire: limit=AddedInteraction.limit
    /// Supervisors' reasons for interventions, under the names by which the audit log refers to them.
    public var reasons: [Attribute]  // wire: limit=ProtocolLimits.reasons
    /// Nil if there are no messages, or they were erased.
    public var transcript: Transcript?

    public var work: NewConversation {
        _read { yield boxedWork.wrappedValue }
        _modify { yield &boxedWork.wrappedValue }
    }

    /// Nil without a consult; true once the consulted agent is connected.
    public var consultTalks: Bool? { participants.first { $0.role == .consult }.map(\.talks) }

    /// Whether it is open without a ticket: snoozed, or a work item in a bin or paused.
    public var isShelved: Bool { work.isShelved && ended == nil }
    public var isSnoozed: Bool { isShelved && work.snooze != nil }

    /// Whether it is a callback that has not reached the customer yet.
    public var isToBeCalled: Bool { work.callback.map { !$0.isReached } ?? false }

    /// Creates the view of a conversation in which nothing has happened yet.
    package init(_ id: ConversationID, _ work: NewConversation, created: Instant) {
        self.id = id
        boxedWork = Boxed(wrappedValue: work)
        self.created = created
        began = created
        waitingSince = created
        ticket = 0
        handling = .active
        isLeaving = false
        participants = []
        segments = []
        added = []
        reasons = []
    }
}

/// One agent's part in a conversation, from the offer to the wrap-up code.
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
    /// Whether the queue requires a wrap-up code, or the agent requested after-contact work.
    public package(set) var owesCode: Bool
    /// Whether the agent began it. Then no customer waited, and no queue counts it.
    package let isOwn: Bool
    public package(set) var role = SegmentRole.owner
    /// Explains the choice of this agent. Nil if it was lost with the queue's shard.
    public package(set) var receipt: Shared<Receipt>?

    /// The code can arrive before the queue reports the end of the contact.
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
