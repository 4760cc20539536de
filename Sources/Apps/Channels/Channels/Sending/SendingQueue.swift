import AppCore
import Database
import Foundation

/// An account's requests of the last minute, in `channel_requests`, and the jobs that wait for it, in `channel_waiters`.
struct SendingQueue: Sendable {
    struct Waiter: Decodable, Sendable {
        let job: String
        let key: String
        let isNotice: Bool
    }

    static let schema = """
        CREATE TABLE channel_requests (
            id uuid PRIMARY KEY DEFAULT gen_random_uuid(),
            account text NOT NULL,
            started_at timestamptz NOT NULL,
            busy_until timestamptz NOT NULL
        );
        CREATE INDEX ON channel_requests (account);
        CREATE TABLE channel_waiters (
            job text,
            key text,
            account text NOT NULL,
            is_notice boolean NOT NULL,
            since timestamptz NOT NULL,
            until timestamptz NOT NULL,
            PRIMARY KEY (job, key)
        );
        CREATE INDEX ON channel_waiters (account, is_notice, since);
        """
    /// The connection of a crashed instance is free after this long.
    private static let lease: TimeInterval = 20
    /// A job that has not returned this long after its time has lost its position.
    private static let grace: TimeInterval = 10

    let account: String
    let services: Services

    /// - Throws: ``AccountGate/Wait`` if the account is at a limit.
    func run(within limits: SendingLimits, for waiter: Waiter, _ send: () async throws -> Void) async throws {
        guard !limits.isUnlimited else { return try await send() }
        let id = try await start(within: limits, for: waiter).get()
        let renewal = Task {
            await services.scheduler.loop("sending lease", every: .seconds(Self.lease / 4), waitsFirst: true).run {
                try? await hold(id, until: services.now + Self.lease)
            }
        }
        var failure: (any Error)?
        do { try await send() } catch { failure = error }
        renewal.cancel()
        await renewal.value
        // If this fails, the lease lapses and the next job returns by itself.
        try? await end(id)
        if let failure { throw failure }
    }

    func add(_ waiter: Waiter, until time: Date, in database: some SQLExecutor) async throws {
        try await database.query(
            """
            INSERT INTO channel_waiters
            VALUES (\(waiter.job), \(waiter.key), \(account), \(waiter.isNotice), \(services.now), \(time))
            ON CONFLICT (job, key) DO UPDATE SET until = excluded.until
            """)
    }

    func wakeAll(in transaction: some SQLExecutor) async throws {
        let rows = try await transaction.query("DELETE FROM channel_waiters WHERE account = \(account) RETURNING *")
        try await wake(rows.decode(Waiter.self), in: transaction)
    }

    private func start(
        within limits: SendingLimits, for waiter: Waiter
    ) async throws -> Result<String, AccountGate.Wait> {
        try await services.database.transaction { transaction in
            // The lock must not be held for a write to disk.
            try await transaction.query("SET LOCAL synchronous_commit = off")
            try await transaction.lock("channel-requests/\(account)")
            let now = services.now
            let isOwn: SQL = "job = \(waiter.job) AND key = \(waiter.key)"
            let isRecent: SQL = "started_at > \(now - SendingLimits.window)"
            let usage = try await transaction.query(
                """
                WITH expired AS (
                    DELETE FROM channel_requests
                    WHERE account = \(account) AND NOT \(sql: isRecent) AND busy_until <= \(now))
                SELECT * FROM (
                    SELECT count(*) FILTER (WHERE \(sql: isRecent)) AS recent,
                        min(started_at) FILTER (WHERE \(sql: isRecent)) AS oldest,
                        count(*) FILTER (WHERE busy_until > \(now)) AS in_flight
                    FROM channel_requests WHERE account = \(account)) AS requests, (
                    SELECT count(*) FILTER (WHERE NOT is_notice) AS replies_ahead,
                        count(*) FILTER (WHERE is_notice) AS notices_ahead
                    FROM channel_waiters WHERE account = \(account) AND until > \(now - Self.grace)
                        AND (is_notice, since) < (
                            \(waiter.isNotice), coalesce((SELECT since FROM channel_waiters WHERE \(sql: isOwn)), \(now)))
                    ) AS waiters
                """)[0].decode(SendingLimits.Usage.self)
            if let time = limits.wait(after: usage, isNotice: waiter.isNotice, now: now) {
                try await add(waiter, until: time, in: transaction)
                return .failure(AccountGate.Wait(until: time))
            }
            let rows = try await transaction.query(
                """
                WITH served AS (DELETE FROM channel_waiters WHERE \(sql: isOwn))
                INSERT INTO channel_requests (account, started_at, busy_until)
                VALUES (\(account), \(now), \(now + Self.lease)) RETURNING id
                """)
            return .success(try rows[0].get("id"))
        }
    }

    private func hold(_ id: String, until time: Date) async throws {
        try await services.database.query("UPDATE channel_requests SET busy_until = \(time) WHERE id = \(id)")
    }

    /// Frees the connection, and wakes the first job that is not due yet.
    private func end(_ id: String) async throws {
        try await services.database.transaction { transaction in
            try await transaction.query("SET LOCAL synchronous_commit = off")
            try await transaction.lock("channel-requests/\(account)")
            let rows = try await transaction.query(
                """
                WITH freed AS (UPDATE channel_requests SET busy_until = started_at WHERE id = \(id))
                UPDATE channel_waiters SET until = \(services.now) WHERE (job, key) = (
                    SELECT job, key FROM channel_waiters WHERE account = \(account) AND until > \(services.now)
                    ORDER BY is_notice, since LIMIT 1)
                RETURNING *
                """)
            try await wake(rows.decode(Waiter.self), in: transaction)
        }
    }

    private func wake(_ waiters: [Waiter], in transaction: some SQLExecutor) async throws {
        for (job, group) in Dictionary(grouping: waiters, by: \.job) {
            try await services.jobs.schedule(job, keys: group.map(\.key), at: services.now, in: transaction)
        }
    }
}
