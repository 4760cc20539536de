import Cluster
import Primitives

/// Wakes one task when a matching event reaches this node. It buffers one wake-up and no events.
struct EventSignal: Sendable {
    private let hub: EventHub
    private let reader: UInt64
    private let wakeUps: AsyncStream<Void>
    private let source: AsyncStream<Void>.Continuation

    /// Subscribes until ``end()``.
    /// - Parameter shards: nil for all shards.
    init(_ hub: EventHub, shards: Set<ShardID>?, matching matches: @escaping @Sendable (Notice) -> Bool) {
        let (wakeUps, source) = AsyncStream.makeStream(of: Void.self, bufferingPolicy: .bufferingNewest(1))
        reader = hub.read(shards, after: nil) { item in
            switch item {
            case .batch(let batch, _): if batch.notices.contains(where: matches) { source.yield() }
            case .reset: source.yield()
            }
            return true
        }
        (self.hub, self.wakeUps, self.source) = (hub, wakeUps, source)
    }

    /// Returns after an event, after `limit`, or when the task is cancelled.
    func wait(atMost limit: Duration) async {
        let timer = Task { [source] in
            do { try await Task.sleep(for: limit) } catch { return }
            source.yield()
        }
        defer { timer.cancel() }
        var iterator = wakeUps.makeAsyncIterator()
        await iterator.next()
    }

    func end() {
        hub.stopReading(reader)
        source.finish()
    }
}
