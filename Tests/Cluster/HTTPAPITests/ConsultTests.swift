import HTTPAPI
import JSONDocuments
import Testing

/// Asking somebody, contacts that never came about, and work that agents begin (routing-semantics 5 and 7).
@Suite struct ConsultTests {
    private static func connected(_ centre: SampleCentre) async throws -> String {
        let id = try await centre.create()
        #expect(try await centre.accept("ana") == id)
        return id
    }

    /// Does something to a conversation as Ana.
    private static func act(
        _ act: String, _ id: String, _ centre: SampleCentre, _ body: JSONValue? = nil, status: Int = 200
    ) async throws -> JSONValue {
        let ana = try centre.server.agent("ana")
        let path = "\(SampleCentre.address(id))/\(act)"
        let answer =
            if let body { try await ana.send("POST", path, json: body) } else { try await ana.send("POST", path) }
        #expect(answer.status == status, "\(act): \(answer)")
        return try answer.body
    }

    private static func wait(
        _ what: String, _ id: String, _ centre: SampleCentre, until isMet: (JSONValue) -> Bool
    ) async throws -> JSONValue {
        try await SampleCentre.wait(what, centre.admin, SampleCentre.address(id), until: isMet)
    }

    @Test(.timeLimit(.minutes(5)))
    func `an agent asks another, talks to both, and gives the customer away`() async throws {
        try await TestServer.run { server in
            let centre = try await SampleCentre.ofTwo(server)
            let id = try await Self.connected(centre)
            let asked = try await Self.act("consult", id, centre, ["agent": "zoe"])
            #expect(asked["consult"]?.text == "alerting" && asked["state"]?.text == "held")
            _ = try await Self.act("transfer", id, centre, ["queue": "second"], status: 409)
            #expect(try await centre.accept("zoe") == id)
            _ = try await Self.wait("they talk", id, centre) { $0["consult"]?.text == "talking" }
            let swapped = try await Self.act("consult/swap", id, centre)
            #expect(swapped["consult"]?.text == "held" && swapped["state"]?.text == "connected")
            _ = try await Self.act("consult/complete", id, centre)
            let body = try await Self.wait("Zoe has the customer", id, centre) { $0["owner"]?.text == "zoe" }
            #expect(body["consult"] == nil)
            let segments = try #require(body["segments"]?.list)
            #expect(segments.map { $0["role"]?.text } == ["owner", "owner"])
            #expect(segments.map { $0["state"]?.text } == ["wrapUp", "connected"])
        }
    }

    @Test(.timeLimit(.minutes(5)))
    func `the segment of a cancelled consult completes although its queue requires wrap-up`() async throws {
        try await TestServer.run { server in
            let centre = try await SampleCentre.ofTwo(server)
            let id = try await Self.connected(centre)
            _ = try await Self.act("consult", id, centre, ["agent": "zoe"])
            #expect(try await centre.accept("zoe") == id)
            _ = try await Self.act("consult/cancel", id, centre)
            let body = try await Self.wait("the consult has ended", id, centre) {
                $0["segments"]?.list?.last?["endedAt"] != nil
            }
            #expect(body["segments"]?.each("state") == ["connected", "completed"])
        }
    }

    @Test(.timeLimit(.minutes(5)))
    func `a consult that is called off, or declined, leaves the customer with its agent`() async throws {
        try await TestServer.run { server in
            let centre = try await SampleCentre.ofTwo(server)
            let id = try await Self.connected(centre)
            _ = try await Self.act("consult", id, centre, ["agent": "zoe"])
            let alone = try await Self.act("consult/cancel", id, centre)
            #expect(alone["state"]?.text == "connected" && alone["owner"]?.text == "ana")
            let zoe = try server.agent("zoe")
            _ = try await SampleCentre.wait("nothing rings", zoe, "/api/v1/agents/zoe/offers") {
                $0["items"]?.list?.isEmpty == true
            }
            _ = try await Self.act("consult", id, centre, ["queue": "second", "skills": []])
            let offers = try await SampleCentre.wait("it rings again", zoe, "/api/v1/agents/zoe/offers") {
                $0["items"]?.list?.first?["role"]?.text == "consult"
            }
            let offer = try #require(offers["items"]?.list?.first?["offerId"]?.text)
            #expect(try await zoe.send("POST", "/api/v1/offers/\(offer)/decline").status == 204)
            // A queue goes on looking for somebody; the owner has the last word.
            _ = try await Self.act("consult/cancel", id, centre)
            _ = try await Self.wait("Ana talks", id, centre) { $0["state"]?.text == "connected" }
        }
    }

