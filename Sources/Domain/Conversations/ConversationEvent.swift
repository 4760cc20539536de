public import Primitives

/// What happened to a conversation: the only way in which its state changes.
public enum ConversationEvent: WireValue, Equatable {  // wire: since=23
    indirect case created(NewConversation)  // wire: tag=1
    /// Ticket n stands in this line from now on.
    case ticketIssued(UInt32, QueueID)  // wire: tag=2
    case connected(Ticket, Connection, attempts: [FinishedAttempt])  // wire: tag=3 attempts.limit=1_000
    /// A withdrawal is under way, and where a move or transfer leads.
    case withdrawalAsked(WithdrawKind, Destination?)  // wire: tag=4
    case withdrawalFailed  // wire: tag=5
    /// The end is wished for, and follows when the pending withdrawal is answered.
    case endWished(EndReason)  // wire: tag=6
    case withdrawn(Ticket, triedDirect: Bool, attempts: [FinishedAttempt])  // wire: tag=7 attempts.limit=1_000
    case ended(EndReason)  // wire: tag=8
    /// It asks something else from now on.
    indirect case rerouted(RoutingRequest)  // wire: tag=10
    case attributesSet([Attribute])  // wire: tag=11 0.limit=NewConversation.attributeLimit
    /// The connected contact is held, parked or taken up again.
    case handled(Handling)  // wire: tag=12
    case wrapUpSet(SegmentID, code: String?, notes: String, byDefault: Bool)  // wire: tag=9
    /// Somebody is asked to take part, with a ticket of its own.
    case invited(Participant)  // wire: tag=13
    /// Whoever has this ticket is to leave.
    case dismissed(UInt32)  // wire: tag=14
    /// The owner has let go, and who took part with it is the owner.
    case handedOver  // wire: tag=15
    /// The owner was never joined with the customer, who waits again.
    case connectionFailed  // wire: tag=16
    /// The customer is called back from now on; or agrees another number or time.
    case callbackAgreed(Callback)  // wire: tag=17
    /// `retryAt`: when the customer is called again.
    case dialled(DialOutcome, retryAt: Instant)  // wire: tag=18
    /// Whom the owner consulted talks with the customer, too.
    case merged(UInt32)  // wire: tag=19
    /// A supervisor listens; the number is the segment's, and no queue knows it.
    case listened(UInt32, SegmentRole, AgentID)  // wire: tag=20
    case stoppedListening(SegmentID)  // wire: tag=21
    /// A code is owed after this contact, since its agent wants the time.
    case wrapUpRequested(SegmentID)  // wire: tag=22
    case identified(CustomerID)  // wire: tag=23
    /// Whose it was, and what was said, is forgotten.
    case erased  // wire: tag=24
    /// Its customer has written again: a new interaction, made from this.
    indirect case reopened(NewConversation)  // wire: tag=25
    /// Its customer has written while it was on its way out: it is reopened once it has ended.
    indirect case followed(NewConversation)  // wire: tag=26
    /// It is what it was when a backup was taken.
    case restored([UInt8])  // wire: tag=27
    /// Its owner has begun this interaction in a second medium.
    case added(ConversationID)  // wire: tag=28
    case reasonGiven(Attribute)  // wire: tag=29
    /// It goes to this number outside, and ends when its queue has let go.
    case transferredOut(String)  // wire: tag=30
    /// Its messages are sealed with this.
    case transcriptBegun(key: [UInt8])  // wire: tag=31
    /// The next message is put aside, under this time.
    case posted(at: Instant)  // wire: tag=32
    /// The lease takes its number from the sequence of tickets, which never repeats.
    case leaseGranted(UInt32, until: Instant)  // wire: tag=33 since=24
    case leaseRenewed(until: Instant)  // wire: tag=34 since=24
    case leaseReleased(Lease.State)  // wire: tag=35 since=24
    case fallbackSet(QueueID)  // wire: tag=36 since=24
    case divisionSet(String)  // wire: tag=37 since=24
    /// The message with this number goes to the customer.
    case deliveryPending(UInt64)  // wire: tag=38 since=24 0.as=varint
    indirect case deliveryReported(DeliveryReport)  // wire: tag=39 since=24
    /// A work item has no ticket until it issues the next one, in this queue.
    case shelved(QueueID)  // wire: tag=40 since=24
    case subjectSet(String)  // wire: tag=41 since=24
    case verificationSet(LinkVerification)  // wire: tag=42 since=25
    case unlinked(dropping: [String])  // wire: tag=43 since=25 dropping.limit=NewConversation.attributeLimit
}
