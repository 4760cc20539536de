package import Cluster
package import Primitives
import Synchronization

/// The bounded buffer of one event reader. A reader that falls behind is disconnected and must resume.
///
/// Events that do not concern the reader are skipped without waking it, here or in the hub. A later item carries the
/// position up to which events were skipped, so that the reader's position still advances.
package final class EventFeed: Sendable {
    package enum Item: Sendable {
        /// A batch for this reader, and the position up to which events were skipped before it.
        case batch(EventBatch, passed: EventPosition)
        case reset(EventPosition)
        case heartbeat(passed: EventPosition)
        /// Another source has data for this reader: see ``EventFeed/look()``.
        case look
    }

    /// Items waiting for one reader.
    package static let limit = 2 * EventHub.readerLimit

    private struct State {
        /// Items that arrive while the missed batches are still being collected; nil afterwards.
        var early: [EventHub.Item]? = []
        /// The position up to which events have been skipped since the last item.
        var passed = EventPosition()
        var isHeartbeatWaiting = false
        var progress: (@Sendable () -> EventPosition)?

        mutating func takePassed() -> EventPosition {
            defer { passed = EventPosition() }
            return passed
        }
    }

    package let items: AsyncStream<Item>
    private let source: AsyncStream<Item>.Continuation
    private let state = Mutex(State())
    private let hasFinished = Atomic(false)
    private let concerns: @Sendable (Notice) -> Bool
    private let close: @Sendable () -> Void

    /// - Parameters:
    ///   - concerns: whether a notice is for this reader.
    ///   - close: closes the reader's connection, also while a write to it waits.
    package init(concerns: @escaping @Sendable (Notice) -> Bool, close: @escaping @Sendable () -> Void) {
        self.concerns = concerns
        (items, source) = AsyncStream.makeStream(bufferingPolicy: .bufferingOldest(Self.limit))
        self.close = close
    }

    /// Accepts an item from the hub.
    /// - Returns: false if the feed wants no more items.
    package func take(_ item: EventHub.Item) -> Bool {
        state.withLock { state in
            guard state.early != nil else { return put(item, &state) }
            state.early?.append(item)
            guard state.early?.count ?? 0 <= Self.limit else {
                cutOff()
                return false
            }
            return true
        }
    }

    /// Starts delivery once the hub has supplied all missed batches. Other threads may have added new batches between
    /// them.
    /// - Parameter present: the shards' current positions. Batches of a lost log come before those of the current one.
    ///   It is evaluated while nothing can be added, so that no batch belongs to a later log than it names.
    /// - Returns: whether the first item is a reset.
    @discardableResult package func begin(at present: @autoclosure () -> EventPosition = EventPosition()) -> Bool {
        state.withLock { state in
            let present = present()
            let early = (state.early ?? []).sorted { Self.comesBefore($0, $1, present) }
            for item in early { _ = put(item, &state) }
            state.early = nil
            guard case .reset = early.first else { return false }
            return true
        }
    }

    private static func comesBefore(_ left: EventHub.Item, _ right: EventHub.Item, _ present: EventPosition) -> Bool {
        func place(_ batch: EventBatch) -> (ShardID, Int, UInt64, UInt64) {
            (batch.shard, present.places[batch.shard]?.epoch == batch.epoch ? 1 : 0, batch.epoch, batch.index)
        }
        return switch (left, right) {
        case (.batch(let left, _), .batch(let right, _)): place(left) < place(right)
        case (.reset, .batch): true
        default: false
        }
    }

    private func put(_ item: EventHub.Item, _ state: inout State) -> Bool {
        switch item {
        case .batch(let batch, _):
            guard batch.notices.contains(where: concerns) else {
                state.passed.advance(to: batch)
                return true
            }
            return put(.batch(batch, passed: state.takePassed()))
        case .reset(let position):
            // The reset's position covers the skipped events.
            _ = state.takePassed()
            return put(.reset(position))
        }
    }

    private func put(_ item: Item) -> Bool {
        switch source.yield(item) {
        case .enqueued: return true
        case .terminated: return false
        case .dropped:
            cutOff()
            return false
        @unknown default: return false
        }
    }

    /// Makes heartbeats advance over the batches that the hub does not deliver. Call it after ``begin(at:)``.
    package func trackProgress(_ progress: @escaping @Sendable () -> EventPosition) {
        state.withLock { $0.progress = progress }
    }

    /// Queues a heartbeat. A reader that has not consumed the previous one is disconnected.
    package func beat() {
        state.withLock { state in
            guard !state.isHeartbeatWaiting else { return cutOff() }
            state.isHeartbeatWaiting = true
            if let progress = state.progress { state.passed.advance(to: progress()) }
            _ = put(.heartbeat(passed: state.takePassed()))
        }
    }

    package func look() { _ = put(.look) }

    /// Records that the reader is alive. Returns whether a heartbeat was waiting.
    @discardableResult package func tookHeartbeat() -> Bool {
        state.withLock { exchange(&$0.isHeartbeatWaiting, with: false) }
    }

    /// Ends the stream after the buffered items.
    package func finish() {
        hasFinished.store(true, ordering: .relaxed)
        source.finish()
    }

    var isFinished: Bool { hasFinished.load(ordering: .relaxed) }

    private func cutOff() {
        finish()
        close()
    }
}
