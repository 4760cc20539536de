import AppCore
import Database
import Foundation
import JSONDocuments

/// An action's calls, failures and latency in a period, and the present state of its breaker.
struct DataActionStatistics: APIModel {
    struct Hour: Codable {
        let start: Date
        let calls: Int
        let failures: Int
    }

    static let rules: [String: FieldRule] = [
        "failures": FieldRule(note: "Failed calls by their kind."),
        "medianMilliseconds": FieldRule(note: "Of the calls that sent a request; exact to within 20%."),
        "pausedUntil": FieldRule(note: "Set while the circuit breaker is open: the earliest time of a trial call."),
        "hours": FieldRule(note: "The hours with calls. Absent in a list."),
    ]

    let id: String
    var calls = 0
    var failures: [String: Int] = [:]
    var medianMilliseconds: Int?
    var p95Milliseconds: Int?
    let pausedUntil: Date?
    let lastFailure: String?
    let lastFailureAt: Date?
    var hours: [Hour]?

    static var routes: [Route] {
        let period = Schema.Field.optional(
            "hours", .integer(1...Int64(ActionHealth.retentionHours)), standard: 24, "Includes the current hour.")
        return [
            Route(
                .get, "/data-action-statistics", "List the calls, failures and latency of data actions",
                access: .permission(.readDataActions), query: [period] + Route.paging
            ) { call, user in
                let items = try await read(where: "id > \(call.query["cursor"] ?? "")", call, user)
                return ItemList(items, limit: call.limit) { $0.id }
            },
            Route(
                .get, "/data-actions/{id}/statistics", "Read a data action's calls, failures and latency",
                access: .permission(.readDataActions), query: [period], handler: detail),
        ]
    }

    static func metrics(in database: Database) async throws -> [MetricFamily] {
        var calls = MetricFamily("tandem_apps_data_action_calls_total", "Calls, of all instances.")
        var failures = MetricFamily("tandem_apps_data_action_failures_total", "Failed calls, of all instances.")
        var paused = MetricFamily("tandem_apps_data_action_paused", "1 while the circuit breaker is open.")
        for row in try await database.query("SELECT *, (open_until IS NOT NULL)::int AS paused FROM data_actions") {
            let id: String = try row.get("id")
            calls.add(try row.get("calls"), ["action": id])
            failures.add(try row.get("failures"), ["action": id])
            paused.add(try row.get("paused"), ["action": id])
        }
        return [calls, failures, paused]
    }

    private static func start(_ call: Call) -> Date {
        ActionHealth.hour((call.query["hours"].flatMap { Int($0) } ?? 24) - 1, before: call.services.now)
    }

    private static func detail(_ call: Call, _ user: Principal) async throws -> Self {
        guard var statistics = try await read(where: "id = \(call["id"])", call, user).first else {
            throw Problem.notFound("data action '\(call["id"])'")
        }
        statistics.hours = try await call.services.database.query(
            """
            SELECT hour, sum(calls) AS calls, sum(calls * (outcome <> \(ActionHealth.success))::int) AS failures
            FROM data_action_calls WHERE action = \(call["id"]) AND hour >= \(start(call)) GROUP BY hour ORDER BY hour
            """
        ).map { Hour(start: try $0.get("hour"), calls: try $0.get("calls"), failures: try $0.get("failures")) }
        return statistics
    }

    private static func read(where condition: SQL, _ call: Call, _ user: Principal) async throws -> [Self] {
        let actions = try await call.services.database.query(
            """
            SELECT * FROM data_actions WHERE \(sql: condition)
                AND (division IS NULL OR \(user.seesAllDivisions) OR division = ANY(\(user.divisions)))
            ORDER BY id LIMIT \(call.limit + 1)
            """)
        let ids: [String] = try actions.map { try $0.get("id") }
        let counts = try await call.services.database.query(
            """
            SELECT action, outcome, bucket, sum(calls) AS calls, round(sum(milliseconds) / sum(calls)) AS mean
            FROM data_action_calls WHERE action = ANY(\(ids)) AND hour >= \(start(call)) GROUP BY 1, 2, 3 ORDER BY mean
            """)
        let byAction: [String: [Row]] = try Dictionary(grouping: counts) { try $0.get("action") }
        return try zip(ids, actions).map { id, row in
            var statistics = Self(
                id: id, pausedUntil: try row.optional("open_until"), lastFailure: try row.optional("last_failure"),
                lastFailureAt: try row.optional("last_failure_at"))
            try statistics.add(byAction[id] ?? [])
            return statistics
        }
    }

    /// - Parameter buckets: ordered by latency.
    private mutating func add(_ buckets: [Row]) throws {
        var sent = 0
        var latencies: [(rank: Int, mean: Int)] = []
        for row in buckets {
            let (outcome, count): (String, Int) = (try row.get("outcome"), try row.get("calls"))
            calls += count
            if outcome != ActionHealth.success { failures[outcome, default: 0] += count }
            guard try row.get("bucket", as: Int.self) >= 0 else { continue }
            sent += count
            latencies.append((sent, try row.get("mean")))
        }
        func percentile(_ percent: Int) -> Int? { latencies.first { $0.rank * 100 >= sent * percent }?.mean }
        (medianMilliseconds, p95Milliseconds) = (percentile(50), percentile(95))
    }
}
