import Foundation
import Synchronization

/// A bounded cache whose entries expire. When it is full of live entries it starts again empty.
package final class ExpiringCache<Key: Hashable & Sendable, Value: Sendable>: Sendable {
    private struct State {
        var entries: [Key: (value: Value, expires: Date)] = [:]
        /// Counts invalidations, so that a value loaded before one is not stored after it.
        var generation = 0
    }

    private let lifetime: TimeInterval
    private let capacity: Int
    private let state = Mutex(State())

    package init(lifetime: TimeInterval, capacity: Int) {
        self.lifetime = lifetime
        self.capacity = capacity
    }

    package func value(for key: Key, now: Date) -> Value? {
        state.withLock { $0.entries[key].flatMap { now < $0.expires ? $0.value : nil } }
    }

    /// Returns the cached value, or loads and stores it. Failures are not cached.
    package func value(for key: Key, now: Date, load: () async throws -> Value) async rethrows -> Value {
        if let value = value(for: key, now: now) { return value }
        let generation = state.withLock { $0.generation }
        let value = try await load()
        state.withLock { if $0.generation == generation { store(value, key, now, in: &$0) } }
        return value
    }

    package func set(_ value: Value, for key: Key, now: Date) { state.withLock { store(value, key, now, in: &$0) } }

    package func removeAll() { state.withLock { $0 = State(generation: $0.generation + 1) } }

    private func store(_ value: Value, _ key: Key, _ now: Date, in state: inout State) {
        if state.entries.count >= capacity {
            let live = state.entries.filter { now < $0.value.expires }
            state.entries = live.count < capacity * 3 / 4 ? live : [:]
        }
        state.entries[key] = (value, now + lifetime)
    }
}
