import AppCore
import Database

extension UserSearch {
    private struct Candidate: Decodable {
        let id: String
        let name: String
        let username: String
    }

    /// Returns the enabled users who match and may have the division, with their namesakes, by name.
    func users(in division: String?, _ database: some SQLExecutor) async throws -> [User] {
        let (mayMatch, matches) = conditions
        let found: [Candidate] = try await database.query(
            """
            WITH staff AS (\(sql: Self.staff(of: division)))
            SELECT * FROM staff WHERE lower(name) IN (
                SELECT lower(name) FROM staff WHERE \(sql: mayMatch) OR (name || username) !~ '^[ -~]*$')
            """
        ).decode()
        let names = Set(
            found.filter { matches($0.name.searchKey) || matches($0.username.searchKey) }.map(\.name.searchKey))
        let first = Set(names.sorted().prefix(Self.nameLimit))
        let ids = found.filter { first.contains($0.name.searchKey) }.map(\.id)
        let rows = try await database.query(
            """
            SELECT to_json(users) AS json, password_hash FROM user_details users WHERE id = ANY(\(ids))
            ORDER BY lower(name), id
            """)
        return try rows.map { try StoredUser($0).user }
    }

    /// PostgreSQL cannot compute a `searchKey`, so its condition decides only for names in ASCII.
    private var conditions: (ofRow: SQL, ofKey: (String) -> Bool) {
        switch self {
        case .containing(let text):
            let key = text.searchKey
            return (
                "name ILIKE \(SQL.containing(key)) OR username ILIKE \(SQL.containing(key))",
                { key.isEmpty || $0.utf8.contains(key.utf8) }
            )
        case .mentioned(let text):
            let key = text.searchKey
            let rests = key.utf8.split(separator: UInt8(ascii: "@")).map { key.utf8[$0.startIndex...] }
            return (
                "strpos(\(key), '@' || lower(name)) > 0 OR strpos(\(key), '@' || lower(username)) > 0",
                { name in rests.contains { $0.starts(with: name.utf8) } }
            )
        }
    }

    private static func staff(of division: String?) -> SQL {
        // The role admin has all divisions, also as part of a custom role.
        let seesDivision: SQL = """
            (divisions && ARRAY[\(division)::text, '*'] OR roles && ARRAY(
                SELECT id::text FROM configuration
                WHERE kind = \(Role.info.path) AND (document->'clusterRoles')::jsonb ? 'admin' UNION SELECT 'admin'))
            """
        return """
            SELECT id, name, username FROM users WHERE NOT disabled AND (\(division == nil) OR \(sql: seesDivision)
                OR id IN (SELECT user_id FROM user_grants WHERE \(sql: seesDivision)))
            """
    }
}
