public import Primitives

/// What happened to a conversation: the only way in which its state changes.
public enum ConversationEvent: WireValue, Equatable {
    indirect case created(NewConversation)
    /// Ticket n stands in this line from now on.
    case ticketIssued(UInt32, QueueID)
    case connected(Ticket, Connection, attempts: [FinishedAttempt])
    /// A withdrawal is under way, and where a move or transfer leads.
    case withdrawalAsked(WithdrawKind, Destination?)
    case withdrawalFailed
    /// The end is wished for, and follows when the pending withdrawal is answered.
    case endWished(EndReason)
    case withdrawn(Ticket, triedDirect: Bool, attempts: [FinishedAttempt])
    case ended(EndReason)
    /// It asks something else from now on.
    indirect case rerouted(RoutingRequest)
    case attributesSet([Attribute])
    /// The connected contact is held, parked or taken up again.
    case handled(Handling)
    case wrapUpSet(SegmentID, code: String?, notes: String, byDefault: Bool)
    /// Somebody is asked to take part, with a ticket of its own.
    case invited(Participant)
    /// Whoever has this ticket is to leave.
    case dismissed(UInt32)
    /// The owner has let go, and who took part with it is the owner.
    case handedOver
    /// The owner was never joined with the customer, who waits again.
    case connectionFailed
    /// The customer is called back from now on; or agrees another number or time.
    case callbackAgreed(Callback)
    /// `retryAt`: when the customer is called again.
    case dialled(DialOutcome, retryAt: Instant)
    /// Whom the owner consulted talks with the customer, too.
    case merged(UInt32)
    /// A supervisor listens; the number is the segment's, and no queue knows it.
    case listened(UInt32, SegmentRole, AgentID)
    case stoppedListening(SegmentID)
    /// A code is owed after this contact, since its agent wants the time.
    case wrapUpRequested(SegmentID)
    case identified(CustomerID)
    /// Whose it was, and what was said, is forgotten.
    case erased
    /// Its customer has written again: a new interaction, made from this.
    indirect case reopened(NewConversation)
    /// Its customer has written while it was on its way out: it is reopened once it has ended.
    indirect case followed(NewConversation)
    /// It is what it was when a backup was taken.
    case restored([UInt8])
    /// Its owner has begun this interaction in a second medium.
    case added(ConversationID)
    case reasonGiven(Attribute)
    /// It goes to this number outside, and ends when its queue has let go.
    case transferredOut(String)
    /// Its messages are sealed with this.
    case transcriptBegun(key: [UInt8])
    /// The next message is put aside, under this time.
    case posted(at: Instant)

