import AppCore
import Database
import Foundation

/// Reads runs and their paths.
struct RunHistory: Sendable {
    struct Filter {
        let period: QueryPeriod
        let flow: String?
        let version: Int?
        let state: FlowRun.State?
        /// The step in which the run ended.
        let step: String?
        let conversation: String?
    }

    private struct MessageRange: Decodable {
        let firstMessage: Int
        let after: Int?
        let sensitive: Bool
    }

    let services: Services

    /// Returns a page, newest first.
    func runs(
        matching filter: Filter, before cursor: Int, limit: Int, for user: Principal
    ) async throws -> ItemList<FlowRun> {
        var conditions = [FlowRun.isVisible(to: user), filter.period.condition]
        if let flow = filter.flow { conditions.append("flow = \(flow)") }
        if let version = filter.version { conditions.append("version = \(version)") }
        if let state = filter.state { conditions.append("state = \(state.rawValue)") }
        if let step = filter.step { conditions.append("step = \(step)") }
        if let conversation = filter.conversation { conditions.append("conversation = \(conversation)") }
        let rows = try await services.database.query(
            """
            \(sql: FlowRun.select) WHERE \(sql: conditions.joined(" AND ")) AND number < \(cursor)
            ORDER BY number DESC LIMIT \(limit + 1)
            """)
        return try ItemList(rows: rows, limit: limit, key: "number", services)
    }

    /// - Throws: a 404 problem if there is no such run, or the user may not see it.
    func run(_ id: String, for user: Principal) async throws -> FlowRun {
        let rows = try await services.database.query(
            "\(sql: FlowRun.select) WHERE id = \(id) AND \(sql: FlowRun.isVisible(to: user))")
        guard let row = rows.first else { throw Problem.notFound("such run") }
        return try row.decode()
    }

    func path(of run: String) async throws -> [FlowRun.FlowRunStep] {
        try await services.database.query("SELECT * FROM flow_run_steps WHERE run = \(run) ORDER BY number").decode()
    }

    func flow(of conversation: String, before time: Date) async throws -> String? {
        try await services.database.query(
            """
            SELECT flow FROM flow_runs WHERE conversation = \(conversation) AND started_at <= \(time) AND phase IS NULL
            ORDER BY lease DESC LIMIT 1
            """
        ).first?.get("flow")
    }

    func passages(of conversation: String) async throws -> [FlowChannel.Passage] {
        try await services.database.query(
            """
            SELECT first_message, last_message + 1 AS after, coalesce(is_concealing, false) AS sensitive
            FROM flow_runs LEFT JOIN flow_run_states USING (id) WHERE conversation = \(conversation)
            ORDER BY \(sql: RunPhase.latestRunFirst)
            """
        ).decode(MessageRange.self).map { range in
            FlowChannel.Passage(
                numbers: range.firstMessage..<max(range.firstMessage, range.after ?? .max), isSensitive: range.sensitive
            )
        }
    }
}
