import HTTPAPI
import JSONDocuments
import Testing

/// Changes of what waits, and transfers of what is connected (routing-semantics 5 and 7), from a caller's view.
@Suite struct TransferTests {
    @Test(.timeLimit(.minutes(5)))
    func `an agent transfers to a queue, whose agent goes on, and both are done with their own codes`() async throws {
        try await TestServer.run { server in
            let centre = try await SampleCentre.ofTwo(server)
            let id = try await centre.create()
            #expect(try await centre.accept("ana") == id)
            let ana = try server.agent("ana")
            let transfer: JSONValue = ["queue": "second", "skills": [], "keepAge": true]
            let key = [("Idempotency-Key", "once")]
            let moved = try await ana.send("POST", "\(SampleCentre.address(id))/transfer", json: transfer, headers: key)
            #expect(moved.status == 200, "\(moved)")
            #expect(try moved.body["queue"]?.text == "second")
            #expect(try await centre.accept("zoe") == id)
            let again = try await ana.send("POST", "\(SampleCentre.address(id))/transfer", json: transfer, headers: key)
            #expect(again.status == 200, "a repetition changes nothing: \(again)")
            let body = try await SampleCentre.wait("Zoe has it", centre.admin, SampleCentre.address(id)) {
                $0["owner"]?.text == "zoe"
            }
            let segments = try #require(body["segments"]?.list)
            #expect(segments.map { $0["queue"]?.text } == ["service", "second"])
            #expect(segments.map { $0["state"]?.text } == ["wrapUp", "connected"])
            #expect(segments[0]["wrapUpCodes"] == ["solved", "none-given"])
            let first = try #require(segments[0]["id"]?.text)
            let wrapped = try await ana.send("POST", "/api/v1/segments/\(first)/wrap-up", json: ["code": "solved"])
            #expect(wrapped.status == 200, "\(wrapped)")
            let notHers = try await ana.send("POST", "\(SampleCentre.address(id))/end")
            #expect(notHers.status == 403, "\(notHers)")
        }
    }

