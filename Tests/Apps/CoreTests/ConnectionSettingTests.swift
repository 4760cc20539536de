import Database
import Primitives
import Testing

struct ConnectionSettingTests {
    @Test(arguments: [
        ("postgresql://u:p%2Cq@a:1,[::1]:2,c/db", ["a 1", "::1 2", "c "]),
        ("host=a,b port=7 password='p,q'", ["a 7", "b 7"]),
        ("postgresql:///db?host=a,b&port=1,2&password=p,q", ["a 1", "b 2"]),
    ])
    func `each host gets its port and the shared settings`(url: String, expected: [String]) {
        let all = ServerAddress.all(in: url).map(\.settings)
        #expect(all.map { "\($0["host"] ?? "") \($0["port"] ?? "")" } == expected)
        #expect(all.allSatisfy { $0["password"] == "p,q" && $0["target_session_attrs"] == "read-write" })
    }

    @Test func `the connection string overrides the defaults`() {
        #expect(
            ServerAddress.all(in: "host=a,b connect_timeout=9").map { $0.settings["connect_timeout"] } == ["9", "9"])
    }

    @Test(arguments: [
        ("postgresql://db.example.com/tandem", "verify-full"), ("host=127.0.0.1,db2", "verify-full"),
        ("host=localhost hostaddr=10.0.0.7", "verify-full"), ("host=127.0.0.1.example.com", "verify-full"),
        ("host=a,b sslmode=require", "require"), ("host=/run/postgresql", nil), ("host=localhost,::1,127.0.0.2", nil),
    ])
    func `a server on another machine is verified unless the string names a mode`(url: String, mode: String?) {
        #expect(ServerAddress.all(in: url).allSatisfy { $0.settings["sslmode"] == mode })
    }

    @Test(arguments: ["", "tandem", "host=a,b port=1,2,3", "host=a,b colour=red", "postgresql://[::1"])
    func `a string that cannot be split goes to libpq unchanged`(url: String) {
        #expect(ServerAddress.all(in: url).map { $0.settings["dbname"] } == [url])
    }

    @Test func `pauses double up to their limit, and jitter takes off up to half`() {
        var pause = RetryPause(first: .seconds(2), longest: .seconds(8))
        let pauses: [Duration] = [1, 1, 1, 1, 0].map { pause.next(jitter: $0) }
        #expect(pauses.map(\.components.seconds) == [2, 4, 8, 8, 4])
        pause.reset()
        #expect(pause.next(jitter: 0) == .seconds(1))
    }

    @Test func `a migration's locked tables are found in any order of statements`() {
        var random = SeededRandom(seed: 1)
        let statements: [(text: String, table: String?)] = [
            ("ALTER TABLE a\n ADD n int", "a"), ("alter table if exists only b add n int", "b"),
            ("CREATE INDEX ON c(n)", "c"), ("CREATE UNIQUE INDEX named ON d (n)", "d"),
            ("CREATE TABLE f (n int REFERENCES e ON DELETE CASCADE)", "e"), ("DELETE FROM g", nil),
        ]
        for _ in 0..<100 {
            let chosen = statements.shuffled(using: &random).prefix(Int.random(in: 0...6, using: &random))
            let text = chosen.map(\.text).joined(separator: ";")
            #expect(MigrationScript(text).lockedTables == Set(chosen.compactMap(\.table)))
            let cut = MigrationScript(String(text.prefix(Int.random(in: 0...text.count, using: &random))))
            #expect(cut.lockedTables.count <= chosen.count && cut.backgroundIndex == nil)
        }
    }
}
