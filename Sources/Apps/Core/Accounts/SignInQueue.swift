import AppCore
import Synchronization

/// Admits a few sign-ins at a time, in order. Those that wait use no connection and count against no rate limit.
final class SignInQueue: Sendable {
    private typealias Caller = CheckedContinuation<Void, any Error>

    private let order = Mutex(SignInOrder<Caller>(runningLimit: 2 * Passwords.threadCount))

    /// - Throws: a 503 ``Problem`` if the queue is full or too slow.
    func run<Value>(for key: String, _ body: () async throws -> Value) async throws -> Value {
        try await withCheckedThrowingContinuation { (caller: Caller) in
            switch order.withLock({ $0.arrive(caller, key: key, now: .now) }) {
            case .runs: caller.resume()
            case .waits: break
            case .refused: caller.resume(throwing: Passwords.busy)
            }
        }
        defer {
            let (next, refused) = order.withLock { $0.finish(now: .now) }
            next?.resume()
            for caller in refused { caller.resume(throwing: Passwords.busy) }
        }
        guard !Task.isCancelled else { throw Passwords.busy }
        return try await body()
    }
}
