import Cluster
import Primitives
import Synchronization

/// Wakes one task when a matching event reaches this node. It buffers one wake-up and no events.
struct EventSignal: Sendable {
    private final class Timer: Sendable {
        private let source: Mutex<AsyncStream<Void>.Continuation?>

        init(_ source: AsyncStream<Void>.Continuation) { self.source = Mutex(source) }
        func fire() { source.withLock { $0 }?.yield() }
        func cancel() { source.withLock { $0 = nil } }
    }

    private let node: ClusterNode
    private let reader: UInt64
    private let wakeUps: AsyncStream<Void>
    private let source: AsyncStream<Void>.Continuation

    /// Subscribes until ``end()``.
    /// - Parameter entity: nil for all entities.
    init(_ node: ClusterNode, about entity: EntityID?, matching matches: @escaping @Sendable (Notice) -> Bool) {
        let (wakeUps, source) = AsyncStream.makeStream(of: Void.self, bufferingPolicy: .bufferingNewest(1))
        let shards: Set<ShardID>? = entity.flatMap { node.knownShard(of: $0) }.map { [$0] }
        reader = node.events.read(shards, about: entity.map { [$0.subject] }, after: nil) { item in
            switch item {
            case .batch(let batch, _): if batch.notices.contains(where: matches) { source.yield() }
            case .reset: source.yield()
            }
            return true
        }
        self.node = node
        self.wakeUps = wakeUps
        self.source = source
    }

    /// Returns after an event, after `limit`, or when the task is cancelled.
    func wait(atMost limit: Duration) async {
        // A task that sleeps would run on Swift's thread pool, and wake another thread three times.
        let timer = Timer(source)
        node.world.loops[0].schedule(after: .microseconds(Int64(limit / .microseconds(1)) + 1), timer.fire)
        defer { timer.cancel() }
        var iterator = wakeUps.makeAsyncIterator()
        await iterator.next()
    }

    func end() {
        node.events.stopReading(reader)
        source.finish()
    }
}
