import AppCore

/// Wakes one loop: at the start, at an interval, and on demand. Wake-ups during an iteration count as one.
final class WakeUps: Sendable {
    private let stream: AsyncStream<Void>
    private let continuation: AsyncStream<Void>.Continuation
    private let timer: Task<Void, Never>
    private let subscription: Hub.Subscription?

    init(every interval: Duration, signals: (hub: Hub, topic: String)? = nil) {
        let (stream, continuation) = AsyncStream.makeStream(of: Void.self, bufferingPolicy: .bufferingNewest(1))
        self.stream = stream
        self.continuation = continuation
        subscription = signals.map { $0.hub.subscribe(to: $0.topic) { _ in continuation.yield() } }
        timer = Task {
            repeat { continuation.yield() } while (try? await Task.sleep(for: interval)) != nil
        }
    }

    deinit { timer.cancel() }

    func wake() { continuation.yield() }

    /// Returns false once the task is cancelled.
    func next() async -> Bool {
        for await _ in stream { return !Task.isCancelled }
        return false
    }
}
