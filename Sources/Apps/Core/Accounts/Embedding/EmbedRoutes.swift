import AppCore
import Foundation
import JSONDocuments

/// The allowed parents and the tokens of embedded desktops.
struct EmbedRoutes: Sendable {
    private struct EmbedSettings: APIModel {
        let allowedParents: [String]
        let showsActivity: Bool
    }

    private struct EmbedTokenRequest: APIModel {
        static let rules = ["desktop": FieldRule(.identifier, note: "The id of the embedded desktop.")]
        let desktop: String
    }

    private struct EmbedGrant: APIModel {
        let token: String
        let expiresAt: Date
        let session: Session
    }

    let sessions: Sessions

    var routes: [Route] {
        [
            Route(.get, "/embed/{id}", "Read the origins that may frame an embedded desktop", access: .open) {
                call, _ in
                let desktop = try await desktop(call["id"])
                return EmbedSettings(allowedParents: desktop.origins, showsActivity: desktop.showsActivity)
            },
            Route(
                .post, "/session/embed-token", "Issue or renew the token of an embedded desktop",
                access: .permission(.useDesktop), handler: issue),
        ]
    }

    @Sendable func frameAncestors(of path: String) async throws -> [String] {
        let id = String(path.trimmingPrefix("/embed/"))
        guard id != path, id.isIdentifier else { return [] }
        return try await sessions.desktop(id)?.origins ?? []
    }

    private func desktop(_ id: String) async throws -> EmbeddedDesktop {
        guard let desktop = try await sessions.desktop(id) else {
            throw Problem.notFound("embedded desktop '\(id)'")
        }
        return desktop
    }

    @Sendable private func issue(_ call: Call, _: Principal, _ request: EmbedTokenRequest) async throws -> EmbedGrant {
        let services = call.services
        let session: SessionCookie
        if let bearer = call.bearerToken {
            guard let token = EmbedToken(text: bearer, services), token.desktop == request.desktop else {
                throw Problem.forbidden("Only a signed-in user or this embedded desktop can get its token.")
            }
            session = try await sessions.check(token)
        } else {
            _ = try await desktop(request.desktop)
            session = try await sessions.check(call.sessionCookie ?? "").current.limitedToDesktop(services.permissions)
        }
        let token = EmbedToken(
            desktop: request.desktop, session: session.fitted(services.permissions),
            expires: services.now + EmbedToken.lifetime)
        return EmbedGrant(
            token: try token.text(services), expiresAt: token.expires,
            session: await Session(session.principal, cookie: session, services))
    }
}
