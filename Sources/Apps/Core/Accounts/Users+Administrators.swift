import AppCore
import Database

/// Keeps at least one administrator who can sign in. Its checks need the lock `users`.
extension Users {
    static let lastAdministrator = Problem.conflict(
        "This would leave no administrator who can sign in. Make another user an administrator first.")

    /// Whether an administrator can sign in.
    func hasAdministrator(besides user: String? = nil, in database: (any SQLExecutor)? = nil) async throws -> Bool {
        let database = database ?? services.database
        return try await hasAdministrator(besides: user, formerRole: nil, formerIssuer: nil, in: database)
    }

    /// Refuses the changes of `body` if they remove the last administrator.
    /// - Parameters:
    ///   - formerRole: a custom role that made administrators until this transaction changed it.
    ///   - formerIssuer: that of an identity provider which was enabled until this transaction changed it.
    func keepingAdministrator<Value>(
        formerRole: String? = nil, formerIssuer: String? = nil, in transaction: Transaction,
        _ body: () async throws -> Value
    ) async throws -> Value {
        let hadAdministrator = try await hasAdministrator(
            besides: nil, formerRole: formerRole, formerIssuer: formerIssuer, in: transaction)
        let value = try await body()
        if hadAdministrator, try await !hasAdministrator(in: transaction) { throw Self.lastAdministrator }
        return value
    }

    /// Withdraws the roles that a provider no longer gives to anyone.
    func limitGrants(from source: String, to roles: [String], in transaction: Transaction) async throws {
        try await Revocable.user.note(
            after: """
                UPDATE user_grants SET roles = ARRAY(SELECT unnest(roles) INTERSECT SELECT unnest(\(roles)::text[]))
                WHERE source = \(source) AND NOT roles <@ \(roles)::text[] RETURNING user_id AS key
                """, services.hub, in: transaction)
    }

    /// Deletes a provider's grants until each user's next sign-in. Those of the last administrators stay, because a
    /// start without an administrator prints a setup link.
    func deleteGrants(from source: String, in transaction: Transaction) async throws {
        let kept = try await administratorRoles(in: transaction)
        let isNeeded = try await !hasAdministrator(
            besides: nil, formerRole: nil, formerIssuer: nil, ignoring: source, in: transaction)
        try await Revocable.user.note(
            after: """
                DELETE FROM user_grants WHERE source = \(source) AND NOT (\(isNeeded) AND roles && \(kept)::text[])
                RETURNING user_id AS key
                """, services.hub, in: transaction)
    }

    /// Puts back the administrator's roles of a provider's former grant, if no other administrator is left.
    func keepAdministrator(_ old: User?, grantedBy source: String, in transaction: Transaction) async throws {
        guard let old, let former = old.grants.first(where: { $0.source == source }) else { return }
        let kept = try await administratorRoles(in: transaction).filter(former.roles.contains)
        guard !kept.isEmpty, try await !hasAdministrator(in: transaction) else { return }
        try await transaction.query(
            "UPDATE user_grants SET roles = roles || \(kept)::text[] WHERE user_id = \(old.id) AND source = \(source)")
        services.failures.report(
            "the last administrator keeps a role that the identity provider has withdrawn", Self.lastAdministrator,
            ["user": "\(old.id)"])
    }

    private func administratorRoles(in database: some SQLExecutor) async throws -> [String] {
        try await [ClusterRole.admin.rawValue]
            + roles.readableDocuments(in: database).filter(\.document.isAdministrator).map(\.id)
    }

    private func hasAdministrator(
        besides user: String?, formerRole: String?, formerIssuer: String?, ignoring source: String? = nil,
        in database: some SQLExecutor
    ) async throws -> Bool {
        // The usual case needs one indexed query.
        let local = try await database.query(
            """
            SELECT FROM users WHERE 'admin' = ANY(roles) AND NOT disabled AND password_hash IS NOT NULL
                AND id IS DISTINCT FROM \(user) LIMIT 1
            """)
        guard local.isEmpty else { return true }
        let providers = try await ConfigurationStore<IdentityProvider>(services).readableDocuments(in: database)
        let issuers: [String] =
            providers.filter { !$0.document.disabled }.map(\.document.issuer) + [formerIssuer].compactMap(\.self)
        let custom: [String] = try await administratorRoles(in: database).dropFirst() + [formerRole].compactMap(\.self)
        let isAdministrator: SQL =
            custom.isEmpty ? "'admin' = ANY(roles)" : "('admin' = ANY(roles) OR roles && \(custom)::text[])"
        // A provider's grant counts only in the sessions that the provider begins, so a password does not help there.
        let found = try await database.query(
            """
            SELECT FROM (
                SELECT id, true AS takes_password FROM users WHERE \(sql: isAdministrator)
                UNION SELECT user_id, source = \(UserGrant.scim) FROM user_grants
                WHERE \(sql: isAdministrator) AND source IS DISTINCT FROM \(source)
            ) AS holders JOIN users USING (id)
            WHERE NOT disabled AND id IS DISTINCT FROM \(user) AND ((takes_password AND password_hash IS NOT NULL)
                OR EXISTS (SELECT FROM user_identities WHERE user_id = id AND issuer = ANY(\(issuers))))
            LIMIT 1
            """)
        return !found.isEmpty
    }
}
