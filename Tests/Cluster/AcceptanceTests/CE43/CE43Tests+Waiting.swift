import Testing

/// CE43: callbacks, unanswered calls, hours, transfers, and what is refused.
extension CE43Tests {
    @Test func `CE43 check 7: who is to be called back may hang up, and comes before later calls`() async throws {
        let centre = try Centre.running
        try await centre.get("admin", "PUT", "/skills/x-7", ["name": "X"])
        try await centre.agents("ann-7", skills: ["x-7": 3])
        try await centre.queue("line-7", ["callback": ["enabled": true, "priorityBoost": 10]], of: ["ann-7"])
        let data: JSON = ["topic": "invoice"]
        let id = try await centre.call(
            "line-7", asking: ["x-7"], ["attributes": data, "customer": ["phone": "+4930123456"]])
        let accepted = try await centre.get("integration", "POST", "/conversations/\(id)/callback", [:])
        #expect(accepted["mediaType"] == "callback")
        let hungUp = try await centre.get("integration", "POST", "/conversations/\(id)/abandon")
        #expect(hungUp["state"] == "waiting")
        let later = try await centre.call("line-7")
        try await centre.goOnQueue("ann-7")
        #expect(try await centre.accept("ann-7") == id)
        let called = try await centre.wait("it is dialled", "/conversations/\(id)") { $0["state"] == "dialing" }
        #expect(called["attributes"] == data && called["skills"]?.list.first?["skill"] == "x-7")
        #expect(called["callback"]?["number"] == "+4930123456")
        #expect(try await centre.conversation(later)["state"] == "waiting")
    }

    @Test func `CE43 check 8: who is not called back keeps the place in line`() async throws {
        let centre = try Centre.running
        try await centre.queue("line-8", ["callback": ["enabled": true, "allowedNumbers": ["+49"]]])
        var line: [String] = []
        for _ in 1...3 { line.append(try await centre.call("line-8")) }
        let before = try await centre.untilWaiting(line.count, in: "line-8")
        #expect(before.map { $0["conversation"]?.text } == line)
        let refused = try await centre.ask(
            "integration", "POST", "/conversations/\(line[1])/callback", ["number": "+15550100"])
        #expect(refused.status == 422, "\(refused)")
        let after = try await centre.get("admin", "GET", "/queues/line-8/waiting")["items"]?.list ?? []
        #expect(after.map { $0["waitingSince"] } == before.map { $0["waitingSince"] })
        #expect(after.map { $0["conversation"]?.text } == line)
    }

    @Test func `CE43 check 9: an unanswered call keeps its place and rings elsewhere, at one agent at a time`()
        async throws
    {
        let centre = try Centre.running
        try await centre.agents("ann-9", "bob-9")
        try await centre.queue("line-9", ["alertSeconds": ["voice": 600]], of: ["ann-9", "bob-9"])
        try await centre.goOnQueue("ann-9")
        let first = try await centre.call("line-9")
        #expect(try await centre.offer("ann-9")["conversation"]?.text == first)
        // Bob is free while the first call rings at Ann, and gets the next one.
        try await centre.goOnQueue("bob-9")
        let second = try await centre.call("line-9")
        #expect(try await centre.accept("bob-9") == second)
        let third = try await centre.call("line-9")
        try await centre.advance(seconds: 600)
        try await centre.wait("Ann does not respond", "/agents/ann-9") { $0["routingStatus"] == "notResponding" }
        let line = try await centre.wait("two wait", "/queues/line-9/waiting") { $0["total"] == 2 }
        #expect(line["items"]?.list.map { $0["conversation"]?.text } == [first, third])
        try await centre.end(second, by: "bob-9")
        #expect(try await centre.accept("bob-9") == first)
        let segments = try await centre.conversation(first)["segments"]?.list ?? []
        #expect(segments.map { $0["agent"] } == ["ann-9", "bob-9"])
        #expect(segments.map { $0["state"] } == ["unanswered", "connected"])
        #expect(try #require(segments.first?["endedAt"]?.time) <= #require(segments.last?["offeredAt"]?.time))
    }

    @Test func `CE43 check 10: an emergency comes first, and a special day before the hours`() async throws {
        let centre = try Centre.running
        for queue in ["line-10", "holiday-10"] { try await centre.queue(queue) }
        let always: JSON = ["start": "2026-01-01T00:00", "end": "2026-01-02T00:00", "recurrence": "FREQ=DAILY"]
        try await centre.get(
            "admin", "PUT", "/schedules/always-10",
            ["name": "Always", "timeZone": "Europe/Berlin", "openings": [always]])
        let holiday = always.with(["name": "Holiday", "action": ["kind": "transfer", "queue": "holiday-10"]])
        func line(isEmergency: Bool) async throws -> JSON {
            let action: JSON = ["kind": "message", "text": "Leave the house"]
            try await centre.get(
                "admin", "PUT", "/service-lines/help-10",
                [
                    "name": "Help", "schedule": "always-10", "queue": "line-10", "specialDays": [holiday],
                    "emergency": ["active": .flag(isEmergency), "action": action],
                ])
            return try await centre.get("integration", "POST", "/service-lines/help-10/evaluate", [:])
        }
        let special = try await line(isEmergency: false)
        #expect(special["state"] == "specialDay" && special["action"]?["queue"] == "holiday-10")
        let guest = try await centre.get(
            "integration", "POST", "/conversations", ["mediaType": "voice", "serviceLine": "help-10"])
        let waiting = try await centre.untilWaiting(in: "holiday-10")
        #expect(waiting.map { $0["conversation"] } == [guest["id"]])
        let emergency = try await line(isEmergency: true)
        #expect(emergency["state"] == "emergency" && emergency["action"]?["text"] == "Leave the house")
        let refused = try await centre.ask(
            "integration", "POST", "/conversations", ["mediaType": "voice", "serviceLine": "help-10"])
        #expect(refused.status == 409 && refused.description.contains("Leave the house"), "\(refused)")
    }

