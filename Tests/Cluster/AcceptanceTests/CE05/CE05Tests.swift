import APIClient
import Testing

/// CE05, personalized routing for digital interactions: who it is, as clients see it.
///
/// Each check has a queue and customers of its own, so that all use one node.
@Suite(
    .oneNode(
        3, agents: ["ann-j", "ann-8", "bob-8", "ann-4", "eve-5", "rex-5", "ann-7", "ann-12", "ann-l", "bob-l", "ann-e"]),
    .serialized, .timeLimit(.minutes(2)))
struct CE05Tests {
    /// What comes by a medium, from a customer of whom this is known.
    func write(_ media: String, to queue: String, from customer: JSON) async throws -> JSON {
        let centre = try Centre.running
        return try await centre.get(
            "integration", "POST", "/conversations",
            ["mediaType": .text(media), "queue": .text(queue), "customer": customer])
    }

    func customers(_ filter: String) async throws -> [JSON] {
        try await Centre.running.get("integration", "GET", "/customers?\(filter)")["items"]?.list ?? []
    }

    @Test func `CE05 check 1: an email of a known address is its customer's, and no new one is made`() async throws {
        let centre = try Centre.running
        try await centre.queue("mail-1")
        let created = try await centre.get(
            "admin", "POST", "/customers", ["name": "Ann", "emails": ["a@example.test"]])
        let id = try #require(created["id"])
        // The address hears of it a moment later.
        try await centre.wait("a@example.test is found", "/customers?email=a@example.test") {
            $0["items"]?.list.count == 1
        }
        let mail = try await write("email", to: "mail-1", from: ["email": "A@Example.test"])
        #expect(mail["customerId"] == id && mail["identification"] == "known")
        #expect(try await customers("email=a@example.test").map { $0["id"] } == [id])
    }

    @Test func `CE05 check 2: an unknown number makes one customer, who has the number and the interaction`()
        async throws
    {
        let centre = try Centre.running
        try await centre.queue("text-2")
        let first = try await write("message", to: "text-2", from: ["phone": "+49 30 222"])
        let found = try await customers("phone=%2B4930222")
        let id = try #require(found.first?["id"]?.text)
        #expect(found.count == 1 && found.first?["phones"] == ["+4930222"])
        #expect(first["customerId"]?.text == id)
        let second = try await write("message", to: "text-2", from: ["phone": "+4930222"])
        #expect(second["customerId"]?.text == id)
        let listed = try await centre.get("admin", "GET", "/conversations?customer=\(id)")["items"]?.list ?? []
        #expect(Set(listed.compactMap { $0["id"]?.text }) == Set([first, second].compactMap { $0["id"]?.text }))
    }

    @Test func `CE05 check 3: a chat without an address is anonymous, and makes no customer`() async throws {
        try await Centre.running.queue("chat-3")
        let chat = try await write("chat", to: "chat-3", from: ["phone": "+4930333"])
        #expect(chat["identification"] == "anonymous" && chat["customerId"] == nil)
        #expect(chat["state"] == "waiting" || chat["state"] == "new")
        #expect(try await customers("phone=%2B4930333").isEmpty)
    }

    @Test func `CE05 check 9: who shares an address with somebody is not taken for either`() async throws {
        let centre = try Centre.running
        try await centre.queue("mail-9")
        try await treatment("gold-9", for: "mail-9", ["conditions": isIn("gold"), "priority": 100])
        _ = try await customer("Ben", "home@example.test", segment: "gold")
        let alone = try await write("email", to: "mail-9", from: ["email": "home@example.test"])
        #expect(alone["treatment"]?["id"] == "gold-9" && alone["priority"] == 100, "\(alone)")
        _ = try await customer("Cid", "home@example.test", segment: "gold")
        try await centre.wait("both are found", "/customers?email=home@example.test") { $0["items"]?.list.count == 2 }
        let mail = try await write("email", to: "mail-9", from: ["email": "home@example.test"])
        #expect(mail["identification"] == "ambiguous" && mail["customerId"] == nil)
        #expect(mail["treatment"] == nil && mail["priority"] == 0, "though the rule fits either: \(mail)")
        let resolved = try await centre.get("admin", "POST", "/customers/resolve", ["email": "home@example.test"])
        #expect(resolved == ["match": "several"])
        // Nobody knows when the stream is open, so they write until it tells of them.
        let events = try centre.events("conversation:*", for: "admin")
        let writing = Task {
            while true {
                _ = try await write("email", to: "mail-9", from: ["email": "home@example.test"])
                try await Task.sleep(for: .milliseconds(200))
            }
        }
        defer { writing.cancel() }
        #expect(try await events.contains { $0.event == "com.tandem.conversation.customerAmbiguous.v1" })
    }

