import Database
import Synchronization

/// A circuit breaker for the checks of credentials, so that requests do not wait for a database that is down.
final class DatabaseBreaker: Sendable {
    private static let timeout = Duration.seconds(2)
    /// After a failure, calls fail at once for this long.
    private static let pause = Duration.seconds(5)

    private let downUntil = Mutex(ContinuousClock.now)

    /// Gives up after ``timeout``. A query cannot be cancelled, so it is left to finish by itself.
    func run<Value: Sendable>(_ load: @escaping @Sendable () async throws -> Value) async throws -> Value {
        guard downUntil.withLock({ $0 <= .now }) else { throw DatabaseError.unavailable("it failed a moment ago") }
        let (results, sink) = AsyncStream.makeStream(of: Result<Value, any Error>.self)
        Task {
            do { sink.yield(.success(try await load())) } catch { sink.yield(.failure(error)) }
        }
        let timer = Task {
            try await Task.sleep(for: Self.timeout)
            sink.yield(.failure(DatabaseError.unavailable("no response in time")))
        }
        defer { timer.cancel() }
        guard let result = await results.first(where: { _ in true }) else { throw CancellationError() }
        if case .failure(DatabaseError.unavailable) = result { downUntil.withLock { $0 = .now + Self.pause } }
        return try result.get()
    }
}
