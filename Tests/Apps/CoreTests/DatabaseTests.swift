import AppsTestSupport
import Database
import Foundation
import Primitives
import Testing

@Suite(.serialized, .timeLimit(.minutes(5))) struct DatabaseTests {
    private struct Rollback: Error {}

    @Test func `values come back as they were sent, in a folder whose path is too long for a socket`() async throws {
        try await withPostgres(subfolder: String(repeating: "long name ", count: 12)) { database in
            var random = SeededRandom(seed: 1)
            let pieces = [
                "'", "\"", "\\", ",", "{", "}", "NULL", " ", "%", "_", "$1", ";--", "é", "\u{301}", "😀", "\n", "a",
            ]
            for _ in 0..<200 {
                let texts = (0..<3).map { _ in
                    (0..<Int.random(in: 0...5, using: &random)).compactMap { _ in pieces.randomElement(using: &random) }
                        .joined()
                }
                let time = Date(timeIntervalSince1970: Double(Int.random(in: 0...16_000_000_000, using: &random)) / 4)
                let row = try await database.query(
                    """
                    SELECT \(texts[0])::text AS first, (\(texts)::text[])[2] AS second, cardinality(\(texts)::text[]) AS count,
                        \(time)::timestamptz AS time, \(nil as Int?)::int AS nothing,
                        \(texts[1]) LIKE \(SQL.containing(texts[2])) AS contains
                    """)[0]
                #expect(try row.get("first") == texts[0] && row.get("second") == texts[1] && row.get("count") == 3)
                #expect(try row.get("time") == time && row.optional("nothing", as: Int.self) == nil)
                #expect(
                    try row.get("contains") == (texts[2].isEmpty || Array(texts[1].utf8).contains(Array(texts[2].utf8)))
                )
            }
        }
    }

    @Test func `NUL is stored as a replacement character, also where JSON escapes it`() async throws {
        try await withPostgres { database in
            let json = #"["\u0000 \\u0000 \\\u0000"]"#
            let row = try await database.query(
                """
                SELECT \("a\0b")::text AS plain, \(json)::text AS literal, \(json)::jsonb->>0 AS binary,
                    \(json)::json->>0 AS textual, (\([json])::jsonb[])[1]->>0 AS element
                """)[0]
            #expect(try row.get("plain") == "a\u{FFFD}b")
            #expect(try row.get("literal") == json)
            for column in ["binary", "textual", "element"] {
                #expect(try row.get(column) == "\u{FFFD} \\u0000 \\\u{FFFD}")
            }
        }
    }

    @Test func `a transaction is all or nothing, also when its connection is lost`() async throws {
        try await withPostgres { database in
            try await database.query("CREATE TABLE numbers (n int PRIMARY KEY)")
            await #expect(throws: Rollback.self) {
                try await database.transaction { transaction in
                    try await transaction.query("INSERT INTO numbers VALUES (1)")
                    throw Rollback()
                }
            }
            await #expect(throws: DatabaseError.self) {
                try await database.transaction { transaction in
                    try await transaction.query("INSERT INTO numbers VALUES (2)")
                    _ = try? await transaction.query("SELECT pg_terminate_backend(pg_backend_pid())")
                    try await transaction.query("INSERT INTO numbers VALUES (3)")
                }
            }
            // More callers than connections.
            try await withThrowingDiscardingTaskGroup { group in
                for number in 10..<60 {
                    group.addTask { try await database.query("INSERT INTO numbers VALUES (\(number))") }
                }
            }
            let rows = try await database.query("SELECT n FROM numbers ORDER BY n")
            #expect(try rows.map { try $0.get("n") } == Array(10..<60))
            let duplicate = await #expect(throws: DatabaseError.self) {
                try await database.query("INSERT INTO numbers VALUES (10)")
            }
            #expect(duplicate?.isUniqueViolation == true)
        }
    }

    @Test func `a transaction of a running process can pause for longer than the silence limit`() async throws {
        try await withPostgres { server in
            try await server.query("CREATE TABLE numbers (n int PRIMARY KEY)")
            let database = Database(url: server.url, silenceLimit: .seconds(4))
            try await database.transaction { transaction in
                try await transaction.query("INSERT INTO numbers VALUES (1)")
                await #expect(throws: Rollback.self) {
                    try await transaction.savepoint { nested in
                        // The heartbeats must also work after a statement has failed.
                        _ = try? await nested.query("INSERT INTO numbers VALUES (1)")
                        try await Task.sleep(for: .seconds(5))
                        throw Rollback()
                    }
                }
            }
            #expect(try await server.query("SELECT FROM numbers").count == 1)
        }
    }

    @Test func `migrations run once, in order, and a newer database is refused`() async throws {
        try await withPostgres { database in
            let scripts = ["CREATE TABLE steps (n int); INSERT INTO steps VALUES (1)", "INSERT INTO steps VALUES (2)"]
            func steps() async throws -> [Int] {
                try await database.query("SELECT n FROM steps ORDER BY n").map { try $0.get("n") }
            }
            try await withThrowingDiscardingTaskGroup { group in
                for _ in 0..<3 {
                    group.addTask { try await Migrations.apply([Migrations(feature: "a", [scripts[0]])], to: database) }
                }
            }
            #expect(try await steps() == [1])
            await #expect(throws: DatabaseError.self) {
                try await Migrations.apply([Migrations(feature: "a", scripts + ["NOT SQL"])], to: database)
            }
            #expect(try await steps() == [1])
            try await Migrations.apply([Migrations(feature: "a", scripts)], to: database)
            #expect(try await steps() == [1, 2])
            let refusal = await #expect(throws: DatabaseError.self) {
                try await Migrations.apply([Migrations(feature: "a", [scripts[0]])], to: database)
            }
            #expect(refusal?.description.contains("newer release: a is at version 2") == true)
        }
    }
}
