import AppCore
import Database

extension TeamChat: RevocationSource {
    package static let revocables = [Revocable.membership]
}

extension Revocable {
    /// The key is a chat and a user. The state is true if the user has been added again.
    static let membership = Revocable(
        "team-member", state: "SELECT 'true'::jsonb FROM team_members WHERE \(sql: isNoted)"
    ) { lost, _, transaction in
        try await transaction.mend(
            "Removals from team chats",
            with: "DELETE FROM team_members USING (\(sql: lost)) AS noted WHERE \(sql: isNoted) AND state IS NULL")
    }

    private static let isNoted: SQL = "chat = split_part(noted.key, ' ', 1) AND user_id = split_part(noted.key, ' ', 2)"
}
