public import Primitives

/// The logged changes of a conversation. Its state changes in no other way.
public enum ConversationEvent: WireValue, Equatable {  // wire: since=23
    indirect case created(NewConversation)  // wire: tag=1
    /// Ticket n was issued for this queue.
    case ticketIssued(UInt32, QueueID)  // wire: tag=2
    case connected(Ticket, Connection, attempts: [FinishedAttempt])  // wire: tag=3 attempts.limit=1_000
    /// A withdrawal has started. A move or transfer includes its destination.
    case withdrawalAsked(WithdrawKind, Destination?)  // wire: tag=4
    case withdrawalFailed  // wire: tag=5
    /// The end was requested. It takes effect when the queue confirms the pending withdrawal.
    case endWished(EndReason)  // wire: tag=6
    case withdrawn(Ticket, triedDirect: Bool, attempts: [FinishedAttempt])  // wire: tag=7 attempts.limit=1_000
    case ended(EndReason)  // wire: tag=8
    /// The routing request was replaced.
    indirect case rerouted(RoutingRequest)  // wire: tag=10
    case attributesSet([Attribute])  // wire: tag=11 0.limit=NewConversation.attributeLimit
    /// The connected contact was held, parked or resumed.
    case handled(Handling)  // wire: tag=12
    case wrapUpSet(SegmentID, code: String?, notes: String, byDefault: Bool)  // wire: tag=9
    /// Another agent was invited to take part, with a separate ticket.
    case invited(Participant)  // wire: tag=13
    /// The participant with this ticket must leave.
    case dismissed(UInt32)  // wire: tag=14
    /// The owner has left, and a participant has become the owner.
    case handedOver  // wire: tag=15
    /// The owner could not be connected to the customer, who waits again.
    case connectionFailed  // wire: tag=16
    /// The contact became a callback, or the callback's number or time changed.
    case callbackAgreed(Callback)  // wire: tag=17
    /// A callback was dialled. `retryAt` is the time of the next attempt.
    case dialled(DialOutcome, retryAt: Instant)  // wire: tag=18
    /// The consulted agent has joined the customer and the owner in a conference.
    case merged(UInt32)  // wire: tag=19
    /// A supervisor started listening. The number identifies the segment; no queue has a ticket for it.
    case listened(UInt32, SegmentRole, AgentID)  // wire: tag=20
    case stoppedListening(SegmentID)  // wire: tag=21
    /// The agent requested after-contact work, so this segment needs a wrap-up code.
    case wrapUpRequested(SegmentID)  // wire: tag=22
    case identified(CustomerID)  // wire: tag=23
    /// The link to the customer and all personal data were erased.
    case erased  // wire: tag=24
    /// The customer wrote again or the centre reopened it, which starts a new interaction from this request.
    indirect case reopened(NewConversation)  // wire: tag=25
    /// The customer wrote while the conversation was ending. It reopens once it has ended.
    indirect case followed(NewConversation)  // wire: tag=26
    /// The state was restored from a backup.
    case restored([UInt8])  // wire: tag=27
    /// The owner started this interaction in a second medium.
    case added(ConversationID)  // wire: tag=28
    case reasonGiven(Attribute)  // wire: tag=29
    /// The call is being transferred to this external number. It ends when the queue has withdrawn the ticket.
    case transferredOut(String)  // wire: tag=30
    /// The transcript was created, with the key that seals its messages.
    case transcriptBegun(key: [UInt8])  // wire: tag=31
    /// The next message was archived, under this time.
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
    /// A work item or a snoozed conversation has no ticket until it issues the next one, in this queue.
    case shelved(QueueID)  // wire: tag=40 since=24
    case subjectSet(String)  // wire: tag=41 since=24
    case verificationSet(LinkVerification)  // wire: tag=42 since=25
    case basisSet(IdentityBasis)  // wire: tag=53 since=26
    case unlinked(dropping: [String])  // wire: tag=43 since=25 dropping.limit=NewConversation.attributeLimit
    case protectionSet(Bool)  // wire: tag=44 since=25
    case retentionSet(Bool)  // wire: tag=52 since=26
    case heldForSet([CustomerID])  // wire: tag=55 since=26 0.limit=NewConversation.heldForLimit
    /// Follows `erased`, and stores its time.
    case erasureDated  // wire: tag=45 since=25
    /// A snooze began, changed or ended.
    case followUpSet(FollowUp)  // wire: tag=46 since=25
    indirect case redacted(RedactionEvent)  // wire: tag=47 since=25
    /// This work item was created from the conversation.
    case taskAdded(ConversationID)  // wire: tag=48 since=25
    case labelSet(String)  // wire: tag=49 since=25
    case agentsExcluded([AgentID])  // wire: tag=50 since=25 0.limit=NewConversation.allExcludedLimit
    /// This queue counts the conversation as answered at the next reply. Nil once no queue waits for one.
    case replyAwaited(by: QueueID?)  // wire: tag=51 since=26
    case firstRepliesSet([FirstReply])  // wire: tag=54 since=26 0.limit=FirstReply.limit
}
