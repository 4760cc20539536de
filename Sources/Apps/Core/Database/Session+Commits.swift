import Foundation

/// A commit waits for the synchronous standby only if it has written to the log. A fence is a commit that writes an
/// empty record. The log is replicated in order, so its success proves that everything visible before it is on the
/// standby, and that the standby had not been promoted.
extension Session {
    /// Longer than Patroni takes to replace a lost standby.
    static let fenceTimeout = Duration.seconds(8)
    private static let fenceStatement = """
        SELECT pg_logical_emit_message(true, 'tandem', '') WHERE current_setting('synchronous_standby_names') <> ''
        AND current_setting('transaction_read_only') = 'off' AND pg_current_xact_id_if_assigned() IS NULL
        """
    private static let tagsWithoutChange: Set<String> = ["INSERT 0 0", "UPDATE 0", "DELETE 0"]

    /// Overrides the settings of the server or role that would weaken or interrupt a commit, or hide its warning.
    /// At a higher isolation level, a transaction that has waited for a lock would miss its last holder's writes.
    func configure(silenceLimit: Duration) throws {
        let silence = Int(silenceLimit / .milliseconds(1))
        try execute(
            """
            SET TimeZone = 'UTC'; SET DateStyle = 'ISO'; SET statement_timeout = '10s';
            SET idle_session_timeout = \(silence); SET idle_in_transaction_session_timeout = \(silence);
            SET client_min_messages = warning; SET default_transaction_isolation = 'read committed';
            SELECT set_config('synchronous_commit', 'on', false)
            WHERE current_setting('synchronous_commit') <> 'remote_apply';
            SELECT set_config('transaction_timeout', '0', false)
            WHERE current_setting('transaction_timeout', true) IS NOT NULL
            """)
        guard isOpen else { throw lost() }
    }

    /// Returns whether the server has synchronous replication. Without it, nothing is written.
    @discardableResult
    func fence() throws -> Bool {
        let rows = try query(SQL(stringLiteral: Self.fenceStatement), timeout: Self.fenceTimeout)
        guard isOpen else { throw lost() }
        return !rows.isEmpty
    }

    /// Throws if an earlier fence still waits. The server retains such a session after its client has left, so further
    /// attempts would use up its connections.
    func requireNoStalledFence() throws {
        let stalled = try query(
            """
            SELECT FROM pg_stat_activity WHERE wait_event = 'SyncRep' AND query = \(Self.fenceStatement)
                AND query_start < clock_timestamp() - interval '2 seconds'
            """)
        guard stalled.isEmpty else { throw lost("no synchronous standby confirms the server's commits") }
    }

    /// Runs a statement outside a transaction.
    /// - Parameter isReplicated: fences a write that may have changed nothing, because the caller may acknowledge a
    ///   duplicate whose original is not replicated yet.
    func commit(_ sql: SQL, isReplicated: Bool) throws -> [Row] {
        let rows = try cachedQuery(sql)
        guard isReplicated else { return rows }
        let hasNestedInsert = tag.hasPrefix("SELECT") && sql.text.withCString { strstr($0, "DO NOTHING") != nil }
        if warning != nil || hasNestedInsert || Self.tagsWithoutChange.contains(tag) { try fence() }
        return rows
    }

    /// Commits the open transaction, as a fence if it has written nothing and is not declared read-only.
    func commit(isReplicated: Bool) throws {
        try execute(isReplicated ? "\(Self.fenceStatement); COMMIT" : "COMMIT")
        if let warning { throw lost("the commit's outcome is unknown: \(warning)") }
        guard tag == "COMMIT" else {
            throw DatabaseError.refused(code: "25P02", message: "the transaction had failed, and was rolled back")
        }
    }
}
