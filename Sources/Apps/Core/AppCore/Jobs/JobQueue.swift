import Database
import Foundation

/// The jobs table: timers and sends that must survive a restart. Any instance may run any job.
package struct JobQueue: Sendable {
    /// The jobs of one kind that failed and will not run again.
    package struct Failures: Sendable {
        package let kind: String
        package let count: Int
        package let newest: Date
    }

    /// The jobs of one kind that can be claimed now or soon.
    struct Outlook: Decodable {
        let kind: String
        let isDue: Bool
        /// When the next one becomes due, or its lease lapses.
        let next: Date?
    }

    package static let schema = """
        CREATE TABLE jobs (
            id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
            kind text NOT NULL,
            key text NOT NULL,
            conversation text,
            state text NOT NULL DEFAULT 'pending' CHECK (state IN ('pending', 'dead', 'unknown')),
            run_at timestamptz NOT NULL,
            lease_until timestamptz,
            attempts integer NOT NULL DEFAULT 0,
            revision integer NOT NULL DEFAULT 0,
            last_error text
        );
        CREATE UNIQUE INDEX jobs_by_key ON jobs (kind, key) WHERE state = 'pending';
        CREATE INDEX jobs_due ON jobs (run_at) WHERE state = 'pending';
        CREATE INDEX jobs_by_conversation ON jobs (conversation, id) WHERE state = 'pending' AND conversation IS NOT NULL;
        """
    package static let tracing = "ALTER TABLE jobs ADD COLUMN trace_id text;"

    /// Another instance takes a job over after this long.
    package static let lease: TimeInterval = 60
    private static let unconfirmedLimit = 100
    /// Whether no older job of its conversation precedes the row `job`.
    static let isFirstInLine: SQL = """
        NOT EXISTS (
            SELECT FROM jobs older
            WHERE older.conversation = job.conversation AND older.id < job.id AND older.state = 'pending')
        """

    let database: Database
    let clock: AppClock
    private let didCommit: @Sendable (String, Date) -> Void

    /// - Parameter didCommit: receives the kind and the time of newly scheduled jobs.
    package init(database: Database, clock: AppClock, didCommit: @escaping @Sendable (String, Date) -> Void) {
        self.didCommit = didCommit
        self.database = database
        self.clock = clock
    }

    /// Adds a job. If one of this kind and key is pending, that one runs no later than `time` instead.
    /// - Parameters:
    ///   - conversation: jobs of one conversation run one at a time, oldest first. Leave it out for timers.
    ///   - transaction: commits the job together with its cause.
    package func schedule(
        _ kind: String, key: String, at time: Date, conversation: String? = nil,
        in transaction: (any SQLExecutor)? = nil
    ) async throws {
        try await insert("VALUES (\(kind), \(key), \(conversation), \(time), \(Trace.current?.id))", in: transaction)
        announce(kind, at: time, in: transaction)
    }

    /// Does the same in one statement with the write that causes the job, which saves a transaction's round trips.
    package func schedule(_ kind: String, key: String, at time: Date, with cause: SQL) async throws {
        // Counting makes PostgreSQL write the cause first, as transactions do. The other order can deadlock with them.
        try await insert(
            "SELECT \(kind), \(key), NULL, \(time), \(Trace.current?.id) FROM (SELECT count(*) FROM cause) written",
            after: "WITH cause AS (\(sql: cause) RETURNING 1) ", in: nil)
        announce(kind, at: time, in: nil)
    }

    /// Does the same for many keys in one statement. It sorts them, so that concurrent calls cannot deadlock.
    package func schedule(_ kind: String, keys: [String], at time: Date, in transaction: any SQLExecutor) async throws {
        guard !keys.isEmpty else { return }
        try await insert(
            "SELECT \(kind), unnest(\(Set(keys).sorted())::text[]), NULL, \(time), \(Trace.current?.id)",
            in: transaction)
        announce(kind, at: time, in: transaction)
    }

    /// Adds the kind's job with an empty key if it is missing, or brings it forward. It causes no further run.
    func ensure(_ kind: String, dueBy time: Date) async throws {
        try await database.query(
            """
            INSERT INTO jobs (kind, key, run_at) VALUES (\(kind), '', \(time))
            ON CONFLICT (kind, key) WHERE state = 'pending'
            DO UPDATE SET run_at = excluded.run_at WHERE jobs.run_at > excluded.run_at
            """)
    }

    /// The wake-up follows the commit, because a `NOTIFY` within transactions makes them commit one at a time.
    private func announce(_ kind: String, at time: Date, in transaction: (any SQLExecutor)?) {
        // A transaction's jobs of one kind share a wake-up for each of the next few seconds.
        let second = min(max(time.timeIntervalSince(clock.now), 0), 5).rounded(.up)
        (transaction ?? database).afterCommit("job \(kind) \(second)") { [didCommit] in didCommit(kind, time) }
    }

    private func insert(_ rows: SQL, after prefix: SQL = "", in transaction: (any SQLExecutor)?) async throws {
        try await (transaction ?? database).query(
            """
            \(sql: prefix)INSERT INTO jobs (kind, key, conversation, run_at, trace_id) \(sql: rows)
            ON CONFLICT (kind, key) WHERE state = 'pending'
            DO UPDATE SET run_at = least(jobs.run_at, excluded.run_at), revision = jobs.revision + 1,
                trace_id = coalesce(excluded.trace_id, jobs.trace_id)
            """)
    }

    /// Deletes pending jobs. A run in progress continues.
    package func delete(_ kind: String, keys: [String], in transaction: Transaction) async throws {
        try await transaction.query(
            "DELETE FROM jobs WHERE kind = \(kind) AND key = ANY(\(keys)) AND state = 'pending'")
    }

    /// Deletes the jobs of these conversations, in any state.
    func delete(ofConversations conversations: [String], in transaction: Transaction) async throws {
        try await transaction.query("DELETE FROM jobs WHERE conversation = ANY(\(conversations))")
    }

    /// Returns the kinds with jobs that can be claimed within this time.
    func outlook(seconds: TimeInterval) async throws -> [Outlook] {
        let now = clock.now
        return try await database.query(
            """
            SELECT kind, bool_or(free_at <= \(now)) AS is_due, min(free_at) FILTER (WHERE free_at > \(now)) AS next
            FROM jobs, greatest(run_at, lease_until) AS free_at
            WHERE state = 'pending' AND run_at <= \(now + seconds) AND free_at <= \(now + seconds) GROUP BY kind
            """
        ).decode()
    }

    /// Returns the kinds with a job that runs or is due.
    func unfinishedKinds() async throws -> [String] {
        try await database.query(
            """
            SELECT DISTINCT kind FROM jobs job
            WHERE state = 'pending' AND run_at <= \(clock.now) AND \(sql: Self.isFirstInLine)
            """
        ).map { try $0.get("kind") }
    }

    /// Leases due jobs. The lease is committed before they run.
    /// - Parameter running: the ids of jobs that the caller still runs, whatever their leases say.
    package func claim(
        kinds: [String], limit: Int, lease: TimeInterval = lease, running: Set<Int> = []
    ) async throws -> [Job] {
        let now = clock.now
        let expiry: Date? = database.wasRecentlyAway ? nil : now
        let rows = try await database.query(
            """
            WITH due AS MATERIALIZED (
                SELECT id FROM jobs job
                WHERE state = 'pending' AND kind = ANY(\(kinds)) AND run_at <= \(now)
                  AND (lease_until IS NULL OR lease_until <= \(expiry)) AND id <> ALL(\(running.map(\.sqlText)))
                  AND \(sql: Self.isFirstInLine)
                ORDER BY run_at LIMIT \(limit) FOR UPDATE SKIP LOCKED)
            UPDATE jobs SET lease_until = \(now + lease), attempts = attempts + 1 FROM due WHERE jobs.id = due.id
            RETURNING jobs.id, kind, key, attempts, revision, trace_id
            """)
        return try rows.map {
            Job(
                id: try $0.get("id"), kind: try $0.get("kind"), key: try $0.get("key"), attempt: try $0.get("attempts"),
                revision: try $0.get("revision"), lease: now + lease, traceId: try $0.optional("trace_id"))
        }
    }

    /// Extends the lease. Returns false if the job is deleted or another claim holds it.
    func extend(_ job: inout Job, by seconds: TimeInterval) async throws -> Bool {
        let lease = clock.now + seconds
        let condition = isHeld(job)
        if job.unconfirmedLeases.count < Self.unconfirmedLimit { job.unconfirmedLeases.append(lease) }
        let rows = try await database.query(
            "UPDATE jobs SET lease_until = \(lease) WHERE \(sql: condition) RETURNING id")
        job.unconfirmedLeases = []
        if !rows.isEmpty { job.lease = lease }
        return !rows.isEmpty
    }

    private func isHeld(_ job: Job) -> SQL {
        let leases: [String] = ([job.lease] + job.unconfirmedLeases).map(\.sqlText)
        return "id = \(job.id) AND attempts = \(job.attempt) AND lease_until = ANY(\(leases))"
    }

    /// Records a successful run. A job that was scheduled again meanwhile stays due. Has no effect once another claim
    /// holds it.
    /// - Parameter next: the time of its next run, if it has one.
    package func finish(_ job: Job, next: Date? = nil) async throws {
        if next == nil {
            let deleted = try await database.query(
                """
                DELETE FROM jobs WHERE \(sql: isHeld(job)) AND revision = \(job.revision)
                RETURNING id
                """)
            guard deleted.isEmpty else { return }
        }
        try await database.query(
            """
            UPDATE jobs SET lease_until = NULL, attempts = 0, last_error = NULL,
                trace_id = CASE WHEN revision <> \(job.revision) THEN trace_id END,
                run_at = CASE WHEN revision = \(job.revision) THEN \(next) ELSE run_at END
            WHERE \(sql: isHeld(job))
            """)
    }

    package func fail(_ job: Job, _ next: JobKind.AfterFailure, error: String) async throws {
        let (state, time): (String, Date?) =
            switch next {
            case .retry(let time): ("pending", time)
            case .dead: ("dead", nil)
            case .unknown: ("unknown", nil)
            }
        try await database.query(
            """
            UPDATE jobs SET state = \(state), run_at = coalesce(\(time), run_at), lease_until = NULL,
                last_error = \(String(error.prefix(1_000)))
            WHERE \(sql: isHeld(job))
            """)
    }

    /// Returns the number of pending jobs that have failed, and how long the oldest due job that is not running has
    /// waited.
    func backlog() async throws -> (retrying: Int, delay: TimeInterval) {
        let now = clock.now
        let row = try await database.query(
            """
            SELECT count(last_error) AS retrying,
                min(run_at) FILTER (WHERE lease_until IS NULL OR lease_until <= \(now)) AS oldest
            FROM jobs WHERE state = 'pending'
            """)[0]
        let oldest: Date? = try row.optional("oldest")
        return (try row.get("retrying"), max(0, now.timeIntervalSince(oldest ?? now)))
    }

    /// Returns the dead and unknown jobs whose last run was due after `time`, by kind.
    package func failures(since time: Date) async throws -> [Failures] {
        try await database.query(
            "SELECT kind, count(*), max(run_at) FROM jobs WHERE state <> 'pending' AND run_at > \(time) GROUP BY kind"
        ).map { Failures(kind: try $0.get("kind"), count: try $0.get("count"), newest: try $0.get("max")) }
    }

    /// Returns the number of jobs in each state.
    package func counts() async throws -> [String: Int] {
        var counts = ["pending": 0, "dead": 0, "unknown": 0]
        for row in try await database.query("SELECT state, count(*) FROM jobs GROUP BY state") {
            counts[try row.get("state")] = try row.get("count", as: Int.self)
        }
        return counts
    }
}
