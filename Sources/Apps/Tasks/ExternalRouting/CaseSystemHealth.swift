import AppCore
import Database
import Webhooks

/// The open work of a case system, and the last attempt to reach it.
struct CaseSystemHealth: APIModel {
    private struct StoredSystem: Decodable {
        let lastAttempt: DeliveryAttempt?
    }

    private static let countLimit = 10_000

    let waiting: Int
    let withAgents: Int
    let pendingCallbacks: Int
    let pausedAgents: Int
    let lastAttempt: DeliveryAttempt?

    static func read(_ link: SystemLink) async throws -> Self {
        let database = link.services.database
        func count(_ rows: SQL) async throws -> Int {
            try await database.query("SELECT count(*) FROM (\(sql: rows) LIMIT \(countLimit)) AS found")[0].get("count")
        }
        let requests: SQL = "SELECT FROM case_requests WHERE system = \(link.id) AND state IN"
        let rows = try await database.query("SELECT last_attempt FROM case_systems WHERE id = \(link.id)")
        return try await CaseSystemHealth(
            waiting: count("\(sql: requests) ('requested', 'queued', 'alerting')"),
            withAgents: count("\(sql: requests) ('accepted', 'held', 'parked')"),
            pendingCallbacks: count("SELECT FROM case_callbacks WHERE \(sql: CallbackOutbox(link: link).pending)"),
            pausedAgents: count(PresenceTracker.pausedAgents(of: link)),
            lastAttempt: rows.first?.decode(StoredSystem.self).lastAttempt)
    }
}
