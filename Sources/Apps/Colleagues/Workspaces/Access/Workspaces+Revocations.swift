import AppCore
import Database

extension Workspaces: RevocationSource {
    package static let revocables = [Revocable.share]
}

extension Revocable {
    /// A row of `workspace_grants` that was changed or removed. The state is its role.
    static let share = Revocable(
        "share", state: "SELECT to_jsonb(role) FROM workspace_grants WHERE \(sql: isNotedShare)"
    ) { lost, _, transaction in
        let removed = try await transaction.mend(
            "Removals of shared workspaces and documents",
            with: """
                DELETE FROM workspace_grants USING (\(sql: lost)) AS noted WHERE \(sql: isNotedShare) AND state IS NULL
                """)
        let changed = try await transaction.mend(
            "Changes of roles in workspaces and documents",
            with: """
                UPDATE workspace_grants SET role = state #>> '{}' FROM (\(sql: lost)) AS noted
                WHERE \(sql: isNotedShare) AND role <> state #>> '{}'
                """)
        return removed + changed
    }

    /// An expression for the key of a row.
    static let shareKey: SQL = "concat_ws(' ', workspace, coalesce(document, ''), kind, subject)"
    private static let isNotedShare: SQL = "workspace = split_part(noted.key, ' ', 1) AND \(sql: shareKey) = noted.key"
}
