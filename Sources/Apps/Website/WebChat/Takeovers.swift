import AppCore
import Database
import Foundation

/// The guests' sessions that signed-in customers have taken over, for the check of a guest's token during an outage.
struct Takeovers: Sendable {
    static let column = "ALTER TABLE web_sessions ADD COLUMN taken_at timestamptz"
    static let index = """
        CREATE INDEX CONCURRENTLY IF NOT EXISTS web_sessions_taken ON web_sessions (taken_at) WHERE taken_at IS NOT NULL
        """

    private static let topic = "web-takeovers"
    /// An instance holds this many of the newest.
    private static let limit = 5_000
    /// The key of the time up to which older ones may be missing. No session has this id.
    private static let horizon = ""

    /// The time of each takeover, by session.
    let copy: StandbyCopy<Date>

    init(_ services: Services) {
        copy = StandbyCopy(Self.topic, services, topics: [Self.topic], didInvalidate: { _ in }) { ids in
            let rows = try await services.database.query(
                """
                SELECT id, taken_at FROM web_sessions
                WHERE taken_at IS NOT NULL AND \(sql: ids.map { "id = ANY(\($0))" } ?? "true")
                ORDER BY taken_at DESC LIMIT \(ids?.count ?? Self.limit)
                """)
            var times: [String: Date] = [:]
            for row in rows { times[try row.get("id")] = try row.get("taken_at", as: Date.self) }
            if ids == nil, rows.count == Self.limit { times[Self.horizon] = times.values.min() }
            return times
        }
    }

    /// The request that publishes it succeeds only once the other instances have been notified.
    static func signal(of session: String) -> Signal { Signal("taken", on: topic, ["id": session]) }

    /// - Throws: 410 for a guest's token of a session that was taken over, and 503 if this instance cannot know.
    func admit(_ token: VisitorToken) throws {
        guard token.verifiedUntil == nil else { return }
        if copy.changes.names(token.session) { throw Visitors.sessionExpired }
        guard let known = try copy.lastKnown(token.session) else {
            if copy.changes.mayHaveChanged(token.session, since: token.issuedAt) {
                throw Problem.chatDelayed("This chat")
            }
            return
        }
        guard known.value == nil else { throw Visitors.sessionExpired }
        if let horizon = try copy.lastKnown(Self.horizon)?.value, token.issuedAt <= horizon {
            throw Problem.chatDelayed("This chat")
        }
    }
}
