import AppCore
import Database
import Foundation
import TandemSDK

/// The contacts of a queue with their results, and its agents' occupancy, for predictive routing.
package struct RecordedResults: Sendable {
    /// A contact that an agent of the queue answered, or whose customer gave up there.
    package struct Entry: Sendable {
        /// The time of the accepted offer, or of the abandon.
        package let time: Date
        package let agent: String?
        /// The router's name for its class.
        package let contactClass: String
        package let waitSeconds: Double
        package let wasOfferedAtOnce: Bool
        /// Whether the queue had scores but could not use them.
        package let isFallback: Bool
        /// Includes the agents who followed. The results are nil until the window of repeats has closed.
        package let handleSeconds: Double?
        package let isRepeated: Bool?
        package let hasOutcome: Bool?
    }

    /// The ways to reach an outcome. Any of them is enough.
    package struct Outcome: Sendable {
        let wrapUpCodes: [String]
        let names: [OutcomeKind: String]

        package init(wrapUpCodes: [String], names: [OutcomeKind: String]) {
            self.wrapUpCodes = wrapUpCodes
            self.names = names
        }
    }

    package struct Occupancy: Decodable, Sendable {
        /// Whether it covers the selected hours or the others.
        package let isSelected: Bool
        package let onQueueSeconds: Double
        package let occupiedSeconds: Double
    }

    private let queue: String
    private let services: Services

    package init(queue: String, _ services: Services) {
        self.queue = queue
        self.services = services
    }

    /// Returns the latest contacts that entered the queue in a period. One that returned to the queue counts once.
    package func entries(
        during period: Range<Date>, repeats: RepeatRule, outcome: Outcome?, limit: Int
    ) async throws -> [Entry] {
        let now = services.now
        let sameContact: SQL = "conversation = leg.conversation AND interaction = leg.interaction"
        let rows = try await services.database.query(
            """
            SELECT CASE outcome WHEN 'answered' THEN alerted ELSE exited END AS time, leg.media, class,
                CASE outcome WHEN 'answered' THEN leg.agent END AS agent, array_to_string(skills, ' ') AS skills,
                coalesce(extract(epoch FROM taken - leg.began)::float8, wait / 1000, 0) AS wait,
                arm IS NOT DISTINCT FROM 'fallback' AS is_fallback,
                (alerted - leg.began < '1 second') IS TRUE AS at_once, work.seconds,
                CASE state WHEN 'repeated' THEN true WHEN 'resolved' THEN false END AS is_repeated,
                CASE WHEN is_settled THEN \(sql: condition(of: outcome, days: repeats.days)) END AS has_outcome
            FROM (
                SELECT * FROM report_legs leg
                WHERE began >= \(period.lowerBound) AND began < \(period.upperBound) AND queue = \(queue) AND part = 0
                    AND role = 'owner' AND outcome IN ('answered', 'abandoned')
                    AND \(raw: Metric.acceptanceTime) IS NOT NULL
                    AND NOT EXISTS (
                        SELECT FROM report_legs WHERE \(sql: sameContact) AND queue = leg.queue
                            AND ticket < leg.ticket AND answered IS NOT NULL)
                ORDER BY began DESC LIMIT \(limit)) AS leg
            CROSS JOIN LATERAL (
                SELECT leg.outcome = 'answered' AND max(ended) < \(raw: repeats.openSince(now)) AS is_settled
                FROM report_interactions WHERE conversation = leg.conversation AND number = leg.interaction) AS contact
            CROSS JOIN LATERAL (
                SELECT max(state) AS state FROM (\(sql: repeats.contacts(now: now))) AS served
                WHERE is_settled AND \(sql: sameContact)) AS repetition
            CROSS JOIN LATERAL (
                SELECT sum(talk + coalesce(hold, 0) + coalesce(wrapup, 0)) / 1000 AS seconds, array_agg(code) AS codes
                FROM report_legs WHERE is_settled AND \(sql: sameContact) AND ticket >= leg.ticket) AS work
            """)
        return try rows.map { row in
            let skills = try row.get("skills", as: String.self).split(separator: " ").map(String.init)
            return Entry(
                time: try row.get("time"), agent: try row.optional("agent"),
                contactClass: ScoreTable.className(
                    contactClass: try row.optional("class"), mediaType: try row.get("media"), skills: skills),
                waitSeconds: try row.get("wait"), wasOfferedAtOnce: try row.get("at_once"),
                isFallback: try row.get("is_fallback"), handleSeconds: try row.optional("seconds"),
                isRepeated: try row.optional("is_repeated"), hasOutcome: try row.optional("has_outcome"))
        }
    }

    /// Returns two totals for each agent: of the selected hours of a period, and of its other hours.
    package func occupancy(
        of agents: [String], during period: Range<Date>, selecting hours: [Date]
    ) async throws -> [Occupancy] {
        let from = period.lowerBound
        let to = period.upperBound
        return try await services.database.query(
            """
            SELECT hour = ANY(\(hours.map(\.sqlText))::timestamptz[]) AS is_selected, sum(seconds) AS on_queue_seconds,
                coalesce(sum(seconds) FILTER (WHERE busy), 0) AS occupied_seconds
            FROM report_statuses,
                LATERAL (SELECT greatest(began, \(from)) AS first, least(ended, \(to)) AS last) AS inside,
                generate_series(date_bin('1 hour', first, 'epoch'), last, '1 hour') AS hour,
                LATERAL (SELECT extract(epoch FROM least(last, hour + '1 hour') - greatest(first, hour)) AS seconds)
                    AS part
            WHERE agent = ANY(\(agents)) AND (busy OR status NOT IN ('offQueue', 'notResponding')) AND first < last
                AND (began >= \(from - 3_600) AND began < \(to) OR ended IS NULL
                    OR ended - began > '1 hour' AND tstzrange(began, ended, '[]') @> \(from)::timestamptz)
            GROUP BY agent, 1
            """
        ).decode()
    }

    /// An outcome counts from the agent's answer to the end of the window.
    private func condition(of outcome: Outcome?, days: Int) -> SQL {
        guard let outcome else { return "NULL::boolean" }
        let times: SQL = "tstzrange(leg.answered, leg.updated + \(days)::integer * interval '24 hours')"
        var ways: [SQL] = outcome.names.compactMap { kind, name in
            services.outcomeSource(kind).map { "(\(sql: $0.isReached(name, by: "leg.conversation", during: times)))" }
        }
        // With several ways, a contact that one of them cannot see must not count only when it succeeds.
        let isOnlyWay = ways.count == 1 && outcome.wrapUpCodes.isEmpty
        ways.append("work.codes && \(outcome.wrapUpCodes)::text[]")
        return isOnlyWay ? ways[0] : "(\(sql: ways.joined(" OR "))) IS TRUE"
    }
}
