import AppCore
import Foundation

/// An authenticated visitor.
package struct Visitor: Sendable {
    let session: VisitorSession
    package let deployment: WebDeployment

    package var conversation: String? { session.conversations.last }
}
/// Checks the origin, token and request rate of the widget's calls.
package struct Visitors: Sendable {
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
    private let origins = SiteOrigins()

    package init(_ services: Services) {
        self.services = services
        deployments = ConfigurationStore(services)
        sessions = VisitorSessions(services)
    }
    /// For routes below `/widget/deployments/{id}`, which need no token.
    package var site: Access<WebDeployment> {
        Access(.widget(needsToken: false)) { call in
            try requestsByAddress.take(call.client, now: services.now)
            return try await deployment(call["id"], call)
        }
    }

    package var visitor: Access<Visitor> {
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

    /// Returns a deployment that allows the origin of the request.
    package func deployment(_ id: String, _ call: Call) async throws -> WebDeployment {
        guard let deployment = try await deployments.document(id) else {
            throw Problem.notFound("web deployment '\(id)'")
        }
        try origins.require(call, among: deployment.allowedOrigins, of: "the deployment '\(id)'")
        return deployment
    }
}