    @Test func `a customer can be changed, and is found by its new number alone`() async throws {
        let centre = try Centre.running
        let created = try await centre.get("admin", "POST", "/customers", ["phones": ["+4930444"], "segment": "gold"])
        let id = try #require(created["id"]?.text)
        let changed = try await centre.get(
            "admin", "PATCH", "/customers/\(id)", ["name": "Dee", "phones": ["+4930555"]])
        #expect(changed["name"] == "Dee" && changed["segment"] == "gold" && changed["phones"] == ["+4930555"])
        try await centre.wait("the new number is found", "/customers?phone=%2B4930555") { $0["items"]?.list.count == 1 }
        #expect(try await customers("phone=%2B4930444").isEmpty)
        let refused = try await centre.ask("admin", "PATCH", "/customers/\(id)", ["emails": ["nobody"]])
        #expect(refused.status == 422 && refused.body["errors"]?.list.first?["pointer"] == "/emails/0", "\(refused)")
    }

    @Test func `an external id says whose it is, and whose a call is`() async throws {
        let centre = try Centre.running
        try await centre.queue("call-x")
        let known: JSON = ["externalId": "crm-4711"]
        #expect(try await centre.get("admin", "POST", "/customers/resolve", known) == ["match": "none"])
        let id = try #require(try await centre.get("admin", "POST", "/customers", ["externalIds": ["crm-4711"]])["id"])
        try await centre.wait("it is found", "/customers?externalId=crm-4711") { $0["items"]?.list.count == 1 }
        let resolved = try await centre.get("admin", "POST", "/customers/resolve", known)
        #expect(resolved["match"] == "one" && resolved["customer"]?["id"] == id, "\(resolved)")
        #expect(try await write("voice", to: "call-x", from: known)["customerId"] == id)
    }

    func journey(_ customer: String, _ filter: String = "") async throws -> [JSON] {
        try await Centre.running.get("admin", "GET", "/customers/\(customer)/journey\(filter)")["items"]?.list ?? []
    }

