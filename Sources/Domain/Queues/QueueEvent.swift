public import Primitives

/// An event in a queue's log. The state changes only by applying these.
public enum QueueEvent: WireValue, Equatable {  // wire: since=23
    indirect case configured(QueueSettings)  // wire: tag=1
    /// The ticket enters `waiting`.
    indirect case enqueued(Enqueue, waitingSince: Instant, sequence: UInt64)  // wire: tag=2
    /// `waiting → held(agent, k)`.
    // wire: tag=3
    case held(
        Ticket, AgentID, attempt: UInt32, nonce: UInt64, answerBy: Instant, receipt: Shared<Receipt>,
        approach: Approach = .offered)
    /// Records the first wait estimate of a ticket that must wait. It assumes `shares` thousandths of an agent.
    case told(Ticket, shares: UInt32)  // wire: tag=17 shares.as=varint
    /// `held → alerting(agent, k)`.
    case alerting(Ticket, until: Instant)  // wire: tag=4
    /// `held | alerting → waiting`; the rank does not change.
    case returned(Ticket, FinishedAttempt.Outcome, excludedUntil: Instant?)  // wire: tag=5
    /// A ticket's timer fired: an exclusion ended, a ring opened, a skill was dropped, or a callback became due.
    case timePassed(Ticket)  // wire: tag=6
    /// `held | alerting → connected(agent, k)`.
    case connected(Ticket)  // wire: tag=7
    /// A waiting ticket enters a stage.
    case staged(Ticket, StageProgress)  // wire: tag=9
    /// The ticket's routing request changed, or the ticket became a callback.
    indirect case changed(Ticket, RoutingRequest, callsBack: Bool = false)  // wire: tag=10
    /// `connected → scheduled`: the customer was not reached, and the ticket returns to the waiting list later.
    case postponed(Ticket, until: Instant)  // wire: tag=14
    case numberClaimed(String, ConversationID)  // wire: tag=15
    /// `→ closed`: the ticket never returns.
    case closed(Ticket, Closing)  // wire: tag=8
    /// An overflow rule applies, and the ticket is leaving the queue.
    case flowedOut(Ticket)  // wire: tag=11
    /// A rule of `conditionalGroups` became current and was evaluated.
    case ruleAsked(Ticket, holds: Bool)  // wire: tag=12
    /// An agent finished an interaction.
    case handled(HandledWork)  // wire: tag=13
    /// Finished work received a wrap-up code, or a different one.
    case coded(HandledWork, insteadOf: String?)  // wire: tag=16
    /// Starts reranking the tickets by these rules, which take effect when it completes. Replaces any pending rules.
    case rankWanted(RankRules)  // wire: tag=18
    /// One slice of a reranking: ranks this many tickets by the pending rules, or frees that many of a discarded order.
    case reranked(UInt32)  // wire: tag=19 0.as=varint
    /// Like `told`, for an estimate that does not follow from the ticket's position alone.
    case estimated(Ticket, ExpectedWait)  // wire: tag=20 since=24
    /// Adds to the statistics of the ticket's medium and skills.
    indirect case counted(Ticket, ContactCounts)  // wire: tag=21 since=24
    /// A waiting interaction no longer requires these skills.
    case skillsRemoved([String], MediaType)  // wire: tag=22 since=24 0.limit=RoutingRequest.skillLimit
    /// A closed service line of this queue refused a contact.
    case turnedAway(MediaType, line: String)  // wire: tag=23 since=24

    /// A service line has opened or closed, or its hours have changed.
    case lineChanged(LineStatus)  // wire: tag=24 since=24
    /// Replaces the score table of predictive routing.
    indirect case scoresPublished(ScoreTable)  // wire: tag=25 since=25
    case scoresRemoved  // wire: tag=26 since=25
    /// From now on, only a reply answers the ticket. Takes back its answer if an agent has accepted it.
    case replyAwaited(Ticket)  // wire: tag=27 since=26
    /// Ends the wait of a conversation's ``AwaitedReply``.
    case replySettled(ConversationID, isReplied: Bool)  // wire: tag=28 since=26
    indirect case replyCorrected(AwaitedReply, from: WaitEnd?, to: WaitEnd?)  // wire: tag=29 since=26

    /// The reason for closing a ticket, as far as the statistics distinguish it.
    public enum Closing: UInt8, Sendable, WireValue {  // wire: since=23
        case over = 0
        case abandoned = 1
        case transferred = 2
    }
}
