import Testing

/// CE34, messaging: who writes again, as clients see it. CE16 and CE29 ask the same of emails and text messages.
@Suite(.oneNode(6, agents: ["ann-3", "bob-3", "ann-4"]), .serialized, .timeLimit(.minutes(2)))
struct CE34Tests {
    /// What zoe writes on the queue's channel.
    private func write(to queue: String, key: String? = nil) async throws -> Centre.Answer {
        try await Centre.running.ask(
            "integration", "POST", "/conversations",
            ["mediaType": "message", "queue": .text(queue), "threadKey": .text("zoe \(queue)")], key: key)
    }

    @Test func `CE34 check 3: who writes again within the window has the last agent in the same conversation`()
        async throws
    {
        let centre = try Centre.running
        try await centre.agents("ann-3", "bob-3")
        try await centre.queue(
            "text-3", ["routing": ["stages": ["lastAgent": ["waitSeconds": 60]]]], of: ["ann-3", "bob-3"])
        try await centre.goOnQueue("ann-3")
        let first = try await write(to: "text-3")
        let id = try #require(first.body["id"]?.text)
        #expect(first.status == 201, "\(first)")
        // What is written meanwhile belongs to it, too.
        let more = try await write(to: "text-3")
        #expect(more.status == 200 && more.body["id"]?.text == id, "\(more)")
        try await centre.serve(id, by: "ann-3")
        // He is free for longer than she.
        try await centre.goOnQueue("bob-3")
        try await centre.advance(seconds: 10 * 3_600)
        let again = try await write(to: "text-3")
        #expect(again.status == 200 && again.body["id"]?.text == id, "\(again)")
        try await centre.serve(id, by: "ann-3")
        try await centre.get(
            "agent:ann-3", "PUT", "/agents/ann-3/presence", ["presence": "available", "onQueue": .flag(false)])
        #expect(try await write(to: "text-3").body["id"]?.text == id)
        try await centre.serve(id, by: "bob-3")
        #expect(try await centre.conversation(id)["segments"]?.list.count == 3)
    }

    @Test func `CE34 check 4: after the window another conversation begins`() async throws {
        let centre = try Centre.running
        try await centre.agents("ann-4")
        try await centre.queue("text-4", ["threadingHours": ["message": 4]], of: ["ann-4"])
        try await centre.goOnQueue("ann-4")
        let id = try #require(try await write(to: "text-4").body["id"]?.text)
        try await centre.serve(id, by: "ann-4")
        try await centre.advance(seconds: 5 * 3_600)
        let late = try await write(to: "text-4", key: "late")
        #expect(late.status == 201 && late.body["id"]?.text != id, "\(late)")
        let repeated = try await write(to: "text-4", key: "late")
        #expect(repeated.status == 201 && repeated.body["id"] == late.body["id"], "\(repeated)")
        #expect(try await centre.conversation(id)["state"] == "ended")
    }

    @Test func `CE34 check 6: a window of 80 hours is refused`() async throws {
        let refused = try await Centre.running.ask(
            "admin", "PUT", "/queues/text-6", ["name": "Text", "threadingHours": ["message": 80]])
        #expect(refused.status == 422, "\(refused)")
        #expect(refused.body["errors"]?.list.first?["pointer"] == "/threadingHours/message")
    }

    @Test func `CE34 check 13: of messages that come at once, one begins the conversation`() async throws {
        try await Centre.running.queue("text-13")
        let answers = try await withThrowingTaskGroup(of: Centre.Answer.self) { group in
            for number in 0..<12 { group.addTask { try await write(to: "text-13", key: "at-once-\(number)") } }
            return try await group.reduce(into: []) { $0.append($1) }
        }
        #expect(answers.filter { $0.status == 201 }.count == 1, "\(answers)")
        #expect(answers.allSatisfy { [200, 201].contains($0.status) })
        #expect(Set(answers.compactMap { $0.body["id"]?.text }).count == 1)
    }

    @Test func `a thread belongs to what customers write, and names the conversation alone`() async throws {
        let centre = try Centre.running
        try await centre.queue("text-0")
        // An open conversation does not make it right, either.
        let open = try await write(to: "text-0")
        #expect(open.status == 201, "\(open)")
        let named = try await centre.ask(
            "integration", "POST", "/conversations",
            ["mediaType": "message", "queue": "text-0", "threadKey": "zoe text-0", "externalId": "7"])
        #expect(named.status == 422, "\(named)")
        let refused = try await centre.ask(
            "integration", "POST", "/conversations",
            ["mediaType": "voice", "queue": "text-0", "threadKey": "zoe", "externalId": "7"])
        #expect(refused.status == 422, "\(refused)")
        #expect(refused.body["errors"]?.list.compactMap { $0["pointer"] } == ["/threadKey", "/externalId"])
    }
}
