import AppCore
import Database
import Foundation
import TandemSDK

/// The history of each agent's groups, from which a query takes the groups at the time of a fact.
///
/// A change counts from the start of its quarter-hour, so that roll-ups and facts agree.
struct AgentGroups {
    private struct Group: Decodable, Sendable {
        let id: String
        let name: String
        let members: [String]?
    }

    /// An agent's periods do not overlap. The row without an agent stays until the groups have been read once.
    static let schema = """
        CREATE TABLE report_agent_groups (
            member text, member_from timestamptz, member_until timestamptz NOT NULL, member_groups text[] NOT NULL,
            PRIMARY KEY (member, member_from)
        );
        INSERT INTO report_agent_groups VALUES ('', '-infinity', 'infinity', '{}');
        """
    static let column = "member_groups"
    static let expiry = ExpiryRule("report_agent_groups", heldBy: []) { "member_until < \($0)" }
    static let jobName = "reports.readGroups"
    /// Catches a change whose event an instance of the previous release has consumed.
    private static let interval: TimeInterval = 3_600
    private static let pageSize = 100

    let services: Services

    /// Continues a FROM list whose last item has the column `agent`.
    static func join(at time: String) -> String {
        " LEFT JOIN report_agent_groups ON member = agent AND \(time) >= member_from AND \(time) < member_until"
    }

    var job: JobKind {
        JobKind(Self.jobName, every: Self.interval) { _ in
            try await store(read())
            return .recur
        }
    }

    func scheduleRead(in database: any SQLExecutor) async throws {
        try await services.jobs.schedule(Self.jobName, key: "", at: services.now, in: database)
    }

    private func read() async throws -> [Group] {
        var groups: [Group] = []
        var cursor: String?
        repeat {
            let page = try await services.reportingClient.configurations(
                .groups, after: cursor, limit: Self.pageSize, as: Group.self)
            groups += page.items
            cursor = page.nextCursor
        } while cursor != nil
        return groups
    }

    /// The groups that the first read finds also apply to all earlier work.
    private func store(_ groups: [Group]) async throws {
        var byAgent: [String: [String]] = [:]
        for group in groups.sorted(by: { $0.id < $1.id }) {
            for agent in group.members ?? [] { byAgent[agent, default: []].append(group.id) }
        }
        let present: SQL = """
            (SELECT key AS agent, ARRAY(SELECT json_array_elements_text(value)) AS groups
                FROM json_each(\(try byAgent.jsonText()))) AS present
            """
        // Periods stay in order even if another instance's clock was ahead.
        let start: SQL = """
            greatest(to_timestamp(\(services.now.quarter * 900)), max(member_from), max(nullif(member_until, 'infinity')))
            """
        try await services.database.transaction { transaction in
            try await transaction.lock(Self.jobName)
            let names = groups.map { Names.Entry(id: $0.id, name: $0.name, kind: nil, division: nil) }
            try await Names.store(entries: names, as: "group", in: transaction)
            let time: String = try await transaction.query(
                """
                SELECT (CASE WHEN bool_or(member = '') THEN '-infinity' ELSE \(sql: start) END)::text AS time
                FROM report_agent_groups
                """)[0].get("time")
            try await transaction.query(
                """
                UPDATE report_agent_groups SET member_until = \(time)::timestamptz WHERE member_until = 'infinity'
                    AND NOT EXISTS (SELECT FROM \(sql: present) WHERE agent = member AND groups = member_groups)
                """)
            try await transaction.query("DELETE FROM report_agent_groups WHERE member_until = member_from")
            try await transaction.query(
                """
                INSERT INTO report_agent_groups SELECT agent, \(time)::timestamptz, 'infinity', groups
                FROM \(sql: present)
                WHERE NOT EXISTS (SELECT FROM report_agent_groups WHERE member = agent AND member_until = 'infinity')
                """)
        }
    }
}
