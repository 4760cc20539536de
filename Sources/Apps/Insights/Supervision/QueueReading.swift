import AppCore
import Foundation
import TandemSDK

/// The load and statistics of all queues for one media type and period.
struct QueueReading: Sendable {
    struct Figures: Hashable {
        let mediaType: String?
        let from: String
    }

    /// All queues are read again after this long, because the oldest statistics expire without an event.
    static let lifetime: TimeInterval = 300

    private var revision = 0
    private var startedAt = Date.distantPast
    private var entries: [String: (queue: LiveQueue, asOf: Date)] = [:]

    /// Reads the queues that have changed. Without an index it reads all.
    mutating func update(to index: ActivityIndex?, _ figures: Figures, from cluster: TandemClient) async throws {
        let ids = index.flatMap { $0.asOf < startedAt + Self.lifetime ? $0.queues(changedAfter: revision) : nil }
        let lists = try await cluster.queueActivity(
            ids: ids, mediaType: figures.mediaType.map(MediaType.init), from: figures.from)
        for id in ids ?? Array(entries.keys) { entries[id] = nil }
        for list in lists {
            if ids == nil { startedAt = list.asOf }
            for queue in list.items { entries[queue.id] = (try LiveQueue(queue), list.asOf) }
        }
        revision = index?.revision ?? 0
    }

    /// Returns the queues by id, with their longest waits at a time of the cluster's clock.
    func queues(at now: Date) -> [LiveQueue] {
        entries.sorted { $0.key < $1.key }.map { _, entry in
            var queue = entry.queue
            if queue.waiting > 0 { queue.longestWaitSeconds += max(0, now.timeIntervalSince(entry.asOf)) }
            return queue
        }
    }
}
