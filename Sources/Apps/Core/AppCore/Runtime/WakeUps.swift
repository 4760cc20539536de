import Synchronization

/// Wakes one loop: at the start, at an interval, and on demand. Wake-ups during an iteration count as one.
package final class WakeUps: Sendable {
    /// The longest delay that a lost signal causes.
    private static let restLimit = Duration.seconds(15)

    private let stream: AsyncStream<Void>
    private let continuation: AsyncStream<Void>.Continuation
    private let timer = Mutex<Task<Void, Never>?>(nil)
    private let restEnd = Mutex(ContinuousClock.now)
    private let subscription: Hub.Subscription?

    package init(every interval: Duration, signals: (hub: Hub, topic: String)? = nil) {
        let (stream, continuation) = AsyncStream.makeStream(of: Void.self, bufferingPolicy: .bufferingNewest(1))
        self.stream = stream
        self.continuation = continuation
        subscription = signals.map { $0.hub.subscribe(to: $0.topic) { _ in continuation.yield() } }
        let task = Task { [weak self] in
            repeat { self?.tick() } while (try? await Task.sleep(for: interval)) != nil
        }
        timer.withLock { $0 = task }
    }

    deinit { timer.withLock { $0 }?.cancel() }

    package func wake() { continuation.yield() }

    /// Lengthens the next interval, for a loop that expects no work before a signal.
    package func rest() { restEnd.withLock { $0 = .now + Self.restLimit } }

    /// Returns false once the task is cancelled.
    package func next() async -> Bool {
        defer { restEnd.withLock { $0 = .now } }
        for await _ in stream { return !Task.isCancelled }
        return false
    }

    private func tick() {
        if restEnd.withLock({ $0 <= .now }) { wake() }
    }
}
