import Foundation
import Testing

/// Journeys that are so long that archive files hold them.
extension CE05ClusterTests {
    /// The type of the events that fill an archive. It is not sealed, and repeats itself: no LZ4 block has it as it is.
    static let filler = String(repeating: "seen", count: 15)
    /// What these events are numbered, the newest first: more than a part (256 KiB), and more than the longest page.
    private static let numbers = (0..<600).reversed().map { String($0) }

    @Test func `a journey is served whole by a leader whose archive is damaged, and the file is repaired`()
        async throws
    {
        let centre = try await startFounders()
        let customer = try #require(try await centre.get("admin", "POST", "/customers", ["name": "Ada"])["id"]?.text)
        try await damage(try await fillArchive(of: customer, saying: "hello")) {
            try await exported(customer) == Self.numbers
        }
    }

    @Test func `a transcript is served whole by a leader whose archive is damaged, and the file is repaired`()
        async throws
    {
        let centre = try await startFounders()
        try await centre.queue("line")
        let chat = try await centre.call("line", ["mediaType": "chat"])
        let said = (1...12).map { "\($0) \(String(repeating: "x", count: 32_000))" }
        for text in said { try await centre.say(text, in: chat) }
        try await damage(try await archiveFile()) { try await cluster.centre(["n1"]).transcript(of: chat) == said }
    }

    /// - Parameter isServed: reads all through n1, and says whether it is whole.
    private func damage(_ file: String, isServed: () async throws -> Bool) async throws {
        let shard = try #require(Int(file.prefix(8), radix: 16))
        try await lead(shard, by: "n1")
        let path = "data/n1/archive/\(file)"
        let whole = try cluster.contents(of: path)
        try cluster.damage(path, at: whole.count / 2)

        // Only who reads finds damage, and the leader is asked first: once is enough unless an election comes between.
        try await cluster.wait("the damage is found") {
            try await lead(shard, by: "n1")
            try #require(try await isServed())
            return try cluster.files(in: "data/n1/archive").contains("\(path).damaged")
        }
        try await cluster.wait("the file is as it was") { (try? cluster.contents(of: path)) == whole }
        #expect(try await isServed())
        try await stop(Self.nodes)
    }

    @Test func `one of two nodes is emptied only when the other has every journey whole`() async throws {
        try await cluster.prepare(agents: ["ann"])
        try await cluster.prepareFounder("n1")
        try await cluster.startAndWait("n1")
        let centre = try cluster.centre(["n1"])
        let customer = try #require(try await centre.get("admin", "POST", "/customers", ["name": "Ada"])["id"]?.text)
        try await cluster.prepareJoiner("n2", seeds: ["n1"], token: try await cluster.token(for: "n2", of: ["n1"]))
        try await cluster.startAndWait("n2")
        try await cluster.wait("both have a copy of everything") {
            try await cluster.ask(["n1"], "shards", "rebalance", "--concurrent", "8", "--wait").code == 0
        }
        try await fillJourney(of: customer, saying: "hello")
        func file(of node: String) throws -> String? { try cluster.files(in: node).first { $0.hasSuffix(".arc") } }
        try await cluster.wait("both have the file") { try file(of: "n1") != nil && file(of: "n2") != nil }
        let path = try #require(try file(of: "n1"))
        try cluster.damage(path, at: try cluster.contents(of: path).count / 2)

        _ = try await cluster.control("node", "drain", "n2", "--wait", of: ["n1"])
        try await cluster.wait("the other copy is gone") { try file(of: "n2") == nil }
        #expect(try await exported(customer) == Self.numbers)
        try await stop(["n2", "n1"])
    }