    public func encode(into writer: inout ByteWriter) {
        switch self {
        case .created(let work):
            writer.write(UInt8(1))
            writer.write(work)
        case .ticketIssued(let number, let queue):
            writer.write(UInt8(2))
            writer.write(number)
            writer.write(queue)
        case .connected(let ticket, let connection, let attempts):
            writer.write(UInt8(3))
            writer.write(ticket)
            writer.write(connection)
            writer.write(attempts)
        case .withdrawalAsked(let kind, let destination):
            writer.write(UInt8(4))
            writer.write(kind)
            writer.write(destination)
        case .withdrawalFailed: writer.write(UInt8(5))
        case .endWished(let reason):
            writer.write(UInt8(6))
            writer.write(reason)
        case .withdrawn(let ticket, let triedDirect, let attempts):
            writer.write(UInt8(7))
            writer.write(ticket)
            writer.write(triedDirect)
            writer.write(attempts)
        case .ended(let reason):
            writer.write(UInt8(8))
            writer.write(reason)
        case .wrapUpSet(let segment, let code, let notes, let byDefault):
            writer.write(UInt8(9))
            writer.write(segment)
            writer.write(code)
            writer.write(notes)
            writer.write(byDefault)
        case .rerouted(let routing):
            writer.write(UInt8(10))
            writer.write(routing)
        case .attributesSet(let attributes):
            writer.write(UInt8(11))
            writer.write(attributes)
        case .handled(let handling):
            writer.write(UInt8(12))
            writer.write(handling)
        case .invited(let participant):
            writer.write(UInt8(13))
            writer.write(participant)
        case .dismissed(let number):
            writer.write(UInt8(14))
            writer.write(number)
        case .handedOver: writer.write(UInt8(15))
        case .connectionFailed: writer.write(UInt8(16))
        case .callbackAgreed(let callback):
            writer.write(UInt8(17))
            writer.write(callback)
        case .dialled(let outcome, let retryAt):
            writer.write(UInt8(18))
            writer.write(outcome)
            writer.write(retryAt)
        case .merged(let number):
            writer.write(UInt8(19))
            writer.write(number)
        case .listened(let number, let role, let agent):
            writer.write(UInt8(20))
            writer.write(number)
            writer.write(role)
            writer.write(agent)
        case .stoppedListening(let segment):
            writer.write(UInt8(21))
            writer.write(segment)
        case .wrapUpRequested(let segment):
            writer.write(UInt8(22))
            writer.write(segment)
        case .identified(let customer):
            writer.write(UInt8(23))
            writer.write(customer)
        case .erased: writer.write(UInt8(24))
        case .reopened(let work):
            writer.write(UInt8(25))
            writer.write(work)
        case .followed(let work):
            writer.write(UInt8(26))
            writer.write(work)
        case .restored(let state):
            writer.write(UInt8(27))
            writer.write(bytes: state)
        case .reasonGiven(let reason):
            writer.write(UInt8(29))
            writer.write(reason)
        case .transferredOut(let number):
            writer.write(UInt8(30))
            writer.write(number)
        case .added(let id):
            writer.write(UInt8(28))
            writer.write(id)
        case .transcriptBegun(let key):
            writer.write(UInt8(31))
            writer.write(bytes: key)
        case .posted(let time):
            writer.write(UInt8(32))
            writer.write(time)
        }
    }

    public init(from reader: inout ByteReader) throws(WireError) {
        switch try reader.read(UInt8.self) {
        case 1: self = .created(try reader.read())
        case 2: self = .ticketIssued(try reader.read(UInt32.self), try reader.read())
        case 3:
            self = .connected(try reader.read(), try reader.read(), attempts: try reader.readList(limit: 1_000))
        case 4: self = .withdrawalAsked(try reader.read(), try reader.readOptional())
        case 5: self = .withdrawalFailed
        case 6: self = .endWished(try reader.read())
        case 7:
            self = .withdrawn(
                try reader.read(), triedDirect: try reader.readFlag(), attempts: try reader.readList(limit: 1_000))
        case 8: self = .ended(try reader.read())
        case 9:
            self = .wrapUpSet(
                try reader.read(), code: try reader.readOptional(), notes: try reader.readString(),
                byDefault: try reader.readFlag())
        case 10: self = .rerouted(try reader.read())
        case 11: self = .attributesSet(try reader.readList(limit: NewConversation.attributeLimit))
        case 12: self = .handled(try reader.read())
        case 13: self = .invited(try reader.read())
        case 14: self = .dismissed(try reader.read(UInt32.self))
        case 15: self = .handedOver
        case 16: self = .connectionFailed
        case 17: self = .callbackAgreed(try reader.read())
        case 18: self = .dialled(try reader.read(), retryAt: try reader.readInstant())
        case 19: self = .merged(try reader.read(UInt32.self))
        case 20: self = .listened(try reader.read(UInt32.self), try reader.read(), try reader.read())
        case 21: self = .stoppedListening(try reader.read())
        case 22: self = .wrapUpRequested(try reader.read())
        case 23: self = .identified(try reader.read())
        case 24: self = .erased
        case 25: self = .reopened(try reader.read())
        case 26: self = .followed(try reader.read())
        case 27: self = .restored(try reader.readBytes())
        case 28: self = .added(try reader.read())
        case 29: self = .reasonGiven(try reader.read())
        case 30: self = .transferredOut(try reader.readString())
        case 31: self = .transcriptBegun(key: try reader.readBytes())
        case 32: self = .posted(at: try reader.readInstant())
        case let tag: throw .unknownTag("conversation event", Int(tag))
        }
    }
}
