import AppsTestSupport
import Database
import Testing

/// Statements that run one after another share one connection of the pool.
@Suite(.serialized, .timeLimit(.minutes(5))) struct PreparedStatementDatabaseTests {
    private func runUntilPrepared(_ text: String, in database: Database) async throws {
        repeat {
            try await database.query(SQL(stringLiteral: text))
        } while try await database.query("SELECT FROM pg_prepared_statements WHERE statement = \(text)").isEmpty
    }

    @Test func `a prepared statement returns the column that another instance adds`() async throws {
        try await withPostgres { database in
            try await database.query("CREATE TABLE items AS SELECT 1 AS id")
            try await runUntilPrepared("SELECT * FROM items", in: database)
            try await Database(url: database.url).query("ALTER TABLE items ADD size integer DEFAULT 7")

            let inside = try await database.transaction { try await $0.query("SELECT * FROM items") }
            let outside = try await database.query("SELECT * FROM items")
            #expect(try (inside + outside).map { try $0.get("size", as: Int.self) } == [7, 7])
        }
    }

    @Test func `a prepared statement survives a replaced table, a NUL and a new session`() async throws {
        try await withPostgres { database in
            func read() async throws -> Int {
                try await database.transaction { try await $0.query("SELECT id FROM items")[0].get("id") }
            }
            let other = Database(url: database.url)
            try await other.query("CREATE TABLE items AS SELECT 1 AS id")
            try await runUntilPrepared("SELECT id FROM items", in: database)
            try await other.transaction { try await $0.run("DROP TABLE items; CREATE TABLE items AS SELECT 2 AS id") }
            #expect(try await read() == 2)

            try await database.query("SELECT \(#""\u0000""#)::jsonb")
            #expect(try await read() == 2)

            try await runUntilPrepared("SELECT id FROM items", in: database)
            let process: Int = try await database.query("SELECT pg_backend_pid() AS pid")[0].get("pid")
            try await other.query("SELECT pg_terminate_backend(\(process), 9000)")
            #expect(try await read() == 2)
        }
    }

    @Test(arguments: ["SET LOCAL enable_seqscan = off", "SELECT set_config('enable_seqscan', 'off', true)"])
    func `a transaction with its own settings uses no prepared statement`(setting: String) async throws {
        try await withPostgres { database in
            let prepared = try await database.transaction { transaction in
                try await transaction.query(SQL(stringLiteral: setting))
                for _ in 0..<5 { try await transaction.query("SELECT 7") }
                return try await transaction.query("SELECT FROM pg_prepared_statements WHERE statement = 'SELECT 7'")
            }
            #expect(prepared.isEmpty)
        }
    }

    @Test func `a session holds a bounded number of prepared statements`() async throws {
        try await withPostgres { database in
            for number in 0..<300 { try await runUntilPrepared("SELECT \(number)", in: database) }
            #expect(try await database.query("SELECT name FROM pg_prepared_statements").count <= 250)
        }
    }

    @Test func `a burst of short statements opens only two connections`() async throws {
        try await withPostgres { database in
            let pool = database.pool(connections: 6, growthDelay: .seconds(300))
            let processes = try await withThrowingTaskGroup(of: Int.self) { group in
                for _ in 0..<30 {
                    group.addTask { try await pool.query("SELECT pg_backend_pid() AS pid")[0].get("pid") }
                }
                return try await group.reduce(into: Set<Int>()) { $0.insert($1) }
            }
            #expect(processes.count <= 2)
        }
    }
}
