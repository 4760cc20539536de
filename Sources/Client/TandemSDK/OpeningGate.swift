import Synchronization

/// Limits the streams that are being opened, or other background requests, at once. Callers take turns in order.
///
/// Thousands of concurrent attempts would all time out on a busy server, and their retries would keep it busy.
package final class OpeningGate: Sendable {
    private struct State {
        var free: Int
        /// At most one for each caller.
        var waiting: [(number: Int, turn: AsyncStream<Never>.Continuation)] = []
        var lastNumber = 0
    }

    private let state: Mutex<State>

    package init(limit: Int) { state = Mutex(State(free: limit)) }

    package var waiting: Int { state.withLock { $0.waiting.count } }

    /// Returns false after the time limit or a cancellation. Otherwise the caller must ``leave()``.
    package func enter(within limit: Duration) async -> Bool {
        let (wait, turn) = AsyncStream.makeStream(of: Never.self)
        let number = state.withLock { state -> Int? in
            if state.free > 0 {
                state.free -= 1
                return nil
            }
            state.lastNumber += 1
            state.waiting.append((state.lastNumber, turn))
            return state.lastNumber
        }
        guard let number else { return true }
        let timer = Task {
            try await Task.sleep(for: limit)
            turn.finish()
        }
        defer { timer.cancel() }
        for await _ in wait {}
        return state.withLock { state in
            // Only `leave` removes another caller, and so passes its place on.
            guard let index = state.waiting.firstIndex(where: { $0.number == number }) else { return true }
            state.waiting.remove(at: index)
            return false
        }
    }

    package func leave() {
        let next = state.withLock { state -> AsyncStream<Never>.Continuation? in
            guard state.waiting.isEmpty else { return state.waiting.removeFirst().turn }
            state.free += 1
            return nil
        }
        next?.finish()
    }
}
