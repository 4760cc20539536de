import AppCore
import Database
import Foundation
import TandemSDK

/// Records when each agent's present status began, which the cluster does not store.
struct StatusTimes: FeedConsumer {
    private struct Change: Decodable {
        let presence: String
        let routingStatus: String
        let awayReason: String?
    }

    let name = "supervision"
    let eventTypes: EventSelection = ["agent.status"]
    let batchInterval = Duration.seconds(1)

    /// Returns when the agents' present statuses began, as far as that is known.
    static func starts(of agents: [AgentActivity], in database: Database) async throws -> [String: Date] {
        guard !agents.isEmpty else { return [:] }
        let times = try await read(agents.map(\.id), in: database)
        // The feed can lag behind the cluster, and the start of an earlier status would be wrong.
        return agents.reduce(into: [:]) { starts, agent in
            guard let time = times[agent.id], time.status == key(agent.status, agent.awayReason) else { return }
            starts[agent.id] = time.since
        }
    }

    /// Another reason for the same presence is another status.
    private static func key(_ status: String, _ awayReason: String?) -> String {
        awayReason.map { "\(status)/\($0)" } ?? status
    }

    private static func read(
        _ agents: [String], in database: some SQLExecutor
    ) async throws -> [String: (status: String, since: Date)] {
        try await database.query("SELECT * FROM agent_status_times WHERE agent = ANY(\(agents))").reduce(into: [:]) {
            $0[try $1.get("agent")] = (try $1.get("status"), try $1.get("since"))
        }
    }

    /// Any status may have changed during the gap, so its start is unknown until the next change.
    func resynchronize(in database: Database) async throws {
        try await database.query("DELETE FROM agent_status_times")
    }

    func apply(_ events: [TandemEvent], in transaction: Transaction) async throws {
        let changes = Dictionary(grouping: events.filter { $0.type == "com.tandem.agent.status.v1" }) {
            String($0.subject.trimmingPrefix("agent/"))
        }
        guard !changes.isEmpty else { return }
        var times = try await Self.read(Array(changes.keys), in: transaction)
        for (agent, events) in changes {
            for event in events {
                let change = try event.data(as: Change.self)
                let base = AgentActivity.status(presence: change.presence, routingStatus: change.routingStatus)
                let status = Self.key(base, change.awayReason)
                if times[agent]?.status != status { times[agent] = (status, event.time) }
            }
        }
        try await transaction.query(
            """
            INSERT INTO agent_status_times SELECT * FROM unnest(
                \(times.map(\.key))::text[], \(times.map(\.value.status))::text[],
                    \(times.map(\.value.since.sqlText))::timestamptz[])
            ON CONFLICT (agent) DO UPDATE SET status = excluded.status, since = excluded.since
            """)
    }
}
