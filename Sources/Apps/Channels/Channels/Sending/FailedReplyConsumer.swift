import AppCore
import Database
import Foundation
import TandemSDK

/// Schedules a ``FailedReplyJob`` for each failed message, whichever channel, integration or repair reported it.
struct FailedReplyConsumer: FeedConsumer {
    /// A resynchronization belongs to the rollbacks that were detected within this time.
    private static let recentPeriod: TimeInterval = 86_400
    private static let pageSize = 500

    let name = "failedReplies"
    let eventTypes: EventSelection = ["conversation.deliveryChanged"]
    let batchInterval = Duration.seconds(1)
    let services: Services

    func canWait(_ event: TandemEvent) -> Bool { FailedReply(event) == nil }

    func isAffected(by events: [TandemEvent], in database: Database) async throws -> Bool {
        events.contains { FailedReply($0) != nil }
    }

    func apply(_ events: [TandemEvent], in transaction: Transaction) async throws {
        try await schedule(events, in: transaction)
    }

    /// The repair after a restore starts together with this consumer, and can fail replies before it has a position.
    func resynchronize(in database: Database) async throws {
        let now = services.now
        let rollbacks = try await DatabaseRollbacks(services).detected(after: now - Self.recentPeriod)
        guard let start = rollbacks.map(\.start).min() else { return }
        let cluster = services.cluster.client(forChannel: Channels.name)
        var position: String?
        while true {
            let page = try await cluster.feed(after: position, limit: Self.pageSize)
            try await schedule(page.items.filter { $0.time >= start }, in: database)
            if page.items.count < Self.pageSize, page.items.allSatisfy({ $0.time >= now }) { return }
            position = page.next
        }
    }

    private func schedule(_ events: [TandemEvent], in database: any SQLExecutor) async throws {
        let keys = events.compactMap(FailedReply.init).map(\.key)
        try await services.jobs.schedule(FailedReplyJob.name, keys: keys, at: services.now, in: database)
    }
}
