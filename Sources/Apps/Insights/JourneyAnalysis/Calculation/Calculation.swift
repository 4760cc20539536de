import AppCore
import Database
import Foundation

/// A calculation in progress. It reads the store in slices of whole persons, so time and memory for each are bounded.
struct Calculation: Codable {
    private struct Period: Decodable {
        let days: [String]
        let since: Date
        let until: Date
        let events: Int
        let includesToday: Bool
        let hasGap: Bool
    }

    private static let sliceEvents = 20_000
    /// Only this many of one person's matching events count, the latest.
    private static let personLimit = 5_000

    let startedAt: Date
    let days: [String]
    let includesToday: Bool
    let hasGap: Bool
    private let from: Date
    private let to: Date
    private let estimatedEvents: Int
    private var slices = 0
    /// The last person that was counted; nil after the last slice.
    private(set) var cursor: String? = ""
    private(set) var truncated = 0
    private(set) var counts: Funnel.Counts

    var progress: Double { min(0.99, Double(slices * Self.sliceEvents) / Double(max(1, estimatedEvents))) }

    init(_ funnel: Funnel, now: Date, in database: Database) async throws {
        let journey = funnel.journey
        let zone = funnel.journey.timeZone
        let period = try await database.query(
            """
            SELECT since, timezone(\(zone), (last + 1)::timestamp) AS until, last = today AS includes_today,
                (SELECT json_agg(first + step ORDER BY step) FROM generate_series(0, last - first) step) AS days,
                (SELECT max(time) > greatest(since, min(time) + '5 minutes') IS TRUE
                    FROM journey_feed_starts) AS has_gap,
                (SELECT reltuples::bigint FROM pg_class WHERE oid = 'journey_events'::regclass) AS events
            FROM date(timezone(\(zone), \(now)::timestamptz)) today, least(today, \(journey.lastDay)::date) last,
                CAST(last - \(journey.periodDays - 1)::int AS date) first, timezone(\(zone), first::timestamp) since
            """
        )[0].decode(Period.self)
        startedAt = now
        counts = funnel.emptyCounts
        days = period.days
        from = period.since
        to = period.until
        estimatedEvents = period.events
        includesToday = period.includesToday
        hasGap = period.hasGap
    }

    mutating func countNextSlice(_ funnel: Funnel, in database: Database) async throws {
        let journey = funnel.journey
        let last: String? = try await database.query(
            """
            SELECT person FROM journey_events WHERE person > \(cursor) ORDER BY person OFFSET \(Self.sliceEvents)
            LIMIT 1
            """
        ).first?.get("person")
        let bits: [SQL] = journey.nodes.enumerated().map {
            "CASE WHEN \(sql: $1.condition) THEN \(1 << $0)::int ELSE 0 END"
        }
        let rows = try await database.query(
            """
            WITH slice AS MATERIALIZED (
                SELECT id, person, time, conversation, \(sql: bits.joined(" + ")) AS nodes FROM journey_events
                WHERE person > \(cursor) AND (\(last)::text IS NULL OR person <= \(last)) AND time >= \(from)
                    AND time < \(to)
                  AND (\(journey.division)::text IS NULL OR division = \(journey.division)))
            SELECT age, conversation, nodes, (extract(epoch FROM time) * 1000)::bigint AS milliseconds,
                timezone(\(journey.timeZone), time)::date - \(days[0])::date AS day
            FROM (SELECT *, row_number() OVER (PARTITION BY person ORDER BY time DESC, id DESC) AS age FROM slice
                WHERE nodes > 0) ranked
            WHERE age <= \(Self.personLimit + 1) ORDER BY person, age DESC
            """)
        var events: [Funnel.Event] = []
        for row in rows {
            let age: Int = try row.get("age")
            guard age <= Self.personLimit else {
                truncated += 1
                continue
            }
            events.append(
                Funnel.Event(
                    milliseconds: try row.get("milliseconds"), day: try row.get("day"),
                    conversation: try row.optional("conversation"), nodes: try row.get("nodes")))
            guard age == 1 else { continue }
            funnel.count(events, into: &counts)
            events.removeAll(keepingCapacity: true)
        }
        cursor = last
        slices += 1
    }
}
