import AppCore
import Database
import JSONDocuments
import Synchronization

/// The table of users. Every change is audited, and ends the sessions that it invalidates.
struct Users: Sendable {
    private final class Changed: Sendable {
        let ids = Mutex<Set<String>>([])
    }

    /// One signal for all users replaces more than this.
    private static let signalLimit = 1_000
    @TaskLocal private static var changed: Changed?

    let services: Services
    let roles: ConfigurationStore<Role>

    func find(id: String, in database: (any SQLExecutor)? = nil) async throws -> StoredUser? {
        try await (database ?? services.database)
            .query("SELECT to_json(users) AS json, password_hash FROM user_details users WHERE id = \(id)").first.map(
                StoredUser.init)
    }

    func find(username: String, in database: (any SQLExecutor)? = nil) async throws -> StoredUser? {
        try await (database ?? services.database)
            .query(
                """
                SELECT to_json(users) AS json, password_hash FROM user_details users
                WHERE lower(username) = lower(\(username.cleaned))
                """
            )
            .first.map(StoredUser.init)
    }

    func list(matching text: String, after cursor: String, limit: Int) async throws -> [User] {
        let words = text.cleaned.split { $0.isWhitespace || $0 == "," }.map { SQL.containing(String($0)) }
        return try await services.database.query(
            """
            SELECT to_json(users) AS json, password_hash FROM user_details users
            WHERE id > \(cursor) AND concat_ws(' ', id, username, name, email) ILIKE ALL(\(words)::text[])
            ORDER BY id LIMIT \(limit)
            """
        ).map { try StoredUser($0).user }
    }

    /// Creates, replaces or (for nil) deletes a user.
    /// - Parameter check: may refuse the change; it gets the current user, and whether there is an administrator.
    @discardableResult
    func change(
        _ id: String, to input: UserInput?, by author: Principal, check: (StoredUser?, Bool) throws -> Void
    ) async throws -> (old: StoredUser?, new: StoredUser?) {
        var hash: String?
        if let password = input?.password { hash = try await Passwords.hash(password) }
        do {
            return try await exclusively { transaction in
                let old = try await find(id: id, in: transaction)
                try check(old, await hasAdministrator(in: transaction))
                try await roles.requireKnown(input?.roles ?? [], besides: old?.user.roles, in: transaction)
                try await write(id, input, hash, in: transaction)
                let saved = try await record(
                    id, from: old?.user, passwordChanged: hash != nil, by: author, in: transaction)
                return (old, saved)
            }
        } catch let error as DatabaseError where error.isUniqueViolation {
            throw Problem.invalid("/username", "belongs to another user")
        }
    }

    /// Runs a transaction that excludes other changes of users, and then signals the changes that it has recorded.
    /// - Throws: a 409 ``Problem`` if it would remove the last administrator.
    func exclusively<Value>(_ body: (Transaction) async throws -> Value) async throws -> Value {
        let changed = Changed()
        // A commit that fails may still have taken effect.
        defer { announceChange(of: changed.ids.withLock { $0 }) }
        return try await services.database.transaction { transaction in
            try await transaction.lock("users")
            return try await Self.$changed.withValue(changed) {
                try await keepingAdministrator(in: transaction) { try await body(transaction) }
            }
        }
    }

    func announceChange(of ids: Set<String>) {
        let subjects: [[String: String]] = ids.count > Self.signalLimit ? [[:]] : ids.map { ["id": $0] }
        for details in subjects { services.hub.publish(Signal("changed", on: Sessions.topic, details)) }
        services.hub.publish(Signal("changed", on: StaffMember.topic))
    }

    /// Completes a change of a user: audits it, gives the user a new version, and schedules the update of its agent.
    @discardableResult
    func record(
        _ id: String, from old: User?, passwordChanged: Bool = false, by author: Principal, in transaction: Transaction
    ) async throws -> StoredUser? {
        Self.changed?.ids.withLock { _ = $0.insert(id) }
        let new = try await find(id: id, in: transaction)?.user
        if let warning = new?.rightsWarning {
            services.failures.report("some rights of a user have no effect", Problem.conflict("\(id): \(warning)"))
        }
        let version = try await AuditLog.record(
            kind: "users", id: id, before: old?.json(),
            after: new?.json().setting("passwordChanged", to: passwordChanged ? true : nil), by: author,
            at: services.now, in: transaction)
        try await transaction.query("UPDATE users SET version = \(version) WHERE id = \(id)")
        if old != nil { try await Revocable.user.note([id], services.hub, in: transaction) }
        try await UserAgents(users: self).schedule(id, from: old, to: new, in: transaction)
        return try await find(id: id, in: transaction)
    }

    func write(_ id: String, _ input: UserInput?, _ hash: String?, in transaction: Transaction) async throws {
        if input?.disabled != false, let old = try await find(id: id, in: transaction)?.user,
            input == nil || !old.disabled
        {
            try await willLeave(old, in: transaction)
        }
        guard let input else {
            try await transaction.query("DELETE FROM users WHERE id = \(id)")
            try await services.didDeleteUser(id, in: transaction)
            return
        }
        let links = PasswordLinks(services, in: transaction)
        try await links.revoke(of: id, unlessUsername: input.username.cleaned, email: input.storedEmail)
        try await transaction.query(
            """
            INSERT INTO users VALUES (\(id), 0, \(input.username.cleaned), \(input.name.cleaned), \(input.roles),
                \(input.divisions), \(input.disabled), \(hash), nullif(\(input.storedEmail), ''))
            ON CONFLICT (id) DO UPDATE SET username = excluded.username, name = excluded.name, roles = excluded.roles,
                divisions = excluded.divisions, disabled = excluded.disabled,
                email = nullif(coalesce(\(input.storedEmail), users.email), ''),
                password_hash = coalesce(excluded.password_hash, users.password_hash)
            """)
        guard input.disabled || hash != nil else { return }
        try await Sessions.delete(where: "user_id = \(id)", services, in: transaction)
        try await links.revoke(of: id)
    }
}
