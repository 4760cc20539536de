import AppCore
import Cryptography
import Foundation
import Hummingbird
import JSONDocuments
import Primitives
import TandemSDK

/// The authorization code flow of OpenID Connect.
///
/// An attempt travels encrypted in `state`, so any instance can finish it. Decrypting it takes a random cookie of the
/// browser that began it, and the id of the provider, whose callback has a path of its own.
struct SignOnRoutes: Sendable {
    private struct Attempt: Codable {
        let nonce: String
        let verifier: String
        let returnTo: String
        let expires: Date
    }

    private struct SignInOptions: APIModel {
        struct SignInProvider: APIModel {
            let id: String
            let name: String
            let url: String
        }

        static let rules = ["publicUrl": FieldRule(note: "The start of redirect URIs and of the SCIM and token URLs.")]
        let providers: [SignInProvider]
        let passwords: PasswordPolicy
        let publicUrl: String
    }

    private struct ProviderTest: APIModel {
        static let rules = ["error": FieldRule(note: "Absent if the discovery document and the keys can be used.")]
        let error: String?
    }

    private static let attemptSeconds = 900
    private static let returnPathLimit = 500

    let users: Users
    let sessions: Sessions
    let providers: ConfigurationStore<IdentityProvider>
    let discovered = ExpiringCache<String, ProviderConnection>(lifetime: 300, capacity: 100)
    /// A whole shift can sign in from one address, with two requests for each person.
    let requests = RateLimiter(20_000, per: 300, of: "sign-in requests from this address")

    private var services: Services { users.services }

    var routes: [Route] {
        [
            Route(.get, "/sign-in-options", "List the ways to sign in", access: .open, handler: options),
            Route(
                .post, "/identity-providers/{id}/test", "Load an identity provider's discovery document and keys",
                access: .permission(.manageUsers), handler: test),
            redirecting("/sso/{id}/start", start), redirecting("/sso/{id}/callback", finish),
        ]
    }

    @Sendable private func options(_: Call, _: Void) async throws -> SignInOptions {
        let enabled = try await providers.readableDocuments(in: services.database).filter { !$0.document.disabled }
        return SignInOptions(
            providers: enabled.map { .init(id: $0.id, name: $0.document.name, url: url($0.id, "start")) },
            passwords: PasswordPolicy(strictestOf: enabled.map(\.document)), publicUrl: services.settings.baseURL)
    }

    @Sendable private func test(_ call: Call, _: Principal) async throws -> ProviderTest {
        guard let provider = try await providers.document(call["id"], in: services.database) else {
            throw Problem.notFound("identity provider '\(call["id"])'")
        }
        do {
            _ = try await ProviderConnection(discovering: provider.issuer, services).keys()
            return ProviderTest(error: nil)
        } catch let failure as SignOnFailure {
            return ProviderTest(error: failure.description)
        }
    }

    @Sendable private func start(
        _ call: Call, _ provider: IdentityProvider, _ query: [String: String]
    ) async throws -> String {
        let endpoint = try await connection(to: provider).authorizationEndpoint
        // Reusing the cookie lets several tabs sign in at once.
        let browser = browserKey(call) ?? Signer.randomID()
        let cookie = Cookie(
            name: cookieName(call), value: browser, maxAge: Self.attemptSeconds, path: "/", secure: call.isSecure,
            httpOnly: true, sameSite: .lax)
        call.responseHeaders[.setCookie] = cookie.description
        let attempt = Attempt(
            nonce: Signer.randomID(), verifier: Base64URL.encode(Secrets.random(32)),
            returnTo: Self.localPath(query["returnTo"]), expires: services.now + TimeInterval(Self.attemptSeconds))
        let state = services.secrets.seal(
            try attempt.jsonText(), for: "sso/\(call["id"])/\(browser)")
        let parameters = FormEncoding.encode([
            "response_type": "code", "client_id": provider.clientId, "redirect_uri": url(call["id"], "callback"),
            "scope": provider.scope, "state": state, "nonce": attempt.nonce,
            "code_challenge": Base64URL.encode(Digest.of(attempt.verifier)), "code_challenge_method": "S256",
        ])
        return endpoint + (endpoint.contains("?") ? "&" : "?") + parameters
    }

