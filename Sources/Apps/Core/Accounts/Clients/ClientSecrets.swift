import AppCore
import Cryptography
import Database
import Foundation
import JSONDocuments

/// The secrets of OAuth clients. Each has 256 random bits, so a plain SHA-256 digest is safe to store.
struct ClientSecrets: Sendable {
    /// A client that has presented one of its secrets.
    struct Holder {
        let id: String
        let client: OAuthClient
        let secretID: String
        let expiresAt: Date?
    }

    static let schema = """
        CREATE TABLE client_secrets (
            id text PRIMARY KEY,
            client text NOT NULL,
            digest text NOT NULL UNIQUE,
            hint text NOT NULL,
            created_at timestamptz NOT NULL,
            expires_at timestamptz,
            used_at timestamptz
        );
        CREATE TABLE revoked_tokens (id text PRIMARY KEY, expires_at timestamptz NOT NULL);
        """
    static let prefix = "tandem_cs_"
    private static let lock = "client secrets"
    /// The columns of a ``ClientSecret``. The secret itself is never stored.
    private static let columns: SQL = "id, hint, created_at, expires_at, used_at, NULL AS secret"
    private static let secretsPerClient = 5

    let services: Services
    let clients: ConfigurationStore<OAuthClient>
    let failures = RateLimiter(100, per: 600, of: "wrong client secrets from this address")

    /// - Parameter id: the client that the secret must belong to, if the caller named one.
    func authenticate(_ secret: String, of id: String?, _ call: Call) async throws -> Holder {
        try await Revocations(services).awaitLost()
        let now = services.now
        let row = try await services.database.query(
            """
            UPDATE client_secrets SET used_at = \(now)
            WHERE digest = \(Secrets.hex(Digest.of(secret))) AND client = coalesce(\(id), client)
              AND (expires_at IS NULL OR expires_at > \(now)) RETURNING *
            """
        ).first
        guard let row, let client = try await clients.document(row.get("client"), in: services.database) else {
            try failures.take(call.client, now: now)
            throw Problem.unauthorized("The client is unknown, or its secret is wrong, expired or revoked.")
        }
        guard !client.disabled else { throw Problem.unauthorized("The client is disabled.") }
        return try Holder(
            id: row.get("client"), client: client, secretID: row.get("id"), expiresAt: row.optional("expires_at"))
    }

    func all(of client: String, in database: some SQLExecutor) async throws -> [ClientSecret] {
        guard try await clients.document(client, in: database) != nil else {
            throw Problem.notFound("API client '\(client)'")
        }
        return try await database.query(
            "SELECT \(sql: Self.columns) FROM client_secrets WHERE client = \(client) ORDER BY created_at, id"
        ).decode()
    }

    /// Returns the new secret, which cannot be read again.
    func create(for client: String, expiresInDays: Int?, by author: Principal) async throws -> ClientSecret {
        let now = services.now
        let secret = Self.prefix + Secrets.hex(Secrets.random(32))
        let expiry: Date? = expiresInDays.map { now + TimeInterval($0 * 86_400) }
        let stored: ClientSecret = try await services.database.transaction { transaction in
            try await transaction.lock(Self.lock)
            guard try await all(of: client, in: transaction).count < Self.secretsPerClient else {
                throw Problem.conflict("A client has at most \(Self.secretsPerClient) secrets. Revoke one first.")
            }
            let rows = try await transaction.query(
                """
                INSERT INTO client_secrets VALUES (\(Signer.randomID()), \(client), \(Secrets.hex(Digest.of(secret))),
                    \(String(secret.suffix(4))), \(now), \(expiry)) RETURNING \(sql: Self.columns)
                """)
            var created = try rows[0].decode(ClientSecret.self)
            try await AuditLog.record(
                kind: "client-secrets", id: client, before: nil, after: created.json(), by: author, at: now,
                in: transaction)
            created.secret = secret
            return created
        }
        AccessTokens.invalidate(client: client, services)
        return stored
    }

    func revoke(_ id: String, of client: String, by author: Principal) async throws {
        try await services.database.transaction { transaction in
            let rows = try await transaction.query(
                "DELETE FROM client_secrets WHERE client = \(client) AND id = \(id) RETURNING \(sql: Self.columns)")
            guard let row = rows.first else { throw Problem.notFound("secret '\(id)'") }
            try await Revocable.clientSecret.note([id], services.hub, in: transaction)
            try await AuditLog.record(
                kind: "client-secrets", id: client, before: row.decode(ClientSecret.self).json(), after: nil,
                by: author,
                at: services.now, in: transaction)
        }
        AccessTokens.invalidate(client: client, services)
    }

    static func deleteAll(of client: String, _ services: Services, in transaction: Transaction) async throws {
        try await transaction.lock(lock)
        try await Revocable.clientSecret.note(
            after: "DELETE FROM client_secrets WHERE client = \(client) RETURNING id AS key", services.hub,
            in: transaction)
    }
}
