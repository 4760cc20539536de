import Synchronization

/// Lets callers share a read without making its result stale: each gets a read that started after its call.
///
/// Reads of one key run one at a time, with a pause between them. All who call meanwhile share the next one.
package final class BatchedReads<Key: Hashable & Sendable, Value: Sendable>: Sendable {
    private typealias Caller = CheckedContinuation<Value, any Error>

    /// The callers of the next read. A key is present while its task runs.
    private let waiting = Mutex<[Key: [Caller]]>([:])
    private let read: @Sendable (Key) async throws -> Value

    /// - Parameter read: needs its own time limit, because cancelling a caller does not end the wait.
    package init(read: @escaping @Sendable (Key) async throws -> Value) { self.read = read }

    package func value(for key: Key) async throws -> Value {
        try await withCheckedThrowingContinuation { caller in
            let isFirst = waiting.withLock { waiting in
                defer { waiting[key, default: []].append(caller) }
                return waiting[key] == nil
            }
            if isFirst { Task.detached { await self.serve(key) } }
        }
    }

    package func callersWaiting(for key: Key) -> Int { waiting.withLock { $0[key]?.count ?? 0 } }

    private func serve(_ key: Key) async {
        while let callers = takeCallers(of: key) {
            let began = ContinuousClock.now
            do {
                let value = try await read(key)
                for caller in callers { caller.resume(returning: value) }
            } catch {
                for caller in callers { caller.resume(throwing: error) }
            }
            // Cheap reads hardly delay their callers, and costly ones cannot run back to back.
            try? await Task.sleep(for: min((ContinuousClock.now - began) * 9, .seconds(1)))
        }
    }

    private func takeCallers(of key: Key) -> [Caller]? {
        waiting.withLock { waiting in
            guard let callers = waiting.removeValue(forKey: key), !callers.isEmpty else { return nil }
            waiting[key] = []
            return callers
        }
    }
}
