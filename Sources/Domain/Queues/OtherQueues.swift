internal import Primitives

/// A short-lived cache of other queues' metrics, requested when a rule needs them. Soft state.
struct OtherQueues: Sendable, Equatable {
    private struct Entry: Sendable, Equatable {
        let metrics: QueueMetrics
        let received: Instant
    }

    private var entries: [QueueID: Entry] = [:]
    private var requestedAt: [QueueID: Instant] = [:]

    private static let freshness = TimeSpan.seconds(1)
    /// After this time without a reply, a queue's metrics count as unknown.
    static let timeout = TimeSpan.seconds(2)

    mutating func record(_ metrics: QueueMetrics, of queue: QueueID, at now: Instant) {
        entries[queue] = Entry(metrics: metrics, received: now)
        requestedAt[queue] = nil
    }

    /// Returns nil if the metrics must be requested, or a request is in flight.
    mutating func metrics(of queue: QueueID, in context: DecisionContext) -> QueueMetrics? {
        let freshness = context.hasInstantDelivery ? TimeSpan.zero : Self.freshness
        if let entry = entries[queue], entry.received + freshness >= context.now { return entry.metrics }
        guard let since = requestedAt[queue], since + Self.timeout <= context.now else { return nil }
        record(QueueMetrics(), of: queue, at: context.now)
        return QueueMetrics()
    }

    /// Returns whether a reply can still arrive.
    func hasPendingRequests(at now: Instant) -> Bool { requestedAt.values.contains { $0 + Self.timeout > now } }

    /// Records a request. Returns false if one is already in flight.
    mutating func beginRequest(_ queue: QueueID, at now: Instant) -> Bool {
        guard requestedAt[queue] == nil else { return false }
        requestedAt[queue] = now
        return true
    }
}
