import NIOCore

/// Checks the credentials of a long-lived connection when they change, so that the connection does not outlive them.
package struct CredentialWatch: Sendable {
    /// Finds what no signal announces, such as an expiry, and keeps a session in use. Such a check needs no statement.
    private static let interval = TimeAmount.seconds(10)
    private static let topic = "credentials"
    private static let tokenTopic = "bearer credentials"

    private let services: Services
    private let principal: Principal
    private let bearerToken: String?
    private let cookie: String
    private let loop: any EventLoop

    /// - Parameter token: replaces the credentials of the request.
    package init(_ call: Call, of principal: Principal, token: String? = nil) {
        services = call.services
        loop = call.channel.eventLoop
        self.principal = principal
        bearerToken = token ?? call.bearerToken
        cookie = call.sessionCookie ?? ""
    }

    /// Makes this instance check the connections of a user, or all for nil.
    package static func recheck(_ user: String?, _ services: Services) {
        services.hub.deliver(.reset, to: user.map { "\(topic)/\($0)" } ?? topic)
    }

    /// Makes this instance check the connections that have a bearer token.
    package static func recheckTokens(_ services: Services) { services.hub.deliver(.reset, to: tokenTopic) }

    /// Starts a task that the caller must cancel.
    /// - Parameter end: called once, with the error if the credentials are refused, or with nil if their rights change.
    package func start(_ end: @escaping @Sendable ((any Error)?) -> Void) -> Task<Void, Never> {
        Task {
            let (checks, check) = AsyncStream.makeStream(of: Void.self, bufferingPolicy: .bufferingNewest(1))
            let topics = [Self.topic, "\(Self.topic)/\(principal.id)"] + (bearerToken == nil ? [] : [Self.tokenTopic])
            let subscriptions = topics.map { services.hub.subscribe(to: $0) { _ in check.yield() } }
            defer { withExtendedLifetime(subscriptions) {} }
            // The first check finds a change between the caller's own check and the subscription.
            Self.repeatChecks(check, on: loop)
            defer { check.finish() }
            var cookie = cookie
            do {
                for await _ in checks where try await current(&cookie) != principal { break }
                if !Task.isCancelled { end(nil) }
            } catch {
                if !Task.isCancelled { end(error) }
            }
        }
    }

    private static func repeatChecks(_ check: AsyncStream<Void>.Continuation, on loop: any EventLoop) {
        if case .terminated = check.yield() { return }
        ConnectionTimers.schedule(in: interval, on: loop) { repeatChecks(check, on: loop) }
    }

    private func current(_ cookie: inout String) async throws -> Principal {
        if let bearerToken { return try await services.principal(ofBearer: bearerToken) }
        let (principal, renewed) = try await services.sessions.authenticate(cookie: cookie)
        cookie = renewed ?? cookie
        return principal
    }
}
