import AppCore
import Database
import Foundation

/// Removes a topic from the posts that are older than its retention, and deletes those that have no other topic.
/// Posts under a legal hold wait for its release.
struct PostRetention: Sendable {
    static let name = "social.retention"
    private static let batchSize = 5_000

    let topics: ConfigurationStore<SocialTopic>
    let services: Services

    var job: JobKind { JobKind(Self.name, every: 3_600, isPerKey: true) { try await run($0.key) } }

    private func run(_ id: String) async throws -> JobKind.Outcome {
        let topic = try await topics.document(id, in: services.database)
        let end = topic?.oldestRetained(at: services.now) ?? services.now
        let isDue: SQL = "time <= \(end) AND \(id) = ANY(topics)"
        guard try await !services.database.query("SELECT FROM social_posts WHERE \(sql: isDue) LIMIT 1").isEmpty else {
            return topic == nil ? .done : .recur
        }
        let isHeld = try await LegalHolds(services).cover([.conversation(), .identifier(SocialData.handle)])
        let count: Int = try await services.database.query(
            """
            WITH due AS (
                SELECT id, array_remove(topics, \(id)) AS others FROM social_posts
                WHERE \(sql: isDue) AND NOT \(sql: isHeld) ORDER BY time, id LIMIT \(Self.batchSize) FOR UPDATE),
            deleted AS (DELETE FROM social_posts post USING due WHERE post.id = due.id AND others = '{}'),
            reduced AS (UPDATE social_posts post SET topics = others FROM due WHERE post.id = due.id AND others <> '{}')
            SELECT count(*) FROM due
            """)[0].get("count")
        return count > 0 ? .again(at: services.now) : .recur
    }
}
