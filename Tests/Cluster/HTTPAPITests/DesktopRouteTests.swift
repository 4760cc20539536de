import HTTPAPI
import JSONDocuments
import Testing

/// What the routes for a desktop return.
@Suite(.timeLimit(.minutes(5))) struct DesktopRouteTests {
    @Test func `an agent's queues come with what waits in them`() async throws {
        try await Desk.run { desk in
            try await desk.centre.signOn("ana", onQueue: false)
            for _ in 1...3 { _ = try await desk.centre.create() }
            let queues = try await SampleCentre.wait("three wait", desk.ana, "/api/v1/agents/ana/queues") {
                $0["items"]?.list?.first?["waiting"] == 3
            }
            #expect(
                queues == [
                    "items": [["id": "service", "name": "Service", "mediaTypes": ["voice", "chat"], "waiting": 3]]
                ])
            #expect(Schema.agentQueues.problems(of: queues) == [])
        }
    }

    @Test func `transfer targets take the media type, are in the division, and can be searched`() async throws {
        try await Desk.run { desk in
            let centre = desk.centre
            try await centre.put("/queues/calls", ["name": "Calls", "division": "north", "mediaTypes": ["voice"]])
            try await centre.put("/queues/far", ["name": "Far", "division": "south", "mediaTypes": ["chat"]])
            try await centre.put("/agents/bert", ["name": "Bert Öst", "division": "north"])
            try await centre.put("/agents/tom", ["name": "Tom", "division": "south"])
            let id = try await centre.create()
            _ = try await centre.accept("ana")
            let path = "/conversations/\(id)/transfer-targets"
            let all = try await desk.read("\(path)?q=", as: desk.ana, .transferTargets)
            #expect(all["queues"]?.each("id") == ["second", "service"] && all["more"] == false)
            #expect(
                all["agents"] == [
                    [
                        "id": "zoe", "name": "Zoe", "presence": "available", "onQueue": true, "routingStatus": "idle",
                        "canConsult": true,
                    ],
                    [
                        "id": "bert", "name": "Bert Öst", "presence": "offline", "onQueue": false,
                        "routingStatus": "offQueue", "canConsult": false,
                    ],
                ])
            let found = try await desk.read("\(path)?q=%C3%B6ST%20ber", as: desk.ana)
            #expect(found["agents"]?.each("id") == ["bert"] && found["queues"] == [])
            let first = try await desk.read("\(path)?limit=1", as: desk.ana)
            #expect(
                first["agents"]?.each("id") == ["zoe"] && first["queues"]?.each("id") == ["second"]
                    && first["more"] == true)
            #expect(try await desk.ana.send("GET", "/api/v1\(path)?limit=0").status == 400)
        }
    }

    @Test func `after a transfer each agent has its own codes and receipts, and the names of both`() async throws {
        try await Desk.run { desk in
            try await desk.centre.put("/wrap-up-codes/solved", ["name": "Solved"])
            let id = try await desk.centre.create()
            let path = "/conversations/\(id)"
            _ = try await desk.centre.accept("ana")
            try await desk.post("\(path)/transfer", as: desk.ana, ["queue": "second", "skills": []])
            _ = try await desk.centre.accept("zoe")
            try await desk.wait("Zoe has it", id) { $0["owner"] == "zoe" }
            #expect(
                try await desk.read("\(path)/wrap-up-codes", as: desk.ana) == [
                    "items": [["id": "solved", "name": "Solved"], ["id": "none-given", "name": "none-given"]],
                    "default": "none-given",
                ])
            #expect(try await desk.read("\(path)/wrap-up-codes", as: desk.zoe) == ["items": []])
            for (client, agents) in [(desk.ana, ["ana"]), (desk.zoe, ["zoe"]), (desk.centre.admin, ["ana", "zoe"])] {
                #expect(try await desk.read("\(path)/explanations", as: client)["items"]?.each("agent") == agents)
            }
            let segment = try #require(try await desk.read(path, as: desk.ana)["segments"]?.each("id").first)
            try await desk.post("/segments/\(segment)/wrap-up", as: desk.ana, ["code": "solved"])
            #expect(
                try await desk.read("\(path)/names", as: desk.ana) == [
                    "agents": ["ana": "Ana", "zoe": "Zoe"], "queues": ["second": "Second", "service": "Service"],
                    "skills": ["billing": "Billing"], "wrapUpCodes": ["solved": "Solved"],
                ])
        }
    }

    @Test func `an agent finds a customer and links an anonymous chat`() async throws {
        try await Desk.run { desk in
            let ada = try await desk.customer("Ada", "ada@example.org")
            let path = "/conversations/\(try await desk.centre.create())"
            _ = try await desk.centre.accept("ana")
            #expect(try await desk.ana.send("GET", "/api/v1\(path)/customer").status == 404)
            let empty = try await desk.read("\(path)/journey", as: desk.ana)
            #expect(empty["items"] == [] && empty["nextCursor"] == nil)
            #expect(try await desk.read("\(path)/customer-matches?email=ad@example.org", as: desk.ana) == ["items": []])
            for query in ["", "?email=ada", "?email=ada@example.org&externalId=7"] {
                #expect(
                    try await desk.ana.send("GET", "/api/v1\(path)/customer-matches\(query)").status == 400, "\(query)")
            }
            #expect(
                try await desk.read("\(path)/customer-matches?email=ada@example.org", as: desk.ana) == [
                    "items": [
                        [
                            "id": .text(ada), "name": "Ada", "segment": "gold", "emails": ["ada@example.org"],
                            "phones": [],
                        ]
                    ]
                ])
            #expect(
                try await desk.ana.send("PUT", "/api/v1\(path)/customer", json: ["customer": .text(ada)]).status == 200)
            #expect(try await desk.read("\(path)/customer", as: desk.ana)["name"] == "Ada")
            let journey = try await SampleCentre.wait("the chat is in the journey", desk.ana, "/api/v1\(path)/journey")
            {
                $0["items"]?.each("type").contains("acdStartEvent") == true
            }
            #expect(journey["names"]?["queues"] == ["service": "Service"])
            #expect(try await desk.read("\(path)/journey?limit=1", as: desk.ana)["nextCursor"] != nil)
        }
    }

    @Test func `merged customers are one customer to the agent`() async throws {
        try await Desk.run { desk in
            let ada = try await desk.customer("Ada", "ada@example.org")
            let double = try await desk.customer("A. Lovelace", "al@example.org")
            let id = try await desk.centre.create([
                "mediaType": "chat", "queue": "service", "customer": ["email": "al@example.org"],
            ])
            _ = try await desk.centre.accept("ana")
            try await desk.post("/customers/\(ada)/merge", as: desk.centre.admin, ["customer": .text(double)])
            let customer = try await desk.read("/conversations/\(id)/customer", as: desk.ana)
            #expect(customer["id"]?.text == ada && customer["emails"]?.list?.count == 2)
            let matches = try await desk.read(
                "/conversations/\(id)/customer-matches?email=al@example.org", as: desk.ana)
            #expect(matches["items"]?.each("id") == [ada])
            #expect(try await desk.accesses(to: double, by: "ana") == ["customer.read", "customer.found"])
        }
    }

    @Test func `a thread continues after an agent has linked it to a customer`() async throws {
        try await Desk.run { desk in
            let ada = try await desk.customer("Ada", "ada@example.org")
            let message: JSONValue = ["mediaType": "chat", "queue": "service", "threadKey": "visitor-1"]
            let id = try await desk.centre.create(message)
            _ = try await desk.centre.accept("ana")
            let link = try await desk.ana.send(
                "PUT", "\(SampleCentre.address(id))/customer", json: ["customer": .text(ada)])
            #expect(link.status == 200)
            let source = try desk.centre.server.client("integration")
            let open = try await source.send("POST", "/api/v1/conversations", json: message)
            #expect(try open.status == 200 && open.text("id") == id && open.text("customerId") == ada)
            try await desk.post("/conversations/\(id)/end", as: desk.ana)
            try await desk.wait("it ends", id) { $0["state"] == "ended" }
            let reopened = try await source.send("POST", "/api/v1/conversations", json: message)
            #expect(try reopened.status == 200 && reopened.text("id") == id && reopened.text("customerId") == ada)
            #expect(try reopened.text("state") != "ended")
        }
    }
}
