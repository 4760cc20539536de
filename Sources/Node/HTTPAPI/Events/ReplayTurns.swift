import Synchronization

/// Runs the steps of all streams' replays in turn, away from the event loops.
///
/// A step scans the events of a whole shard. Its disk read shares a thread with the loads of entities, which must not
/// wait behind thousands of resuming desktops.
package final class ReplayTurns: Sendable {
    package static let limit = 4

    private struct State {
        var running = 0
        /// At most one for each stream.
        var waiting: ArraySlice<CheckedContinuation<Void, Never>> = []
    }

    private let state = Mutex(State())

    package init() {}

    package func run<Value: Sendable>(_ step: @escaping @Sendable () async -> Value) async -> Value {
        await withCheckedContinuation { (caller: CheckedContinuation<Void, Never>) in
            let mayStart = state.withLock { state in
                let isFree = state.running < Self.limit
                if isFree { state.running += 1 } else { state.waiting.append(caller) }
                return isFree
            }
            if mayStart { caller.resume() }
        }
        return await withTaskExecutorPreference(globalConcurrentExecutor) {
            defer { finish() }
            return await step()
        }
    }

    private func finish() {
        let next = state.withLock { state in
            if state.waiting.isEmpty { state.running -= 1 }
            return state.waiting.popFirst()
        }
        next?.resume()
    }
}
