public import Primitives

/// Somebody beside the owner, with a ticket beside the conversation's own (docs/models/offer_consult.py).
public struct Participant: Sendable, Equatable, WireValue {  // wire: since=23
    public let ticket: UInt32  // wire: as=varint
    public let queue: QueueID
    /// `consult` or `conference`.
    public internal(set) var role: SegmentRole
    /// Nil where the queue looks for somebody.
    public let asked: AgentID?
    /// Once they talk.
    public internal(set) var connection: ConversationState.Owner?
    /// Its ticket is withdrawn.
    public internal(set) var isLeaving = false

    public var talks: Bool { connection != nil && !isLeaving }
    public var agent: AgentID? { connection?.agent ?? asked }

    public init(_ ticket: UInt32, in queue: QueueID, _ role: SegmentRole, _ asked: AgentID?) {
        (self.ticket, self.queue, self.role, self.asked) = (ticket, queue, role, asked)
    }
}

extension ConversationState {
    /// Whom the owner asks while the customer is held.
    public var consult: Participant? { participants.first { $0.role == .consult } }

    func participant(_ ticket: Ticket) -> Participant? { participants.first { $0.ticket == ticket.number } }

    /// Nobody but the owner talks with the customer, or is about to.
    var isAlone: Bool { participants.allSatisfy(\.isLeaving) }

    /// Who has the customer once the owner lets go: whom it consults, or else who has taken part for the longest.
    var successor: Participant? {
        participants.first { $0.role == .consult && $0.talks } ?? participants.first(where: \.talks)
    }
}

/// Somebody who is to take part beside the owner (routing-semantics 7).
public struct Participation: Sendable, Equatable, WireValue {  // wire: since=23
    public var agent: AgentID
    /// `conference`, `monitor` or `coach`.
    public var role: SegmentRole
    /// The agent joins by itself, and is not asked first.
    public var isOwn: Bool
    /// As it was when it was asked for.
    public var isFree: Bool

    public init(_ agent: AgentID, as role: SegmentRole, isOwn: Bool = false, isFree: Bool = true) {
        (self.agent, self.role, self.isOwn, self.isFree) = (agent, role, isOwn, isFree)
    }
}
