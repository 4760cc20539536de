import HTTPAPI
import JSONDocuments
import Testing

/// Reasons and the audit of what supervisors do (routing-semantics 5 and 7).
@Suite struct SupervisionTests {
    private func audit(_ query: String, _ client: TestClient) async throws -> [JSONValue] {
        let items = try #require(try await client.send("GET", "/api/v1/audit?\(query)").body["items"]?.list)
        for item in items { #expect(Schema.auditEntry.problems(of: item).isEmpty) }
        return items
    }

    @Test(.timeLimit(.minutes(5)))
    func `wishes and outcomes are noted, with a reason or without`() async throws {
        try await TestServer.run { server in
            let centre = try await SampleCentre.ofTwo(server)
            try await centre.put("/queues/post", ["name": "Post", "division": "north", "mediaTypes": ["workitem"]])
            let item: JSONValue = ["name": "Letter", "queue": "post"]
            let created = try await centre.admin.send("POST", "/api/v1/workitems", json: item)
            let id = try created.text("id")
            let (supervisor, path) = (try server.client("supervisor"), "/api/v1/conversations/\(id)")
            let listened = try await supervisor.send("POST", "\(path)/participants", json: ["role": "monitor"])
            #expect(listened.status == 409)
            #expect(try await supervisor.send("POST", "\(path)/end", json: ["reason": "Sent twice"]).status == 200)

            let items = try await audit("conversation=\(id)", server.client("compliance"))
            try #require(items.compactMap { $0["outcome"]?.text } == ["done", "asked", "refused", "asked"])
            #expect(items[0]["reason"]?.text == "Sent twice" && items[0]["who"]?.text == "supervisor")
            #expect(items[0]["before"]?["queue"]?.text == "post" && items[0]["after"]?["state"]?.text == "ended")
            #expect(items[2]["what"]?.text == "conversation.monitor" && items[2]["reason"]?.text == nil)
            let south = TestClient(
                server: server, token: try TestServer.token("s", ["compliance"], divisions: ["south"]))
            #expect(try await audit("conversation=\(id)", south).isEmpty)
        }
    }

    @Test(.timeLimit(.minutes(5)))
    func `the end of an added interaction is noted for that one`() async throws {
        try await TestServer.run { server in
            let centre = try await SampleCentre.ofTwo(server)
            let chat = try await centre.create()
            #expect(try await centre.accept("ana") == chat)
            let path = SampleCentre.address(chat)
            let added = try await server.agent("ana").send("POST", "\(path)/interactions", json: ["mediaType": "voice"])
            let call = try added.text("id")
            #expect(try await centre.admin.send("POST", "\(path)/end?interaction=\(call)", json: [:]).status == 200)
            #expect(try await audit("conversation=\(call)", centre.admin).first?["after"]?["state"]?.text == "ended")
            #expect(try await audit("conversation=\(chat)", centre.admin).isEmpty)
        }
    }

    @Test(.timeLimit(.minutes(5)))
    func `forcing an agent off queue is noted, and going by oneself is not`() async throws {
        try await TestServer.run { server in
            let centre = try await SampleCentre.ofTwo(server)
            let (zoe, path) = (try server.agent("zoe"), "/api/v1/agents/zoe/presence")
            let away: JSONValue = ["presence": "away", "onQueue": false, "reason": "Left the desk"]
            #expect(try await zoe.send("PUT", path, json: ["presence": "available", "onQueue": true]).status == 200)
            #expect(try await zoe.send("PUT", path, json: away).status == 422)
            #expect(try await server.client("supervisor").send("PUT", path, json: away).status == 200)
            let last = try #require(try await audit("agent=zoe", centre.admin).first)
            #expect(last["before"]?["state"]?.text == "onQueue" && last["after"]?["state"]?.text == "away")
            #expect(try await audit("who=zoe", centre.admin).isEmpty)
            #expect(try await audit("who=supervisor&agent=ana", centre.admin).isEmpty)
        }
    }
}
