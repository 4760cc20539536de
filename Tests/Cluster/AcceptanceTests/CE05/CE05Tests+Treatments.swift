import Testing

/// What rules make of that which is known of a customer (CE05, BL2 and BL3), and customers who turn out to be one.
extension CE05Tests {
    /// A customer whom emails and chats of an address find.
    func customer(_ name: String, _ address: String, segment: String? = nil) async throws -> String {
        let centre = try Centre.running
        let more: JSON = segment.map { ["segment": .text($0)] } ?? [:]
        let created = try await centre.get(
            "admin", "POST", "/customers", JSON.object(["name": .text(name), "emails": [.text(address)]]).with(more))
        try await centre.wait("\(address) is found", "/customers?email=\(address)") {
            $0["items"]?.list.isEmpty == false
        }
        return try #require(created["id"]?.text)
    }

    func treatment(_ id: String, for queue: String, _ rules: JSON) async throws {
        try await Centre.running.get(
            "admin", "PUT", "/treatments/\(id)",
            JSON.object(["name": .text(id), "queues": [.text(queue)]]).with(rules))
    }

    func isIn(_ segment: JSON) -> JSON { [["fact": "segment", "isOneOf": [segment]]] }

    @Test func `CE05 check 4: a gold customer is offered before others who came earlier`() async throws {
        let centre = try Centre.running
        try await centre.agents("ann-4")
        try await centre.queue("mail-4", of: ["ann-4"])
        try await treatment("gold-4", for: "mail-4", ["conditions": isIn("gold"), "priority": 100])
        _ = try await customer("Ada", "ada@example.test", segment: "gold")
        let first = try await write("email", to: "mail-4", from: ["email": "someone@example.test"])
        let gold = try await write("email", to: "mail-4", from: ["email": "ada@example.test"])
        #expect(gold["priority"]?.number == 100 && gold["treatment"]?["id"] == "gold-4" && first["treatment"] == nil)
        try await centre.goOnQueue("ann-4")
        #expect(try await centre.accept("ann-4") == gold["id"]?.text)
        try await centre.end(try #require(gold["id"]?.text), by: "ann-4")
        #expect(try await centre.accept("ann-4") == first["id"]?.text)
    }

    @Test func `CE05 check 5: who gave up twice is offered only to agents who keep customers`() async throws {
        let centre = try Centre.running
        try await centre.get("admin", "PUT", "/skills/retention", ["name": "Retention"])
        try await centre.agents("eve-5")
        try await centre.agents("rex-5", skills: ["retention": 3])
        try await centre.queue("chat-5", of: ["eve-5", "rex-5"])
        try await treatment(
            "keep-5", for: "chat-5",
            [
                "conditions": [["fact": "abandonedContacts", "minimum": 2]], "skills": [["skill": "retention"]],
            ])
        let id = try await customer("Bo", "bo@example.test")
        for _ in 1...2 {
            let chat = try await write("chat", to: "chat-5", from: ["email": "bo@example.test"])
            #expect(chat["treatment"] == nil)
            try await centre.get("integration", "POST", "/conversations/\(try #require(chat["id"]?.text))/abandon")
        }
        try await centre.wait("both are counted", "/customers/\(id)") { $0["facts"]?["abandonedContacts"] == 2 }
        // Eve has been idle for longer.
        try await centre.goOnQueue("eve-5", "rex-5")
        try await centre.untilFree(2, in: "chat-5")
        let third = try await write("chat", to: "chat-5", from: ["email": "bo@example.test"])
        #expect(third["skills"] == [["skill": "retention"]])
        #expect(try await centre.accept("rex-5") == third["id"]?.text)
        let segments = try await centre.conversation(try #require(third["id"]?.text))["segments"]?.list ?? []
        #expect(segments.compactMap { $0["agent"]?.text } == ["rex-5"])
    }

    @Test func `CE05 check 6: a known customer is answered personally, anybody else with the standard text`()
        async throws
    {
        try await Centre.running.queue("mail-6")
        try await treatment(
            "known-6", for: "mail-6",
            ["conditions": isIn("gold"), "acknowledgement": "Dear {{name|customer}}, you come first."])
        try await treatment(
            "all-6", for: "mail-6", ["order": 9, "acknowledgement": "Dear {{name|customer}}, we have your email."])
        _ = try await customer("Cleo", "cleo@example.test", segment: "gold")
        for (address, answer) in [
            ("cleo@example.test", "Dear Cleo, you come first."),
            ("x6@example.test", "Dear customer, we have your email."),
        ] {
            let mail = try await write("email", to: "mail-6", from: ["email": .text(address)])
            #expect(mail["treatment"]?["message"]?.text == answer, "\(mail)")
        }
        // A new address makes a customer; without one there is none.
        let anonymous = try await write("email", to: "mail-6", from: [:])
        #expect(anonymous["identification"] == "anonymous" && anonymous["customerId"] == nil, "\(anonymous)")
        #expect(anonymous["treatment"]?["message"] == "Dear customer, we have your email.", "\(anonymous)")
    }

    @Test func `CE05 check 7: the agent reads exactly what the rule says`() async throws {
        let centre = try Centre.running
        try await centre.agents("ann-7")
        try await centre.queue("chat-7", of: ["ann-7"])
        let message: JSON = "Waits for an answer since Monday – please begin with “sorry”."
        try await treatment("sorry-7", for: "chat-7", ["agentMessage": message])
        try await centre.goOnQueue("ann-7")
        _ = try await write("chat", to: "chat-7", from: [:])
        #expect(try await centre.offer("ann-7")["agentMessage"] == message)
    }

    @Test func `CE05 check 11: a rule that names what is not there is refused`() async throws {
        let centre = try Centre.running
        for (rules, pointer) in [
            (["skills": [["skill": "juggling"]]] as JSON, "/skills/0/skill"),
            (["conditions": [["fact": "shoeSize", "minimum": 40]]], "/conditions/0/fact"),
            (["conditions": [["fact": "attribute", "isOneOf": ["1"]]]], "/conditions/0/name"),
            (["conditions": [["fact": "segment", "minimum": 1]]], "/conditions/0/isOneOf"),
            (["messageTemplate": "Dear {{card}}"], "/messageTemplate"), (["queues": ["nowhere"]], "/queues/0"),
            (["agent": "nobody"], "/agent"),
        ] {
            let refused = try await centre.ask(
                "admin", "PUT", "/treatments/wrong-11", JSON.object(["name": "Wrong"]).with(rules))
            #expect(
                refused.status == 422 && refused.body["errors"]?.list.first?["pointer"]?.text == pointer, "\(refused)")
        }
        #expect(try await centre.ask("admin", "GET", "/treatments/wrong-11").status == 404)
    }

    @Test func `CE05 check 12: the acceptance report is what a hand would count`() async throws {
        let centre = try Centre.running
        try await centre.agents("ann-12")
        try await centre.queue("mail-12", of: ["ann-12"])
        try await centre.goOnQueue("ann-12")
        for pause in [0.0, 11, 0] {
            _ = try await write("email", to: "mail-12", from: [:])
            _ = try await centre.offer("ann-12")
            try await centre.advance(seconds: pause)
            try await centre.end(try await centre.accept("ann-12"), by: "ann-12")
        }
        let report = try await centre.wait("all are counted", "/statistics?groupBy=agent&queue=mail-12") {
            $0["items"]?.list.first?["handled"] == 3
        }
        let line = try #require(report["items"]?.list.first)
        #expect(line["answered"] == 3 && line["acceptedPromptly"] == 2)
        #expect(((line["promptRate"]?.number ?? 0) * 300).rounded() == 200)
        #expect((11..<16).contains((line["averageSpeedOfAnswerSeconds"]?.number ?? 0) * 3))
    }

    @Test func `who came back is seen with what was done last and what would be next`() async throws {
        let centre = try Centre.running
        try await centre.queue("chat-s")
        try await treatment("hello-s", for: "chat-s", ["order": 9])
        try await treatment(
            "again-s", for: "chat-s", ["order": 8, "conditions": [["fact": "repeatContacts", "minimum": 1]]])
        try await treatment(
            "waits-s", for: "chat-s", ["order": 7, "conditions": [["fact": "pendingInteractions", "minimum": 1]]])
        let id = try await customer("Sam", "sam@example.test")
        let path = "/queues/chat-s/sessions"
        let first = try #require(try await write("chat", to: "chat-s", from: ["email": "sam@example.test"])["id"]?.text)
        let session: JSON = [
            "conversation": .text(first), "customer": .text(id), "mediaType": "chat", "state": "waiting",
            "reactive": false, "lastTreatment": "hello-s", "nextTreatment": "waits-s",
        ]
        try await centre.wait("the first time is seen", path) { $0["items"] == [session] }
        try await centre.get("integration", "POST", "/conversations/\(first)/abandon")
        try await centre.wait("it is over", "/customers/\(id)") { $0["facts"]?["repeatContacts"] == 1 }
        let second = try await write("chat", to: "chat-s", from: ["email": "sam@example.test"])
        _ = try await write("chat", to: "chat-s", from: ["email": "new-s@example.test"])
        _ = try await write("chat", to: "chat-s", from: [:])
        let both = try await centre.wait("both customers are seen", path) {
            $0["items"]?.list.compactMap { $0["lastTreatment"]?.text }.sorted() == ["again-s", "hello-s"]
        }
        let back = both["items"]?.list.first { $0["customer"]?.text == id }
        #expect(back?["conversation"] == second["id"] && back?["reactive"] == true, "\(both)")
        let report = try await centre.get("admin", "GET", "/statistics/continuity?queue=chat-s")
        let counted: JSON = ["interactionType": "chat-s", "state": "waiting", "sessions": 1]
        #expect(
            report["items"] == [counted.with(["reactive": false]), counted.with(["reactive": true])]
                && report["complete"] == true, "\(report)")
    }

