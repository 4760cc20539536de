import Hummingbird

/// Resolves session cookies and OAuth clients' tokens. The accounts feature provides it.
package protocol SessionAuthenticator: Sendable {
    /// Returns the session's user, and a new cookie value if the browser's should be replaced.
    /// - Throws: a 401 ``Problem`` if the session is not valid.
    func authenticate(cookie: String) async throws -> (principal: Principal, renewedCookie: String?)
    /// - Throws: a 401 ``Problem`` if the token has expired or was revoked.
    func authenticate(accessToken: String) async throws -> Principal
    /// Returns a user's or client's rights from all sources, for work without a request. Nil if it is unknown or
    /// disabled.
    func currentPrincipal(_ id: String) async throws -> Principal?
    /// Returns the enabled users who have a permission, by id.
    func users(with permission: Permission) async throws -> [Principal]
    /// Returns the enabled users who match, have a permission and see a division, by name. Namesakes come together.
    func users(
        matching search: UserSearch, with permission: Permission, in division: String?
    ) async throws -> [(user: Principal, username: String)]
}

/// Selects users by their names and usernames, in any letter case.
package enum UserSearch: Sendable {
    /// The most names that one search examines.
    package static let nameLimit = 100

    case containing(String)
    /// The text has `@` followed by one of them.
    case mentioned(in: String)
}

extension Services {
    package func principal(ofBearer token: String) async throws -> Principal {
        if token.hasPrefix(Call.accessTokenPrefix) { return try await sessions.authenticate(accessToken: token) }
        return try await cluster.principal(of: token, permissions: permissions)
    }
}

extension Call {
    package static let sessionCookie = "tandem_session"
    package static let accessTokenPrefix = "tandem_at_"

    package var bearerToken: String? {
        guard let header = request.headers[.authorization], header.prefix(7).lowercased() == "bearer " else {
            return nil
        }
        return String(header.dropFirst(7).drop { $0 == " " })
    }

    /// Read as bytes, because `request.cookies` splits the long value into characters several times.
    package var sessionCookie: String? {
        let name = "\(Self.sessionCookie)=".utf8
        for header in request.headers[values: .cookie] {
            for part in header.utf8.split(separator: UInt8(ascii: ";")) {
                let pair = part.drop { $0 <= UInt8(ascii: " ") }
                guard pair.starts(with: name) else { continue }
                return pair.count > name.count ? String(decoding: pair.dropFirst(name.count), as: UTF8.self) : nil
            }
        }
        return nil
    }

    /// Authenticates the caller by its bearer token or, if it has none, by its session cookie.
    package func principal() async throws -> Principal {
        if let bearerToken { return try await services.principal(ofBearer: bearerToken) }
        guard let cookie = sessionCookie else { throw Problem.unauthorized("Sign in, or send a bearer token.") }
        if ![.get, .head].contains(request.method) { try requireOwnOrigin() }
        let (principal, renewed) = try await services.sessions.authenticate(cookie: cookie)
        if let renewed { setSessionCookie(renewed) }
        return principal
    }

    /// Refuses a request that another site may have made a browser send.
    package func requireOwnOrigin() throws {
        guard let origin = request.headers[.origin], isOwn(origin: origin) else {
            throw Problem(
                403, "origin-not-allowed", "The origin is not allowed",
                "The Origin header must name this server. Behind a proxy, pass the Host header on or set publicUrl.")
        }
    }

    /// Nil removes the cookie.
    package func setSessionCookie(_ value: String?) {
        let cookie = Cookie(
            name: Self.sessionCookie, value: value ?? "", maxAge: value == nil ? 0 : nil, path: "/", secure: isSecure,
            httpOnly: true, sameSite: .lax)
        responseHeaders[.setCookie] = cookie.description
    }
}
