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

    private struct NewClientSecret: APIModel {
        static let rules = ["expiresInDays": FieldRule(.integer(1...3_650), note: "By default it does not expire.")]
        let expiresInDays: Int?
    }

    private struct ClientSecret: APIModel {
        static let rules = [
            "hint": FieldRule(note: "The last four characters."),
            "secret": FieldRule(note: "Only in the response that creates it."),
        ]
        let id: String
        let hint: String
        let createdAt: Date
        let expiresAt: Date?
        let usedAt: Date?
        var secret: String?

        init(_ row: Row) throws {
            id = try row.get("id")
            hint = try row.get("hint")
            createdAt = try row.get("created_at")
            expiresAt = try row.optional("expires_at")
            usedAt = try row.optional("used_at")
        }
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
    static let lock = "client secrets"
    private static let secretsPerClient = 5

    let services: Services
    let clients: ConfigurationStore<OAuthClient>
    let failures = RateLimiter(100, per: 600, of: "wrong client secrets from this address")

    var routes: [Route] {
        let (path, access) = ("/oauth-clients/{id}/secrets", Access.permission(.manageUsers))
        return [
            Route(.get, path, "List an API client's secrets", access: access) { call, _ in
                ItemList(try await secrets(of: call["id"], in: services.database))
            },
            Route(
                .post, path, "Create a secret, which is shown once", access: access, statuses: [201], handler: create),
            Route(.delete, path + "/{secretId}", "Revoke a secret and its tokens", access: access, handler: revoke),
        ]
    }

    /// - Parameter id: the client that the secret must belong to, if the caller named one.
    func authenticate(_ secret: String, of id: String?, _ call: Call) async throws -> Holder {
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

    private func secrets(of client: String, in database: some SQLExecutor) async throws -> [ClientSecret] {
        guard try await clients.document(client, in: database) != nil else {
            throw Problem.notFound("API client '\(client)'")
        }
        return try await database.query("SELECT * FROM client_secrets WHERE client = \(client) ORDER BY created_at, id")
            .map { try ClientSecret($0) }
    }

    @Sendable private func create(
        _ call: Call, _ author: Principal, _ request: NewClientSecret
    ) async throws -> ClientSecret {
        let (client, now) = (call["id"], services.now)
        let secret = Self.prefix + Secrets.hex(Secrets.random(32))
        let expiry: Date? = request.expiresInDays.map { now + TimeInterval($0 * 86_400) }
        return try await services.database.transaction { transaction in
            try await transaction.lock(Self.lock)
            guard try await secrets(of: client, in: transaction).count < Self.secretsPerClient else {
                throw Problem.conflict("A client has at most \(Self.secretsPerClient) secrets. Revoke one first.")
            }
            let rows = try await transaction.query(
                """
                INSERT INTO client_secrets VALUES (\(Signer.randomID()), \(client), \(Secrets.hex(Digest.of(secret))),
                    \(String(secret.suffix(4))), \(now), \(expiry)) RETURNING *
                """)
            var created = try ClientSecret(rows[0])
            try await AuditLog.record(
                kind: "client-secrets", id: client, before: nil, after: created.json(), by: author, at: now,
                in: transaction)
            created.secret = secret
            return created
        }
    }

    @Sendable private func revoke(_ call: Call, _ author: Principal) async throws -> NoContent {
        let (client, id) = (call["id"], call["secretId"])
        try await services.database.transaction { transaction in
            let rows = try await transaction.query(
                "DELETE FROM client_secrets WHERE client = \(client) AND id = \(id) RETURNING *")
            guard let row = rows.first else { throw Problem.notFound("secret '\(id)'") }
            try await AuditLog.record(
                kind: "client-secrets", id: client, before: ClientSecret(row).json(), after: nil, by: author,
                at: services.now, in: transaction)
        }
        AccessTokens.invalidate(services)
        return NoContent()
    }
}
