import AppCore
import Foundation

/// An authenticated visitor.
struct Visitor: Sendable {
    let session: VisitorSession
    let deployment: WebDeployment
}

/// Checks the origin, token and request rate of the widget's calls.
struct Visitors: Sendable {
    private struct Token: Codable {
        let session: String
        let expires: Date
    }

    private static let purpose = "widget"
    /// Longer than a session's 72 hours, which an open conversation extends while the visitor is away.
    private static let tokenLifetime: TimeInterval = 30 * 86_400

    private let services: Services
    private let deployments: ConfigurationStore<WebDeployment>
    private let sessions: VisitorSessions
    private let requestsByAddress = RateLimiter(6_000, per: 60, of: "requests from this address")
    private let requestsBySession = RateLimiter(600, per: 60, of: "requests")
    /// Parsed origins, because every request has one and parsing uses a regular expression.
    private let origins = ExpiringCache<String, AllowedOrigin?>(lifetime: 3_600, capacity: 10_000)

    init(_ services: Services, deployments: ConfigurationStore<WebDeployment>, sessions: VisitorSessions) {
        (self.services, self.deployments, self.sessions) = (services, deployments, sessions)
    }

    /// For routes below `/widget/deployments/{id}`, which need no token.
    var site: Access<WebDeployment> {
        Access(.widget(needsToken: false)) { call in
            try requestsByAddress.take(call.client, now: services.now)
            return try await deployment(call["id"], call)
        }
    }

    var visitor: Access<Visitor> {
        Access(.widget(needsToken: true)) { call in try await authenticate(call.bearerToken, call) }
    }

    func token(for session: String) throws -> String {
        try services.signer.sign(Token(session: session, expires: services.now + Self.tokenLifetime), for: Self.purpose)
    }

    func authenticate(_ text: String?, _ call: Call) async throws -> Visitor {
        try requestsByAddress.take(call.client, now: services.now)
        guard let text, let token = services.signer.verify(text, for: Self.purpose, as: Token.self) else {
            throw Problem(
                401, "invalid-token", "The token is not valid",
                "The widget token is missing, or was not issued by this server.")
        }
        guard services.now < token.expires else {
            throw Problem(
                401, "token-expired", "The token has expired", "The widget token has expired. Start a new session.")
        }
        try requestsBySession.take(token.session, now: services.now)
        guard let session = try await sessions.find(token.session) else {
            throw Problem(
                410, "session-expired", "The session has expired",
                "The session ended after 72 hours without activity, or was erased.")
        }
        return Visitor(session: session, deployment: try await deployment(session.deployment, call))
    }

    private func deployment(_ id: String, _ call: Call) async throws -> WebDeployment {
        guard let deployment = try await deployments.document(id) else {
            throw Problem.notFound("web deployment '\(id)'")
        }
        // Browsers leave the header out only of a GET from this server's own pages.
        let origin = call.request.headers[.origin]
        guard origin.map({ isAllowed($0, by: deployment, call) }) ?? (call.request.method == .get) else {
            let detail = origin.map { "The site \($0.prefix(100)) is not an allowed origin of the deployment '\(id)'." }
            throw Problem(
                403, "origin-not-allowed", "The origin is not allowed", detail ?? "The Origin header is missing.")
        }
        return deployment
    }

    private func isAllowed(_ text: String, by deployment: WebDeployment, _ call: Call) -> Bool {
        if deployment.allowedOrigins.contains(AllowedOrigin.own), call.isOwn(origin: text) { return true }
        guard let origin = parsed(String(text.prefix(400))) else { return false }
        return deployment.allowedOrigins.contains { parsed($0)?.covers(origin) ?? false }
    }

    private func parsed(_ text: String) -> AllowedOrigin? {
        if let known = origins.value(for: text, now: services.now) { return known }
        let origin = AllowedOrigin(text)
        origins.set(origin, for: text, now: services.now)
        return origin
    }
}
