import HTTPAPI
import JSONDocuments
import Testing

/// What keeps agents busy beside contacts (routing-semantics 5 and 6).
@Suite struct WrapUpTests {
    private static func status(_ wanted: String, _ centre: SampleCentre) async throws {
        _ = try await SampleCentre.wait("Ana is \(wanted)", centre.admin, "/api/v1/agents/ana") {
            $0["routingStatus"]?.text == wanted
        }
    }

    @Test(.timeLimit(.minutes(5)))
    func `an agent asks for time after a contact, and gives the code then`() async throws {
        try await TestServer.run { server in
            let centre = try await SampleCentre(server)
            try await centre.put(
                "/queues/service",
                [
                    "name": "Service", "division": "north", "mediaTypes": ["chat"], "alertSeconds": ["chat": 60],
                    "wrapUpCodes": ["solved"], "afterContactWork": ["kind": "agentRequested", "seconds": 600],
                ], status: 200)
            try await centre.goOnQueue()
            let agent = try server.agent("ana")
            for wantsTime in [true, false] {
                let id = try await centre.create()
                _ = try await centre.accept("ana")
                let path = SampleCentre.address(id)
                let connected = try await SampleCentre.wait("connected", agent, path) { $0["owner"] != nil }
                let segment = try #require(connected["segments"]?.list?.last?["id"]?.text)
                let address = "/api/v1/segments/\(segment)"
                if wantsTime {
                    let asked = try await agent.send("POST", "\(address)/after-contact-work")
                    #expect(asked.status == 200, "\(asked)")
                }
                let ended = try await agent.send("POST", "\(path)/end")
                #expect(ended.status == 200 || ended.status == 202, "\(ended)")
                guard wantsTime else {
                    try await Self.status("idle", centre)
                    let late = try await agent.send("POST", "\(address)/after-contact-work")
                    #expect(late.status == 409, "\(late)")
                    continue
                }
                _ = try await SampleCentre.wait("after-contact work", agent, "/api/v1/agents/ana") {
                    $0["inHand"]?.list?.first?["state"]?.text == "wrapUp"
                }
                let coded = try await agent.send("POST", "\(address)/wrap-up", json: ["code": "solved"])
                #expect(coded.status == 200, "\(coded)")
                try await Self.status("idle", centre)
            }
        }
    }

    @Test(.timeLimit(.minutes(5)))
    func `a direct call keeps others away where it counts`() async throws {
        try await TestServer.run { server in
            let centre = try await SampleCentre(server)
            try await centre.put("/utilization", ["countsDirectCalls": true], status: 200)
            _ = try await SampleCentre.wait("it is written", centre.admin, "/api/v1/utilization") {
                $0["countsDirectCalls"] == true
            }
            try await centre.goOnQueue()
            let agent = try server.agent("ana")
            func talk(_ active: Bool) async throws {
                let answer = try await agent.send(
                    "PUT", "/api/v1/agents/ana/direct-call", json: ["active": .flag(active)])
                #expect(try answer.status == 200 && answer.text("routingStatus") == (active ? "communicating" : "idle"))
            }
            try await talk(true)
            let call = try await centre.create(["mediaType": "voice", "queue": "service"])
            let chat = try await centre.create()
            #expect(try await centre.accept("ana") == chat)
            let ended = try await agent.send("POST", "\(SampleCentre.address(chat))/end")
            #expect(ended.status < 300, "\(ended)")
            let segment = try #require(try ended.body["segments"]?.list?.last?["id"]?.text)
            _ = try await agent.send("POST", "/api/v1/segments/\(segment)/wrap-up", json: ["code": "solved"])
            try await Self.status("communicating", centre)
            #expect(try await centre.admin.send("GET", SampleCentre.address(call)).text("state") == "waiting")
            let over = try await agent.send("PUT", "/api/v1/agents/ana/direct-call", json: ["active": false])
            #expect(over.status == 200, "\(over)")
            #expect(try await centre.accept("ana") == call)
        }
    }
}
