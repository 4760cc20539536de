extension Session {
    /// From its sixth run, a prepared statement can use one plan for all values. A run this slow gains nothing from
    /// that, and the plan may be the cause, so the statement starts afresh.
    private static let slowRun = Duration.milliseconds(100)
    /// The SQLSTATE codes of a prepared statement whose columns have changed, and of one that the server lacks.
    private static let outdatedCodes = ["0A000", "26000"]

    /// Like ``query(_:timeout:)``, but the server parses a frequent statement only once.
    func cachedQuery(_ sql: SQL) throws -> [Row] {
        // A cached plan would disregard the transaction's settings for the planner.
        guard !hasLocalSettings else { return try query(sql) }
        let text = sql.text
        let values = try storableParameters(of: sql)
        if statements.isFull { try discardStatements() }
        let start = ContinuousClock.now
        defer { if start.duration(to: .now) > Self.slowRun { statements.remove(text) } }
        guard let (name, isNew) = statements.name(for: text, inTransaction: !isIdle) else {
            return try send(text, values)
        }
        do {
            if isNew { try prepare(text, as: name) }
            return try send(name, isPrepared: true, values)
        } catch {
            statements.remove(text)
            guard case DatabaseError.refused(let code, _) = error, Self.outdatedCodes.contains(code), isIdle else {
                throw error
            }
            return try send(text, values)
        }
    }

    func discardStatements() throws {
        try execute("DEALLOCATE ALL")
        statements = StatementCache()
    }
}
