import Synchronization

/// The connection on which an instance probes the primary, fences, and holds all its session locks.
/// Its statements never wait for a lock, so callers can share it.
final class ControlConnection: SQLExecutor {
    private struct State {
        var generation = 0
        /// The locks that the session holds, and when each was last claimed.
        var locks: [String: ContinuousClock.Instant] = [:]
        var lastFenceStart: ContinuousClock.Instant?
    }

    /// A probe that began within this time shows that the session, and so each of its locks, is alive.
    private static let probeValidity = Duration.seconds(1)

    let primary: Primary
    private let connection: Connection
    private let state = Mutex(State())

    init(to primary: Primary) {
        self.primary = primary
        connection = Connection(to: primary, role: .control)
    }

    func query(_ sql: SQL) async throws -> [Row] {
        try await perform { try $0.query(sql, timeout: Session.fenceTimeout) }
    }

    /// Fences even while the primary counts as unavailable, and releases the locks of tasks that hang.
    func probe() async throws {
        try await perform(isProbe: true) { [self] session in
            try fence(session)
            for (name, claimed) in state.withLock({ $0.locks }) where claimed + Connection.unusedLimit < .now {
                try release(name, in: session)
            }
        }
    }

    /// Concurrent callers share one commit.
    func fence() async throws {
        try primary.requireAvailable()
        guard primary.state.isReplicated else { return }
        let requested = ContinuousClock.now
        try await perform { [self] session in
            if state.withLock({ $0.lastFenceStart ?? requested }) <= requested { try fence(session) }
        }
    }

    func holdsLock(_ name: String) async throws -> Bool {
        try await perform { [self] session in
            // The server counts how often a session takes a lock, so a holder only checks that its session is alive.
            let wasHeld = state.withLock { $0.locks[name] != nil }
            let wasProbed = state.withLock { $0.lastFenceStart }.map { $0 + Self.probeValidity > .now } ?? false
            if !(wasHeld && wasProbed && session.isReusable) {
                let claim: SQL = wasHeld ? "SELECT" : "SELECT WHERE pg_try_advisory_lock(hashtextextended(\(name), 0))"
                guard try !session.query(claim, timeout: Session.fenceTimeout).isEmpty else { return false }
            }
            state.withLock { $0.locks[name] = .now }
            return true
        }
    }

    func afterCommit(_ key: String, _ action: @escaping @Sendable () -> Void) { action() }

    func releaseLock(_ name: String) async {
        // If this fails, the lock ends with the session.
        try? await perform { [self] in try release(name, in: $0) }
    }

    private func release(_ name: String, in session: Session) throws {
        guard state.withLock({ $0.locks[name] != nil }) else { return }
        _ = try session.query("SELECT pg_advisory_unlock(hashtextextended(\(name), 0))", timeout: Session.fenceTimeout)
        state.withLock { $0.locks[name] = nil }
    }

    private func fence(_ session: Session) throws {
        let start = ContinuousClock.now
        let isReplicated = try session.fence()
        state.withLock { $0.lastFenceStart = start }
        primary.update { $0.isReplicated = isReplicated }
    }

    /// Only probes connect, so that the callers in the queue do not each wait for a dead host.
    private func perform<Result: Sendable>(
        isProbe: Bool = false, _ body: @escaping @Sendable (Session) throws -> Result
    ) async throws -> Result {
        if !isProbe { try primary.requireAvailable() }
        return try await connection.perform(opening: isProbe) { [self] session in
            let generation = primary.state.generation
            if state.withLock({ $0.generation != generation }) {
                state.withLock { $0 = State(generation: generation) }
                try session.execute(primary.locks.registration)
            }
            return try body(session)
        }
    }
}
