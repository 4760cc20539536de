import AppCore
import Database
import Foundation
import Synchronization

/// The signed content of a session cookie.
struct SessionCookie: Codable, Sendable {
    let session: String
    let username: String
    let roles: [String]
    let principal: Principal
    /// When the database last confirmed it.
    let checkedAt: Date
}

/// Issues and checks session cookies.
///
/// A session is checked against the database every 30 s, and at once after a change of users or roles. While PostgreSQL is
/// down, a cookie is honoured for 12 hours after its last check, so that agents keep working.
final class Sessions: SessionAuthenticator {
    /// The topic of signals that invalidate cached sessions.
    static let topic = "sessions"

    private static let purpose = "session"
    private static let checkInterval: TimeInterval = 30
    /// How long a session lasts without use, and how long a cookie is honoured without a check.
    private static let idleLimit: TimeInterval = 12 * 3_600
    private static let lifetime: TimeInterval = 30 * 86_400
    /// A cookie that was checked longer ago than this is replaced.
    private static let renewal: TimeInterval = 300
    private static let checkTimeout = Duration.seconds(2)
    /// After a failure the database is left alone for this long, so that requests do not wait for it.
    private static let outagePause = Duration.seconds(5)
    /// The most sessions of one user; signing in ends the least recently used ones.
    private static let sessionsPerUser = 20

    private let services: Services
    private let roles: ConfigurationStore<Role>
    /// Nil marks a session that has ended.
    private let checked = ExpiringCache<String, SessionCookie?>(lifetime: checkInterval, capacity: 50_000)
    private let databaseDownUntil = Mutex(ContinuousClock.now)
    private let subscriptions: [Hub.Subscription]

    init(_ services: Services, roles: ConfigurationStore<Role>) {
        (self.services, self.roles) = (services, roles)
        subscriptions = [Self.topic, ConfigurationStore<Role>.topic].map { [checked] topic in
            services.hub.subscribe(to: topic) { _ in checked.removeAll() }
        }
    }

    /// Starts a session and sets its cookie on the response.
    func begin(for user: User, _ call: Call) async throws -> SessionCookie {
        let (id, now) = (Signer.randomID(), services.now)
        try await services.database.query(
            """
            WITH surplus AS (
                DELETE FROM sessions WHERE id IN (
                    SELECT id FROM sessions WHERE user_id = \(user.id) ORDER BY used_at DESC OFFSET \(Self.sessionsPerUser - 1)))
            INSERT INTO sessions VALUES (\(id), \(user.id), \(now), \(now))
            """)
        let cookie = try await cookie(for: user, session: id)
        call.setSessionCookie(try services.signer.sign(cookie, for: Self.purpose))
        return cookie
    }

    /// Ends the caller's session, if it has one.
    func end(_ call: Call) async throws {
        call.setSessionCookie(nil)
        guard let cookie = call.sessionCookie.flatMap(read) else { return }
        try await services.database.query("DELETE FROM sessions WHERE id = \(cookie.session)")
        services.hub.publish(Signal("changed", on: Self.topic))
    }

    func authenticate(cookie text: String) async throws -> (principal: Principal, renewedCookie: String?) {
        let (presented, current) = try await check(text)
        let isFresh = current.principal == presented.principal && current.checkedAt < presented.checkedAt + Self.renewal
        return (current.principal, isFresh ? nil : try services.signer.sign(current, for: Self.purpose))
    }

    /// Returns the cookie as it was presented, and as it is now.
    func check(_ text: String) async throws -> (presented: SessionCookie, current: SessionCookie) {
        guard let presented = read(text) else {
            throw Problem.unauthorized("The session cookie is not valid. Sign in again.")
        }
        let current: SessionCookie?
        do {
            current = try await checked.value(for: presented.session, now: services.now) {
                try await loadInTime(presented.session)
            }
        } catch DatabaseError.unavailable where services.now < presented.checkedAt + Self.idleLimit {
            current = presented
        }
        guard let current else { throw Problem.unauthorized("The session has ended. Sign in again.") }
        return (presented, current)
    }

    private func read(_ text: String) -> SessionCookie? {
        services.signer.verify(text, for: Self.purpose, as: SessionCookie.self)
    }

    /// Gives up after ``checkTimeout``. The query cannot be cancelled, so it is left to finish by itself.
    private func loadInTime(_ session: String) async throws -> SessionCookie? {
        guard databaseDownUntil.withLock({ $0 <= .now }) else {
            throw DatabaseError.unavailable("it failed a moment ago")
        }
        let (results, sink) = AsyncStream.makeStream(of: Result<SessionCookie?, any Error>.self)
        Task {
            do { sink.yield(.success(try await load(session))) } catch { sink.yield(.failure(error)) }
        }
        let timer = Task {
            try await Task.sleep(for: Self.checkTimeout)
            sink.yield(.failure(DatabaseError.unavailable("no response in time")))
        }
        defer { timer.cancel() }
        guard let result = await results.first(where: { _ in true }) else { throw CancellationError() }
        if case .failure(DatabaseError.unavailable) = result {
            databaseDownUntil.withLock { $0 = .now + Self.outagePause }
        }
        return try result.get()
    }

    private func load(_ session: String) async throws -> SessionCookie? {
        let now = services.now
        let rows = try await services.database.query(
            """
            UPDATE sessions SET used_at = \(now) FROM users
            WHERE sessions.id = \(session) AND users.id = user_id AND NOT disabled
              AND used_at > \(now - Self.idleLimit) AND created_at > \(now - Self.lifetime)
            RETURNING to_json(users) AS json, password_hash
            """)
        guard let row = rows.first else { return nil }
        return try await cookie(for: StoredUser(row).user, session: session)
    }

    /// A custom role that was deleted grants nothing.
    private func cookie(for user: User, session: String) async throws -> SessionCookie {
        var granted: [Role] = []
        for id in user.roles {
            if let role = try await roles.role(id, services.permissions) { granted.append(role) }
        }
        let principal = Principal(
            id: user.id, name: user.name,
            clusterRoles: ClusterRole.allCases.filter(granted.flatMap(\.clusterRoles).contains),
            divisions: user.divisions, permissions: Set(granted.flatMap(\.permissions)).sorted())
        return SessionCookie(
            session: session, username: user.username, roles: user.roles, principal: principal, checkedAt: services.now)
    }
}
