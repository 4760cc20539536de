import HTTPAPI
import JSONDocuments
import Primitives
import Testing

/// Lists from a time on, and lists that include a write.
@Suite struct PositionTests {
    @Test(.timeLimit(.minutes(5)))
    func `lists include the write whose position they are given`() async throws {
        try await TestServer.run { server in
            let centre = try await SampleCentre.ofTwo(server)
            try await centre.put("/queues/post", ["name": "Post", "division": "north", "mediaTypes": ["workitem"]])
            let item: JSONValue = ["name": "Letter", "queue": "post"]
            let created = try await centre.admin.send("POST", "/api/v1/workitems", json: item)
            let id = try created.text("id")
            func list(_ path: String, _ field: String, after write: TestAnswer) async throws -> [String]? {
                let position = try #require(write.header("Tandem-Position"))
                let answer = try await centre.admin.send(
                    "GET", "/api/v1/\(path)", headers: [("Tandem-Position", position)])
                return try answer.body["items"]?.list?.compactMap { $0[field]?.text }
            }
            #expect(try await list("queues/post/waiting", "conversation", after: created) == [id])
            #expect(try await list("conversations?from=2001-01-01T00:00:00Z", "id", after: created) == [id])
            #expect(try await list("conversations?from=2099-01-01T00:00:00Z", "id", after: created) == [])
            let ended = try await centre.admin.send("POST", "/api/v1/workitems/\(id)/cancel")
            #expect(try await list("queues/post/waiting", "conversation", after: ended) == [])
            #expect(try await list("audit?conversation=\(id)", "outcome", after: ended) == ["done", "asked"])
            #expect(
                try await centre.admin.send("GET", "/api/v1/audit", headers: [("Tandem-Position", "?")]).status == 400)
        }
    }

    @Test(.timeLimit(.minutes(5)))
    func `a list that cannot be sure of a write says so`() async throws {
        try await TestServer.run(nodes: [NodeID("n1"), NodeID("n2")]) { server in
            let answer = try await server.client("admin").send(
                "GET", "/api/v1/audit", headers: [("Tandem-Position", "w-1")])
            #expect(try answer.status == 503 && answer.text("detail").contains("Tandem-Position"))
        }
    }
}
