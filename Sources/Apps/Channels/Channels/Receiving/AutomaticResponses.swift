import AppCore
import Database
import Foundation

/// Keeps a person who opens several conversations from getting the same automatic response for each.
struct AutomaticResponses {
    static let columns = "ALTER TABLE channel_conversations ADD response_digest text, ADD responded_at timestamptz;"
    static let usualPauseHours = 12

    let thread: ChannelThread
    let context: ChannelContext

    /// Records a conversation's response, unless the account has recently sent that text to the same address.
    /// - Returns: whether to send it. A repetition for the same conversation has the same result.
    func admit(_ text: String, in conversation: String) async throws -> Bool {
        let hours = context.account.routing.repeatResponseHours ?? Self.usualPauseHours
        guard hours > 0, !thread.address.isEmpty else { return true }
        let now = context.services.now
        let since = now - TimeInterval(hours * 3_600)
        return try await context.services.database.transaction { transaction in
            try await transaction.lock("automatic-responses/\(thread.account)/\(thread.address.digest)")
            let earlier = try await transaction.query(
                """
                SELECT FROM channel_threads JOIN channel_conversations link ON link.thread = channel_threads.id
                WHERE account = \(thread.account) AND address = \(thread.address)
                    AND link.conversation <> \(conversation)
                    AND response_digest = \(text.digest) AND responded_at > \(since)
                LIMIT 1
                """)
            guard earlier.isEmpty else { return false }
            try await transaction.query(
                """
                UPDATE channel_conversations SET response_digest = \(text.digest), responded_at = \(now)
                WHERE conversation = \(conversation)
                """)
            return true
        }
    }
}
