/// Checks the credentials of a long-lived connection repeatedly, so that the connection does not outlive them.
package struct CredentialWatch: Sendable {
    /// Most checks are served from a cache.
    private static let interval = Duration.seconds(2)

    private let services: Services
    private let principal: Principal
    private let bearerToken: String?
    private let cookie: String

    /// - Parameter token: replaces the credentials of the request.
    package init(_ call: Call, of principal: Principal, token: String? = nil) {
        services = call.services
        self.principal = principal
        bearerToken = token ?? call.bearerToken
        cookie = call.sessionCookie ?? ""
    }

    /// Starts a task that the caller must cancel.
    /// - Parameter end: called once, with the error if the credentials are refused, or with nil if their rights change.
    package func start(_ end: @escaping @Sendable ((any Error)?) -> Void) -> Task<Void, Never> {
        Task {
            var cookie = cookie
            do {
                repeat { try await Task.sleep(for: Self.interval) } while try await current(&cookie) == principal
                end(nil)
            } catch {
                if !Task.isCancelled { end(error) }
            }
        }
    }

    private func current(_ cookie: inout String) async throws -> Principal {
        if let bearerToken { return try await services.principal(ofBearer: bearerToken) }
        let (principal, renewed) = try await services.sessions.authenticate(cookie: cookie)
        cookie = renewed ?? cookie
        return principal
    }
}