    @Test(.timeLimit(.minutes(5)))
    func `a call that goes outside ends here, says where it went, and counts as a transfer`() async throws {
        try await TestServer.run { server in
            let centre = try await SampleCentre.ofTwo(server)
            let id = try await centre.create(["mediaType": "voice", "queue": "service"])
            let (ana, path) = (try server.agent("ana"), "\(SampleCentre.address(id))/transfer")
            #expect(try await centre.accept("ana") == id)
            #expect(
                try await ana.send("POST", path, json: ["external": "+4930123456"]).status == 422, "none is allowed")
            let queue: JSONValue = [
                "name": "Service", "division": "north", "callback": ["enabled": false, "allowedNumbers": ["+49"]],
            ]
            try await centre.put("/queues/service", queue, status: 200)
            let wrong: [(JSONValue, JSONValue)] = [
                (["external": "+88216123456"], "/external"),
                (["external": "030 123456"], "/external"), (["external": "+4930123456", "queue": "second"], "/queue"),
            ]
            for (body, pointer) in wrong {
                let refused = try await ana.send("POST", path, json: body)
                #expect(try refused.status == 422 && refused.body["errors"]?.list?.map { $0["pointer"] } == [pointer])
            }
            for _ in 1...2 {
                let moved = try await ana.send(
                    "POST", path, json: ["external": "+49 30 123456"], headers: [("Idempotency-Key", "out")])
                #expect(moved.status == 200, "\(moved)")
                #expect(try moved.body["endReason"] == "transferredOut" && moved.body["transferredTo"] == "+4930123456")
                #expect(try moved.body["segments"]?.list?.map { $0["state"] } == ["wrapUp"])
            }
            #expect(try await ana.send("POST", path, json: ["external": "+4930123456"]).status == 409)
            _ = try await SampleCentre.wait("it is counted", centre.admin, "/api/v1/statistics?groupBy=queue") {
                $0["items"]?.list?.first { $0["queue"] == "service" }?["transfers"] == 1
            }
        }
    }

    @Test(.timeLimit(.minutes(5)))
    func `a transfer to an agent rings there, unless that agent is off queue`() async throws {
        try await TestServer.run { server in
            let centre = try await SampleCentre.ofTwo(server)
            let id = try await centre.create()
            #expect(try await centre.accept("ana") == id)
            let ana = try server.agent("ana")
            try await centre.signOn("zoe", onQueue: false)
            let refused = try await ana.send("POST", "\(SampleCentre.address(id))/transfer", json: ["agent": "zoe"])
            #expect(refused.status == 409, "\(refused)")
            #expect(try await centre.admin.send("GET", SampleCentre.address(id)).body["owner"]?.text == "ana")
            try await centre.signOn("zoe")
            let moved = try await ana.send("POST", "\(SampleCentre.address(id))/transfer", json: ["agent": "zoe"])
            #expect(moved.status == 200, "\(moved)")
            #expect(try await centre.accept("zoe") == id)
        }
    }

    @Test(.timeLimit(.minutes(5)))
    func `what waits is changed, and moved to another queue`() async throws {
        try await TestServer.run { server in
            let centre = try await SampleCentre(server)
            try await centre.put("/queues/second", ["name": "Second", "division": "north", "mediaTypes": ["chat"]])
            let first = try await centre.create()
            let id = try await centre.create()
            let client = try server.client("supervisor")
            let changed = try await client.send(
                "PATCH", SampleCentre.address(id),
                json: ["priority": 3, "skills": [["skill": "german"]], "attributes": ["case": "7"]])
            #expect(changed.status == 200, "\(changed)")
            #expect(try changed.body["priority"]?.integer == 3)
            #expect(try changed.body["attributes"] == ["case": "7"])
            let line = try await SampleCentre.wait("it comes first", client, "/api/v1/queues/service/waiting") {
                $0["items"]?.list?.first?["conversation"]?.text == id
            }
            #expect(line["items"]?.list?.last?["conversation"]?.text == first)
            let older = try await client.send("PATCH", SampleCentre.address(first), json: ["routingAgeOffset": 600])
            #expect(older.status == 200, "\(older)")
            _ = try await SampleCentre.wait("age counts too", client, "/api/v1/queues/service/waiting") {
                $0["items"]?.list?.first?["conversation"]?.text == first
            }
            let moved = try await client.send("PATCH", SampleCentre.address(id), json: ["queue": "second"])
            #expect(moved.status == 200, "\(moved)")
            #expect(try moved.body["queue"]?.text == "second")
        }
    }

    @Test(.timeLimit(.minutes(5)))
    func `what is connected is not changed, and what waits is not transferred`() async throws {
        try await TestServer.run { server in
            let centre = try await SampleCentre.ofTwo(server)
            let waiting = try await centre.create(["mediaType": "voice", "queue": "service", "excludedAgents": ["ana"]])
            let early = try await centre.admin.send(
                "POST", "\(SampleCentre.address(waiting))/transfer", json: ["agent": "zoe"])
            #expect(early.status == 409, "\(early)")
            let id = try await centre.create()
            #expect(try await centre.accept("ana") == id)
            _ = try await SampleCentre.wait("it knows Ana", centre.admin, SampleCentre.address(id)) {
                $0["owner"] != nil
            }
            let late = try await centre.admin.send("PATCH", SampleCentre.address(id), json: ["priority": 3])
            #expect(late.status == 409, "\(late)")
        }
    }

    @Test(.timeLimit(.minutes(5)))
    func `a contact is held and parked, and a call comes into an email where the organization allows it`() async throws
    {
        try await TestServer.run { server in
            let centre = try await SampleCentre(server)
            let rules: JSONValue = ["media": ["chat": ["mayBeInterruptedBy": ["voice"]]]]
            let set = try await centre.admin.send("PUT", "/api/v1/utilization", json: rules)
            #expect(set.status == 200, "\(set)")
            #expect(try await centre.admin.send("GET", "/api/v1/utilization").body == rules)
            try await centre.goOnQueue()
            let id = try await centre.create()
            #expect(try await centre.accept("ana") == id)
            let ana = try server.agent("ana")
            for (act, state) in [
                ("hold", "held"), ("resume", "connected"), ("park", "parked"), ("unpark", "connected"),
            ] {
                let answer = try await ana.send("POST", "\(SampleCentre.address(id))/\(act)")
                #expect(answer.status == 200, "\(answer)")
                #expect(try answer.body["state"]?.text == state)
            }
            #expect(try await ana.send("POST", "\(SampleCentre.address(id))/resume").status == 409)
            let call = try await centre.create(["mediaType": "voice", "queue": "service"])
            #expect(try await centre.accept("ana") == call)
            _ = try await SampleCentre.wait("the chat is held", ana, "/api/v1/agents/ana") {
                $0["inHand"]?.list?.map { $0["state"]?.text } == ["held", "connected"]
            }
        }
    }
}
