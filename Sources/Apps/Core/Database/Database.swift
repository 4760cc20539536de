import Synchronization

/// Runs statements: the pool, or one transaction.
package protocol SQLExecutor: Sendable {
    @discardableResult
    func query(_ sql: SQL) async throws -> [Row]
}

/// A bounded pool of connections to PostgreSQL.
package final class Database: SQLExecutor {
    /// Callers that may wait for a connection; more fail at once.
    private static let waitingLimit = 2_000

    private struct State {
        var idle: [Connection]
        var waiting: [CheckedContinuation<Connection, any Error>] = []
    }

    @TaskLocal private static var enclosing: Transaction?

    package let url: String
    let silenceLimit: Duration
    private let state: Mutex<State>

    /// - Parameters:
    ///   - url: a libpq connection string or URI. Connections open on first use.
    ///   - silenceLimit: the server ends this process's sessions once it has been frozen or cut off for this long.
    ///     The default exceeds a statement's 10 s, so that its sessions do not inherit a lock from each other.
    package init(url: String, connections: Int = 10, silenceLimit: Duration = .seconds(20)) {
        self.url = url
        self.silenceLimit = silenceLimit
        state = Mutex(State(idle: (0..<connections).map { _ in Connection(url: url, silenceLimit: silenceLimit) }))
    }

    /// Throws unless a server responds that is not read-only.
    package func checkWritable() async throws {
        let rows = try await query("SELECT WHERE current_setting('transaction_read_only') = 'off'")
        if rows.isEmpty { throw DatabaseError.unavailable(Connection.readOnlyReason) }
    }

    @discardableResult
    package func query(_ sql: SQL) async throws -> [Row] {
        if let enclosing = Self.enclosing { return try await enclosing.query(sql) }
        return try await withConnection { connection in
            try await connection.perform {
                try $0.ensureOpen()
                return try $0.query(sql)
            }
        }
    }

    /// The connections that are free, and the callers that wait for one.
    package var usage: (idle: Int, waiting: Int) { state.withLock { ($0.idle.count, $0.waiting.count) } }

    /// Commits if `body` returns and rolls back if it throws. `body` must use only the transaction that it is given.
    package func transaction<Result>(_ body: (Transaction) async throws -> Result) async throws -> Result {
        if let enclosing = Self.enclosing { return try await enclosing.savepoint(body) }
        return try await withConnection { connection in
            try await connection.perform {
                try $0.ensureOpen()
                try $0.execute("BEGIN")
            }
            do {
                let result = try await body(Transaction(connection: connection))
                try await connection.perform { try $0.execute("COMMIT") }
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

    private func withConnection<Result>(_ body: (Connection) async throws -> Result) async throws -> Result {
        let connection = try await withCheckedThrowingContinuation { continuation in
            state.withLock { state in
                if let connection = state.idle.popLast() {
                    continuation.resume(returning: connection)
                } else if state.waiting.count < Self.waitingLimit {
                    state.waiting.append(continuation)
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
            let waiting = state.withLock { state in
                defer { state.waiting = [] }
                return state.waiting
            }
            for caller in waiting { caller.resume(throwing: DatabaseError.unavailable(reason)) }
            throw DatabaseError.unavailable(reason)
        }
    }

    private func release(_ connection: Connection) {
        state.withLock { state in
            guard !state.waiting.isEmpty else { return state.idle.append(connection) }
            state.waiting.removeFirst().resume(returning: connection)
        }
    }
}

package struct Transaction: SQLExecutor {
    let connection: Connection

    @discardableResult
    package func query(_ sql: SQL) async throws -> [Row] { try await connection.perform { try $0.query(sql) } }

    /// Runs a statement with another time limit than the usual 10 s. The server keeps it until the transaction ends.
    @discardableResult
    package func query(_ sql: SQL, timeout: Duration) async throws -> [Row] {
        try await connection.perform {
            try $0.execute("SET LOCAL statement_timeout = \(Int(timeout / .milliseconds(1)))")
            return try $0.query(sql, timeout: timeout + .seconds(2))
        }
    }

    package func savepoint<Result>(_ body: (Transaction) async throws -> Result) async throws -> Result {
        try await connection.perform { try $0.execute("SAVEPOINT nested") }
        do {
            let result = try await body(self)
            try await connection.perform { try $0.execute("RELEASE nested") }
            return result
        } catch {
            try await connection.perform { try $0.execute("ROLLBACK TO nested; RELEASE nested") }
            throw error
        }
    }

    /// Runs statements without parameters, and waits up to an hour if `statement_timeout` allows it.
    package func run(_ script: String) async throws {
        try await connection.perform { try $0.execute(script, timeout: .seconds(3_600)) }
    }

    /// Returns the names of the tables in the current schema, in order.
    package func tables() async throws -> [String] {
        try await query("SELECT tablename FROM pg_tables WHERE schemaname = current_schema() ORDER BY 1")
            .map { try $0.get("tablename") }
    }

    /// Waits for the lock of this name, which is released when the transaction ends.
    package func lock(_ name: String) async throws {
        try await query("SELECT pg_advisory_xact_lock(hashtextextended(\(name), 0))")
    }
}