    @Test func `an offer says who the customer is, what happened lately and what is pending`() async throws {
        let centre = try Centre.running
        try await centre.agents("ann-j")
        try await centre.queue("mail-j", of: ["ann-j"])
        let created = try await centre.get(
            "admin", "POST", "/customers", ["name": "Joy", "segment": "gold", "emails": ["joy@example.test"]])
        let id = try #require(created["id"]?.text)
        try await centre.wait("joy is found", "/customers?email=joy@example.test") { $0["items"]?.list.count == 1 }
        for type: JSON in ["forgotten", "visit", "order.placed"] {
            try await centre.get("integration", "POST", "/customers/\(id)/journey", ["type": type])
        }
        let lost = try #require(try await write("email", to: "mail-j", from: ["email": "joy@example.test"])["id"]?.text)
        try await centre.get("integration", "POST", "/conversations/\(lost)/abandon")
        _ = try await write("email", to: "mail-j", from: ["email": "joy@example.test"])
        _ = try await write("email", to: "mail-j", from: ["email": "joy@example.test"])
        try await centre.wait("joy waits twice", "/customers/\(id)") {
            $0["facts"] == ["repeatContacts": 1, "abandonedContacts": 1, "pendingInteractions": 2]
        }
        try await centre.goOnQueue("ann-j")
        let offer = try await centre.offer("ann-j")
        let customer = try #require(offer["customer"])
        #expect(customer["id"]?.text == id && customer["name"] == "Joy" && customer["segment"] == "gold")
        #expect(customer["facts"]?["pendingInteractions"] == 1, "the offered one is not pending: \(customer)")
        let types = customer["journey"]?.list.compactMap { $0["type"]?.text } ?? []
        #expect(
            types.count == 10 && types.suffix(2) == ["order.placed", "visit"] && types.contains("customerEndEvent"),
            "\(types)")
    }

    @Test func `CE05 check 8: the transcript of a chat that is linked stands in the customer's history`() async throws {
        let centre = try Centre.running
        try await centre.agents("ann-8", "bob-8")
        try await centre.queue("chat-8", of: ["ann-8"])
        try await centre.goOnQueue("ann-8")
        let chat = try #require(try await write("chat", to: "chat-8", from: [:])["id"]?.text)
        try await centre.say("Where is my parcel?", in: chat)
        #expect(try await centre.accept("ann-8") == chat)
        try await centre.say("Who is asking?", in: chat, as: "agent:ann-8")
        let id = try #require(try await centre.get("admin", "POST", "/customers", ["name": "Eve"])["id"]?.text)
        let other = try #require(try await centre.get("admin", "POST", "/customers", ["name": "Fay"])["id"]?.text)
        #expect(
            try await centre.ask("agent:bob-8", "PUT", "/conversations/\(chat)/customer", ["customer": .text(id)])
                .status == 404)
        let linked = try await centre.get(
            "agent:ann-8", "PUT", "/conversations/\(chat)/customer", ["customer": .text(id)])
        #expect(linked["customerId"]?.text == id && linked["identification"] == "known")
        let refused = try await centre.ask(
            "admin", "PUT", "/conversations/\(chat)/customer", ["customer": .text(other)])
        #expect(refused.status == 409, "\(refused)")
        try await centre.say("It comes today, Eve.", in: chat, as: "agent:ann-8")
        try await centre.end(chat, by: "ann-8")
        try await centre.wait("the end is in the journey", "/customers/\(id)/journey?conversation=\(chat)") {
            $0["items"]?.list.first?["type"] == "customerEndEvent"
        }
        #expect(
            try await journey(id).compactMap { $0["type"]?.text }
                == [
                    "customerEndEvent", "userEndEvent", "userStartEvent", "acdEndEvent", "acdStartEvent",
                    "customerStartEvent",
                ])
        #expect(try await journey(other).isEmpty)
        let said = ["Where is my parcel?", "Who is asking?", "It comes today, Eve."]
        let named = try #require(try await journey(id).last?["conversation"]?.text)
        #expect(try await centre.transcript(of: named, as: "supervisor") == said)
        let report = try await centre.get("admin", "GET", "/customers/\(id)/report")
        let transcript = try #require(report["transcripts"]?.list.first, "\(report)")
        #expect(transcript["conversation"]?.text == chat)
        #expect(transcript["messages"]?.list.reversed().compactMap { $0["text"]?.text } == said)
        #expect(report["accesses"]?.list.contains { $0["what"] == "customer.messages" } == true)
        #expect(try await centre.get("admin", "GET", "/customers/\(other)/report")["transcripts"]?.list == [])
    }

    @Test func `a journey is read page by page, by time, type and conversation, and each event is kept once`()
        async throws
    {
        let centre = try Centre.running
        let id = try #require(try await centre.get("admin", "POST", "/customers", ["name": "Gus"])["id"]?.text)
        let path = "/customers/\(id)/journey"
        for number in 1...9 {
            let event: JSON = [
                "type": .text(number % 3 == 0 ? "visit" : "click"), "time": .text("2026-01-0\(number)T12:00:00Z"),
                "attributes": ["page": .text("p\(number)")],
            ]
            for _ in 1...2 {
                let answer = try await centre.ask("integration", "POST", path, event, key: "gus-\(number)")
                #expect(answer.status == 201, "\(answer)")
            }
        }
        var pages: [String] = []
        var cursor: String?
        repeat {
            let page = try await centre.get("admin", "GET", path + "?limit=4" + (cursor.map { "&cursor=\($0)" } ?? ""))
            pages += page["items"]?.list.compactMap { $0["attributes"]?["page"]?.text } ?? []
            cursor = page["nextCursor"]?.text
        } while cursor != nil
        #expect(pages == (1...9).reversed().map { "p\($0)" })
        #expect(try await journey(id, "?types=visit").count == 3)
        let march = try await journey(id, "?from=2026-01-03T00:00:00Z&to=2026-01-05T00:00:00Z")
        #expect(march.compactMap { $0["time"]?.text } == ["2026-01-04T12:00:00.000Z", "2026-01-03T12:00:00.000Z"])
        for (body, pointer) in [
            (["type": "x", "time": "yesterday"] as JSON, "/time"),
            (["type": "x", "time": "2999-01-01T00:00:00Z"], "/time"),
            (["type": "x", "conversation": "gus@example.test"], "/conversation"),
            (["time": "2026-01-01T00:00:00Z"], "/type"),
        ] {
            let refused = try await centre.ask("integration", "POST", path, body)
            #expect(
                refused.status == 422 && refused.body["errors"]?.list.first?["pointer"]?.text == pointer, "\(refused)")
        }
        #expect(try await centre.ask("admin", "GET", path + "?cursor=nonsense").status == 400)
        #expect(try await centre.ask("admin", "GET", "/customers/cus-nobody/journey").status == 404)
    }
}
