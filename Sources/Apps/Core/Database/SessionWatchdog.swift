import Logging

/// Ends the sessions of frozen instances that outlast the server's idle timeouts.
///
/// No timeout of PostgreSQL interrupts a session that waits for the rest of a request, or for its client to read a
/// result. A bulk statement runs on, and instances of earlier releases set longer timeouts, or none. A commit that
/// waits for a standby is left alone.
package struct SessionWatchdog: Sendable {
    /// A session is ended when this many checks in a row find it in the same wait: after 30 s by default.
    private static let checkLimit = 7
    /// The same for a statement whose instance the server has already found silent.
    private static let orphanCheckLimit = 3
    /// Other programs, roles and databases are left alone. `wait` changes with each statement and heartbeat.
    private static let waiting: SQL = """
        SELECT pid, is_orphan, concat_ws(' ', pid, state_change, is_orphan) AS wait FROM pg_stat_activity,
            LATERAL (SELECT pid IN (\(sql: InstanceLocks.orphans)) AS is_orphan) instance
        WHERE datname = current_database() AND usename = session_user AND (
            is_orphan AND wait_event IS DISTINCT FROM 'SyncRep'
            OR application_name IN (\(Connection.applicationName), current_setting('application_name'))
                AND (wait_event = 'ClientWrite' OR (wait_event = 'ClientRead'
                    AND (state = 'active' OR backend_xid IS NOT NULL
                        OR pid IN (SELECT pid FROM pg_locks WHERE locktype = 'advisory')))))
        """

    private let control: ControlConnection
    private let logger: Logger
    private var counts: [String: Int] = [:]

    init(control: ControlConnection, logger: Logger) {
        self.control = control
        self.logger = logger
    }

    /// The time between checks.
    package var interval: Duration { control.primary.silenceLimit / 4 }

    package mutating func check() async throws {
        do { counts = try await check(after: counts) } catch DatabaseError.unavailable {}
    }

    /// Returns the number of checks that each current wait has left.
    private func check(after earlier: [String: Int]) async throws -> [String: Int] {
        var counts: [String: Int] = [:]
        for row in try await control.query(Self.waiting) {
            let wait: String = try row.get("wait")
            let isOrphan: Bool = try row.get("is_orphan")
            counts[wait] = earlier[wait, default: isOrphan ? Self.orphanCheckLimit : Self.checkLimit] - 1
        }
        let stalled: [String] = counts.filter { $0.value <= 0 }.map(\.key)
        guard !stalled.isEmpty else { return counts }
        let ended = try await control.query(
            "SELECT pg_terminate_backend(pid) FROM (\(sql: Self.waiting)) sessions WHERE wait = ANY(\(stalled))")
        if !ended.isEmpty {
            logger.warning("ended the database sessions of a stalled instance", metadata: ["count": "\(ended.count)"])
        }
        return counts
    }
}
