import HTTPAPI
import JSONDocuments
import Testing

/// Figures, expected waits, and what leaves a queue unserved, from a caller's view.
@Suite struct StatisticsTests {
    @Test(.timeLimit(.minutes(5))) func `figures tell what has happened, by queue and medium`() async throws {
        try await TestServer.run { server in
            let centre = try await SampleCentre(server)
            let given = try await centre.create(["mediaType": "voice", "queue": "service"])
            let abandoned = try await centre.admin.send("POST", "\(SampleCentre.address(given))/abandon")
            #expect(abandoned.status == 200, "\(abandoned)")
            try await centre.goOnQueue()
            let id = try await centre.create()
            #expect(try await centre.accept("ana") == id)
            let ana = try server.agent("ana")
            _ = try await SampleCentre.wait("it knows Ana", centre.admin, SampleCentre.address(id)) {
                $0["owner"] != nil
            }
            #expect(try await ana.send("POST", "\(SampleCentre.address(id))/end").status == 200)
            let segments = try await centre.admin.send("GET", SampleCentre.address(id)).body["segments"]?.list
            let segment = try #require(segments?.last?["id"]?.text)
            let wrapped = try await ana.send("POST", "/api/v1/segments/\(segment)/wrap-up", json: ["code": "solved"])
            #expect(wrapped.status == 200, "\(wrapped)")
            let reader = try server.client("supervisor")
            let body = try await SampleCentre.wait(
                "the work is counted", reader, "/api/v1/statistics?groupBy=queue,media"
            ) {
                $0["items"]?.list?.contains { $0["handled"]?.integer == 1 } == true
            }
            let (voice, chat) = try (line("voice", body), line("chat", body))
            #expect(voice["offered"]?.integer == 1 && voice["abandoned"]?.integer == 1)
            #expect(voice["shortAbandons"]?.integer == 1 && voice["serviceLevel"] == nil)
            #expect(chat["offered"]?.integer == 1 && chat["answered"]?.integer == 1)
            #expect(chat["serviceLevel"]?.number == 1)
            let all = try await reader.send("GET", "/api/v1/statistics?queue=service").body["items"]?.list
            #expect(all?.count == 1 && all?.first?["offered"]?.integer == 2)
            let ofAna = try await reader.send("GET", "/api/v1/statistics?groupBy=agent&queue=service").body["items"]?
                .list
            #expect(ofAna?.count == 1 && ofAna?.first?["agent"]?.text == "ana", "\(ofAna ?? [])")
            #expect(ofAna?.first?["answered"]?.integer == 1 && ofAna?.first?["handled"]?.integer == 1)
            #expect(ofAna?.first?["occupancy"] == nil, "her time is not that of one queue")
            let agents = try await reader.send("GET", "/api/v1/statistics?groupBy=agent").body["items"]?.list
            #expect((0.0...1).contains(agents?.first?["occupancy"]?.number ?? -1))
            let codes = try await reader.send("GET", "/api/v1/statistics?groupBy=wrapUpCode").body["items"]?.list
            #expect(codes?.map { $0["wrapUpCode"]?.text } == ["solved"] && codes?.first?["handled"]?.integer == 1)
            let before = try await reader.send(
                "GET", "/api/v1/statistics?to=2026-01-31T12:00:00Z&from=2026-01-31T12:00:00Z")
            #expect(try before.body["items"]?.list?.map { $0["offered"]?.integer } == [0])
            let zones = "to=2026-01-31t12:00:00.1234567z&from=2026-01-31T14:00:00%2B02:00"
            let asked = try await reader.send("GET", "/api/v1/statistics?\(zones)").body
            #expect(
                asked["from"]?.text == "2026-01-31T12:00:00.000Z" && asked["to"]?.text == "2026-01-31T12:00:00.123Z")
        }
    }

    private func line(_ media: String, _ body: JSONValue) throws -> JSONValue {
        try #require(body["items"]?.list?.first { $0["media"]?.text == media })
    }

    @Test(.timeLimit(.minutes(5))) func `questions that make no sense are refused`() async throws {
        try await TestServer.run { server in
            let centre = try await SampleCentre(server)
            let bad = [
                ("statistics?from=yesterday", 400), ("statistics?from=2026-02-30T00:00:00Z", 400),
                ("statistics?from=2026-02-03T00:00:00%2B24:00", 400), ("statistics?from=2026-02-03T00:00:00", 400),
                ("statistics?from=2026-02-02T00:00:00Z&to=2026-02-01T00:00:00Z", 422), ("statistics?queue=none", 404),
                ("statistics?groupBy=queue,", 400), ("statistics?groupBy=agent,agent", 400),
                ("statistics?groupBy=colour", 400), ("statistics?groupBy=skill,agent", 400),
                ("statistics?groupBy=agent&agent=nobody", 404), ("statistics?agent=ana", 400),
                ("queues/none/ewt", 404), ("queues/service/ewt?mediaType=fax", 400),
                ("queues/service/ewt?skills=magic", 404),
            ]
            for (path, status) in bad {
                let answer = try await centre.admin.send("GET", "/api/v1/\(path)")
                #expect(answer.status == status, "\(path): \(answer)")
            }
        }
    }

    @Test(.timeLimit(.minutes(5))) func `who waits is told how long`() async throws {
        try await TestServer.run { server in
            let centre = try await SampleCentre(server)
            let path = "/api/v1/queues/service/ewt?mediaType=voice"
            #expect(try await centre.admin.send("GET", path).body["ewt"] == nil, "nobody is there")
            try await centre.put(
                "/queues/service",
                [
                    "name": "Service", "division": "north", "mediaTypes": ["voice", "chat"],
                    "assumedHandleSeconds": ["voice": 120],
                ], status: 200)
            try await centre.goOnQueue()
            _ = try await SampleCentre.wait("somebody is free", centre.admin, path) {
                $0["ewt"]?["seconds"]?.number == 0
            }
            let call: JSONValue = ["mediaType": "voice", "queue": "service"]
            _ = try await centre.create(call)
            #expect(try await centre.accept("ana").isEmpty == false)
            let second = try await centre.create(call)
            let body = try await SampleCentre.wait("it is told", centre.admin, SampleCentre.address(second)) {
                $0["ewt"]?["seconds"]?.number == 120
            }
            let (low, high) = (body["ewt"]?["low"]?.number ?? 0, body["ewt"]?["high"]?.number ?? 0)
            #expect(low > 0 && low < 120 && high > 120)
            _ = try await centre.admin.send("POST", "\(SampleCentre.address(second))/abandon")
            _ = try await SampleCentre.wait("the word is held against the wait", centre.admin, path) {
                $0["accuracy"]?["waits"]?.number == 1 && $0["accuracy"]?["meanAbsoluteErrorSeconds"]?.number ?? 0 > 100
            }
        }
    }

    @Test(.timeLimit(.minutes(5)))
    func `a queue opens to groups, and what waits in vain flows out`() async throws {
        try await TestServer.run { server in
            let centre = try await SampleCentre.ofTwo(server)
            let unknown = try await centre.admin.send(
                "PUT", "/api/v1/groups/helpers", json: ["name": "Helpers", "members": ["nobody"]])
            #expect(unknown.status == 422, "\(unknown)")
            try await centre.put("/groups/helpers", ["name": "Helpers", "members": ["zoe"]])
            var rules: JSONValue = [
                "name": "Late", "division": "north", "mediaTypes": ["chat"],
                "routing": [
                    "then": "conditionalGroups",
                    "conditionalGroups": [
                        [
                            "metric": "waiting", "queue": "late", "comparison": "greaterThanOrEqual", "value": 1,
                            "groups": ["helpers"], "waitSeconds": 1,
                        ]
                    ],
                ],
            ]
            try await centre.put("/queues/late", rules)
            let shown = try await centre.admin.send("GET", "/api/v1/queues/late").body
            #expect(shown["routing"]?["conditionalGroups"]?.list?.first?["groups"] == ["helpers"])
            #expect(try await centre.admin.send("DELETE", "/api/v1/groups/helpers").status == 409)
            #expect(try await centre.admin.send("GET", "/api/v1/agents/zoe").body["groups"] == ["helpers"])
            let chat: JSONValue = ["mediaType": "chat", "queue": "late"]
            let id = try await centre.create(chat)
            #expect(try await centre.accept("zoe") == id)
            rules = [
                "name": "Late", "division": "north", "mediaTypes": ["chat"],
                "overflow": ["whenNoAgents": "flowOut", "action": "queue", "queue": "service"],
            ]
            try await centre.put("/queues/late", rules, status: 200)
            let second = try await centre.create(chat)
            #expect(try await centre.accept("ana") == second, "nobody belongs to the queue any more")
        }
    }
}
