import Database
import Foundation

/// Records that the database went back in time. The feature Recovery detects and repairs that.
package struct DatabaseRollbacks: Sendable {
    package static let jobName = "recovery.repair"
    /// Changes with every restart or failover of PostgreSQL, and when a dump is loaded.
    package static let incarnation: SQL = """
        md5(extract(epoch FROM pg_postmaster_start_time()) || ' ' || 'database_heartbeats'::regclass::oid)
        """
    static let schema = """
        CREATE TABLE database_heartbeats (
            instance text PRIMARY KEY,
            incarnation text NOT NULL,
            beat bigint NOT NULL,
            time timestamptz NOT NULL,
            asynchronous_timeline text
        );
        CREATE TABLE database_rollbacks (
            id text PRIMARY KEY,
            cause text NOT NULL,
            since timestamptz NOT NULL,
            detected_at timestamptz NOT NULL,
            cluster_survived boolean NOT NULL,
            repaired_at timestamptz,
            accepted_at timestamptz,
            phase text NOT NULL DEFAULT 'start',
            cursor text
        );
        CREATE TABLE rollback_findings (
            id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
            rollback text NOT NULL REFERENCES database_rollbacks ON DELETE CASCADE,
            conversation text NOT NULL,
            outcome text NOT NULL,
            detail text NOT NULL,
            checked_at timestamptz,
            UNIQUE (rollback, conversation, detail)
        );
        """
    /// Channels wait at most this long for a repair, and for the check after a failover.
    private static let repairWait: TimeInterval = 300
    private static let checkWait: TimeInterval = 5
    /// More than any table takes on average, so that the ids of lost rows are never given out again.
    private static let idsPerSecond = 1_000
    private static let listLimit = 100

    private let services: Services

    package init(_ services: Services) { self.services = services }

    /// Whether rows may be missing that a repair is about to rebuild. It holds from the first query after a failover.
    package func isRepairPending() async throws -> Bool {
        let now = services.now
        return try await isUnrepaired(
            where: """
                detected_at > \(now - Self.repairWait)
                    AND (cause <> 'suspected' OR detected_at > \(now - Self.checkWait))
                """)
    }

    /// Like ``isRepairPending()``, but without a time limit.
    package func isRepairUnfinished() async throws -> Bool { try await isUnrepaired(where: "true") }

    /// Whether lost ``Revocations`` may have yet to be applied. A mere suspicion blocks only for seconds.
    func awaitsRevocations() async throws -> Bool {
        try await isUnrepaired(
            where: "awaits_revocations AND (cause <> 'suspected' OR detected_at > \(services.now - Self.checkWait))")
    }

    func awaitingRevocations() async throws -> [DatabaseRollback] {
        try await services.database.query("SELECT * FROM database_rollbacks WHERE awaits_revocations").decode()
    }

    func didApplyRevocations(_ findings: [RepairFinding], after id: String, in transaction: Transaction) async throws {
        try await transaction.query("UPDATE database_rollbacks SET awaits_revocations = false WHERE id = \(id)")
        try await add(findings, to: id, in: transaction)
    }

    /// Adds findings that concern no conversation.
    func add(_ findings: [RepairFinding], to id: String, in transaction: Transaction) async throws {
        try await transaction.query(
            """
            INSERT INTO rollback_findings (rollback, conversation, outcome, detail)
            SELECT \(id), '', *
            FROM unnest(\(findings.map(\.outcome.rawValue))::text[], \(findings.map(\.detail))::text[])
            ON CONFLICT DO NOTHING
            """)
    }

    private func isUnrepaired(where condition: SQL) async throws -> Bool {
        try await !services.database.query(
            """
            SELECT WHERE (SELECT bool_and(incarnation <> \(sql: Self.incarnation)) FROM database_heartbeats)
                OR EXISTS (SELECT FROM database_rollbacks WHERE repaired_at IS NULL AND \(sql: condition))
            """
        ).isEmpty
    }

    /// Returns the confirmed rollbacks, newest first.
    package func detected(after time: Date? = nil) async throws -> [DatabaseRollback] {
        try await services.database.query(
            """
            SELECT * FROM database_rollbacks WHERE cause <> 'suspected' AND detected_at >= coalesce(\(time), detected_at)
            ORDER BY detected_at DESC LIMIT \(Self.listLimit)
            """
        ).decode()
    }

    /// Returns the rollbacks that wait for an administrator's decision. No campaign may start until then.
    package func unaccepted() async throws -> [DatabaseRollback] {
        try await detected().filter { $0.acceptedAt == nil }
    }

    /// Whether the record of a reaction to an event of this time may be lost.
    package func hasOccurred(after time: Date) async throws -> Bool { try await !detected(after: time).isEmpty }

    /// Adds a rollback or confirms a suspected one, and schedules its repair.
    package func record(
        _ cause: DatabaseRollback.Cause, id: String, since: Date, clusterSurvived: Bool = true,
        erasuresKnownAt: Date? = nil, in transaction: Transaction
    ) async throws {
        let now = services.now
        let rows = try await transaction.query(
            """
            INSERT INTO database_rollbacks AS old
                (id, cause, since, detected_at, cluster_survived, erasures_known_at, awaits_revocations)
            VALUES (\(id), \(cause.rawValue), \(min(since, now)), \(now), \(clusterSurvived), \(erasuresKnownAt), true)
            ON CONFLICT (id) DO UPDATE SET cause = excluded.cause, repaired_at = NULL, phase = DEFAULT, cursor = NULL
            WHERE old.cause = 'suspected' RETURNING *
            """)
        guard let rollback = try rows.first?.decode(DatabaseRollback.self) else { return }
        // A restore has replaced the jobs of earlier rollbacks.
        let due = try await transaction.query(
            "SELECT id FROM database_rollbacks WHERE id = \(id) OR \(cause == .restore)")
        for row in due { try await services.jobs.schedule(Self.jobName, key: row.get("id"), at: now, in: transaction) }
        guard cause != .suspected else { return }
        let skipped = max(1, Int(now.timeIntervalSince(rollback.start))) * Self.idsPerSecond
        try await transaction.query(
            """
            SELECT setval(oid, nextval(oid) + \(skipped)) FROM pg_class
            WHERE relkind = 'S' AND oid IN (
                SELECT objid FROM pg_depend WHERE classid = 'pg_class'::regclass AND refclassid = classid
                    AND refobjid IN (SELECT to_regclass(name) FROM unnest(\(services.tables)::text[]) name))
            """)
        for table in services.features.flatMap({ $0.progressTables }) {
            try await transaction.query("DELETE FROM \(identifier: table)")
        }
    }
}
