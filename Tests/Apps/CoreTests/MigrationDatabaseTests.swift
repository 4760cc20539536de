import AppCore
import AppsTestSupport
import Database
import Logging
import Testing

@Suite(.serialized, .timeLimit(.minutes(5))) struct MigrationDatabaseTests {
    private static let tables = "CREATE TABLE a (n int); CREATE TABLE b (n int)"

    @Test func `a migration gives way to a transaction that locks its tables in the other order`() async throws {
        try await withPostgres { database in
            try await Migrations.apply([Migrations(feature: "f", [Self.tables])], to: database)
            let next = Migrations(feature: "f", [Self.tables, "ALTER TABLE a ADD m int", "ALTER TABLE b ADD m int"])
            let migration = try await database.transaction { transaction in
                try await transaction.query("INSERT INTO b VALUES (1)")
                let migration = Task { try await Migrations.apply([next], to: database) }
                try await database.waitForRow("SELECT FROM pg_locks WHERE NOT granted")
                try await transaction.query("INSERT INTO a VALUES (1)")
                // Other requests pass the migration while this transaction is open.
                try await database.query("INSERT INTO b VALUES (2)")
                return migration
            }
            try await migration.value
            #expect(try await database.query("SELECT a.m, b.m FROM a, b").count == 2)
        }
    }

    @Test func `a large table is indexed beside its writers, also after an interrupted build`() async throws {
        try await withPostgres { database in
            async let _: Void = DatabaseMonitor(database, logger: Logger(label: "test")).run(on: .silent())
            try await Migrations.apply([Migrations(feature: "f", [Self.tables])], to: database)
            try await database.query("INSERT INTO a SELECT generate_series(1, 150000)")
            let indexes = ["a", "b"].map { "CREATE INDEX CONCURRENTLY IF NOT EXISTS \($0)_n ON \($0) (n)" }
            func valid(_ name: String) -> SQL {
                "SELECT FROM pg_index WHERE indexrelid = to_regclass(\(name)) AND indisvalid"
            }
            try await database.transaction { writer in
                try await writer.query("INSERT INTO a VALUES (0)")
                try await Migrations.apply([Migrations(feature: "f", [Self.tables] + indexes)], to: database)
                #expect(try await database.query(valid("b_n")).count == 1)
                try await database.waitForRow("SELECT pg_terminate_backend(pid) FROM pg_locks WHERE NOT granted")
                #expect(try await database.query(valid("a_n")).isEmpty)
            }
            try await database.waitForRow(valid("a_n"))
        }
    }
}
