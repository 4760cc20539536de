import JSONDocuments
import Testing

/// The limits of roles within the routes that admit them.
@Suite(.timeLimit(.minutes(5))) struct RoleTests {
    /// The sample centre in the north, a queue and an agent `far` in the south, and a queue `shared` in no division.
    private static func centre(_ server: TestServer) async throws -> SampleCentre {
        let centre = try await SampleCentre(server)
        try await centre.put("/queues/far", ["name": "Far", "division": "south"])
        try await centre.put("/agents/far", ["name": "Far", "division": "south"])
        try await centre.put("/queues/shared", ["name": "Shared"])
        return centre
    }

    @Test func `a supervisor changes members in its own division only`() async throws {
        try await TestServer.run { server in
            let (centre, supervisor) = (try await Self.centre(server), try Desk.client("sue", "supervisor", server))
            try await supervisor.expect(204, "DELETE /queues/service/members/ana")
            try await supervisor.expect(201, "PUT /queues/service/members/ana", ["ring": 2])
            try await supervisor.expect(404, "PUT /queues/far/members/ana", [:])
            try await supervisor.expect(403, "PUT /queues/shared/members/ana", [:])
            try await supervisor.expect(403, "PUT /queues/shared/members", ["items": []])
            try await supervisor.expect(404, "PUT /queues/service/members/far", [:])
            try await supervisor.expect(404, "PUT /queues/service/members", ["items": [["agent": "far"]]])
            try await centre.put("/queues/service/members/far", [:])
            try await supervisor.expect(200, "PUT /queues/service/members", ["items": [["agent": "far"]]])
            try await supervisor.expect(403, "PUT /queues/service", ["name": "Mine", "division": "north"])
        }
    }

    @Test func `a supervisor switches the emergency state of its own service lines`() async throws {
        try await TestServer.run { server in
            let (centre, supervisor) = (try await Self.centre(server), try Desk.client("sue", "supervisor", server))
            let emergency: JSONValue = ["active": false, "action": ["kind": "end"]]
            for id in ["north", "south", "shared"] {
                let division: JSONValue? = id == "shared" ? nil : .text(id)
                try await centre.put(
                    "/service-lines/\(id)",
                    .fields(["name": "Line", "queue": "service", "division": division, "emergency": emergency]))
            }
            try await centre.put("/service-lines/bare", ["name": "Bare", "queue": "service", "division": "north"])
            let before = try await supervisor.expect(200, "GET /service-lines/north")
            for (id, status) in [("north", 200), ("south", 404), ("shared", 403), ("bare", 422)] {
                try await supervisor.expect(status, "PUT /service-lines/\(id)/emergency", ["active": true])
            }
            #expect(try await supervisor.expect(200, "POST /service-lines/north/evaluate", [:])["state"] == "emergency")
            try await supervisor.expect(422, "PUT /service-lines/north/emergency", emergency)
            try await supervisor.expect(403, "PUT /service-lines/north", before)
            #expect(try await supervisor.expect(200, "PUT /service-lines/north/emergency", ["active": false]) == before)
        }
    }

    @Test func `a rules author writes treatments for the queues of its divisions`() async throws {
        try await TestServer.run { server in
            _ = try await Self.centre(server)
            let author = try Desk.client("rae", "rulesAuthor", server)
            let own: JSONValue = ["name": "Gold", "queues": ["service"]]
            try await author.expect(200, "GET /queues/service")
            try await author.expect(201, "PUT /treatments/own", own)
            try await author.expect(403, "PUT /treatments/own", ["name": "Gold"])
            try await author.expect(403, "PUT /treatments/own", ["name": "Gold", "queues": ["service", "far"]])
            try await author.expect(
                403, "PUT /treatments/own", ["name": "Gold", "queues": ["service"], "agent": "far"])
            try await server.client("rulesAuthor").expect(201, "PUT /treatments/global", ["name": "All"])
            try await author.expect(403, "PUT /treatments/global", own)
            try await author.expect(403, "DELETE /treatments/global")
            try await author.expect(204, "DELETE /treatments/own")
        }
    }

    @Test func `a channel posts as the customer and cannot answer a chat offer`() async throws {
        try await TestServer.run { server in
            let (centre, channel) = (try await SampleCentre(server), try Desk.client("ana", "channel", server))
            try await centre.goOnQueue()
            let id = try #require(try await channel.expect(201, "POST /conversations", SampleCentre.chat)["id"]?.text)
            try await channel.expect(201, "POST /conversations/\(id)/messages", ["text": "Hello"])
            try await channel.expect(403, "POST /conversations/\(id)/messages", ["text": "Hi", "from": "agent"])
            #expect(
                try await channel.expect(200, "GET /conversations/\(id)/messages")["items"]?.each("from") == [
                    "customer"
                ])
            let offer = try #require(try await centre.offer()["offerId"]?.text)
            #expect(try await channel.expect(200, "GET /agents/ana/offers")["items"] == [])
            try await channel.expect(410, "POST /offers/\(offer)/accept")
            try await Desk.client("c", "compliance", server).expect(200, "GET /conversations/\(id)")
            try await Desk.client("c", "compliance", in: "south", server).expect(404, "GET /conversations/\(id)")
        }
    }

    @Test(arguments: [("accept", 200, "connected"), ("decline", 204, "declined")])
    func `a channel answers a voice offer for the agent`(answer: String, status: Int, state: String) async throws {
        try await TestServer.run { server in
            let (centre, channel) = (try await SampleCentre(server), try Desk.client("pbx", "channel", server))
            try await centre.put(
                "/queues/service", ["name": "Service", "division": "north", "alertSeconds": ["voice": 300]], status: 200
            )
            try await centre.goOnQueue()
            let id = try await centre.create(["mediaType": "voice", "queue": "service"])
            let offer = try #require(try await centre.offer()["offerId"]?.text)
            #expect(try await channel.expect(200, "GET /agents/ana/offers")["items"]?.each("offerId") == [offer])
            let foreign = try Desk.client("other", "channel", in: "south", server)
            try await foreign.expect(404, "GET /agents/ana/offers")
            try await foreign.expect(410, "POST /offers/\(offer)/\(answer)")
            for _ in 0..<2 { try await channel.expect(status, "POST /offers/\(offer)/\(answer)", key: "once") }
            let body = try await SampleCentre.wait(state, channel, SampleCentre.address(id)) {
                $0["segments"]?.each("state") == [state]
            }
            #expect(body["segments"]?.each("agent") == ["ana"])
        }
    }
}
