import AppCore
import Database
import JSONDocuments

/// Finds the user of a provider's account. Only the first sign-in looks at names; later ones use issuer and subject.
struct AccountLinks: Sendable {
    static let schema = """
        CREATE TABLE user_identities (
            issuer text NOT NULL,
            subject text NOT NULL,
            user_id text COLLATE "C" NOT NULL REFERENCES users ON DELETE CASCADE,
            PRIMARY KEY (issuer, subject),
            UNIQUE (user_id, issuer)
        );
        CREATE TABLE user_grants (
            user_id text COLLATE "C" NOT NULL REFERENCES users ON DELETE CASCADE,
            source text NOT NULL,
            roles text[] NOT NULL,
            divisions text[] NOT NULL,
            PRIMARY KEY (user_id, source)
        );
        CREATE VIEW user_details AS SELECT users.*,
            ARRAY(SELECT to_json(user_grants) FROM user_grants WHERE user_id = id ORDER BY source) AS grants,
            ARRAY(SELECT issuer FROM user_identities WHERE user_id = id ORDER BY issuer) AS issuers
        FROM users;
        ALTER TABLE sessions ADD COLUMN provider text, ADD COLUMN expires_at timestamptz;
        UPDATE sessions SET expires_at = created_at + interval '30 days';
        """

    let users: Users

    /// Links or creates the user if necessary, and updates its name and the provider's grant.
    func user(for claims: IdentityClaims, from provider: IdentityProvider, id providerID: String) async throws -> User {
        try await Revocations(users.services).awaitLost()
        let rights = try claims.rights(by: provider.mappings)
        let source = UserGrant.source(provider: providerID)
        if let user = try await unchangedUser(for: claims, provider, rights, source: source),
            !user.rights(signedInBy: providerID).roles.isEmpty
        {
            return user
        }
        let author = Principal(id: source, name: provider.name, clusterRoles: [], divisions: [], permissions: [])
        let user: User? = try await users.exclusively { transaction in
            let id = try await userID(for: claims, provider, rights, in: transaction)
            return try await users.editing(id, by: author, in: transaction) { old in
                guard old?.disabled != true else { throw SignOnFailure(.disabled, "The user \(id) is disabled.") }
                // SCIM owns the names of the users that it provisions.
                if old?.grants.contains(where: { $0.source == UserGrant.scim }) != true {
                    let username = try old?.username ?? username(in: claims, provider)
                    let name = claims.text(provider.nameClaim) ?? old?.name ?? username
                    try await users.writeProfile(
                        id, replacing: old, username: username, name: name, disabled: false, in: transaction)
                }
                try await transaction.query(
                    """
                    INSERT INTO user_identities VALUES (\(provider.issuer), \(claims.subject), \(id))
                    ON CONFLICT DO NOTHING
                    """)
                // The person has joined, and an unused invitation would let its finder add a password.
                try await PasswordLinks(users.services, in: transaction).revokeInvitation(of: id)
                try await users.grant(rights, to: id, from: source, in: transaction)
                try await users.keepAdministrator(old, grantedBy: source, in: transaction)
            }
        }
        // Checked after the commit, so that the user's other sessions lose the withdrawn roles too.
        guard let user, !user.rights(signedInBy: providerID).roles.isEmpty else {
            throw SignOnFailure(.noRole, "The user of subject \(claims.subject) has no role.")
        }
        return user
    }

    func unlink(_ id: String, by author: Principal) async throws {
        try await users.exclusively { transaction in
            _ = try await users.editing(id, by: author, in: transaction) { old in
                guard old != nil else { throw Problem.notFound("user '\(id)'") }
                try await transaction.query("DELETE FROM user_identities WHERE user_id = \(id)")
                try await transaction.query(
                    "DELETE FROM user_grants WHERE user_id = \(id) AND source <> \(UserGrant.scim)")
                try await Sessions.delete(
                    where: "user_id = \(id) AND provider IS NOT NULL", users.services, in: transaction)
            }
        }
    }

    /// Returns the linked user if the sign-in changes nothing. A change locks all users and reloads the directory.
    private func unchangedUser(
        for claims: IdentityClaims, _ provider: IdentityProvider, _ rights: Rights, source: String
    ) async throws -> User? {
        let rows = try await users.services.database.query(
            """
            SELECT to_json(users) AS json, password_hash FROM user_details users JOIN user_identities ON user_id = id
            WHERE issuer = \(provider.issuer) AND subject = \(claims.subject) AND NOT disabled
            """)
        guard let user = try rows.first.map(StoredUser.init)?.user,
            let grant = user.grants.first(where: { $0.source == source }),
            grant.roles == rights.roles, grant.divisions == rights.grantedDivisions
        else { return nil }
        let name = claims.text(provider.nameClaim)?.cleaned ?? user.name
        return name == user.name || user.grants.contains { $0.source == UserGrant.scim } ? user : nil
    }

    private func userID(
        for claims: IdentityClaims, _ provider: IdentityProvider, _ rights: Rights, in transaction: Transaction
    ) async throws -> String {
        let links = try await transaction.query(
            "SELECT user_id FROM user_identities WHERE issuer = \(provider.issuer) AND subject = \(claims.subject)")
        if let link = links.first { return try link.get("user_id") }
        let username = try username(in: claims, provider)
        let isVerified = claims.verifiedEmail(by: provider)?.lowercased() == username.lowercased()
        // A user that is created under another person's address would later get that person's SCIM groups.
        guard isVerified || provider.linkBy == .username || !username.contains("@") else {
            throw SignOnFailure(
                .unverifiedEmail, "The username of subject \(claims.subject) is not a verified address.")
        }
        if let user = try await users.find(username: username, in: transaction)?.user {
            try await requireLinkable(user, provider, isVerified: isVerified, in: transaction)
            return user.id
        }
        guard provider.createUsers else {
            throw SignOnFailure(.noAccount, "Subject \(claims.subject) has no user, and createUsers is off.")
        }
        guard !rights.roles.isEmpty else {
            throw SignOnFailure(.noRole, "No mapping gives subject \(claims.subject) a role.")
        }
        guard let id = provider.agentClaim.flatMap(claims.text) else { return Users.newID(for: username) }
        guard id.isIdentifier else { throw SignOnFailure(.missingClaim, "The agent claim '\(id)' is not a valid id.") }
        guard try await users.find(id: id, in: transaction) == nil else {
            throw SignOnFailure(.notLinked, "The agent \(id) belongs to another user.")
        }
        return id
    }

    private func requireLinkable(
        _ user: User, _ provider: IdentityProvider, isVerified: Bool, in transaction: Transaction
    ) async throws {
        func refusal(_ cause: String) -> SignOnFailure {
            SignOnFailure(.notLinked, "The user \(user.id) cannot be linked: \(cause).")
        }
        guard !user.issuers.contains(provider.issuer) else { throw refusal("it has another account of this issuer") }
        guard provider.linkBy != .never else { throw refusal("linkBy is never") }
        if isVerified { return }
        guard provider.linkBy == .username else { throw refusal("its username is not a verified address") }
        if user.hasPassword, try await users.roles.include(.admin, among: user.roles, in: transaction) {
            throw refusal("an administrator with a password needs a verified address")
        }
    }

    private func username(in claims: IdentityClaims, _ provider: IdentityProvider) throws -> String {
        guard let username = claims.text(provider.usernameClaim), username.unicodeScalars.count <= 100 else {
            throw SignOnFailure(
                .missingClaim, "The claim \(provider.usernameClaim) is missing or longer than 100 characters.")
        }
        return username
    }
}
