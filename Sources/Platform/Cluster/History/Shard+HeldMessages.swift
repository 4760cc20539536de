internal import Primitives

/// A held message has left its stream but has no effect yet, so whoever waits for a stream must wait for it too.
extension Shard {
    private static let pollInterval = TimeSpan.milliseconds(5)
    private static let pollLimit = 600

    /// Completes with true once the messages that this replica holds now are delivered, or with false after 3 s.
    /// A leader leaves out those for unreadable entities, so that one damaged file does not stop every list and erasure.
    func awaitHeldMessages(_ complete: @escaping @Sendable (Bool) -> Void) {
        poll(history.held.byTarget.keys.sorted()[...], times: Self.pollLimit, complete)
    }

    private func poll(_ targets: ArraySlice<EntityID>, times: Int, _ complete: @escaping @Sendable (Bool) -> Void) {
        let left = targets.drop { history.held.byTarget[$0] == nil || unreadable.contains($0) }
        guard !left.isEmpty, times > 0 else { return complete(left.isEmpty) }
        executor.loop.schedule(after: Self.pollInterval) {
            self.enter { $0.poll(left, times: times - 1, complete) }
        }
    }
}
