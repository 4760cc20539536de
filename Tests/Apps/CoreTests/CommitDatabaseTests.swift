import AppCore
import AppsTestSupport
import Database
import Logging
import Testing

/// The server is told to wait for a standby that does not exist.
@Suite(.serialized, .timeLimit(.minutes(5))) struct CommitDatabaseTests {
    private static let waiting: SQL = "SELECT pid FROM pg_stat_activity WHERE wait_event = 'SyncRep'"

    private func requireStandby(_ name: String, on server: Database) async throws {
        try await server.query("ALTER SYSTEM SET synchronous_standby_names = '\(raw: name)'")
        try await server.query("SELECT pg_reload_conf()")
        try await server.waitForRow("SELECT WHERE current_setting('synchronous_standby_names') = \(name)")
        // The checkpointer is the process that makes commits wait.
        try await server.query("CHECKPOINT")
    }

    @Test func `an interrupted commit is no success, and neither is its duplicate`() async throws {
        try await withPostgres { server in
            try await server.query("CREATE TABLE numbers (n int PRIMARY KEY)")
            try await server.query("ALTER ROLE tandem SET client_min_messages = error")
            try await server.query("ALTER ROLE tandem SET synchronous_commit = local")
            try await requireStandby("absent", on: server)
            let database = Database(url: server.url)
            let insert: SQL = "INSERT INTO numbers VALUES (1) ON CONFLICT DO NOTHING RETURNING n"
            let writes: [@Sendable () async throws -> [Row]] = [
                { try await database.query(insert) },
                { try await database.query(insert) },
                { try await database.query("WITH added AS (\(sql: insert)) SELECT count(*) FROM added") },
                { try await database.query("UPDATE numbers SET n = 1 WHERE n <> 1") },
                { try await database.transaction { try await $0.query("SELECT FROM numbers") } },
                { try await database.transaction { try await $0.query("INSERT INTO numbers VALUES (2)") } },
            ]
            for write in writes {
                let attempt = Task { try await write() }
                try await server.waitForRow("SELECT pg_cancel_backend(pid) FROM (\(sql: Self.waiting)) AS waiting")
                let error = await #expect(throws: DatabaseError.self) { try await attempt.value }
                #expect(error?.description.contains("no standby has confirmed") == true)
            }
        }
    }

    @Test func `neither a cancelled task nor the statement timeout ends a commit`() async throws {
        try await withPostgres { server in
            try await server.query("CREATE TABLE numbers (n int)")
            try await requireStandby("absent", on: server)
            let database = Database(url: server.url, connections: 1)
            try await database.query("SET statement_timeout = '1s'")
            let attempt = Task { try await database.query("INSERT INTO numbers VALUES (1)") }
            try await server.waitForRow(Self.waiting)
            attempt.cancel()
            try await server.waitForRow("\(sql: Self.waiting) AND query_start < now() - interval '1.5 seconds'")
            #expect(try await server.query("SELECT FROM numbers").isEmpty)
            try await requireStandby("", on: server)
            _ = try await attempt.value
            #expect(try await server.query("SELECT FROM numbers").count == 1)
        }
    }

    @Test func `a transaction whose error was ignored does not report a commit`() async throws {
        try await withPostgres { database in
            try await withMonitor(of: database) {
                await #expect(throws: DatabaseError.self) {
                    try await database.transaction { _ = try? await $0.query("SELECT 1 / 0") }
                }
            }
        }
    }

    @Test func `without a standby all pools fail at once, no sessions pile up, and writes resume`() async throws {
        try await withPostgres { server in
            try await server.query("CREATE TABLE numbers (n int)")
            let database = Database(url: server.url)
            let pool = database.pool(connections: 2)
            try await withMonitor(of: database) {
                try await requireStandby("absent", on: server)
                while pool.awayReason?.contains("no synchronous standby") != true {
                    try await Task.sleep(for: .milliseconds(50))
                }
                async let retried = pool.retrying { try await pool.query("INSERT INTO numbers VALUES (1) RETURNING n") }
                await #expect(throws: DatabaseError.self) { try await pool.query("INSERT INTO numbers VALUES (2)") }
                await #expect(throws: DatabaseError.self) { try await database.holdsLock("a") }
                await #expect(throws: DatabaseError.self) { try await database.fence() }
                #expect(try await database.observer().query(Self.waiting).count == 1)
                try await requireStandby("", on: server)
                #expect(try await retried.count == 1)
                #expect(try await server.query("SELECT FROM numbers").count == 1)
            }
        }
    }

    @Test func `locks share a session, are released singly, and end with the session`() async throws {
        try await withPostgres { first in
            let second = Database(url: first.url)
            try await withMonitor(of: first) {
                try await withMonitor(of: second) {
                    for name in ["a", "a", "b", "c"] { #expect(try await first.holdsLock(name)) }
                    let holders = try await first.query("SELECT DISTINCT pid FROM pg_locks WHERE objsubid = 1")
                    #expect(holders.count == 1)
                    #expect(try await first.capacity().instances == 2)
                    await first.releaseLock("a")
                    #expect(try await [second.holdsLock("a"), second.holdsLock("b")] == [true, false])

                    try await second.query("SELECT pg_terminate_backend(\(holders[0].get("pid", as: Int.self)), 9000)")
                    #expect(try await second.holdsLock("b"))
                    #expect(try await !first.retrying { try await first.holdsLock("b") })
                }
            }
        }
    }

    @Test func `the known primary may take longer to admit a connection than the search allows`() async throws {
        try await withPostgres { server in
            let hosts = server.url.replacing(":5432/", with: ":5432,%2Fabsent:5432/")
            let database = Database(url: hosts + "?connect_timeout=2")
            try await withMonitor(of: database) {
                try await server.query("ALTER SYSTEM SET pre_auth_delay = 3")
                try await server.query("SELECT pg_reload_conf()")
                try await server.waitForRow("SELECT WHERE current_setting('pre_auth_delay') = '3s'")
                #expect(try await database.query("SELECT").count == 1)
            }
        }
    }

    private func withMonitor(of database: Database, _ body: () async throws -> Void) async throws {
        let monitor = DatabaseMonitor(database, logger: Logger(label: "") { _ in SwiftLogNoOpLogHandler() })
        async let _: Void = monitor.run(on: .silent())
        try await database.retrying { try await database.fence() }
        try await body()
    }
}
