public import Primitives

/// A conversation's latest snooze, or its reopening from inside the centre (routing-semantics 5).
///
/// It stays after the conversation has returned, until the next snooze or the customer's next interaction.
public struct FollowUp: Sendable, Equatable, WireValue {  // wire: since=25
    /// Why the conversation returned.
    public enum Cause: String, Sendable, CaseIterable, WireValue {  // wire: since=25 label="follow-up cause"
        /// The time of the snooze has come.
        case due  // wire: tag=0
        /// The customer wrote during the snooze.
        case reply  // wire: tag=1
        /// A user ended the snooze early.
        case woken  // wire: tag=2
        /// A user reopened it after its end.
        case reopened  // wire: tag=3
        /// A reply did not reach the customer.
        case replyFailed  // wire: tag=4
    }

    public static let longestSnooze = TimeSpan.seconds(90 * 86_400)

    /// The agent to whom it returns first. Nil if it had none.
    public package(set) var agent: AgentID?
    /// When it was snoozed or reopened.
    public let since: Instant
    /// The latest end of the snooze. Nil if it was reopened instead.
    public package(set) var until: Instant?
    /// Nil until it returns.
    public package(set) var cause: FollowUp.Cause?
    public package(set) var returned: Instant?
    /// The number of the reply that failed.
    public package(set) var failedMessage: UInt64?

    package init(for agent: AgentID?, since: Instant, until: Instant?) {
        self.agent = agent
        self.since = since
        self.until = until
    }
}

/// A request to snooze a conversation or to bring it back.
public enum FollowUpAction: Sendable, Equatable, WireValue {  // wire: since=25
    /// Snoozes it, or changes the time of its snooze.
    case snooze(until: Instant)  // wire: tag=0
    case wake  // wire: tag=1
    /// Starts another interaction of an ended conversation. A nil queue means its last one.
    case reopen(QueueID?)  // wire: tag=2
    /// Wakes or reopens it for the author of the failed reply with this number. An open conversation does not change.
    case returnFailedReply(UInt64, author: AgentID?, QueueID?)  // wire: tag=3 0.as=varint
    /// Ends it if it is snoozed, and otherwise changes nothing.
    case dismiss  // wire: tag=4
}

/// Why a ``FollowUpAction``, or another command on a follow-up, changed nothing.
public enum FollowUpRefusal: Sendable, Equatable, WireValue {  // wire: since=25
    case notWritten  // wire: tag=0
    case notSnoozed  // wire: tag=1
    case notEnded  // wire: tag=2
    case erased  // wire: tag=3
    /// The agent neither snoozed the conversation nor handled it.
    case notYours  // wire: tag=4
    case notFailed  // wire: tag=5
    /// A follow-up never becomes a callback.
    case noCallback  // wire: tag=6
}

extension NewConversation {
    /// The snooze that has not ended. Its ticket may still be in withdrawal.
    public var snooze: FollowUp? { followUp?.cause == nil ? followUp : nil }
}
