public import Foundation

extension Conversation {
    /// A conversation's latest snooze, or its reopening by the centre.
    public struct FollowUp: Decodable, Sendable, Equatable {
        /// The agent to whom the conversation returns first.
        public let agent: String?
        /// When it was snoozed or reopened.
        public let since: Date
        /// The latest end of the snooze.
        public let until: Date?
        /// `due`, `reply`, `woken`, `reopened` or `replyFailed`. Nil while it is snoozed.
        public let cause: String?
        public let returnedAt: Date?
        /// The number of the reply that failed.
        public let failedMessage: Int?
    }
}
