import AppCore
import Foundation
import Hummingbird
import JSONDocuments

/// The client credentials grant (RFC 6749 section 4.4) and token revocation (RFC 7009).
struct TokenRoutes: Sendable {
    private typealias Handler = @Sendable (ClientSecrets.Holder, [String: String]) async throws -> Response

    private static let bodyLimit = 16 << 10

    let secrets: ClientSecrets
    let tokens: AccessTokens
    let requests = RateLimiter(600, per: 60, of: "token requests from this client")

    var routes: [Route] { [route("/oauth/token", issue), route("/oauth/revoke", revoke)] }

    @Sendable private func issue(_ holder: ClientSecrets.Holder, _ form: [String: String]) async throws -> Response {
        guard let grant = form["grant_type"] else { throw Problem.malformed("The parameter grant_type is required.") }
        guard grant == "client_credentials" else {
            return Self.refusal(400, "unsupported_grant_type", "The only grant type is client_credentials.")
        }
        let own = holder.client.roles
        let scope: [String] = form["scope"]?.split(separator: " ").map(String.init) ?? own
        guard scope.allSatisfy(own.contains) else {
            return Self.refusal(
                400, "invalid_scope", "The scope may list only the client's roles: \(own.joined(separator: " "))")
        }
        let roles = own.filter(scope.contains)
        let (token, seconds) = try await tokens.issue(to: holder, roles: roles)
        let body = JSONValue.fields([
            "access_token": .text(token), "token_type": "Bearer", "expires_in": .integer(seconds),
            "scope": roles.isEmpty ? nil : .text(roles.joined(separator: " ")),
        ])
        return Response(200, body.encoded)
    }

    @Sendable private func revoke(_ holder: ClientSecrets.Holder, _ form: [String: String]) async throws -> Response {
        guard let token = form["token"] else { throw Problem.malformed("The parameter token is required.") }
        try await tokens.revoke(token, of: holder.id)
        return Response(status: .ok)
    }

    private func route(_ path: String, _ handler: @escaping Handler) -> Route {
        Route(standard: .post, path) { call in
            call.responseHeaders[.named("Pragma")] = "no-cache"
            do {
                guard call.request.headers[.contentType]?.lowercased().hasPrefix(FormEncoding.mediaType) == true else {
                    throw Problem.malformed("Send the parameters as \(FormEncoding.mediaType).")
                }
                let form = try FormEncoding.parse(
                    String(decoding: await call.bytes(limit: Self.bodyLimit), as: UTF8.self))
                let (id, secret) = try Self.credentials(call.request.headers[.authorization], form)
                let holder = try await secrets.authenticate(secret, of: id, call)
                try requests.take(id, now: call.services.now)
                return try await handler(holder, form)
            } catch let problem as Problem where problem.status == 401 {
                call.responseHeaders[.wwwAuthenticate] = "Basic realm=\"tandem\""
                return Self.refusal(401, "invalid_client", problem.detail)
            } catch let problem as Problem where problem.status < 429 {
                return Self.refusal(problem.status, "invalid_request", problem.detail)
            }
        }
    }

    private static func credentials(_ header: String?, _ form: [String: String]) throws -> (id: String, secret: String)
    {
        guard let header, header.prefix(6).lowercased() == "basic " else {
            guard let id = form["client_id"], let secret = form["client_secret"] else {
                throw Problem.unauthorized("Use Basic authentication, or send client_id and client_secret.")
            }
            return (id, secret)
        }
        guard form["client_secret"] == nil else {
            throw Problem.malformed("Send the secret in the header or the body, not both.")
        }
        let decoded = Data(base64Encoded: String(header.dropFirst(6)).cleaned) ?? Data()
        let parts = try String(decoding: decoded, as: UTF8.self).split(separator: ":", maxSplits: 1).map(
            FormEncoding.unescape)
        guard parts.count == 2 else { throw Problem.unauthorized("The Basic credentials must be id:secret in Base64.") }
        return (parts[0], parts[1])
    }

    private static func refusal(_ status: Int, _ code: String, _ description: String) -> Response {
        Response(status, JSONValue.fields(["error": .text(code), "error_description": .text(description)]).encoded)
    }
}