    @Test func `CE43 check 11: a menu with five levels or ten options is refused, and the final choice routes`()
        async throws
    {
        let centre = try Centre.running
        for queue in ["line-11", "sales-11"] { try await centre.queue(queue) }
        func option(_ digit: Int, _ more: JSON = [:]) -> JSON {
            more.with(["digit": .number(Double(digit)), "name": .text("Option \(digit)")])
        }
        func put(_ menu: JSON) async throws -> Centre.Answer {
            try await centre.ask(
                "admin", "PUT", "/service-lines/menu-11", ["name": "Menu", "queue": "line-11", "menu": menu])
        }
        func nested(_ levels: Int) -> JSON {
            ["options": [levels == 1 ? option(1) : option(1, ["menu": nested(levels - 1)])]]
        }
        let deep = try await put(nested(5))
        #expect(deep.status == 422 && deep.description.contains("one level too many"), "\(deep)")
        let wide = try await put(["options": .list((1...10).map { option($0) })])
        #expect(wide.status == 422 && wide.description.contains("/menu/options"), "\(wide)")
        #expect(try await put(nested(4)).status < 300)
        #expect(try await put(["options": .list((1...9).map { option($0) })]).status < 300)

        let sales = option(2, ["menu": ["options": [option(1, ["queue": "sales-11", "priority": 3])]]])
        #expect(try await put(["options": [option(1), sales]]).status < 300)
        func call(_ keys: String) async throws -> Centre.Answer {
            try await centre.ask(
                "integration", "POST", "/conversations",
                ["mediaType": "voice", "serviceLine": "menu-11", "menuKeys": .text(keys)])
        }
        for (keys, why) in [("3", "no option at place 1"), ("2", "add one of 1")] {
            let refused = try await call(keys)
            #expect(refused.status == 422 && refused.description.contains(why), "\(refused)")
        }
        let caller = try await call("21")
        #expect(caller.status == 201, "\(caller)")
        let waiting = try await centre.untilWaiting(in: "sales-11")
        #expect(waiting.map { $0["priority"] } == [3])
    }

    /// Whoever verifies callers says by the service line how it went.
    @Test func `CE43 check 12: who is verified, and who is not, enters the queue meant for them`() async throws {
        let centre = try Centre.running
        for kind in ["verified", "unverified"] {
            try await centre.queue("\(kind)-12")
            try await centre.get(
                "admin", "PUT", "/service-lines/\(kind)-12", ["name": .text(kind), "queue": .text("\(kind)-12")])
            let created = try await centre.get(
                "integration", "POST", "/conversations",
                ["mediaType": "voice", "serviceLine": .text("\(kind)-12"), "attributes": ["identity": .text(kind)]])
            let line = try await centre.untilWaiting(in: "\(kind)-12")
            #expect(line.map { $0["conversation"] } == [created["id"]])
        }
    }

    @Test func `CE43 check 13: a consult called off gives the caller back, a transfer keeps the data`() async throws {
        let centre = try Centre.running
        try await centre.agents("ann-13", "bob-13")
        try await centre.queue("first-13", of: ["ann-13"])
        try await centre.queue("second-13", of: ["bob-13"])
        try await centre.goOnQueue("ann-13", "bob-13")
        let data: JSON = ["topic": "invoice"]
        let id = try await centre.call("first-13", ["attributes": data])
        #expect(try await centre.accept("ann-13") == id)
        let path = "/conversations/\(id)"
        try await centre.get("agent:ann-13", "POST", "\(path)/consult", ["agent": "bob-13"])
        #expect(try await centre.accept("bob-13") == id)
        let back = try await centre.get("agent:ann-13", "POST", "\(path)/consult/cancel")
        #expect(back["state"] == "connected" && back["owner"] == "ann-13")
        try await centre.get("agent:ann-13", "POST", "\(path)/transfer", ["queue": "second-13"])
        #expect(try await centre.accept("bob-13") == id)
        let moved = try await centre.wait("Bob has the caller", path) { $0["owner"] == "bob-13" }
        #expect(moved["queue"] == "second-13" && moved["attributes"] == data)
    }

    /// Priorities below zero are no error: routing-semantics 1 has them.
    @Test(
        arguments: [
            ("queue", "nowhere"), ("skills", [["skill": "nothing-14"]]), ("priority", 25_000_001), ("priority", "high"),
        ] as [(String, JSON)])
    func `CE43 check 14: what does not exist is refused, and the field is named`(
        field: String, value: JSON
    )
        async throws
    {
        let centre = try Centre.running
        try await centre.queue("line-14")
        let body = JSON.object(["mediaType": "voice", "queue": "line-14"]).with(.object([field: value]))
        let refused = try await centre.ask("integration", "POST", "/conversations", body)
        #expect((400..<500).contains(refused.status), "\(refused)")
        let pointers = refused.body["errors"]?.list.compactMap { $0["pointer"]?.text } ?? []
        #expect(pointers.contains { $0.hasPrefix("/\(field)") }, "\(refused)")
        #expect(try await centre.get("admin", "GET", "/queues/line-14/waiting")["total"] == 0)
    }
}
