import AppCore
import Database
import Foundation

/// Counts in the database and in memory. A database with a lower count has lost committed writes.
///
/// That misses a loss within one interval, or while no instance ran. So the promotion of an asynchronous standby
/// always counts as a loss, and every other restart or failover is checked against the cluster.
struct Heartbeat: Sendable {
    private struct Beat: Decodable {
        let incarnation: String
        let beat: Int
        let time: Date
    }

    private struct Found: Decodable {
        let incarnation: String
        let beat: Int
        /// Whether an instance has already written to this incarnation.
        let isKnown: Bool
        /// The last heartbeat that survives from an earlier incarnation.
        let since: Date?
        /// Whether this server was promoted, and its primary had not been waiting for it.
        let wasAsynchronous: Bool
    }

    private static let interval = Duration.seconds(1)
    private static let rowLimit = 200
    /// Changes when a standby is promoted.
    private static let timeline: SQL = "left(pg_walfile_name(pg_current_wal_lsn()), 8)"
    /// The timeline while there is a standby and commits do not wait for it, or else null.
    private static let asynchronousTimeline: SQL = """
        CASE WHEN current_setting('synchronous_standby_names') = '' AND EXISTS (SELECT FROM pg_stat_replication)
            THEN \(sql: timeline) END
        """

    private let services: Services
    private let instance = Signer.randomID()

    init(_ services: Services) { self.services = services }

    @Sendable func run() async {
        var last: Beat?
        await services.scheduler.loop("heartbeat", every: Self.interval).run {
            do { last = try await beat(after: last) } catch DatabaseError.unavailable {}
        }
    }

    private func beat(after last: Beat?) async throws -> Beat {
        let rows = try await services.database.query(
            """
            UPDATE database_heartbeats SET beat = beat + 1, time = \(services.now),
                asynchronous_timeline = \(sql: Self.asynchronousTimeline)
            WHERE instance = \(instance) AND incarnation = \(sql: DatabaseRollbacks.incarnation)
            RETURNING *
            """)
        guard let row = rows.first else {
            return try await services.database.transaction { try await join(after: last, in: $0) }
        }
        return try row.decode()
    }

    private func join(after last: Beat?, in transaction: Transaction) async throws -> Beat {
        let current = DatabaseRollbacks.incarnation
        let found: Found = try await transaction.query(
            """
            SELECT \(sql: current) AS incarnation, coalesce(max(beat) FILTER (WHERE instance = \(instance)), 0) AS beat,
                coalesce(bool_or(incarnation = \(sql: current)), false) AS is_known,
                max(time) FILTER (WHERE incarnation <> \(sql: current)) AS since,
                EXISTS (
                    SELECT FROM (SELECT * FROM database_heartbeats ORDER BY time DESC LIMIT 1) newest
                    WHERE CASE WHEN asynchronous_timeline IS NOT NULL
                        THEN asynchronous_timeline < \(sql: Self.timeline) END) AS was_asynchronous
            FROM database_heartbeats
            """)[0].decode()
        let lacksBeats = last.map { $0.incarnation != found.incarnation && $0.beat > found.beat } ?? false
        let isLost = lacksBeats || (found.wasAsynchronous && !found.isKnown)
        if let since = found.since, isLost || !found.isKnown {
            // Writes to the former primary after another instance has recorded the failover need a repair of their own.
            let earlier = try await transaction.query(
                "SELECT FROM database_rollbacks WHERE id = \(found.incarnation) AND detected_at < \(last?.time)")
            let id = lacksBeats && !earlier.isEmpty ? Signer.randomID() : found.incarnation
            try await DatabaseRollbacks(services).record(
                isLost ? .lostWrites : .suspected, id: id, since: since, in: transaction)
        }
        try await transaction.query(
            """
            DELETE FROM database_heartbeats
            WHERE instance IN (SELECT instance FROM database_heartbeats ORDER BY time DESC OFFSET \(Self.rowLimit))
            """)
        return try await transaction.query(
            """
            INSERT INTO database_heartbeats
            VALUES (\(instance), \(found.incarnation), \(max(found.beat, last?.beat ?? 0) + 1), \(services.now),
                \(sql: Self.asynchronousTimeline))
            ON CONFLICT (instance) DO UPDATE
            SET incarnation = excluded.incarnation, beat = excluded.beat, time = excluded.time,
                asynchronous_timeline = excluded.asynchronous_timeline RETURNING *
            """)[0].decode()
    }
}