    @Test func `who comes back is offered to the agent of the last time`() async throws {
        let centre = try Centre.running
        try await centre.agents("ann-l", "bob-l")
        try await centre.queue(
            "chat-l", ["routing": ["stages": ["lastAgent": ["waitSeconds": 60]]]], of: ["ann-l", "bob-l"])
        let id = try await customer("Lou", "lou@example.test")
        try await centre.goOnQueue("ann-l")
        let first = try await write("chat", to: "chat-l", from: ["email": "lou@example.test"])
        #expect(try await centre.accept("ann-l") == first["id"]?.text)
        try await centre.goOnQueue("bob-l")
        try await centre.end(try #require(first["id"]?.text), by: "ann-l")
        try await centre.wait("it is over", "/customers/\(id)") { $0["facts"]?["repeatContacts"] == 1 }
        // Bob has been idle for longer.
        try await centre.untilFree(2, in: "chat-l")
        let second = try await write("chat", to: "chat-l", from: ["email": "lou@example.test"])
        #expect(try await centre.accept("ann-l") == second["id"]?.text)
    }

    @Test func `customers who turn out to be one are told as one, and get back what is their own`() async throws {
        let centre = try Centre.running
        try await centre.queue("mail-m")
        let (one, two) = (try await customer("Mia", "m@example.test"), try await customer("M.", "m@example.test"))
        try await centre.wait("both are found", "/customers?email=m@example.test") { $0["items"]?.list.count == 2 }
        for (id, type) in [(one, "a"), (two, "b"), (one, "c")] {
            try await centre.get("integration", "POST", "/customers/\(id)/journey", ["type": .text(type)])
        }
        let before = try await write("email", to: "mail-m", from: ["email": "m@example.test"])
        #expect(before["identification"] == "ambiguous")
        let merged = try await centre.get("admin", "POST", "/customers/\(one)/merge", ["customer": .text(two)])
        #expect(merged["merged"] == [.text(two)] && merged["name"] == "Mia")
        #expect(try await centre.get("admin", "GET", "/customers/\(two)")["mergedInto"]?.text == one)
        let after = try await write("email", to: "mail-m", from: ["email": "m@example.test"])
        #expect(after["customerId"]?.text == one)
        try await centre.wait("the email is there", "/customers/\(one)/journey") { $0["items"]?.list.count == 5 }
        var types: [String] = []
        var cursor: String?
        repeat {
            let path = "/customers/\(one)/journey?limit=2" + (cursor.map { "&cursor=\($0)" } ?? "")
            let page = try await centre.get("admin", "GET", path)
            types += page["items"]?.list.compactMap { $0["type"]?.text } ?? []
            cursor = page["nextCursor"]?.text
        } while cursor != nil
        #expect(types == ["acdStartEvent", "customerStartEvent", "c", "b", "a"])
        let again = try await centre.ask("admin", "POST", "/customers/\(two)/merge", ["customer": .text(one)])
        #expect(again.status == 409, "\(again)")
        let apart = try await centre.get("admin", "POST", "/customers/\(one)/unmerge", ["customer": .text(two)])
        #expect(apart["merged"] == nil)
        #expect(try await journey(two).compactMap { $0["type"]?.text } == ["b"])
        #expect(try await journey(one).count == 4)
    }
}
