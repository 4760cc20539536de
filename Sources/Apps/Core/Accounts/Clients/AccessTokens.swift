import AppCore
import Database
import Foundation

/// Issues, checks and revokes the tokens of OAuth clients.
///
/// Like a session, a token is checked against copies of the rows, also while PostgreSQL is down.
final class AccessTokens: Sendable {
    private struct Token: Codable, Sendable {
        let id: String
        let client: String
        let secretID: String
        let roles: [String]
        /// Only instances of earlier releases read it.
        let principal: Principal
        let expires: Date
        /// Nil in the tokens of earlier releases.
        let issuedAt: Date?
    }

    /// An enabled client, with the ids of its secrets.
    private struct LiveClient: Sendable {
        let client: OAuthClient
        var secrets: Set<String> = []
    }

    private static let purpose = "access token"
    /// Its signals name a changed client as `id`, or a revoked `token`. Earlier releases name nothing.
    private static let topic = ConfigurationStore<OAuthClient>.topic
    private static let withdrawn = Problem.unauthorized("The access token was revoked, or its client is disabled.")

    private let services: Services
    private let clients: ConfigurationStore<OAuthClient>
    private let roles: RoleRights
    private let live: StandbyCopy<LiveClient>
    private let revoked: StandbyCopy<Bool>

    init(_ services: Services, clients: ConfigurationStore<OAuthClient>, roles: RoleRights) {
        self.services = services
        self.clients = clients
        self.roles = roles
        let recheck: @Sendable (String?) -> Void = { _ in CredentialWatch.recheckTokens(services) }
        live = StandbyCopy("clients", services, topics: [Self.topic], didInvalidate: recheck) { ids in
            var found = try await clients.readableDocuments(withIDs: ids).filter { !$0.value.disabled }
                .mapValues { LiveClient(client: $0) }
            let secrets = try await services.database.query(
                "SELECT id, client FROM client_secrets WHERE client = ANY(\(Array(found.keys)))")
            for row in secrets { try found[row.get("client", as: String.self)]?.secrets.insert(row.get("id")) }
            return found
        }
        revoked = StandbyCopy("tokens", services, topics: [Self.topic], detail: "token", didInvalidate: recheck) {
            ids in
            try await services.database.query("SELECT id FROM revoked_tokens WHERE \(ids == nil) OR id = ANY(\(ids))")
                .reduce(into: [:]) { $0[try $1.get("id", as: String.self)] = true }
        }
    }

    var backgroundTasks: [@Sendable () async -> Void] { [live.run, revoked.run] }

    /// Makes every instance read a client's secrets again.
    static func invalidate(client: String, _ services: Services) {
        services.hub.publish(Signal("changed", on: topic, ["id": client]))
    }

    func issue(to holder: ClientSecrets.Holder, roles: [String]) async throws -> (token: String, seconds: Int64) {
        let now = services.now
        let seconds = min(
            TimeInterval(holder.client.tokenMinutes * 60), holder.expiresAt?.timeIntervalSince(now) ?? .infinity)
        let token = Token(
            id: Signer.randomID(), client: holder.id, secretID: holder.secretID, roles: roles,
            principal: try await self.roles.principal(holder.id, holder.client, within: roles, from: .database),
            expires: now + seconds, issuedAt: now)
        return (Call.accessTokenPrefix + (try services.signer.sign(token, for: Self.purpose)), Int64(seconds))
    }

    func principal(of text: String) async throws -> Principal {
        guard let token = read(text) else { throw Problem.unauthorized("The access token is not valid.") }
        guard services.now < token.expires else { throw Problem.unauthorized("The access token has expired.") }
        guard try await revoked.read(token.id).value == nil else { throw Self.withdrawn }
        let issuedAt = token.issuedAt ?? .distantPast
        let reading = try await live.read(token.client) {
            issuedAt < $0.readAt && $0.value?.secrets.contains(token.secretID) == true
        }
        guard let found = reading.value, found.secrets.contains(token.secretID) else {
            if reading.isCurrent || issuedAt < reading.readAt { throw Self.withdrawn }
            throw Problem.unavailable("The access token cannot be checked until the database is available again.")
        }
        return try await roles.principal(
            token.client, found.client, within: token.roles, from: .copy(rightsReadAt: reading.readAt))
    }

    /// Returns nil unless the subject is an enabled client.
    func principal(ofSubject subject: String) async throws -> Principal? {
        let id = String(subject.trimmingPrefix(OAuthClient.subject("")))
        guard id != subject, let client = try await clients.document(id, in: services.database), !client.disabled
        else { return nil }
        return try await roles.principal(id, client, within: client.roles, from: .database)
    }

    /// Ignores an invalid token, as RFC 7009 section 2.2 requires.
    func revoke(_ text: String, of client: String) async throws {
        guard let token = read(text) else { return }
        guard token.client == client else { throw Problem.malformed("The token belongs to another client.") }
        try await services.database.query("DELETE FROM revoked_tokens WHERE expires_at < \(services.now)")
        try await services.database.query(
            "INSERT INTO revoked_tokens VALUES (\(token.id), \(token.expires)) ON CONFLICT DO NOTHING")
        try await Revocable.token.note([token.id], services.hub, in: services.database)
        services.hub.publish(Signal("changed", on: Self.topic, ["token": token.id]))
    }

    private func read(_ text: String) -> Token? {
        services.signer.verify(String(text.trimmingPrefix(Call.accessTokenPrefix)), for: Self.purpose, as: Token.self)
    }
}

extension RoleRights {
    /// Only a token with all of its client's roles may provision, so that a narrower scope gives that right up too.
    fileprivate func principal(
        _ id: String, _ client: OAuthClient, within scope: [String], from source: Source
    ) async throws -> Principal {
        let rights = Rights(roles: client.roles.filter(scope.contains), divisions: client.divisions)
        return try await principal(
            id: OAuthClient.subject(id), name: client.name, rights, from: source,
            adding: client.provisioning && rights.roles == client.roles ? [.provisionUsers] : [])
    }
}
