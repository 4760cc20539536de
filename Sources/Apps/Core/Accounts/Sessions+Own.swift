import AppCore
import Database
import Foundation
import JSONDocuments

/// A session, as its user and administrators see it.
struct OpenSession: APIModel {
    static let rules = [
        "address": FieldRule(note: "The network address at sign-in."),
        "provider": FieldRule(note: "The identity provider that signed the user in."),
        "usedAt": FieldRule(note: "It can be up to two minutes behind."),
    ]

    let id: String
    let userAgent: String?
    let address: String?
    let provider: String?
    let createdAt: Date
    let usedAt: Date
    let isCurrent: Bool
}

/// Listing and ending a user's sessions, and the fresh proof that changes of second factors need.
extension Sessions {
    /// How long a sign-in or a confirmation counts as fresh.
    private static let freshness: TimeInterval = 600

    /// Returns the session of a caller who has been authenticated.
    func own(_ call: Call) async throws -> SessionCookie {
        guard call.bearerToken == nil, let text = call.sessionCookie else {
            throw Problem.forbidden("This needs the session of a signed-in user, not a token.")
        }
        return try await check(text).current
    }

    /// Does the same if the user has just proved their identity in this session.
    func confirmed(_ call: Call) async throws -> SessionCookie {
        let cookie = try await own(call)
        let fresh = try await services.database.query(
            "SELECT FROM sessions WHERE id = \(cookie.session) AND confirmed_at > \(services.now - Self.freshness)")
        guard !fresh.isEmpty else {
            throw Problem(
                403, "confirmation-required", "Confirm your identity",
                "Confirm your identity at /account/confirmation, or sign in again.")
        }
        return cookie
    }

    func confirm(_ cookie: SessionCookie) async throws {
        try await services.database.query(
            "UPDATE sessions SET confirmed_at = \(services.now) WHERE id = \(cookie.session)")
    }

    /// Returns the sessions that would be accepted now, the most recently used first.
    func openSessions(of user: String, current: String?) async throws -> [OpenSession] {
        let open: [String] = try await accounts.read(user) { _ in false }.value?.sessions.map(\.key) ?? []
        return try await services.database.query(
            """
            SELECT id, user_agent, address, provider, created_at, used_at,
                id IS NOT DISTINCT FROM \(current) AS is_current
            FROM sessions WHERE id = ANY(\(open)) ORDER BY is_current DESC, used_at DESC
            """
        ).decode()
    }

    /// Ends one session of a user, or all for nil. Ending those of another user is audited.
    /// - Parameter kept: a session that continues.
    func end(_ id: String?, of user: String, keeping kept: String? = nil, by author: Principal) async throws {
        let ended: [String] = try await services.database.transaction { transaction in
            let rows = try await Self.delete(
                where: "user_id = \(user) AND id = coalesce(\(id), id) AND id IS DISTINCT FROM \(kept)", services,
                in: transaction)
            if author.id != user, !rows.isEmpty {
                try await AuditLog.record(
                    kind: "sessions", id: user, before: .fields(["ended": 0]),
                    after: .fields(["ended": .integer(Int64(rows.count))]), by: author, at: services.now,
                    in: transaction)
            }
            return rows
        }
        if let id, ended.isEmpty { throw Problem.notFound("session '\(id)'") }
        for id in ended { announceEnd(of: id, user: user) }
    }
}

extension Call {
    /// Returns the id of the caller's row in `sessions`, for rows that must end with it. It refuses a token.
    package func ownSessionID() async throws -> String {
        guard let sessions = services.sessions as? Sessions else { throw Problem.forbidden("This needs a session.") }
        return try await sessions.own(self).session
    }
}
