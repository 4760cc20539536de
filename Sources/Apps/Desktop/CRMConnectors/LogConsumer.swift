import AppCore
import Database
import Foundation
import JSONDocuments
import TandemSDK

/// Queues a log entry for each agent's part that ends in a logged queue, and again when its wrap-up changes.
struct LogConsumer: FeedConsumer {
    private static let jobName = "crmConnectors.collect"
    /// After a gap in the feed, the conversations of this period are compared with the log.
    private static let catchUpPeriod: TimeInterval = 30 * 86_400

    let name = CRMConnectors.name
    let eventTypes: EventSelection = [
        "conversation.ended", "conversation.transferred", "conversation.wrappedUp", "queue.handled",
        "queue.outboundHandled",
    ]
    let batchInterval = Duration.milliseconds(250)
    let connectors: ConfigurationStore<CRMConnector>
    let services: Services

    private var store: LogStore { LogStore(services: services) }

    var job: JobKind {
        JobKind(Self.jobName, .atLeastOnce(attempts: 100), ownSlots: 4, isInteractive: true) { job in
            try await collect(job.key)
            return .done
        }
    }

    func isAffected(by events: [TandemEvent], in database: Database) async throws -> Bool {
        try await store.start(in: database) != nil
    }

    func apply(_ events: [TandemEvent], in transaction: Transaction) async throws {
        let ids = events.map { event in
            event.document["data"]?["conversation"]?.text ?? String(event.subject.trimmingPrefix("conversation/"))
        }
        try await services.jobs.schedule(Self.jobName, keys: ids, at: services.now, in: transaction)
    }

    func resynchronize(in database: Database) async throws {
        guard try await store.start(in: database) != nil else { return }
        let from = services.now - Self.catchUpPeriod
        var cursor: String?
        repeat {
            let page = try await services.connectorClient.conversations(from: from, after: cursor, limit: 500)
            try await services.jobs.schedule(Self.jobName, keys: page.items.map(\.id), at: services.now, in: database)
            cursor = page.nextCursor
        } while cursor != nil
    }

    private func collect(_ id: String) async throws {
        let found = try await services.connectorClient.ifPresent { try await $0.conversation(id) }
        guard let conversation = found, !conversation.isErased else { return }
        let finished = conversation.segments.filter { segment in
            segment.roleValue == .owner && segment.connectedAt != nil
                && [SegmentState.wrapUp, .completed].contains(segment.stateValue)
        }
        for (name, connector) in try await connectors.readableDocuments(in: services.database) {
            for segment in finished where connector.queues.contains(segment.queue) {
                try await store.queue(segment, of: id, for: name)
            }
        }
    }
}
