import AppCore
import Database
import Foundation

/// Aggregates runs and their steps.
struct RunStatisticsStore: Sendable {
    /// The SQLSTATE code of an unknown time zone.
    private static let invalidValue = "22023"
    /// The seconds by which a step can seem to precede its run, if another instance took it.
    private static let clockSkew = 60.0

    /// The aggregate that ``FlowTotals`` decodes.
    private static let totals: SQL = {
        let states = FlowRun.State.allCases.map { "'\($0)', count(*) FILTER (WHERE state = '\($0)')" }
        return """
            json_build_object('runs', count(*), \(raw: states.joined(separator: ", ")),
                'averageSeconds', round(abs(extract(epoch FROM avg(ended_at - started_at))), 1)) AS totals
            """
    }()

    let database: Database

    func overview(of period: QueryPeriod, for user: Principal) async throws -> [FlowOverview] {
        try await query(
            """
            SELECT flow, \(sql: Self.totals) FROM flow_runs
            WHERE \(sql: period.condition) AND \(sql: FlowRun.isVisible(to: user)) GROUP BY 1 ORDER BY 1
            """
        ).decode()
    }

    /// - Parameter zone: the IANA time zone of the days.
    func statistics(
        of flow: String, version: Int?, in period: QueryPeriod, zone: String, for user: Principal
    ) async throws -> FlowStatistics {
        let version: SQL = version.map { "own.version = \($0)" } ?? "true"
        let selected: SQL = """
            own.flow = \(flow) AND \(sql: version) AND \(sql: period.condition) AND \(sql: FlowRun.isVisible(to: user))
            """
        let rows = try await query(
            """
            WITH runs AS (SELECT version, state, queue, started_at, ended_at FROM flow_runs own WHERE \(sql: selected)),
            visits AS NOT MATERIALIZED (
                SELECT own.* FROM flow_run_steps own JOIN flow_runs ON id = run
                WHERE \(sql: selected) AND time >= \(period.from.addingTimeInterval(-Self.clockSkew))),
            named AS (
                SELECT DISTINCT ON (run, name, score IS NULL) name, success, score,
                    time - min(time) OVER (PARTITION BY run, name, score IS NULL) AS duration
                FROM visits WHERE name IS NOT NULL ORDER BY run, name, score IS NULL, number DESC),
            versions AS (SELECT version, \(sql: Self.totals) FROM runs GROUP BY 1),
            days AS (SELECT (started_at AT TIME ZONE \(zone))::date AS date, \(sql: Self.totals) FROM runs GROUP BY 1),
            queues AS (SELECT queue, count(*) FROM runs WHERE queue IS NOT NULL GROUP BY 1),
            steps AS (
                SELECT step, sum(count) AS entered, coalesce(sum(count) FILTER (WHERE ending = 'abandoned'),
                0) AS abandoned,
                    coalesce(sum(count) FILTER (WHERE ending IN ('failed', 'expired')), 0) AS failed,
                    coalesce(json_object_agg(exit, count) FILTER (WHERE exit IS NOT NULL), '{}') AS exits
                FROM (SELECT step, exit, ending, count(*) FROM visits GROUP BY 1, 2, 3) counted GROUP BY 1),
            outcomes AS (
                SELECT name, count(*) FILTER (WHERE success) AS success, count(*) FILTER (WHERE NOT success) AS failure,
                    round(extract(epoch FROM avg(duration) FILTER (WHERE success)), 1) AS "averageSeconds"
                FROM named WHERE score IS NULL GROUP BY 1),
            surveys AS (
                SELECT name, sum(count) AS responses, round(sum(score * count) / sum(count), 2) AS average,
                    json_object_agg(score, count) AS scores
                FROM (SELECT name, score, count(*) FROM named WHERE score IS NOT NULL GROUP BY 1, 2) counted GROUP BY 1)
            SELECT \(period.from)::timestamptz AT TIME ZONE \(zone) AS zone_check, json_build_object(
                'totals', (SELECT \(sql: Self.totals) FROM runs),
                'versions', ARRAY(SELECT to_json(versions) FROM versions ORDER BY version),
                'days', ARRAY(SELECT to_json(days) FROM days ORDER BY date),
                'steps', ARRAY(SELECT to_json(steps) FROM steps ORDER BY step),
                'queues', ARRAY(SELECT to_json(queues) FROM queues ORDER BY count DESC, queue),
                'outcomes', ARRAY(SELECT to_json(outcomes) FROM outcomes ORDER BY name),
                'surveys', ARRAY(SELECT to_json(surveys) FROM surveys ORDER BY name)) AS statistics
            """)
        return try rows[0].decode("statistics")
    }

    private func query(_ sql: SQL) async throws -> [Row] {
        do {
            return try await database.query(sql)
        } catch DatabaseError.refused(Self.invalidValue, _) {
            throw Problem.malformed("The query parameter 'timeZone' must be an IANA time zone, such as Europe/Berlin.")
        }
    }
}
