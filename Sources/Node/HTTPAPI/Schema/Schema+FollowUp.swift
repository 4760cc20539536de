internal import JSONDocuments
import Routing

/// Snoozing and reopening.
extension Schema {
    static let followUp = Schema.object(
        "FollowUp",
        [
            .optional("agent", anyText, "The agent to whom the conversation returns first."),
            .required("since", .time, "When it was snoozed or reopened."),
            .optional("until", .time, "The latest end of the snooze."),
            .optional("cause", choice(of: FollowUp.Cause.self), "Why it returned. Absent while it is snoozed."),
            .optional("returnedAt", .time),
            .optional("failedMessage", count, "The number of the reply that failed."),
        ])

    static let snooze = Schema.object(
        "SnoozeInput",
        [.required("until", .time, "Within the next 90 days. A message of the customer ends the snooze earlier.")])

    static let reopening = Schema.object(
        "ReopenInput", [.optional("queue", .identifier, "Default: the conversation's last queue.")])

    static let failedReply = Schema.object(
        "FailedReplyInput",
        [
            .optional("agent", .identifier, "The reply's author. Default: the last agent."),
            .optional("queue", .identifier, "For an ended conversation. Default: its last queue."),
        ])
}
