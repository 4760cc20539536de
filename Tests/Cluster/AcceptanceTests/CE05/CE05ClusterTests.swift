import Foundation
import Testing

/// CE05 with nodes of its own for each test, at one address: customers who want to be forgotten.
@Suite(.serialized, .timeLimit(.minutes(5))) struct CE05ClusterTests {
    static let nodes = ["n1", "n2", "n3"]
    /// Nobody else writes these.
    private static let (secret, number) = ("zq7xk29vwp4", "4930738291645")
    /// Told only in a journey's event, and in messages.
    private static let card = "zq7card4410"
    /// A customer who stays.
    private static let bystander = "zq7bystander"
    /// Of nobody, so it stays; only who decompresses finds it.
    private static let refrain = String(repeating: "la", count: 1_000)
    let cluster = ProcessCluster(4)

    @Test func `nothing of a customer who was forgotten is on any disk or in any backup, though a node was away`()
        async throws
    {
        let centre = try await startFounders()
        let (customer, conversation) = try await plant(centre)
        try await plantInThread(cluster.centre(["n1"]), cluster.centre(["n2"]))
        let merged = try await plantCallback(mergedInto: customer, centre)
        try await plantAnonymously(centre)
        try await plantTransfer(centre)
        let (backupKey, chatKey) = try await plantChat(linkedTo: customer, centre)
        try await fillArchive(of: customer, saying: Self.secret)
        let bystander = try await centre.get("integration", "POST", "/customers", ["name": .text(Self.bystander)])
        _ = try await cluster.control(
            "backup", "create", "before.jsonl", "--keys", "keys.jsonl", "--unencrypted", of: Self.nodes)
        let keys = try [customer, merged].map { try cluster.key(of: $0, in: "keys.jsonl") } + [backupKey]
        let keptKey = try cluster.key(of: try #require(bystander["id"]?.text), in: "keys.jsonl")
        let traces = keys + [chatKey, Data(Self.secret.utf8), Data(Self.number.utf8)]
        for node in Self.nodes {
            for (place, trace) in (traces + [Data(Self.refrain.utf8)]).enumerated() {
                try await cluster.wait("\(node) has trace \(place)") {
                    try !cluster.files(in: "data/\(node)", holdingAnyOf: [trace]).isEmpty
                }
            }
        }
        for node in Self.nodes {
            #expect(try cluster.files(in: "data/\(node)", holding: Self.card) == [], "it reaches no log unsealed")
        }
        let report = try await centre.wait("the report has all", "/customers/\(customer)/report") {
            $0["conversations"]?.list.count == 7
        }
        #expect(report["isWhole"] == .flag(true))
        #expect(report["journey"]?.list.compactMap { $0["attributes"]?["card"]?.text } == [Self.card])
        #expect(report["transcripts"]?.list.count == 3, "of the post and of both chats")
        #expect(try await centre.transcript(of: conversation) == ["\(Self.secret) \(Self.card)"])
        #expect(report["reasons"]?.list.first?["reason"]?.text == Self.secret)

        cluster.signal(SIGKILL, "n3")
        _ = try await cluster.end(of: "n3")
        let others = try cluster.centre(["n1", "n2"])
        try await others.wait("the rest of the cluster goes on", "/customers/\(customer)") { $0["id"] != nil }
        #expect(try await others.ask("integration", "DELETE", "/customers/\(customer)").status == 403)
        let begun = try await others.get("compliance", "DELETE", "/customers/\(customer)")
        let operation = "/cluster/operations/\(try #require(begun["id"]?.text))"
        try await others.wait("entities forget", operation) { $0["state"] == "purging" }
        for id in [customer, merged] { #expect(try await others.ask("admin", "GET", "/customers/\(id)").status == 404) }
        #expect(try await others.get("admin", "GET", "/customers?handle=@\(Self.secret)")["items"]?.list == [])
        let left = try await others.conversation(conversation)
        #expect(left["state"] == "ended" && left["customer"] == [:] && left["attributes"] == [:], "\(left)")
        for transcript in report["transcripts"]?.list ?? [] {
            #expect(try await others.transcript(of: try #require(transcript["conversation"]?.text)) == [])
        }

        try await cluster.startAndWait("n3")
        try await centre.wait("disks forget", operation, within: .seconds(60)) { $0["state"] == "awaitingBackup" }
        #expect(try cluster.backup("keys.jsonl", holdsAnyOf: keys))
        _ = try await cluster.control(
            "backup", "create", "after.jsonl", "--keys", "keys.jsonl", "--unencrypted", of: Self.nodes)
        #expect(try await centre.get("compliance", "GET", operation)["state"] == "done")
        for file in ["early.jsonl", "before.jsonl", "after.jsonl", "keys.jsonl"] {
            #expect(try !cluster.backup(file, holdsAnyOf: traces), "\(file)")
        }
        try await stop(Self.nodes)
        for node in Self.nodes {
            #expect(try cluster.files(in: "data/\(node)", holdingAnyOf: traces) == [])
            // What is there would be found.
            #expect(try !cluster.files(in: "data/\(node)/snapshots", holding: Self.refrain).isEmpty)
            #expect(try !cluster.files(in: "data/\(node)/archive", holding: Self.filler).isEmpty)
            // The purge has left snapshots of all groups: eight shards, the registry, the key store.
            let keeping = try cluster.files(in: "data/\(node)/snapshots", holdingAnyOf: [keptKey])
            let naming = try cluster.files(in: "data/\(node)/snapshots", holding: Self.bystander)
            #expect(!keeping.isEmpty && keeping.allSatisfy { $0.contains("/00000009-") }, "\(keeping)")
            #expect(!naming.isEmpty && Set(naming).isDisjoint(with: keeping), "\(naming)")
        }
        // All else is as it was.
        for node in Self.nodes { try cluster.start(node) }
        for node in Self.nodes { try await cluster.waitUntilReady(node) }
        try await centre.wait("the conversation is there", "/conversations/\(conversation)") { $0["state"] == "ended" }
        try await stop(Self.nodes)
    }

    func startFounders() async throws -> Centre {
        try await cluster.prepare(agents: ["ann"])
        for node in try await cluster.prepareFounders() { try cluster.start(node) }
        for node in Self.nodes { try await cluster.waitUntilReady(node) }
        return try cluster.centre(Self.nodes)
    }

    func stop(_ nodes: [String]) async throws {
        for node in nodes {
            cluster.signal(SIGTERM, node)
            #expect(try await cluster.end(of: node).code == 0)
        }
    }

    /// Somebody asks to be called back, and turns out to be the customer.
    /// - Returns: who that was taken for.
    private func plantCallback(mergedInto customer: String, _ centre: Centre) async throws -> String {
        let number = JSON.text("+\(Self.number)")
        let created = try await centre.get(
            "integration", "POST", "/customers", ["name": .text("Dr \(Self.secret)"), "phones": [number]])
        let other = try #require(created["id"]?.text)
        try await centre.wait("it is found", "/customers?phone=%2B\(Self.number)") { $0["items"]?.list.count == 1 }
        try await centre.queue("later", ["callback": ["enabled": true]])
        _ = try await centre.call("later", ["attributes": ["song": .text(Self.refrain)]])
        let callback = try await centre.get(
            "integration", "POST", "/callbacks", ["queue": "later", "number": number, "customer": ["phone": number]])
        #expect(callback["customerId"]?.text == other, "\(callback)")
        try await centre.get("integration", "DELETE", "/callbacks/\(try #require(callback["id"]?.text))")
        try await centre.wait("it is over", "/customers/\(other)/journey?types=customerEndEvent") {
            $0["items"]?.list.count == 1
        }
        try await centre.get("admin", "POST", "/customers/\(customer)/merge", ["customer": .text(other)])
        return other
    }

    /// The customer calls, and is put through to its own number.
    private func plantTransfer(_ centre: Centre) async throws {
        try await centre.queue("calls", ["callback": ["enabled": true, "allowedNumbers": ["+49"]]], of: ["ann"])
        let call = try await centre.call("calls", ["customer": ["externalId": .text(Self.secret)]])
        #expect(try await centre.accept("ann") == call)
        try await centre.get(
            "agent:ann", "POST", "/conversations/\(call)/transfer", ["external": .text("+\(Self.number)")])
        try await centre.wait("it ends", "/conversations/\(call)") { $0["state"] == "ended" }
    }

    /// An anonymous chat turns out to be the customer's.
    /// - Returns: the key that opens it in a backup of before, and that of its messages.
    private func plantChat(linkedTo customer: String, _ centre: Centre) async throws -> (Data, Data) {
        let chat = try await centre.call("later", ["mediaType": "chat"])
        try await centre.say(Self.card, in: chat)
        _ = try await cluster.control(
            "backup", "create", "early.jsonl", "--keys", "keys.jsonl", "--unencrypted", of: Self.nodes)
        try await centre.get("integration", "PUT", "/conversations/\(chat)/customer", ["customer": .text(customer)])
        try await centre.get("integration", "POST", "/conversations/\(chat)/abandon")
        let key = try cluster.key(of: chat, in: "keys.jsonl")
        return (key, try cluster.transcriptKey(of: chat, in: "early.jsonl", openedBy: key))
    }

    /// A chat knows nobody by a handle, nor a callback by the number to call: no journey has these.
    private func plantAnonymously(_ centre: Centre) async throws {
        let bodies: [String: JSON] = [
            "/conversations": ["mediaType": "chat", "customer": ["handle": .text("@\(Self.secret)")]],
            "/callbacks": ["number": .text("+\(Self.number)")],
        ]
        for (path, body) in bodies {
            let made = try await centre.get(
                "integration", "POST", path, body.with(["queue": "later", "attributes": ["text": .text(Self.secret)]]))
            #expect(made["identification"] == "anonymous", "\(made)")
            let id = try #require(made["id"]?.text)
            if made["mediaType"] == "chat" { try await centre.say("\(Self.secret) \(Self.card)", in: id) }
            try await centre.get("admin", "POST", "/conversations/\(id)/end", ["reason": .text(Self.secret)])
        }
    }

    /// What is written in one thread comes to two nodes at once, and to one conversation.
    private func plantInThread(_ one: Centre, _ other: Centre) async throws {
        let body = JSON.object([
            "mediaType": "social", "queue": "line", "threadKey": .text("wall \(Self.secret)"),
            "customer": ["handle": .text("@\(Self.secret)")],
        ])
        async let first = one.ask("integration", "POST", "/conversations", body)
        async let second = other.ask("integration", "POST", "/conversations", body)
        let answers = try await [first, second]
        #expect(Set(answers.map(\.status)) == [200, 201], "\(answers)")
        #expect(answers[0].body["id"] == answers[1].body["id"], "\(answers)")
        let id = try #require(answers[0].body["id"]?.text)
        try await one.get("integration", "POST", "/conversations/\(id)/abandon")
        try await one.wait("it ends", "/conversations/\(id)") { $0["state"] == "ended" }
    }

    /// Puts the secret wherever somebody may write something of a customer.
    /// - Returns: the customer and the conversation.
    private func plant(_ centre: Centre) async throws -> (String, String) {
        let secret = JSON.text(Self.secret)
        try await centre.agents("ann")
        try await centre.queue(
            "line", ["afterContactWork": "mandatory", "wrapUpCodes": ["done"]],
            of: ["ann"])
        try await centre.get(
            "admin", "PUT", "/treatments/greeting",
            ["name": "Greeting", "messageTemplate": "Dear {{name}}", "agentMessage": "Be kind"])
        let created = try await centre.ask(
            "integration", "POST", "/customers",
            [
                "name": secret, "attributes": ["note": secret], "handles": [.text("@\(Self.secret)")],
                "emails": [.text("\(Self.secret)@example.test")], "externalIds": [secret],
                "consents": [["purpose": "sms", "granted": true, "source": secret]],
            ],
            key: "new-\(Self.secret)")
        let customer = try #require(created.body["id"]?.text, "\(created)")
        try await centre.wait("it is found", "/customers?handle=@\(Self.secret)") { $0["items"]?.list.count == 1 }
        try await centre.get(
            "integration", "POST", "/customers/\(customer)/journey",
            ["type": "card.asked", "attributes": ["card": .text(Self.card)]])
        let post = try await centre.ask(
            "integration", "POST", "/conversations",
            [
                "mediaType": "social", "queue": "line", "customer": ["handle": .text("@\(Self.secret)")],
                "attributes": ["text": secret], "externalId": .text("post \(Self.secret)"),
            ], key: "post-\(Self.secret)")
        #expect(post.body["treatment"]?["message"]?.text == "Dear \(Self.secret)", "\(post)")
        let conversation = try #require(post.body["id"]?.text)
        try await centre.say("\(Self.secret) \(Self.card)", in: conversation)
        try await centre.goOnQueue("ann")
        try await centre.accept("ann")
        try await centre.end(conversation, by: "ann")
        let ended = try await centre.wait("it ends", "/conversations/\(conversation)") { $0["state"] == "ended" }
        let segment = try #require(ended["segments"]?.list.last?["id"]?.text)
        try await centre.get(
            "agent:ann", "POST", "/segments/\(segment)/wrap-up", ["code": "done", "notes": secret])
        try await centre.wait("the journey has all", "/customers/\(customer)/journey") {
            $0["items"]?.list.contains { $0["type"] == "wrapUpEvent" } ?? false
        }
        return (customer, conversation)
    }
}
