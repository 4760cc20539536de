import AppCore
import Database
import JSONDocuments

/// The table of users. Every change is audited, and ends the sessions that it invalidates.
struct Users: Sendable {
    let services: Services
    let roles: ConfigurationStore<Role>

    func find(id: String, in database: (any SQLExecutor)? = nil) async throws -> StoredUser? {
        try await (database ?? services.database)
            .query("SELECT to_json(users) AS json, password_hash FROM users WHERE id = \(id)").first.map(
                StoredUser.init)
    }

    func find(username: String) async throws -> StoredUser? {
        try await services.database
            .query(
                "SELECT to_json(users) AS json, password_hash FROM users WHERE lower(username) = lower(\(username.cleaned))"
            )
            .first.map(StoredUser.init)
    }

    func list(matching text: String, after cursor: String, limit: Int) async throws -> [User] {
        try await services.database.query(
            """
            SELECT to_json(users) AS json, password_hash FROM users
            WHERE id > \(cursor) AND concat_ws(' ', id, username, name) ILIKE \(SQL.containing(text.cleaned))
            ORDER BY id LIMIT \(limit)
            """
        ).map { try StoredUser($0).user }
    }

    /// Whether an administrator can sign in.
    func hasAdministrator(in database: (any SQLExecutor)? = nil) async throws -> Bool {
        try await !(database ?? services.database)
            .query(
                "SELECT FROM users WHERE 'admin' = ANY(roles) AND NOT disabled AND password_hash IS NOT NULL LIMIT 1"
            ).isEmpty
    }

    /// Creates, replaces or (for nil) deletes a user.
    /// - Parameter check: may refuse the change; it gets the current user, and whether there is an administrator.
    @discardableResult
    func change(
        _ id: String, to input: UserInput?, by author: Principal, check: (StoredUser?, Bool) throws -> Void
    ) async throws -> (old: StoredUser?, new: StoredUser?) {
        try await requireKnown(input?.roles ?? [])
        var hash: String?
        if let password = input?.password { hash = try await Passwords.hash(password) }
        defer { services.hub.publish(Signal("changed", on: Sessions.topic)) }
        do {
            return try await services.database.transaction { transaction in
                try await transaction.lock("users")
                let old = try await find(id: id, in: transaction)
                let hadAdministrator = try await hasAdministrator(in: transaction)
                try check(old, hadAdministrator)
                try await write(id, input, hash, in: transaction)
                if hadAdministrator, try await !hasAdministrator(in: transaction) {
                    throw Problem.conflict("This is the last administrator. Make another user an administrator first.")
                }
                let after = try await find(id: id, in: transaction)?.user.json()
                let version = try await AuditLog.record(
                    kind: "users", id: id, before: old?.user.json(),
                    after: after?.setting("passwordChanged", to: hash == nil ? nil : true), by: author,
                    at: services.now,
                    in: transaction)
                try await transaction.query("UPDATE users SET version = \(version) WHERE id = \(id)")
                return (old, try await find(id: id, in: transaction))
            }
        } catch let error as DatabaseError where error.isUniqueViolation {
            throw Problem.invalid("/username", "belongs to another user")
        }
    }

    private func write(_ id: String, _ input: UserInput?, _ hash: String?, in transaction: Transaction) async throws {
        guard let input else {
            try await transaction.query("DELETE FROM users WHERE id = \(id)")
            return
        }
        try await transaction.query(
            """
            INSERT INTO users VALUES (\(id), 0, \(input.username.cleaned), \(input.name.cleaned), \(input.roles),
                \(input.divisions), \(input.disabled), \(hash))
            ON CONFLICT (id) DO UPDATE SET username = excluded.username, name = excluded.name, roles = excluded.roles,
                divisions = excluded.divisions, disabled = excluded.disabled,
                password_hash = coalesce(excluded.password_hash, users.password_hash)
            """)
        if input.disabled || hash != nil { try await transaction.query("DELETE FROM sessions WHERE user_id = \(id)") }
    }

    private func requireKnown(_ ids: [String]) async throws {
        for (index, id) in ids.enumerated() where try await roles.role(id, services.permissions) == nil {
            throw Problem.invalid("/roles/\(index)", "is neither a built-in nor a custom role")
        }
    }
}
