import HTTPAPI
import JSONDocuments
import Testing

/// Work items, and a supervisor's word who gets what (routing-semantics 5), from a caller's view.
@Suite struct WorkItemTests {
    private static let item: JSONValue = [
        "name": "Check the order", "queue": "post", "externalTag": "crm-7", "priority": 3,
        "attributes": ["order": "4711"],
    ]

    private static func centre(_ server: TestServer) async throws -> SampleCentre {
        let centre = try await SampleCentre.ofTwo(server)
        try await centre.put("/queues/post", ["name": "Post", "division": "north", "mediaTypes": ["workitem"]])
        try await centre.put("/queues/post/members", ["items": [["agent": "zoe"], ["agent": "ana"]]], status: 200)
        return centre
    }

    private static func wait(
        _ state: String, _ id: String, _ centre: SampleCentre
    ) async throws -> JSONValue {
        try await SampleCentre.wait(state, centre.admin, "/api/v1/workitems/\(id)") {
            $0["routingState"]?.text == state
        }
    }

    @Test(.timeLimit(.minutes(5)))
    func `a work item is offered, put aside, taken up and completed`() async throws {
        try await TestServer.run { server in
            let centre = try await Self.centre(server)
            let source = try server.client("integration")
            let created = try await source.send("POST", "/api/v1/workitems", json: Self.item)
            #expect(created.status == 201, "\(created)")
            let id = try created.text("id")
            #expect(created.header("Location") == "/api/v1/workitems/\(id)")
            #expect(
                try created.body["routingState"]?.text == "queued" && created.body["name"]?.text == "Check the order")
            let again = try await source.send("POST", "/api/v1/workitems", json: Self.item)
            #expect(try again.status == 200 && again.text("id") == id)

            let ringing = try await Self.wait("alerting", id, centre)
            let agent = try #require(ringing["segments"]?.list?.first?["agent"]?.text)
            #expect(try await centre.accept(agent) == id)
            let connected = try await Self.wait("connected", id, centre)
            #expect(connected["assignee"]?.text == agent)
            let client = try server.agent(agent)
            for (act, state) in [
                ("park", "parked"), ("resume", "connected"), ("pause", "held"), ("resume", "connected"),
            ] {
                let answer = try await client.send("POST", "/api/v1/workitems/\(id)/\(act)")
                #expect(try answer.status == 200 && answer.body["routingState"]?.text == state, "\(act): \(answer)")
            }
            let done = try await client.send("POST", "/api/v1/workitems/\(id)/complete")
            #expect(
                try done.body["routingState"]?.text == "disconnected" && done.body["endReason"]?.text == "completed")
            // The same name at the source may be a customer's.
            let call = try await source.send(
                "POST", "/api/v1/conversations",
                json: ["mediaType": "voice", "queue": "service", "externalId": "crm-7"])
            #expect(try call.status == 201 && call.text("id") != id, "\(call)")
            let open = try await centre.admin.send("GET", "/api/v1/workitems")
            #expect(try open.body["items"]?.list == [])
            let all = try await centre.admin.send("GET", "/api/v1/workitems?includeTerminated=true&externalTag=crm-7")
            #expect(try all.body["items"]?.list?.compactMap { $0["id"]?.text } == [id])
        }
    }

    @Test(.timeLimit(.minutes(5)))
    func `a supervisor keeps what waits for one agent, and takes work back`() async throws {
        try await TestServer.run { server in
            let centre = try await Self.centre(server)
            let supervisor = try server.client("supervisor")
            // Both have a work item in hand, so that the next one waits.
            for number in 1...2 {
                let made = try await centre.admin.send(
                    "POST", "/api/v1/workitems", json: ["name": .text("\(number)"), "queue": "post"])
                #expect(made.status == 201, "\(made)")
            }
            let first = try await centre.accept("ana")
            _ = try await centre.accept("zoe")
            let made = try await centre.admin.send("POST", "/api/v1/workitems", json: Self.item)
            let id = try made.text("id")
            let assigned = try await supervisor.send("POST", "/api/v1/workitems/\(id)/assign", json: ["agent": "ana"])
            #expect(assigned.status == 200, "\(assigned)")
            let why = try await supervisor.send("GET", "\(SampleCentre.address(id))/explanation")
            #expect(try why.body["stage"]?.text == "direct" && why.body["agents"] == ["busy": 1], "\(why)")

            // Ana's first item goes back to the line, where Ana is not asked for a while: hers is the one that waits for her.
            let back = try await supervisor.send("POST", "/api/v1/workitems/\(first)/requeue")
            #expect(try back.status == 200 && back.body["assignee"] == nil, "\(back)")
            #expect(try await centre.accept("ana") == id)
            let refused = try await supervisor.send("POST", "/api/v1/workitems/\(id)/assign", json: ["agent": "zoe"])
            #expect(refused.status == 409, "\(refused)")
            let off = try await centre.admin.send("POST", "/api/v1/workitems/\(id)/cancel")
            #expect(try off.body["endReason"]?.text == "cancelled", "\(off)")
        }
    }

    @Test(.timeLimit(.minutes(5)))
    func `agents pick work from a line: the first has it, and the full have none`() async throws {
        try await TestServer.run { server in
            let centre = try await Self.centre(server)
            for agent in ["ana", "zoe"] { try await centre.signOn(agent, onQueue: false) }
            var ids: [String] = []
            for number in 1...3 {
                let made = try await centre.admin.send(
                    "POST", "/api/v1/workitems", json: ["name": .text("\(number)"), "queue": "post"])
                ids.append(try made.text("id"))
            }
            let (ana, zoe) = (try server.agent("ana"), try server.agent("zoe"))
            let list = try await ana.send("GET", "/api/v1/workitems?queue=post")
            #expect(try list.body["items"]?.list?.compactMap { $0["id"]?.text }.sorted() == ids.sorted())
            let first = try await ana.send("POST", "/api/v1/workitems/\(ids[0])/take", json: [:])
            #expect(try first.status == 200 && first.body["assignee"]?.text == "ana", "\(first)")
            #expect(try await zoe.send("POST", "/api/v1/workitems/\(ids[0])/take", json: [:]).status == 409)
            #expect(try await ana.send("POST", "/api/v1/workitems/\(ids[1])/take", json: [:]).status == 409)
            let others = try await ana.send("POST", "/api/v1/workitems/\(ids[1])/take", json: ["agent": "zoe"])
            #expect(others.status == 403, "\(others)")

            // A supervisor gives it to Ana all the same.
            let supervisor = try server.client("supervisor")
            func force() async throws -> TestAnswer {
                try await supervisor.send(
                    "POST", "/api/v1/workitems/\(ids[1])/assign", json: ["agent": "ana", "force": true],
                    headers: [("Idempotency-Key", "once")])
            }
            let forced = try await force()
            #expect(try forced.status == 200 && forced.body["assignee"]?.text == "ana", "\(forced)")
            let why = try await supervisor.send("GET", "\(SampleCentre.address(ids[1]))/explanations")
            #expect(try why.body["items"]?.list?.last?["soughtFor"]?.text == "forced", "\(why)")
            let late = try await supervisor.send(
                "POST", "/api/v1/workitems/\(ids[1])/assign", json: ["agent": "zoe", "force": true])
            #expect(late.status == 409, "\(late)")
            // A repetition does not give it to Ana a second time.
            #expect(try await supervisor.send("POST", "/api/v1/workitems/\(ids[1])/requeue").status == 200)
            let again = try await force()
            #expect(try again.status == 200 && again.body["assignee"] == nil, "\(again)")
        }
    }

    @Test(.timeLimit(.minutes(5)))
    func `a batch has a result for each line, and its repetition the same`() async throws {
        try await TestServer.run { server in
            let centre = try await Self.centre(server)
            let lines = """
                {"name":"One","queue":"post"}
                {"name":"Two","queue":"nowhere"}
                {"name":

                {"queue":"post"}
                {"name":"Five","queue":"post","externalTag":"five"}\r

                """
            func send(_ type: String = "application/x-ndjson") async throws -> TestAnswer {
                try await centre.admin.send(
                    "POST", "/api/v1/workitems/batch", Array(lines.utf8),
                    headers: [("Content-Type", type), ("Idempotency-Key", "many")])
            }
            let answer = try await send()
            #expect(answer.header("Content-Type") == "application/x-ndjson", "\(answer)")
            func results(_ answer: TestAnswer) throws -> [JSONValue] {
                try answer.bytes.split(separator: UInt8(ascii: "\n")).map { try JSONParser.parse(Array($0)) }
            }
            let first = try results(answer)
            #expect(first.compactMap { $0["line"]?.integer } == [1, 2, 3, 5, 6])
            #expect(first.compactMap { $0["status"]?.integer } == [201, 422, 400, 422, 201])
            #expect(first[1]["errors"]?.list?.first?["pointer"]?.text == "/queue")
            let again = try results(try await send())
            #expect(again.map { $0["item"]?["id"] } == first.map { $0["item"]?["id"] })
            let all = try await centre.admin.send("GET", "/api/v1/workitems")
            #expect(try all.body["items"]?.list?.count == 2)
            #expect(try await send("application/json").status == 415)
        }
    }
}