    @Test func `tandemctl shows the newest events of a journey, and exports all`() async throws {
        try await cluster.prepare(agents: ["ann"])
        try await cluster.prepareFounder("n1")
        try await cluster.startAndWait("n1")
        let centre = try cluster.centre(["n1"])
        let customer = try #require(try await centre.get("admin", "POST", "/customers", ["name": "Ada"])["id"]?.text)
        func show(_ options: String...) async throws -> String {
            try await cluster.control(["journey", "show", customer] + options, of: ["n1"])
        }
        #expect(try await show() == "Nothing is known to have happened.\n")
        try await fillJourney(of: customer, saying: "hello")
        #expect(try await exported(customer) == Self.numbers)

        let order: JSON = ["type": "order.placed", "time": "2026-02-01T12:00:00.000Z", "attributes": ["item": "lamp"]]
        try await centre.get("integration", "POST", "/customers/\(customer)/journey", order)
        let table = try await show("--limit", "2").split(separator: "\n")
        try #require(table.count == 4, "\(table)")
        #expect(table[0].split(separator: " ") == ["TIME", "EVENT", "CONVERSATION", "WHAT"])
        #expect(table[1].split(separator: " ") == ["2026-02-01T12:00:00.000Z", "order.placed", "–", "item", "lamp"])
        #expect(table[2].contains("number 599") && table[3].hasPrefix("There is more"))
        let orders = try await show("--types", "order.placed", "--output", "json")
        #expect(try JSONDecoder().decode(JSON.self, from: Data(orders.utf8)) == [order])
        for command in ["show", "export"] {
            let refused = try await cluster.ask(["n1"], "journey", command, "cus-nobody")
            #expect(refused.code == 1 && refused.text.isEmpty && refused.complaints.contains("cus-nobody"))
        }
        try await stop(["n1"])
    }

    /// Tells so much of a customer that each node has an archive file.
    /// - Returns: its path below `archive`, which begins with the shard.
    @discardableResult func fillArchive(of customer: String, saying word: String) async throws -> String {
        try await fillJourney(of: customer, saying: word)
        return try await archiveFile()
    }

    private func archiveFile() async throws -> String {
        var file: String?
        for node in Self.nodes {
            try await cluster.wait("\(node) has an archive file") {
                file = try cluster.files(in: "data/\(node)").first { $0.hasSuffix(".arc") }
                return file != nil
            }
        }
        return try #require(file).split(separator: "/").suffix(2).joined(separator: "/")
    }

    private func fillJourney(of customer: String, saying word: String) async throws {
        let centre = try cluster.centre(["n1"])
        let text = word + String(repeating: ".", count: 180 - word.count)
        for minute in 0..<Self.numbers.count / 60 {
            let lines = (0..<60).map { second in
                """
                {"customer": "\(customer)", "type": "\(Self.filler)", \
                "time": "2026-01-01T12:\(String(format: "%02ld:%02ld", minute, second))Z", \
                "attributes": {"number": "\(minute * 60 + second)", "question": "\(text)", "answer": "\(text)"}}
                """
            }
            // Lines fail while a shard has no leader; with the key, each is kept once.
            try await cluster.wait("all lines are taken") {
                let results = try await centre.tell(lines, key: "minute-\(minute)")
                let refused = results.first { $0["errors"] != nil }
                try #require(refused == nil)
                return results.count { $0["status"] == 201 } == lines.count
            }
        }
    }

    /// The numbers of all events, as n1 serves them.
    private func exported(_ customer: String) async throws -> [String] {
        let text = try await cluster.control("journey", "export", customer, of: ["n1"])
        return try JSON.lines(of: Data(text.utf8)).map { $0["attributes"]?["number"]?.text ?? "\($0)" }
    }

    private func lead(_ shard: Int, by node: String) async throws {
        let centre = try cluster.centre([node])
        try await cluster.wait("\(node) leads shard \(shard)") {
            let led = try await centre.ask("admin", "GET", "/cluster/shards?leader=\(node)").body["items"]?.list ?? []
            if led.contains(where: { $0["shard"]?.number == Double(shard) }) { return true }
            _ = try await centre.ask("admin", "POST", "/cluster/shards/\(shard)/transfer-leader", ["to": .text(node)])
            return false
        }
    }
}
