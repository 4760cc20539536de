import AppCore
import Database
import Foundation
import TandemSDK

/// Adds a row for each interaction that ends, and wakes its job.
struct InteractionConsumer: FeedConsumer {
    /// A resynchronization reads the conversations of this period.
    private static let catchUpPeriod: TimeInterval = 7 * 86_400

    let name = "quality"
    let batchInterval = Duration.milliseconds(500)
    let services: Services

    func apply(_ events: [TandemEvent], in transaction: Transaction) async throws {
        let ends = events.filter { $0.type == "com.tandem.conversation.ended.v1" }
        try await add(ends.map { (String($0.subject.trimmingPrefix("conversation/")), $0.time) }, in: transaction)
        let handled = events.filter { $0.type == "com.tandem.queue.handled.v1" }.compactMap {
            $0.document["data"]?["conversation"]?.text
        }
        if !handled.isEmpty {
            try await InteractionJob.wake(where: "is_new AND conversation = ANY(\(handled))", services, in: transaction)
        }
    }

    /// On the first start there is nothing to catch up on, because policies apply only to later interactions.
    func resynchronize(in database: Database) async throws {
        guard
            let newest: Date = try await database.query("SELECT max(ended) FROM quality_interactions")[0].optional(
                "max")
        else { return }
        let (cluster, from) = (
            services.cluster.client(forChannel: name), max(newest, services.now - Self.catchUpPeriod)
        )
        var cursor: String?
        repeat {
            let page: Page<Conversation> = try await cluster.get(
                ["conversations"], query: ["state": "ended", "limit": "500", "cursor": cursor])
            let ends = page.items.compactMap { one in one.endedAt.flatMap { $0 > from ? (one.id, $0) : nil } }
            try await database.transaction { try await add(ends, in: $0) }
            cursor = page.nextCursor
        } while cursor != nil
    }

    private func add(_ ends: [(conversation: String, time: Date)], in transaction: Transaction) async throws {
        guard !ends.isEmpty else { return }
        let rows = try await transaction.query(
            """
            INSERT INTO quality_interactions (conversation, began, updated, ended)
            SELECT id, time, time, time FROM unnest(\(ends.map(\.conversation))::text[], \(ends.map(\.time.sqlText))::timestamptz[]) AS given (id, time)
            WHERE NOT EXISTS (SELECT FROM quality_interactions WHERE conversation = given.id AND ended BETWEEN time - interval '0.1 s' AND time + interval '0.1 s')
            ON CONFLICT DO NOTHING RETURNING id
            """)
        for row in rows {
            try await services.jobs.schedule(InteractionJob.name, key: row.get("id"), at: services.now, in: transaction)
        }
    }
}
