import Synchronization

/// Lets concurrent callers share one run of expensive work. The work finishes even if its callers are cancelled.
package final class SharedWork<Key: Hashable & Sendable, Value: Sendable>: Sendable {
    private let running = Mutex<[Key: Task<Value, any Error>]>([:])

    package init() {}

    package func value(for key: Key, work: @escaping @Sendable () async throws -> Value) async throws -> Value {
        try await task(for: key, work: work).value
    }

    /// Starts the work unless it is running.
    @discardableResult
    package func task(for key: Key, work: @escaping @Sendable () async throws -> Value) -> Task<Value, any Error> {
        running.withLock { tasks in
            let task =
                tasks[key]
                ?? Task.detached {
                    defer { self.running.withLock { $0[key] = nil } }
                    return try await work()
                }
            tasks[key] = task
            return task
        }
    }
}
