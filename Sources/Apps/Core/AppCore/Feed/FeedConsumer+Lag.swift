import Database
import TandemSDK

extension FeedConsumer {
    /// Returns all events that the consumer has yet to apply. Returns nil if it has deferred some, is more than a batch
    /// behind, or a shard cannot be read.
    /// - Parameter records: limits the result, and the deferred events that count, to these records.
    package func unappliedEvents(of records: [String]? = nil, _ services: Services) async throws -> [TandemEvent]? {
        let rows = try await services.database.query(
            """
            SELECT position FROM feed_positions
            WHERE consumer = \(name) AND (\(sql: DeferredEvents(self, services).count(of: records))) = 0
            """)
        guard let position: String = try rows.first?.get("position") else { return nil }
        let page = try await services.cluster.client(forChannel: "feed").feed(
            after: position, limit: FeedReader.batchLimit)
        guard page.items.count < FeedReader.batchLimit, !page.hasUnavailableShards else { return nil }
        return page.items.filter(eventTypes.contains).filter { records?.contains(record(of: $0)) ?? true }
    }
}
