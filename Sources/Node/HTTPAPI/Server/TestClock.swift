public import Cluster
public import Primitives
import Synchronization

/// A clock that runs with the real one, and that tests move forward (docs/contributor/test-clock.md).
public final class TestClock: NodeClock {
    /// Ten years.
    static let maximumOffset: Int64 = 3_650 * 86_400
    private static let keyLimit = 1_000

    private let real: any NodeClock
    private let store: @Sendable (Int64) throws -> Void
    private let offset: Atomic<Int64>
    private let isMoving = Atomic(false)
    /// The idempotency keys of recent moves, oldest first.
    private let keyed = Mutex<[RequestKey]>([])

    /// - Parameter store: saves a new offset for the next start, before the clock uses it.
    public init(real: any NodeClock, offsetSeconds: Int64, store: @escaping @Sendable (Int64) throws -> Void) {
        self.real = real
        self.store = store
        offset = Atomic(offsetSeconds)
    }

    public var now: Instant { real.now + .seconds(offsetSeconds) }

    var offsetSeconds: Int64 { offset.load(ordering: .acquiring) }

    /// Runs `body` unless another request is moving the clock.
    func exclusively(_ body: () async throws -> Void) async throws {
        guard !isMoving.exchange(true, ordering: .acquiring) else {
            throw Problem.notExecuted("Another request is moving the test clock")
        }
        defer { isMoving.store(false, ordering: .releasing) }
        try await body()
    }

    /// Whether a request with this key has moved the clock already.
    func hasApplied(_ key: RequestKey?) throws(Problem) -> Bool {
        guard let key, let earlier = keyed.withLock({ $0.first { $0.scope == key.scope } }) else { return false }
        guard earlier.body == key.body else { throw .keyReused() }
        return true
    }

    func set(offsetSeconds: Int64, key: RequestKey?) throws {
        try store(offsetSeconds)
        offset.store(offsetSeconds, ordering: .releasing)
        if let key { keyed.withLock { $0 = $0.suffix(Self.keyLimit - 1) + [key] } }
    }
}
