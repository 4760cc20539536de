import AppCore
import Database
import Foundation

/// The statistics of all charts of the listening view.
struct ListeningSummary: APIModel {
    enum Interval: String, Choice {
        case hour, day, week, month
    }

    /// The posts of one group. The first four fields name it.
    struct ListeningCounts: APIModel {
        static let rules = [
            "interval": FieldRule(note: "An index into intervals."), "users": FieldRule(note: "Distinct authors."),
            "netSentiment": FieldRule(
                .number(-100...100, step: nil),
                note: "100 × (positive − negative) ÷ (positive + negative + neutral). Absent without such posts."),
        ]
        let interval: Int?
        let topic: String?
        let platform: SocialPlatform?
        let contentType: SocialPost.ContentType?
        let mentions: Int
        let users: Int
        let routed: Int
        let positive: Int
        let negative: Int
        let neutral: Int
        let unknown: Int
        let netSentiment: Double?
    }

    static let rules = [
        "intervals": FieldRule(note: "The start of each interval. The last ends at to."),
        "topics": FieldRule(note: "All topics that the user can see."),
        "groups": FieldRule(
            note: "The total, and the groups that have posts: by interval, by platform, by platform and contentType, "
                + "by topic, by topic and interval, and by topic and platform."),
    ]
    private static let intervalLimit = 800

    let intervals: [Date]
    let to: Date
    let topics: [ListeningOption]
    let groups: [ListeningCounts]

    /// Returns the starts of the intervals in the transaction's time zone. The first is cut to the period.
    static func starts(
        of interval: Interval, within range: Range<Date>, in transaction: Transaction
    ) async throws -> [Date] {
        // Days are counted in local time, and hours in absolute time, so that a repeated hour appears twice.
        let type = interval == .hour ? "timestamptz" : "timestamptz::timestamp"
        let starts: [Date] = try await transaction.query(
            """
            SELECT date_part('epoch', start::timestamptz) AS seconds FROM generate_series(
                date_trunc(\(interval.rawValue), \(range.lowerBound)::\(raw: type)),
                \(range.upperBound - 1)::\(raw: type),
                \("1 \(interval.rawValue)")::interval) start
            LIMIT \(intervalLimit + 1)
            """
        ).map { max(range.lowerBound, Date(timeIntervalSince1970: try $0.get("seconds"))) }
        guard starts.count <= intervalLimit else {
            throw Problem.invalid("/interval", "gives more than \(intervalLimit) intervals; choose a longer one")
        }
        return starts
    }

    /// A post counts under each of its topics, but once in the groups without a topic.
    static func groups(
        where condition: SQL, starts: [Date], topics: [String], in transaction: Transaction
    ) async throws -> [ListeningCounts] {
        let counts: SQL = """
            count(*) AS mentions, count(DISTINCT author_key) AS users, count(*) FILTER (WHERE is_routed) AS routed,
            count(*) FILTER (WHERE sentiment = 'positive') AS positive,
                count(*) FILTER (WHERE sentiment = 'negative') AS negative,
            count(*) FILTER (WHERE sentiment = 'neutral') AS neutral,
                count(*) FILTER (WHERE sentiment = 'unknown') AS unknown
            """
        return try await transaction.query(
            """
            WITH posts AS (
                SELECT width_bucket(time, \(starts.map(\.sqlText))::timestamptz[]) - 1 AS slot, topics, platform,
                content_type,
                    author_key, sentiment, routed_thread IS NOT NULL AS is_routed
                FROM social_posts WHERE \(sql: condition)),
            counted AS (
                SELECT slot AS "interval", NULL AS topic, platform, content_type AS "contentType", \(sql: counts)
                FROM posts
                GROUP BY GROUPING SETS ((), slot, platform, (platform, content_type))
                UNION ALL SELECT slot, topic, platform, NULL, \(sql: counts) FROM posts, unnest(topics) topic
                WHERE topic = ANY(\(topics)) GROUP BY topic, GROUPING SETS ((), slot, platform))
            SELECT to_jsonb(counted) || jsonb_build_object(
                'netSentiment',
                round(100.0 * (positive - negative) / nullif(positive + negative + neutral, 0), 2)) AS item
            FROM counted
            """
        ).map { try $0.json("item") }
    }
}

/// A topic or an account that can be selected.
struct ListeningOption: APIModel {
    let id: String
    let name: String
}
