internal import Primitives

/// A short-lived cache of other queues' metrics, requested when a rule needs them. Soft state.
struct OtherQueues: Sendable, Equatable {
    private struct Word: Sendable, Equatable {
        let metrics: QueueMetrics
        let heard: Instant
    }

    private var words: [QueueID: Word] = [:]
    private var askedAt: [QueueID: Instant] = [:]

    private static let freshness = TimeSpan.seconds(1)
    /// Who has not answered by then is unknown.
    static let patience = TimeSpan.seconds(2)

    mutating func hear(_ metrics: QueueMetrics, of queue: QueueID, at now: Instant) {
        words[queue] = Word(metrics: metrics, heard: now)
        askedAt[queue] = nil
    }

    /// nil: it has to be asked, or is being asked.
    mutating func metrics(of queue: QueueID, in context: DecisionContext) -> QueueMetrics? {
        let freshness = context.hasInstantDelivery ? TimeSpan.zero : Self.freshness
        if let word = words[queue], word.heard + freshness >= context.now { return word.metrics }
        guard let since = askedAt[queue], since + Self.patience <= context.now else { return nil }
        hear(QueueMetrics(), of: queue, at: context.now)
        return QueueMetrics()
    }

    /// Whether an answer may still come.
    func areAsked(at now: Instant) -> Bool { askedAt.values.contains { $0 + Self.patience > now } }

    /// False where that is done already.
    mutating func startAsking(_ queue: QueueID, at now: Instant) -> Bool {
        guard askedAt[queue] == nil else { return false }
        askedAt[queue] = now
        return true
    }
}
