import AppCore
import Database

extension UserSearch {
    /// Returns the enabled users who match and may have the division, with their namesakes, by name.
    func users(in division: String?, _ database: some SQLExecutor) async throws -> [User] {
        let matches: SQL =
            switch self {
            case .containing(let text): "name ILIKE \(SQL.containing(text)) OR username ILIKE \(SQL.containing(text))"
            case .mentioned(let text):
                "strpos(lower(\(text)), '@' || lower(name)) > 0 OR strpos(lower(\(text)), '@' || lower(username)) > 0"
            }
        // The role admin has all divisions, also as part of a custom role.
        let seesDivision: SQL = """
            (divisions && ARRAY[\(division)::text, '*'] OR roles && ARRAY(
                SELECT id::text FROM configuration
                WHERE kind = \(Role.info.path) AND (document->'clusterRoles')::jsonb ? 'admin' UNION SELECT 'admin'))
            """
        let rows = try await database.query(
            """
            WITH staff AS (
                SELECT id, name, username FROM users WHERE NOT disabled AND (\(division == nil) OR \(sql: seesDivision)
                    OR id IN (SELECT user_id FROM user_grants WHERE \(sql: seesDivision))))
            SELECT to_json(users) AS json, password_hash FROM user_details users WHERE id IN (
                SELECT id FROM staff WHERE lower(name) IN (
                    SELECT lower(name) FROM staff WHERE \(sql: matches) ORDER BY 1 LIMIT \(Self.nameLimit)))
            ORDER BY lower(name), id
            """)
        return try rows.map { try StoredUser($0).user }
    }
}
