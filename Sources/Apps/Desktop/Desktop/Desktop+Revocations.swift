import AppCore
import Database

extension Desktop: RevocationSource {
    package static let revocables = [Revocable.conversationShare]
}

extension Revocable {
    /// The key is a conversation and a user. The share ends even if it was renewed later, as that is lost too.
    static let conversationShare = Revocable("conversation-share") { lost, _, transaction in
        try await transaction.mend(
            "Withdrawals of shared conversations",
            with: "DELETE FROM conversation_shares USING (\(sql: lost)) AS noted WHERE \(sql: isNoted)")
    }

    private static let isNoted: SQL =
        "conversation = split_part(noted.key, ' ', 1) AND user_id = split_part(noted.key, ' ', 2)"
}
