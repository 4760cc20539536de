import AppsTestSupport
import Database
import Testing

@Suite(.timeLimit(.minutes(5))) struct PoolPriorityDatabaseTests {
    @Test func `a caller that yields is overtaken, but only for its yield time`() async throws {
        try await withPostgres { server in
            try await server.query("CREATE TABLE turns (turn serial, name text)")
            let pool = Database(url: server.url, connections: 1)
            let callers: [(String, Duration)] = [
                ("report", .seconds(3_600)), ("overdue", .nanoseconds(1)), ("chat", .zero),
            ]
            var tasks: [Task<Void, any Error>] = []
            try await pool.transaction { _ in
                for (name, time) in callers {
                    let insert: SQL = "INSERT INTO turns (name) VALUES (\(name))"
                    tasks.append(Database.$yieldTime.withValue(time) { Task { _ = try await pool.query(insert) } })
                    while pool.usage.waiting < tasks.count { try await Task.sleep(for: .milliseconds(5)) }
                }
            }
            for task in tasks { try await task.value }
            let names: [String] = try await server.query("SELECT name FROM turns ORDER BY turn").map {
                try $0.get("name")
            }
            #expect(names == ["overdue", "chat", "report"])
        }
    }
}
