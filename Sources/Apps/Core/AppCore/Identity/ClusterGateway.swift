import ConfigurationBatches
import Cryptography
import Foundation
import Logging
import Primitives
import ServerRuntime
import TandemSDK

/// Access to the cluster, with tokens that carry exactly the rights of the user or channel that is acting.
package struct ClusterGateway: Sendable {
    /// A token is reused for five minutes and valid for fifteen, so no stream outlives it. The interval is random, so
    /// that the streams of a shift are not renewed together.
    package static var streamRenewal: Duration { .seconds(Int.random(in: 210...420)) }
    private static let tokenReuse: TimeInterval = 300
    private static let tokenLifetime: TimeInterval = 900

    let keySet: Reloadable<JSONWebKeySet>
    private let nodes: TandemClient
    private let key: TokenKey
    private let bearers: BearerTokens
    private let clock: AppClock
    private let tokens = ExpiringCache<Principal, String>(lifetime: tokenReuse, capacity: 50_000)
    private let floor = ExpiringCache<Bool, Int>(lifetime: 5, capacity: 1)

    init(_ settings: Settings, clock: AppClock, logger: Logger) throws {
        var nodes = TandemClient(servers: settings.cluster.nodes, authorityFile: settings.cluster.authority)
        // The applications check the references of a change themselves.
        nodes.contextHeaders = { method, target in
            Trace.headers(method: method, target: target)
                + (method == "GET" ? [] : [(ReferencesHeader.name.description, ReferencesHeader.force)])
        }
        self.nodes = nodes
        self.clock = clock
        do {
            key = try TokenKey(file: settings.keys.signing)
        } catch {
            throw StartupError("keys.signing (\(settings.keys.signing)) cannot be used: \(error)")
        }
        keySet = try Reloadable("keys.jwks", keySetFile: settings.keys.jwks, logger: logger)
        bearers = BearerTokens(ownKeys: keySet, nodes: nodes)
        let trial = try key.sign(
            TokenClaims(subject: "trial", roles: [], divisions: [], expires: Instant(clock.now + 60)))
        guard (try? keySet.current.verify(SignedToken(trial))) != nil else {
            throw StartupError("The public key of \(settings.keys.signing) is not in \(settings.keys.jwks).")
        }
    }

    package func client(for principal: Principal) -> TandemClient {
        nodes.authorized { try principal.bearerToken ?? token(for: principal) }
    }

    /// A client for a channel, in all divisions. Never rename a channel: conversation and thread ids derive from its
    /// name.
    package func client(forChannel name: String) -> TandemClient {
        client(
            for: Principal(
                id: "apps:\(name)", name: name, clusterRoles: [.integration], divisions: ["*"], permissions: []))
    }

    func client(token: String?) -> TandemClient { nodes.authorized { token } }

    /// Whether the version floor is below this release's. Instances of the previous release may then still run, so
    /// store nothing that they cannot read.
    package func isUpgrading() async throws -> Bool {
        let reader = Principal(id: "apps:floor", name: "floor", clusterRoles: [.admin], divisions: [], permissions: [])
        let current = try await floor.value(for: true, now: clock.now) {
            try await client(for: reader).versionFloor().floor
        }
        return current < Int(FormatVersion.newest.floor)
    }

    func isReady() async throws -> Bool { try await nodes.send("GET", "/readyz").status == 200 }

    func principal(of token: String, permissions: [Permission]) async throws -> Principal {
        let claims = try await bearers.identity(of: token, now: clock.now)
        let roles = claims.roles.compactMap(ClusterRole.init(rawValue:))
        var principal = Principal(
            id: claims.subject, name: claims.subject, clusterRoles: roles, divisions: claims.divisions,
            permissions: permissions.filter { $0.roles.contains(where: roles.contains) }.map(\.id))
        principal.bearerToken = token
        return principal
    }

    /// A token of the test clock's own, valid whatever offset a node has.
    func testClockToken() throws -> String {
        let expires = Instant(clock.now + 100 * 365 * 86_400)
        return try key.sign(TokenClaims(subject: "apps:test-clock", roles: ["admin"], divisions: [], expires: expires))
    }

    private func token(for principal: Principal) throws -> String {
        let now = clock.now
        if let token = tokens.value(for: principal, now: now) { return token }
        let token = try key.sign(
            TokenClaims(
                subject: principal.id, roles: principal.tokenRoles, divisions: principal.divisions,
                expires: Instant(now + Self.tokenLifetime)))
        tokens.set(token, for: principal, now: now)
        return token
    }
}

extension Instant {
    init(_ date: Date) { self.init(microseconds: Int64(date.timeIntervalSince1970 * 1_000_000)) }
}
