import AppCore
import Database

/// Gives the users of a database that went back in time their newest rights, password and addresses.
///
/// A deleted user is disabled and loses all of these, so that a restore still brings back what the user owned.
struct RestoredUsers {
    static let state: SQL = """
        SELECT to_jsonb(details) - 'id' - 'version' - 'name' - 'issuers' || jsonb_build_object(
            'identities', ARRAY(SELECT issuer || ' ' || subject FROM user_identities WHERE user_id = details.id),
            'groups', ARRAY(SELECT group_id FROM scim_members JOIN scim_resources member ON member.id = member_id
                WHERE member.user_id = details.id))
        FROM user_details AS details WHERE id = noted.key
        """

    private let users: Users
    private let transaction: Transaction

    init(_ services: Services, in transaction: Transaction) {
        users = Users(services: services, roles: ConfigurationStore(services))
        self.transaction = transaction
    }

    func reapply(_ lost: SQL) async throws -> [RepairFinding] {
        let rows = try await transaction.query("SELECT key, state FROM (\(sql: lost)) AS lost JOIN users ON id = key")
        guard !rows.isEmpty else { return [] }
        try await transaction.lock("users")
        let hadAdministrator = try await users.hasAdministrator(in: transaction)
        var findings: [RepairFinding] = []
        for row in rows {
            if let finding = try await reapply(row.optional("state"), to: row.get("key")) { findings.append(finding) }
        }
        guard hadAdministrator, try await !users.hasAdministrator(in: transaction) else { return findings }
        let advice = "No administrator is left. Restart tandem-apps, which then logs a link that creates one."
        return findings + [RepairFinding(.needsAttention, advice)]
    }

    private func reapply(_ json: String?, to id: String) async throws -> RepairFinding? {
        guard let old = try await users.find(id: id, in: transaction) else { return nil }
        let state: SQL = "(\(json ?? "{}")::text::jsonb)"
        try await writeRow(state, of: id)
        try await writeGrants(state, of: id)
        guard let new = try await users.find(id: id, in: transaction) else { return nil }
        let passwordChanged = new.passwordHash != old.passwordHash
        guard try passwordChanged || new.user.json() != old.user.json() else { return nil }
        if passwordChanged || new.user.disabled {
            try await Sessions.delete(where: "user_id = \(id)", users.services, in: transaction)
        }
        try await users.record(id, from: old.user, passwordChanged: passwordChanged, by: .recovery, in: transaction)
        guard new.user.disabled, !old.user.disabled else {
            return RepairFinding(.mended, "The user \(id) has their newest rights and password.")
        }
        let change = json == nil ? "deleted" : "disabled"
        return RepairFinding(.needsAttention, "The user \(id) had been \(change), and is now disabled.")
    }

    /// A username stays if the newer one belongs to another of the restored users.
    private func writeRow(_ state: SQL, of id: String) async throws {
        try await transaction.query(
            """
            UPDATE users SET roles = coalesce(newest.roles, '{}'), divisions = coalesce(newest.divisions, '{}'),
                disabled = coalesce(newest.disabled, true), password_hash = newest.password_hash, email = newest.email,
                username = CASE WHEN EXISTS (SELECT FROM users other
                        WHERE lower(other.username) = lower(newest.username) AND other.id <> users.id)
                    THEN users.username ELSE coalesce(newest.username, users.username) END
            FROM jsonb_populate_record(NULL::users, \(sql: state)) AS newest WHERE users.id = \(id)
            """)
    }

    private func writeGrants(_ state: SQL, of id: String) async throws {
        func list(_ field: String) -> SQL { "ARRAY(SELECT jsonb_array_elements_text(\(sql: state) -> \(field)::text))" }
        try await transaction.query("DELETE FROM user_grants WHERE user_id = \(id)")
        try await transaction.query(
            """
            INSERT INTO user_grants
            SELECT * FROM jsonb_populate_recordset(NULL::user_grants, \(sql: state) -> 'grants')
            """)
        try await transaction.query(
            """
            DELETE FROM user_identities
            WHERE user_id = \(id) AND issuer || ' ' || subject <> ALL(\(sql: list("identities")))
            """)
        // The next change of a group would otherwise grant its roles again.
        try await transaction.query(
            """
            DELETE FROM scim_members USING scim_resources member
            WHERE member.id = member_id AND member.user_id = \(id) AND group_id <> ALL(\(sql: list("groups")))
            """)
    }
}
