import AppCore
import Database
import Foundation

/// The contacts of queues and the statuses of agents, for planning.
package struct RecordedDemand: Sendable {
    /// All of them count at the contact's arrival. A follow-up needs an agent too, so it arrives when it returns.
    /// A transfer to a colleague adds only its handle time.
    package struct Counts: Decodable, Sendable {
        package var offered = 0.0
        package var handled = 0.0
        package var handleSeconds = 0.0
        /// Those that count for the service level, and those of them that met it.
        package var rated = 0.0
        package var inTarget = 0.0

        package init() {}

        package mutating func add(_ other: Counts) {
            offered += other.offered
            handled += other.handled
            handleSeconds += other.handleSeconds
            rated += other.rated
            inTarget += other.inTarget
        }
    }

    package struct Status: Sendable {
        package let period: Range<Date>
        /// `onQueue`, `notResponding` or a presence.
        package let activity: String
        /// Whether the agent has a contact or after-contact work.
        package let isBusy: Bool

        package var isOnQueue: Bool { activity == "onQueue" }
    }

    private struct Quarter: Decodable {
        let start: Date
        let queue: String
        let media: String
        let skills: String
    }

    private struct StoredStatus: Decodable {
        let agent: String
        let began: Date
        let ended: Date?
        let busy: Bool
        let activity: String
    }

    private let services: Services

    package init(_ services: Services) { self.services = services }

    /// The time before which retention has deleted contacts and statuses.
    package var horizon: Date? {
        get async throws { try await RetentionPeriods.horizon(of: [FactSource.legs.table], in: services.database) }
    }

    package func quarters(
        in period: Range<Date>, queues: [String]
    ) async throws -> [(start: Date, queue: String, mediaType: String, skills: [String], counts: Counts)] {
        let range: SQL = "tstzmultirange(tstzrange(\(period.lowerBound), \(period.upperBound)))"
        return try await services.database.query(
            """
            SELECT date_bin('15 minutes', arrived, 'epoch') AS start, queue,
                CASE WHEN converted THEN 'callback' ELSE media END AS media, array_to_string(skills, ' ') AS skills,
                count(*) FILTER (WHERE is_arrival) AS offered, count(handled) FILTER (WHERE is_arrival) AS handled,
                coalesce(sum(coalesce(talk, 0) + coalesce(hold, 0) + coalesce(wrapup, 0))
                    FILTER (WHERE handled IS NOT NULL), 0) / 1000 AS handle_seconds,
                count(exited) FILTER (WHERE target IS NOT NULL AND NOT (\(raw: Metric.isShortAbandon))) AS rated,
                count(*) FILTER (WHERE exited IS NOT NULL AND \(raw: Metric.isAnswered) AND wait <= target) AS in_target
            FROM \(sql: FactSource.legs.rows(in: range)),
                LATERAL (SELECT CASE WHEN role <> 'followUp' THEN coalesce(offered, taken)
                    WHEN part = 0 AND coalesce(outcome, 'answered') = 'answered' THEN began END AS arrived,
                    offered IS NOT NULL OR role = 'followUp' AS is_arrival) AS arrival
            WHERE arrived >= \(period.lowerBound) AND arrived < \(period.upperBound) AND queue = ANY(\(queues))
            GROUP BY 1, 2, 3, 4
            """
        ).map { row in
            let quarter = try row.decode(Quarter.self)
            let skills = quarter.skills.split(separator: " ").map(String.init)
            return (quarter.start, quarter.queue, quarter.media, skills, try row.decode(Counts.self))
        }
    }

    /// Returns the entries into queues from the roll-ups, for each period from one of the ascending times to the next.
    package func totals(
        between times: [Date], queues: [String]
    ) async throws -> [(period: Int, queue: String, mediaType: String, skills: [String], offered: Double)] {
        try await services.database.query(
            """
            SELECT width_bucket(quarter, \(times.map(\.sqlText))::timestamptz[]) - 1 AS period, queue, media,
                coalesce(array_to_string(skills, ' '), '') AS skills, sum(offered) AS offered
            FROM report_skill_quarters
            WHERE quarter >= \(times.first) AND quarter < \(times.last) AND queue = ANY(\(queues)) AND offered > 0
            GROUP BY 1, 2, 3, 4
            """
        ).map { row in
            let skills = try row.get("skills", as: String.self).split(separator: " ").map(String.init)
            return try (row.get("period"), row.get("queue"), row.get("media"), skills, row.get("offered"))
        }
    }

    /// Returns the periods whose events were missed, or whose facts retention has deleted.
    package func gaps() async throws -> [Range<Date>] {
        let deleted: [Range<Date>] = try await horizon.map { [Date(timeIntervalSince1970: 0)..<$0] } ?? []
        return try await deleted + missedPeriods()
    }

    /// Returns the periods whose events were missed.
    package func missedPeriods() async throws -> [Range<Date>] {
        try await services.database.query("SELECT * FROM report_gaps").map {
            try $0.get("began")..<max($0.get("began"), $0.optional("ended") ?? services.now)
        }
    }

    /// Returns each agent's statuses in order, cut to the period and to the present.
    package func statuses(of agents: [String], in period: Range<Date>) async throws -> [String: [Status]] {
        let from = period.lowerBound
        let to = period.upperBound
        let rows = try await services.database.query(
            """
            SELECT agent, began, ended, busy,
                CASE status WHEN 'offQueue' THEN presence WHEN 'notResponding' THEN status ELSE 'onQueue' END
                    AS activity
            FROM report_statuses WHERE agent = ANY(\(agents)) AND began < \(to)
                AND (began >= \(from - 3_600) OR ended IS NULL OR ended - began > '1 hour'
                    AND tstzrange(began, ended, '[]') @> \(from)::timestamptz)
            ORDER BY began
            """)
        return try rows.decode(StoredStatus.self).reduce(into: [:]) { statuses, row in
            let own = (row.began..<max(row.began, row.ended ?? services.now)).clamped(to: period)
            if !own.isEmpty {
                statuses[row.agent, default: []].append(Status(period: own, activity: row.activity, isBusy: row.busy))
            }
        }
    }
}