    @Test(.timeLimit(.minutes(5)))
    func `a contact that fails waits again, and not for the same agent`() async throws {
        try await TestServer.run { server in
            let centre = try await SampleCentre(server)
            try await centre.goOnQueue()
            let id = try await Self.connected(centre)
            _ = try await Self.act("connect-failed", id, centre)
            let body = try await Self.wait("it waits again", id, centre) { $0["state"]?.text == "waiting" }
            #expect(body["segments"]?.list?.map { $0["state"]?.text } == ["withdrawn"])
            let offers = try await server.agent("ana").send("GET", "/api/v1/agents/ana/offers")
            #expect(try offers.body["items"]?.list?.isEmpty == true)
        }
    }

    @Test(.timeLimit(.minutes(5)))
    func `an agent begins a conversation, and has it at once`() async throws {
        try await TestServer.run { server in
            let centre = try await SampleCentre(server)
            let ana = try server.agent("ana")
            let body: JSONValue = ["mediaType": "voice", "queue": "service", "direction": "outbound"]
            let created = try await ana.send("POST", "/api/v1/conversations", json: body)
            #expect(created.status == 201, "\(created)")
            let id = try created.text("id")
            let shown = try await Self.wait("she has it", id, centre) { $0["owner"]?.text == "ana" }
            #expect(shown["direction"]?.text == "outbound")
            #expect(try await Self.act("end", id, centre)["endReason"]?.text == "completed")
        }
    }

    @Test(.timeLimit(.minutes(5)))
    func `an agent without an event stream says with heartbeats that it is there`() async throws {
        try await TestServer.run { server in
            let centre = try await SampleCentre(server)
            try await centre.put("/agents/zoe", ["name": "Zoe", "division": "north"])
            try await centre.put("/queues/service/members", ["items": [["agent": "zoe"]]], status: 200)
            let signedOn = try await centre.admin.send(
                "PUT", "/api/v1/agents/zoe/presence", json: ["presence": "available", "onQueue": true])
            #expect(signedOn.status == 200, "\(signedOn)")
            let zoe = try server.agent("zoe")
            #expect(try await zoe.send("PUT", "/api/v1/agents/zoe/heartbeat").status == 204)
            let id = try await centre.create(["mediaType": "chat", "queue": "service"])
            #expect(try await centre.accept("zoe") == id)
        }
    }

    @Test(.timeLimit(.minutes(5)))
    func `another agent joins, a supervisor listens, and the first leaves the customer to the other`() async throws {
        try await TestServer.run { server in
            let centre = try await SampleCentre.ofTwo(server)
            let id = try await Self.connected(centre)
            let asked = try await Self.act("participants", id, centre, ["agent": "zoe"])
            #expect(asked["participants"]?.list?.first?["state"]?.text == "alerting")
            #expect(try await centre.accept("zoe") == id)
            let both = try await Self.wait("they all talk", id, centre) {
                $0["participants"]?.list?.first?["state"]?.text == "connected"
            }
            #expect(both["state"]?.text == "connected" && both["owner"]?.text == "ana")
            _ = try await Self.act("participants", id, centre, ["role": "monitor"], status: 403)

            let supervisor = try server.client("supervisor")
            let path = "\(SampleCentre.address(id))/participants"
            let listening = try await supervisor.send("POST", path, json: ["role": "coach"])
            let coach = try #require(listening.body["participants"]?.list?.last)
            #expect(coach["role"]?.text == "coach" && coach["state"]?.text == "connected")
            let deaf = try await supervisor.send("DELETE", "\(path)/\(coach["segment"]?.text ?? "")")
            #expect(try deaf.status == 200 && deaf.body["participants"]?.list?.count == 1, "\(deaf)")

            let own = try #require(both["segments"]?.list?.first?["id"]?.text)
            let left = try await server.agent("ana").send("DELETE", "\(path)/\(own)")
            #expect(left.status == 200 || left.status == 202, "\(left)")
            let alone = try await Self.wait("Zoe has the customer", id, centre) { $0["owner"]?.text == "zoe" }
            #expect(alone["participants"] == nil)
        }
    }
}
