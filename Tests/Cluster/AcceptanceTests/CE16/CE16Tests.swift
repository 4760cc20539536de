import Testing

/// CE16, email: where a reply goes. Mail servers and what they carry are not part of the product yet.
@Suite(.oneNode(7, agents: ["ann-5", "bob-5", "ann-6"]), .serialized, .timeLimit(.minutes(2)))
struct CE16Tests {
    private func mail(to queue: String) async throws -> Centre.Answer {
        try await Centre.running.ask(
            "integration", "POST", "/conversations",
            ["mediaType": "email", "queue": .text(queue), "threadKey": .text("<first@\(queue).example.test>")])
    }

    @Test func `CE16 check 5: a reply goes to who handled the thread, and to another when that one is off queue`()
        async throws
    {
        let centre = try Centre.running
        try await centre.agents("ann-5", "bob-5")
        try await centre.queue(
            "mail-5", ["routing": ["stages": ["lastAgent": ["waitSeconds": 60]]]], of: ["ann-5", "bob-5"])
        try await centre.goOnQueue("ann-5")
        let id = try #require(try await mail(to: "mail-5").body["id"]?.text)
        try await centre.serve(id, by: "ann-5")
        try await centre.goOnQueue("bob-5")
        // The second time he is free for longer than she.
        for _ in 1...2 {
            #expect(try await mail(to: "mail-5").body["id"]?.text == id)
            try await centre.serve(id, by: "ann-5")
        }
        try await centre.get(
            "agent:ann-5", "PUT", "/agents/ann-5/presence", ["presence": "available", "onQueue": .flag(false)])
        #expect(try await mail(to: "mail-5").body["id"]?.text == id)
        try await centre.serve(id, by: "bob-5")
    }

    @Test func `CE16 check 6: a reply after the window begins another conversation`() async throws {
        let centre = try Centre.running
        try await centre.agents("ann-6")
        try await centre.queue("mail-6", ["threadingHours": ["email": 24]], of: ["ann-6"])
        try await centre.goOnQueue("ann-6")
        let id = try #require(try await mail(to: "mail-6").body["id"]?.text)
        try await centre.serve(id, by: "ann-6")
        try await centre.advance(seconds: 25 * 3_600)
        let late = try await mail(to: "mail-6")
        #expect(late.status == 201 && late.body["id"]?.text != id, "\(late)")
    }
}
