import Foundation
import Testing

/// A cluster is lost with all its disks, and a new one takes its place (docs/operator/backups.md).
@Suite(.serialized, .timeLimit(.minutes(3))) struct BackupTests {
    private static let data = "n1"
    /// Nobody else writes these.
    private static let (forgotten, kept) = ("qx83zvk1forgotten", "qx83zvk1kept")
    /// Stands in the configuration alone.
    private static let document = "qx83zvk1queue"
    /// More than a page of the backup.
    private static let said = (1...12).map { "\($0) \(String(repeating: "€", count: 32_000))" } + ["qx83zvk1said"]
    private let cluster = ProcessCluster(5)

    private func centre() async throws -> Centre {
        try await cluster.startAndWait("n1")
        return try cluster.centre(["n1"])
    }

    /// - Returns: the customer, and its message, which waits.
    private func plant(_ word: String, _ centre: Centre) async throws -> (customer: String, message: String) {
        let created = try await centre.get(
            "integration", "POST", "/customers", ["name": .text(word), "emails": [.text("\(word)@example.org")]])
        let customer = try #require(created["id"]?.text)
        try await centre.wait("it is found", "/customers?email=\(word)@example.org") { $0["items"]?.list.count == 1 }
        for type in ["first.told", "then.told"] {
            try await centre.get(
                "integration", "POST", "/customers/\(customer)/journey",
                ["type": .text(type), "attributes": ["word": .text(word)]])
        }
        let message = try await centre.get(
            "integration", "POST", "/conversations",
            [
                "mediaType": "email", "queue": "line", "customer": ["email": .text("\(word)@example.org")],
                "attributes": ["text": .text(word)],
            ])
        let id = try #require(message["id"]?.text)
        for text in Self.said { try await centre.say(text, in: id) }
        try await centre.wait("the journey has it", "/customers/\(customer)/journey") { $0["items"]?.list.count == 4 }
        return (customer, id)
    }

    /// - Returns: a chat of nobody, in which this was written.
    private func chat(saying word: String, _ centre: Centre) async throws -> String {
        let chat = try await centre.call("line", ["mediaType": "chat", "attributes": ["text": .text(word)]])
        try await centre.say(word, in: chat)
        return chat
    }

    @Test func `an erasure is done only when no key opens what turned out to be the customer's while it waited`()
        async throws
    {
        try await cluster.prepare(agents: ["ann"])
        try await cluster.prepareFounder("n1")
        let centre = try await centre()
        try await centre.queue("line")
        let address = JSON.text("\(Self.forgotten)@example.org")
        let mentioning = try await centre.call("line", ["customer": ["email": address]])
        let (linked, other) = (
            try await chat(saying: Self.forgotten, centre), try await chat(saying: Self.kept, centre)
        )
        _ = try await cluster.control(
            "backup", "create", "backup.jsonl", "--keys", "keys.jsonl", "--unencrypted", of: ["n1"])
        let keys = try [mentioning, linked].map { try cluster.key(of: $0, in: "keys.jsonl") }
        let keptKey = try cluster.key(of: other, in: "keys.jsonl")

        let created = try await centre.get("integration", "POST", "/customers", ["emails": [address]])
        let customer = try #require(created["id"]?.text)
        try await centre.wait("it is found", "/customers?email=\(Self.forgotten)@example.org") {
            $0["items"]?.list.count == 1
        }
        let erasure = try await centre.get("compliance", "DELETE", "/customers/\(customer)")
        _ = try await cluster.control("backup", "keys", "keys.jsonl", "--unencrypted", of: ["n1"])
        try await centre.get("integration", "PUT", "/conversations/\(linked)/customer", ["customer": .text(customer)])
        try await centre.wait("the journey has it", "/customers/\(customer)/journey?types=customerStartEvent") {
            $0["items"]?.list.count == 1
        }
        for id in [linked, mentioning] { try await centre.get("integration", "POST", "/conversations/\(id)/abandon") }
        let operation = "/cluster/operations/\(erasure["id"]?.text ?? "")"
        try await centre.wait("the node has forgotten", operation) { $0["state"] == "awaitingBackup" }
        #expect(try cluster.backup("keys.jsonl", holdsAnyOf: keys))

        _ = try await cluster.control("backup", "keys", "keys.jsonl", "--unencrypted", of: ["n1"])
        #expect(try await centre.get("compliance", "GET", operation)["state"] == "done")
        #expect(try !cluster.backup("keys.jsonl", holdsAnyOf: keys))
        #expect(try cluster.key(of: other, in: "keys.jsonl") == keptKey)
        #expect(try cluster.files(in: Self.data, holdingAnyOf: keys).isEmpty)
        #expect(try !cluster.files(in: Self.data, holdingAnyOf: [keptKey]).isEmpty, "what is there would be found")
    }

    @Test func `a new cluster has what the lost one had, but nothing of who was forgotten since`() async throws {
        try await cluster.prepare(agents: ["ann"])
        try await cluster.prepareFounder("n1")
        var centre = try await centre()
        try await centre.agents("ann")
        try await centre.queue("line", ["name": .text(Self.document)], of: ["ann"])
        let gone = try await plant(Self.forgotten, centre)
        let there = try await plant(Self.kept, centre)
        // A call knows nobody by an address.
        let anonymous = try await centre.call("line", ["customer": ["email": .text("\(Self.forgotten)@example.org")]])
        try await centre.get("integration", "POST", "/conversations/\(anonymous)/abandon")
        let call = try await centre.call("line")
        let (linked, other) = (
            try await chat(saying: Self.forgotten, centre), try await chat(saying: Self.kept, centre)
        )
        let told = try await cluster.control(
            "backup", "create", "backup.jsonl", "--keys", "keys.jsonl", "--unencrypted", of: ["n1"])
        #expect(told.contains("the keys of 6 customers and anonymous conversations"), "\(told)")
        #expect(try cluster.backup("backup.jsonl", holdsAnyOf: [Data(Self.document.utf8)]), "the queue can be read")
        #expect(try !cluster.backup("backup.jsonl", holdsAnyOf: [Data(Self.forgotten.utf8)]), "it is sealed")

        try await centre.say("Only the newer backup has this", in: there.message)
        try await centre.get(
            "integration", "PUT", "/conversations/\(other)/customer", ["customer": .text(there.customer)])
        try await centre.wait("the journey has it", "/customers/\(there.customer)/journey?types=customerStartEvent") {
            $0["items"]?.list.count == 2
        }
        _ = try await cluster.control(
            "backup", "create", "newer.jsonl", "--keys", "keys.jsonl", "--unencrypted", of: ["n1"])

        // It was nobody's in both backups.
        try await centre.get(
            "integration", "PUT", "/conversations/\(linked)/customer", ["customer": .text(gone.customer)])
        // An open conversation would hold it up.
        for id in [gone.message, linked] { try await centre.get("integration", "POST", "/conversations/\(id)/abandon") }
        let erasure = try await centre.get("compliance", "DELETE", "/customers/\(gone.customer)")
        let operation = "/cluster/operations/\(erasure["id"]?.text ?? "")"
        try await centre.wait("the node has forgotten", operation) { $0["state"] == "awaitingBackup" }
        let key = try cluster.key(of: gone.customer, in: "keys.jsonl")
        let words = ["backup", "restore", "backup.jsonl", "--keys", "keys.jsonl", "--yes"]
        _ = try await cluster.control(words, of: ["n1"])
        #expect(
            try await centre.ask("admin", "GET", "/customers/\(gone.customer)").status == 404, "though with its key")
        #expect(try await centre.transcript(of: linked) == [])
        _ = try await cluster.control("backup", "keys", "keys.jsonl", "--unencrypted", of: ["n1"])
        #expect(try await centre.get("compliance", "GET", operation)["state"] == "done")
        #expect(try cluster.files(in: "keys.jsonl", holding: gone.customer).isEmpty)
        #expect(try !cluster.files(in: "keys.jsonl", holding: there.customer).isEmpty)

        cluster.signal(SIGKILL, "n1")
        _ = try await cluster.end(of: "n1")
        try cluster.wipe(Self.data)
        centre = try await self.centre()
        #expect(try await centre.ask("admin", "GET", "/queues/line").status == 404, "nothing is left")
        let refused = try await cluster.ask(["n1"], "backup", "keys", "keys.jsonl", "--unencrypted")
        #expect(refused.code == 1 && refused.complaints.contains("another cluster"), "the keys outlive the cluster")
        // Nothing is there twice where somebody does it twice.
        for _ in 1...2 { _ = try await cluster.control(words, of: ["n1"]) }

        #expect(try await centre.ask("admin", "GET", "/customers/\(gone.customer)").status == 404)
        for id in [linked, anonymous] {
            #expect(try await centre.ask("admin", "GET", "/conversations/\(id)").status == 404)
        }
        #expect(try await centre.transcript(of: other) == [Self.kept])
        #expect(try cluster.files(in: Self.data, holding: Self.forgotten).isEmpty)
        #expect(try cluster.files(in: Self.data, holdingAnyOf: [key]).isEmpty)
        for trace in [Data(Self.kept.utf8), try cluster.key(of: there.customer, in: "keys.jsonl")] {
            #expect(try !cluster.files(in: Self.data, holdingAnyOf: [trace]).isEmpty, "what is there would be found")
        }
        let found = try await centre.get("admin", "GET", "/customers?email=\(Self.kept)@example.org")
        #expect(found["items"]?.list.first?["id"]?.text == there.customer, "\(found)")
        let journey = try await centre.get("admin", "GET", "/customers/\(there.customer)/journey")
        let own = journey["items"]?.list.filter { $0["attributes"]?["word"]?.text == Self.kept } ?? []
        #expect(own.compactMap { $0["type"]?.text } == ["then.told", "first.told"], "\(journey)")
        // The caller is not on the line any more; the message waits, and finds its agent.
        let lost = try await centre.conversation(call)
        #expect(lost["state"] == "ended" && lost["endReason"] == "failed", "\(lost)")
        try await centre.goOnQueue("ann")
        #expect(try await centre.accept("ann") == there.message)
        try await centre.say("Sorry for the wait", in: there.message, as: "agent:ann")
        // What has gone on stays as it is.
        _ = try await cluster.control("backup", "restore", "newer.jsonl", "--keys", "keys.jsonl", "--yes", of: ["n1"])
        let isWhole = try await centre.transcript(of: there.message) == Self.said + ["Sorry for the wait"]
        #expect(isWhole)
        #expect(try await centre.ask("admin", "GET", "/conversations/\(gone.message)/messages").status == 404)

        // The older backup has brought the chat back as nobody's; only the journey of the newer one says whose it is.
        try await centre.end(there.message, by: "ann")
        try await centre.get("compliance", "DELETE", "/customers/\(there.customer)")
        try await centre.wait("the chat forgets", "/conversations/\(other)/messages") { $0["items"]?.list == [] }
    }
}
