import AppCore
import Database
import Foundation

/// The contacts of some queues and the agents' shifts in a period, for a replay. Times are seconds from an origin.
package struct RecordedWork: Sendable {
    package enum Outcome: String, CaseIterable, Decodable, Sendable { case answered, abandoned, flowOut, removed }

    /// An event of the conversation during an entry.
    package struct Event: Decodable, Sendable {
        package enum Kind: String, CaseIterable, Decodable, Sendable {
            case parked, resumed, callbackAgreed, dialing, notReached
        }

        package let type: Kind
        package let time: Double
    }

    /// One entry into a queue.
    package struct Entry: Decodable, Sendable {
        /// The start of its last wait.
        package var time: Double
        /// Earlier than `time` for a callback that has returned to the queue.
        package let began: Double
        package let queue: String
        package let mediaType: String
        /// The event field `skillTerms`, or else `skills`.
        package let skills: [String]
        package let contactClass: String?
        package let priority: Int
        package let routing: RecordedRouting?
        /// In order.
        package let events: [Event]
        /// False for outbound work, consults and conferences.
        package let isRouted: Bool
        /// `transfer` or `followUp`, for routed work that is no new entry in the queue's statistics.
        package let continues: String?
        /// Whether the same conversation left the previous entry of the list as this one began.
        package let followsPrevious: Bool
        package let outcome: Outcome?
        package let waitEnd: Double?
        package let overflowed: Double?
        package let target: Double?
        package let agent: String?
        /// The time that all of its offers rang.
        package var ring: Double
        /// Includes hold and parking. Nil until the agent has disconnected.
        package let talk: Double?
        package let afterContact: Double

        package var isCounted: Bool { isRouted && continues == nil }
    }

    package private(set) var entries: [Entry] = []
    /// The times at which each agent was on queue and responding.
    package private(set) var shifts: [String: RangeSet<Double>] = [:]
    /// The agents who also worked for other queues.
    package private(set) var agentsWithOtherWork: Set<String> = []
    package private(set) var hasGaps = false

    package init() {}

    /// Returns the time at which the last contact of a period entered one of these queues.
    /// - Parameter skipping: the number of later contacts to pass over.
    package static func latestEntry(
        during period: Range<Date>, queues: [String], divisions: [String], skipping: Int = 0,
        in database: some SQLExecutor
    ) async throws -> Date? {
        try await database.query(
            """
            SELECT began FROM report_legs
            WHERE began >= \(period.lowerBound) AND began < \(period.upperBound) AND role = 'owner'
                AND offered IS NOT NULL AND queue = ANY(\(queues)) AND division = ANY(\(divisions))
            ORDER BY began DESC LIMIT 1 OFFSET \(skipping)
            """
        ).first?.get("began")
    }

    /// Reads up to `limit` entries that waited during the period, and only facts of these divisions.
    package init(
        origin: Date, period: Range<Date>, enteredSince: Date, queues: [String], divisions: [String], limit: Int,
        in database: some SQLExecutor
    ) async throws {
        func seconds(_ time: SQL) -> SQL { "extract(epoch FROM \(sql: time) - \(origin)::timestamptz)" }
        let waitEnd: SQL =
            "CASE WHEN continues IS NULL THEN \(raw: Metric.acceptanceTime) ELSE coalesce(answered, ended) END"
        let from = period.lowerBound
        let to = period.upperBound
        entries = try await database.query(
            """
            SELECT \(sql: seconds("entered")) AS time, queue, media AS media_type, class AS contact_class, priority,
                \(sql: seconds("arrived")) AS began, routing,
                (SELECT coalesce(json_agg(json_build_object('type', type, 'time', \(sql: seconds("time")))
                    ORDER BY time), '[]')
                 FROM report_interactions, json_to_recordset(events::json) AS event (type text, time timestamptz)
                 WHERE conversation = leg.conversation AND number = leg.interaction
                    AND type = ANY(\(Event.Kind.allCases.map(\.rawValue)))
                    AND time BETWEEN leg.began AND coalesce(leg.ended, 'infinity')) AS events,
                role = 'owner' OR continues IS NOT NULL AS is_routed, continues, nullif(agent, '') AS agent,
                CASE WHEN outcome = ANY(\(Outcome.allCases.map(\.rawValue))) THEN outcome END AS outcome,
                to_json(array_remove(string_to_array(array_to_string(coalesce(terms, skills), ' '), ' '), ''))
                    AS skills,
                (entered - lag(ended) OVER (PARTITION BY conversation ORDER BY ticket) < '1 minute') IS TRUE
                    AS follows_previous,
                \(sql: seconds(waitEnd)) AS wait_end,
                \(sql: seconds("overflowed")) AS overflowed,
                target / 1000 AS target, coalesce((talk + hold) / 1000, extract(epoch FROM ended - answered)) AS talk,
                coalesce(wrapup / 1000, 0) AS after_contact,
                (SELECT coalesce(sum(coalesce(ring / 1000, extract(epoch FROM ended - alerted))), 0) FROM report_legs
                 WHERE conversation = leg.conversation AND ticket = leg.ticket) AS ring
            FROM report_legs AS leg,
                LATERAL (SELECT CASE WHEN role IN ('transfer', 'followUp') THEN role END AS continues) AS kind,
                LATERAL (SELECT CASE WHEN role = 'owner' THEN offered WHEN continues IS NULL THEN answered
                    ELSE began END AS arrived) AS arrival,
                LATERAL (SELECT CASE role WHEN 'owner' THEN coalesce(requeued, arrived) ELSE arrived END AS entered)
                    AS start
            WHERE began >= \(enteredSince) AND began < \(to) AND entered < \(to) AND part = 0
                AND coalesce(answered, ended, 'infinity') >= \(from) AND queue = ANY(\(queues))
                    AND division = ANY(\(divisions))
            ORDER BY conversation, ticket LIMIT \(limit)
            """
        ).decode()
        let periods = try await database.query(
            """
            SELECT agent, \(sql: seconds("lower(shift)")) AS began, \(sql: seconds("upper(shift)")) AS ended FROM (
                SELECT agent, unnest(range_agg(tstzrange(began, ended) * tstzrange(\(from), \(to)))) AS shift
                FROM report_statuses
                WHERE status NOT IN ('offQueue', 'notResponding') AND division = ANY(\(divisions))
                    AND (began >= \(from - 3_600) AND began < \(to) OR ended IS NULL
                        OR ended - began > '1 hour' AND tstzrange(began, ended, '[]') @> \(from)::timestamptz)
                GROUP BY agent) AS shifts
            """)
        for row in periods {
            let began: Double = try row.get("began")
            let ended: Double = try row.get("ended")
            shifts[try row.get("agent"), default: RangeSet()].insert(contentsOf: began..<ended)
        }
        let others = try await database.query(
            """
            SELECT DISTINCT agent FROM report_legs WHERE began >= \(from) AND began < \(to) AND queue <> ALL(\(queues))
            """
        )
        agentsWithOtherWork = Set(try others.map { try $0.get("agent") })
        let gaps = try await database.query(
            "SELECT FROM report_gaps WHERE began < \(to) AND coalesce(ended, 'infinity') > \(origin) LIMIT 1")
        let horizon = try await RetentionPeriods.horizon(of: [FactSource.legs.table], in: database)
        hasGaps = !gaps.isEmpty || horizon ?? origin > origin
    }
}
