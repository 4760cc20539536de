import Synchronization

/// Lets tasks wait for a condition on an actor's state. Call `notify` after each change of it.
final class Changes: Sendable {
    private let waiters = Mutex<(next: Int, all: [Int: AsyncStream<Void>.Continuation])>((0, [:]))

    func notify() { for waiter in waiters.withLock({ $0.all.values }) { waiter.yield() } }

    /// Returns whether the condition was met in time.
    /// - Throws: `CancellationError`.
    @discardableResult
    func wait(
        upTo limit: Duration, isolation: isolated (any Actor)? = #isolation, until condition: () -> Bool
    ) async throws -> Bool {
        try Task.checkCancellation()
        let (stream, continuation) = AsyncStream.makeStream(of: Void.self, bufferingPolicy: .bufferingNewest(1))
        let number = waiters.withLock { waiters in
            waiters.next += 1
            waiters.all[waiters.next] = continuation
            return waiters.next
        }
        let timer = Task {
            try await Task.sleep(for: limit)
            continuation.finish()
        }
        defer {
            timer.cancel()
            waiters.withLock { $0.all[number] = nil }
        }
        var notifications = stream.makeAsyncIterator()
        while !condition() {
            guard await notifications.next(isolation: isolation) != nil else {
                try Task.checkCancellation()
                return condition()
            }
        }
        return true
    }
}