    @Sendable private func finish(
        _ call: Call, _ provider: IdentityProvider, _ query: [String: String]
    ) async throws -> String {
        let id = call["id"]
        if let error = query["error"] {
            throw SignOnFailure(
                error == "access_denied" ? .denied : .misconfigured,
                "The callback reports \(error): \(query["error_description"] ?? "no description")")
        }
        guard let browser = browserKey(call),
            let state = services.secrets.open(query["state"] ?? "", for: "sso/\(id)/\(browser)"),
            let attempt = try? TandemJSON.decode(Attempt.self, from: Array(state.utf8)), services.now < attempt.expires
        else {
            throw SignOnFailure(.expired, "The state has expired or belongs to another browser, or publicUrl is wrong.")
        }
        let connection = try await connection(to: provider)
        guard let code = query["code"], query["iss"] ?? connection.issuer == connection.issuer else {
            throw SignOnFailure(.invalidToken, "The callback has no code, or names another issuer.")
        }
        let claims = try await connection.claims(
            code: code, verifier: attempt.verifier, nonce: attempt.nonce, redirectURI: url(id, "callback"), provider)
        // The requests above can take long enough for an administrator to disable the provider.
        _ = try await enabledProvider(id)
        let user = try await AccountLinks(users: users).user(for: claims, from: provider, id: id)
        let session = try await sessions.begin(
            for: user, call, provider: id, lifetime: TimeInterval(provider.sessionHours * 3_600))
        // The desktop needs the agent on its first load. If this fails, the job of the user's change creates it.
        if session.principal.clusterRoles.contains(.agent) { try? await UserAgents(users: users).provide(for: user) }
        return attempt.returnTo
    }

    /// Makes a route that redirects the browser to the step's result, or to the sign-in page with the reason for a
    /// failure.
    private func redirecting(
        _ path: String, _ step: @escaping @Sendable (Call, IdentityProvider, [String: String]) async throws -> String
    ) -> Route {
        Route(standard: .get, path) { call in
            try requests.take(call.client, now: services.now)
            guard call["id"].isIdentifier else { throw Problem.notFound("such identity provider") }
            let query = try FormEncoding.parse(call.request.uri.query)
            var location: String
            do {
                location = try await step(call, enabledProvider(call["id"]), query)
            } catch {
                let reason = (error as? SignOnFailure)?.reason ?? .unavailable
                services.failures.report("single sign-on failed: \(reason)", error, ["provider": "\(call["id"])"])
                location = "/sign-in?error=\(reason.rawValue)"
            }
            return Response(status: .seeOther, headers: [.location: location])
        }
    }

    private func enabledProvider(_ id: String) async throws -> IdentityProvider {
        guard let provider = try await providers.document(id, in: services.database), !provider.disabled else {
            throw SignOnFailure(.misconfigured, "The provider is disabled or does not exist.")
        }
        return provider
    }

    private func connection(to provider: IdentityProvider) async throws -> ProviderConnection {
        try await discovered.value(for: provider.issuer, now: services.now) {
            try await ProviderConnection(discovering: provider.issuer, services)
        }
    }

    private func url(_ id: String, _ step: String) -> String {
        "\(services.settings.apiURL)/sso/\(id)/\(step)"
    }

    /// The prefix keeps a neighbouring subdomain from setting the cookie.
    private func cookieName(_ call: Call) -> String { call.isSecure ? "__Host-tandem_sso" : "tandem_sso" }

    private func browserKey(_ call: Call) -> String? {
        call.request.cookies[cookieName(call)].flatMap { $0.value.isIdentifier ? $0.value : nil }
    }

    /// Returns the start page for anything that a browser could read as another site.
    private static func localPath(_ path: String?) -> String {
        guard let path, path.hasPrefix("/"), !path.hasPrefix("//"), path.utf8.count <= returnPathLimit,
            path.utf8.allSatisfy({ (0x21...0x7E).contains($0) }), !path.contains("\\")
        else { return "/" }
        return path
    }
}
