import Synchronization

package struct Transaction: SQLExecutor {
    private final class CommitActions: Sendable {
        let byKey = Mutex<[String: @Sendable () -> Void]>([:])
    }

    let connection: Connection
    let control: ControlConnection
    private let actions = CommitActions()

    init(connection: Connection, control: ControlConnection) {
        self.connection = connection
        self.control = control
    }

    /// The action also runs if its savepoint was rolled back.
    package func afterCommit(_ key: String, _ action: @escaping @Sendable () -> Void) {
        actions.byKey.withLock { $0[key] = action }
    }

    func didCommit() { for action in actions.byKey.withLock({ $0 }).values { action() } }

    @discardableResult
    package func query(_ sql: SQL) async throws -> [Row] { try await connection.perform { try $0.cachedQuery(sql) } }

    /// Runs a statement with another time limit than the usual 10 s. The server keeps it until the transaction ends.
    @discardableResult
    package func query(_ sql: SQL, timeout: Duration) async throws -> [Row] {
        try await limitStatements(to: timeout)
        return try await connection.perform { try $0.query(sql, timeout: timeout + .seconds(2)) }
    }

    /// Replaces the time limit, where zero is none. ``SessionWatchdog`` ends the statements if this instance freezes.
    func limitStatements(to timeout: Duration) async throws {
        let primary = control.primary
        // Without a monitor there is no control connection to show that the instance runs.
        let lock = primary.state.generation > 0 ? primary.locks.longWork : ""
        try await connection.perform {
            try $0.execute("SET LOCAL statement_timeout = \(Int(timeout / .milliseconds(1))); \(lock)")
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

    /// Like ``Database/fence()``, and also checks that the transaction still has its locks.
    package func fence() async throws {
        try await control.fence()
        try await connection.perform { try $0.execute("") }
    }

    /// Waits for the lock of this name, which is released when the transaction ends. A former primary grants it too, so
    /// call ``fence()`` before an effect outside the database.
    package func lock(_ name: String) async throws {
        try await query("SELECT pg_advisory_xact_lock(hashtextextended(\(name), 0))")
    }
}
