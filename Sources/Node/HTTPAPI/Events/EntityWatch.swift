import Cluster
import Primitives

/// Waits for word of one entity's changes, where a route would otherwise ask the entity again and again.
///
/// Word is a hint to look, no more: it may come for another change, twice, or not at all, as when a feed is away. So
/// every wait has a limit, and whoever waited reads the entity.
struct EntityWatch: Sendable {
    /// How long an answer waits for a change that is on its way; of the order of a change of leaders.
    private static let timeout = Duration.milliseconds(1_800)
    /// When a change is looked for without word of it.
    private static let firstPollDelay = Duration.milliseconds(50)

    private let signal: EventSignal

    /// Begins to listen: nothing that is noticed from here on is missed.
    init(_ entity: EntityID, _ services: APIServices) {
        let shard = services.node.settings.map.shard(of: entity)
        signal = EventSignal(services.node, shards: [shard]) { $0.entity == entity.subject }
    }

    /// Waits for the next word, or a while that doubles each time.
    /// - Returns: false, at once, when what began at `began` has taken ``timeout``.
    /// - Throws: `CancellationError`.
    func next(since began: ContinuousClock.Instant) async throws -> Bool {
        let passed = ContinuousClock.now - began
        guard passed < Self.timeout else { return false }
        let limit = min(max(Self.firstPollDelay, passed), Self.timeout - passed)
        await signal.wait(atMost: limit)
        try Task.checkCancellation()
        return true
    }

    func end() { signal.end() }
}
