import HTTPAPI
import JSONDocuments
import Primitives
import Routing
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
    func `a list waits for a message between shards that is held back`() async throws {
        let link = HeldLink()
        try await TestServer.run(nodes: [NodeID("n1"), NodeID("n2")], transport: link) { server in
            try await link.run(NodeID("n2"), beside: server.node) {
                let admin = try server.client("admin")
                let names = (0..<64).map { "far-\($0)" }
                let queue = try #require(names.first { !server.leads(QueueID($0).entity) })
                func waiting(after write: TestAnswer?) async throws -> [String] {
                    let headers = write?.header("Tandem-Position").map { [("Tandem-Position", $0)] } ?? []
                    let answer = try await admin.send("GET", "/api/v1/queues/\(queue)/waiting", headers: headers)
                    let items = try answer.body["items"]?.list
                    return try #require(items, "\(answer)").compactMap { $0["conversation"]?.text }
                }
                let configured = try await admin.send("PUT", "/api/v1/queues/\(queue)", json: ["name": "Far"])
                #expect(try await waiting(after: configured) == [])
                link.hold(forQuestions: .max)
                for name in names {
                    let call: JSONValue = ["mediaType": "voice", "queue": .text(queue), "externalId": .text(name)]
                    let created = try await admin.send("POST", "/api/v1/conversations", json: call)
                    let id = try created.text("id")
                    // From the queue's own node its message would not cross the link.
                    guard server.leads(ConversationID(id).entity) else { continue }
                    let before = try await waiting(after: nil)
                    // Who looks without waiting asks 16 at most: four shards there, four hops.
                    link.hold(forQuestions: 24)
                    let after = try await waiting(after: created)
                    #expect(!before.contains(id) && after.contains(id), "\(before), then \(after)")
                    return
                }
                Issue.record("no conversation lives on n1")
            }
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
