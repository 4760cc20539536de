import Synchronization

/// Runs statements: the pool, or one transaction.
package protocol SQLExecutor: Sendable {
    @discardableResult
    func query(_ sql: SQL) async throws -> [Row]
    func fence() async throws
    /// Runs `action` once the statements so far are committed, and only once for each key. It must not block.
    func afterCommit(_ key: String, _ action: @escaping @Sendable () -> Void)
}

/// A bounded pool of connections to PostgreSQL.
package final class Database: SQLExecutor {
    /// Callers that may wait for a connection; more fail at once.
    private static let waitingLimit = 2_000
    /// A statement that times out also fails the callers that have waited this long.
    private static let longWait = Duration.seconds(5)
    /// Longer than a failover.
    package static let retryLimit = Duration.seconds(60)
    private static let recoveryPeriod = Duration.seconds(4)

    /// A pool opens this many connections without its `growthDelay`.
    private static let eagerConnections = 2
    private static let defaultGrowthDelay = Duration.milliseconds(25)

    private struct Waiter {
        let since: ContinuousClock.Instant
        let turn: ContinuousClock.Instant
        let caller: CheckedContinuation<Connection, any Error>
    }

    private struct State {
        var idle: [Connection]
        /// In the order of their turns.
        var waiting: [Waiter] = []
    }

    /// For this long, later callers get a connection before this task. After that it cannot be overtaken.
    @TaskLocal package static var yieldTime = Duration.zero
    @TaskLocal private static var enclosing: Transaction?

    package let url: String
    let size: Int
    private let role: Connection.Role
    private let growthDelay: Duration
    let control: ControlConnection
    let indexes: BackgroundIndexes
    private let state: Mutex<State>

    /// - Parameters:
    ///   - url: a libpq connection string or URI. Connections open on first use.
    ///   - silenceLimit: the server ends this process's sessions once it has been frozen or cut off for this long.
    ///     The default exceeds a statement's 10 s, so that its sessions do not inherit a lock from each other.
    package convenience init(url: String, connections: Int = 10, silenceLimit: Duration = .seconds(20)) {
        let control = ControlConnection(to: Primary(url: url, silenceLimit: silenceLimit))
        self.init(url: url, size: connections, control: control)
    }

    private init(
        url: String, size: Int, control: ControlConnection, role: Connection.Role = .pooled,
        growthDelay: Duration? = nil
    ) {
        self.growthDelay = growthDelay ?? Self.defaultGrowthDelay
        self.role = role
        self.url = url
        self.size = size
        self.control = control
        indexes = BackgroundIndexes(on: control.primary)
        state = Mutex(State(idle: (0..<size).map { _ in Connection(to: control.primary, role: role) }))
    }

    /// Returns a further pool under the same ``DatabaseMonitor``. Count it in ``ConnectionCapacity``.
    /// - Parameter growthDelay: how long a caller waits for an open connection before a further one is opened.
    package func pool(connections: Int, growthDelay: Duration? = nil) -> Database {
        Database(url: url, size: connections, control: control, growthDelay: growthDelay)
    }

    /// Returns one connection for diagnostic reads. It follows the primary, but also works while commits hang.
    package func observer() -> Database { Database(url: url, size: 1, control: control, role: .observer) }

    var primary: Primary { control.primary }

    /// Whether the monitor's last probe has failed, its current one has waited for two seconds, or the disk is full.
    package var isAway: Bool { awayReason != nil }
    package var awayReason: String? {
        primary.awayReason ?? (primary.state.diskFullUntil > .now ? "the disk is full" : nil)
    }
    /// Unlike ``isAway``, this disregards a full disk, on which many statements still succeed.
    package var isResponding: Bool { primary.awayReason == nil }

    /// Whether callers of ``retrying(_:)`` may still be recording their work, which must not be taken over yet.
    package var wasRecentlyAway: Bool {
        !isResponding || primary.state.lastRecovery.map { $0 + Self.recoveryPeriod > .now } ?? false
    }

    /// Returns once everything read so far is on the synchronous standby, which a former primary cannot achieve.
    /// Call it before an outside effect that rests only on a `SELECT` or a lock. A commit has the same effect.
    package func fence() async throws { try await control.fence() }

    /// Takes or renews a lock for this instance. It ends with the connection, or ten minutes after the last call.
    /// A former primary grants it too, so call ``fence()`` before an effect outside the database.
    package func holdsLock(_ name: String) async throws -> Bool { try await control.holdsLock(name) }

    package func releaseLock(_ name: String) async { await control.releaseLock(name) }

    /// Repeats an idempotent write while the database is unavailable, up to a time limit or until cancellation.
    /// It records an outside effect that would otherwise be repeated.
    package func retrying<Result>(
        for limit: Duration = retryLimit, _ write: () async throws -> Result
    ) async throws -> Result {
        // A transaction that has lost its connection cannot continue.
        let deadline = ContinuousClock.now + (Self.enclosing == nil ? limit : .zero)
        var pause = RetryPause()
        while true {
            do {
                return try await write()
            } catch DatabaseError.unavailable where ContinuousClock.now < deadline && !Task.isCancelled {
                await pause.sleep()
            }
        }
    }

    @discardableResult
    package func query(_ sql: SQL) async throws -> [Row] {
        if let enclosing = Self.enclosing { return try await enclosing.query(sql) }
        return try await withConnection { connection in
            try await connection.perform(opening: true) { [primary] in
                try $0.commit(sql, isReplicated: primary.state.isReplicated)
            }
        }
    }

    package func afterCommit(_ key: String, _ action: @escaping @Sendable () -> Void) {
        if let enclosing = Self.enclosing { enclosing.afterCommit(key, action) } else { action() }
    }

    /// The connections that are free, and the callers that wait for one.
    package var usage: (idle: Int, waiting: Int) { state.withLock { ($0.idle.count, $0.waiting.count) } }

    /// Commits if `body` returns and rolls back if it throws. `body` must use only the transaction that it is given.
    package func transaction<Result>(_ body: (Transaction) async throws -> Result) async throws -> Result {
        if let enclosing = Self.enclosing { return try await enclosing.savepoint(body) }
        return try await withConnection { connection in
            try await connection.perform(opening: true) { try $0.execute("BEGIN") }
            do {
                let transaction = Transaction(connection: connection, control: control)
                let result = try await body(transaction)
                try await connection.perform { [primary] in try $0.commit(isReplicated: primary.state.isReplicated) }
                transaction.didCommit()
                return result
            } catch {
                try? await connection.perform { try $0.execute("ROLLBACK") }
                throw error
            }
        }
    }

    /// A transaction that all queries of `body` join, and in which its transactions become savepoints.
    /// `body` must not query concurrently, or start a task that outlives it.
    package func enclosingTransaction<Result>(_ body: (Transaction) async throws -> Result) async throws -> Result {
        try await transaction { transaction in
            try await Self.$enclosing.withValue(transaction) { try await body(transaction) }
        }
    }

    func withConnection<Result>(_ body: (Connection) async throws -> Result) async throws -> Result {
        if role != .observer {
            try primary.requireAvailable()
            try requireMigrated()
        }
        let connection: Connection = try await withCheckedThrowingContinuation { continuation in
            state.withLock { state in
                if let next = state.idle.last, next.isOpen || size - state.idle.count < Self.eagerConnections {
                    continuation.resume(returning: state.idle.removeLast())
                } else if state.waiting.count < Self.waitingLimit {
                    let waiter = Waiter(since: .now, turn: .now + Self.yieldTime, caller: continuation)
                    let ahead = state.waiting.lastIndex { $0.turn <= waiter.turn }
                    state.waiting.insert(waiter, at: ahead.map { $0 + 1 } ?? 0)
                    if !state.idle.isEmpty { Task { await self.grow(forWaiterSince: waiter.since) } }
                } else {
                    continuation.resume(throwing: DatabaseError.unavailable("too many requests are waiting"))
                }
            }
        }
        defer { release(connection) }
        do {
            return try await body(connection)
        } catch DatabaseError.unavailable(let reason) {
            // Otherwise each waiting caller would sit through its own timeout, one pool's worth at a time.
            let cutoff = ContinuousClock.now - (isResponding ? Self.longWait : .zero)
            let waiting = state.withLock { state in
                let overdue = state.waiting.filter { $0.since <= cutoff }.map(\.caller)
                state.waiting.removeAll { $0.since <= cutoff }
                return overdue
            }
            for caller in waiting { caller.resume(throwing: DatabaseError.unavailable(reason)) }
            throw DatabaseError.unavailable(reason)
        }
    }

    private func grow(forWaiterSince since: ContinuousClock.Instant) async {
        try? await Task.sleep(for: growthDelay)
        state.withLock { state in
            while state.waiting.contains(where: { $0.since <= since }), let connection = state.idle.popLast() {
                state.waiting.removeFirst().caller.resume(returning: connection)
            }
        }
    }

    private func release(_ connection: Connection) {
        state.withLock { state in
            guard !state.waiting.isEmpty else { return state.idle.append(connection) }
            state.waiting.removeFirst().caller.resume(returning: connection)
        }
    }
}
