import AppCore
import Database
import Foundation

/// Merges a list's ``BatchLeaders`` and its other batches into one set for each order, and adds up their sizes.
///
/// A campaign then starts as quickly on a list that many small requests, or an earlier release, have filled.
struct LeaderMerge: Sendable {
    private struct Batch: Decodable {
        let id: Int
        let position: Int
    }

    private static let jobName = "contactLists.mergeLeaders"
    /// One run covers the requests of this time.
    private static let delay: TimeInterval = 5
    private static let searchInterval = Duration.seconds(600)

    let stores: CampaignStores
    private var database: Database { stores.services.database }

    var jobKind: JobKind {
        JobKind(Self.jobName, .atLeastOnce(attempts: .max), ownSlots: 1, timeLimit: 900) { job in
            try await run(on: job.key)
            return .done
        }
    }

    static func schedule(_ list: String, _ services: Services, in database: some SQLExecutor) async throws {
        try await services.jobs.schedule(jobName, key: list, at: services.now + delay, in: database)
    }

    /// Schedules the lists that an earlier release has written to, until the task is cancelled.
    @Sendable func findEarlierLists() async {
        await stores.services.scheduler.loop("earlier contact lists", every: Self.searchInterval).run {
            for row in try await database.query("SELECT DISTINCT list FROM contact_batches WHERE growth IS NULL") {
                try await Self.schedule(row.get("list"), stores.services, in: database)
            }
        }
    }

    private func run(on id: String) async throws {
        let newest = try await database.query(
            "SELECT id, position FROM contact_batches WHERE list = \(id) AND position > 0 ORDER BY 2 DESC LIMIT 1"
        ).first?.decode(Batch.self)
        guard let newest, let list = try await stores.lists.document(id, in: database) else { return }
        try await database.transaction { try await ContactStore.addUpSize(of: id, in: newest.id, $0) }
        guard try await ContactStore.size(of: id, in: database) > BatchLeaders.count else { return }
        for order in BatchLeaders.orders(of: list) where try await isDue(id, in: order) {
            try await database.transaction { try await merge(id, through: newest, in: order, $0) }
        }
    }

    private func isDue(_ list: String, in order: ContactOrder) async throws -> Bool {
        try await !database.query(
            """
            SELECT FROM contact_batches WHERE list = \(list) AND position > (
                SELECT coalesce(max(through), 0) FROM (\(sql: BatchLeaders.sets(of: list, in: order))) AS sets
                WHERE is_merged)
            HAVING sum(size) > \(BatchLeaders.count) OR bool_or(size IS NULL)
            """
        ).isEmpty
    }

    private func merge(
        _ list: String, through newest: Batch, in order: ContactOrder, _ transaction: Transaction
    ) async throws {
        try await BatchLeaders.requireIndexes(in: transaction)
        for usesLeaders in [true, false] {
            let front = BatchLeaders.front(of: list, through: newest.position, in: order, usingLeaders: usesLeaders)
            let found: Int = try await transaction.query(
                """
                INSERT INTO contact_leaders VALUES (\(newest.id), \(order.name),
                    ARRAY(SELECT id FROM (\(sql: front)) AS front ORDER BY tier, \(sql: order.whole)), true)
                ON CONFLICT (batch, ordering) DO UPDATE SET contacts = excluded.contacts, is_merged = true
                RETURNING cardinality(contacts)
                """, timeout: ContactStore.bulkTime)[0].get("cardinality")
            if found > BatchLeaders.count / 2 { break }
        }
        try await transaction.query(
            """
            DELETE FROM contact_leaders WHERE ordering = \(order.name) AND batch IN (
                SELECT batch FROM (\(sql: BatchLeaders.sets(of: list, in: order))) AS sets
                WHERE through < \(newest.position))
            """)
    }
}
