import HTTPAPI
import JSONDocuments
import Testing

/// Who may use the routes below a conversation that a desktop needs.
@Suite(.timeLimit(.minutes(5))) struct DesktopAccessTests {
    private static let routes: [(path: String, schema: Schema)] = [
        ("messages", .page(.message)), ("customer", .customerView), ("journey", .conversationJourney),
        ("customer-matches?email=ada@example.org", .customerMatches), ("explanations", .explanations),
        ("names", .conversationNames), ("wrap-up-codes", .wrapUpChoices), ("transfer-targets", .transferTargets),
    ]
    private static let chat: JSONValue = [
        "mediaType": "chat", "queue": "service", "customer": ["email": "ada@example.org"],
    ]

    private func expectAccess(to id: String, _ client: TestClient, _ desk: Desk, isOver: Bool = false) async throws {
        _ = try await desk.read("/conversations/\(id)", as: client, .conversation)
        for route in Self.routes {
            if isOver, route.path.hasPrefix("customer-matches") {
                #expect(try await client.send("GET", "\(SampleCentre.address(id))/\(route.path)").status == 403)
                continue
            }
            _ = try await desk.read("/conversations/\(id)/\(route.path)", as: client, route.schema)
        }
    }

    private func expectRefusal(
        _ status: Int, of id: String, _ client: TestClient, linking customer: String
    ) async throws {
        for route in Self.routes {
            let response = try await client.send("GET", "\(SampleCentre.address(id))/\(route.path)")
            #expect(response.status == status, "\(route.path): \(response)")
        }
        let link = try await client.send(
            "PUT", "\(SampleCentre.address(id))/customer", json: ["customer": .text(customer)])
        #expect(link.status == status, "\(link)")
    }

    @Test func `an agent has access while offered, connected, in wrap-up and afterwards`() async throws {
        try await Desk.run { desk in
            let ada = try await desk.customer("Ada", "ada@example.org")
            let id = try await desk.centre.create(Self.chat)
            _ = try await desk.offer(at: "ana")
            try await expectAccess(to: id, desk.ana, desk)
            #expect(try await desk.centre.accept("ana") == id)
            try await expectAccess(to: id, desk.ana, desk)
            try await desk.post("/conversations/\(id)/end", as: desk.ana)
            try await desk.wait("Ana wraps up", id) { $0["segments"]?.each("state") == ["wrapUp"] }
            try await expectAccess(to: id, desk.ana, desk)
            let segment = try #require(
                try await desk.read("/conversations/\(id)", as: desk.ana)["segments"]?.each("id").first)
            try await desk.post("/segments/\(segment)/wrap-up", as: desk.ana, ["code": "solved"])
            _ = try await SampleCentre.wait("Ana is free", desk.ana, "/api/v1/agents/ana") { $0["inHand"] == [] }
            try await expectAccess(to: id, desk.ana, desk, isOver: true)
            #expect(
                try await desk.accesses(to: ada, by: "ana")
                    == ["customer.read", "customer.journey", "customer.found", "customer.messages"])
        }
    }

    @Test(arguments: [["agent": "zoe"], ["queue": "second"]] as [JSONValue])
    func `a consulted agent has access while offered and connected`(target: JSONValue) async throws {
        try await Desk.run { desk in
            _ = try await desk.customer("Ada", "ada@example.org")
            let id = try await desk.centre.create(Self.chat)
            _ = try await desk.centre.accept("ana")
            try await desk.post("/conversations/\(id)/consult", as: desk.ana, target)
            _ = try await desk.offer(at: "zoe")
            try await expectAccess(to: id, desk.zoe, desk)
            #expect(
                try await desk.read("/conversations/\(id)/explanations", as: desk.zoe)["items"]?.each("agent") == [
                    "zoe"
                ])
            #expect(
                try await desk.read("/conversations/\(id)/explanations", as: desk.zoe)["items"]?.each("role") == [
                    "consult"
                ])
            _ = try await desk.centre.accept("zoe")
            try await expectAccess(to: id, desk.zoe, desk)
            try await desk.wait("they talk", id) { $0["consult"] == "talking" }
            try await expectAccess(to: id, desk.zoe, desk)
        }
    }

    @Test func `an agent who only declined is refused`() async throws {
        try await Desk.run { desk in
            let ada = try await desk.customer("Ada", "ada@example.org")
            let id = try await desk.centre.create(Self.chat)
            try await desk.post("/offers/\(try await desk.offer(at: "ana"))/decline", as: desk.ana)
            _ = try await SampleCentre.wait("Ana is free", desk.ana, "/api/v1/agents/ana") { $0["inHand"] == [] }
            try await expectRefusal(403, of: id, desk.ana, linking: ada)
            #expect(try await desk.accesses(to: ada, by: "ana") == [])
        }
    }

    @Test func `another agent, and a supervisor of another division, do not find the conversation`() async throws {
        try await Desk.run { desk in
            let server = desk.centre.server
            let ada = try await desk.customer("Ada", "ada@example.org")
            let id = try await desk.centre.create(Self.chat)
            _ = try await desk.centre.accept("ana")
            try await expectRefusal(404, of: id, desk.zoe, linking: ada)
            try await expectRefusal(404, of: id, try Desk.client("tom", "agent", in: "south", server), linking: ada)
            try await expectRefusal(
                404, of: id, try Desk.client("sue", "supervisor", in: "south", server), linking: ada)
            try await expectAccess(to: id, try Desk.client("nora", "supervisor", server), desk)
        }
    }

    @Test func `an agent's queues are for that agent and its division`() async throws {
        try await Desk.run { desk in
            let server = desk.centre.server
            let path = "/api/v1/agents/ana/queues"
            let near = try Desk.client("nora", "supervisor", server)
            let far = try Desk.client("sue", "supervisor", in: "south", server)
            #expect(try await desk.ana.send("GET", path).status == 200)
            #expect(try await desk.zoe.send("GET", path).status == 403)
            #expect(try await near.send("GET", path).status == 200)
            #expect(try await far.send("GET", path).status == 404)
        }
    }
}
