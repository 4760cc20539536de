import JSONDocuments
import Testing

/// Reading the audit of changes.
@Suite(.timeLimit(.minutes(5))) struct ChangeAuditTests {
    private static func entries(_ query: String, _ client: TestClient) async throws -> [JSONValue] {
        try #require(try await client.expect(200, "GET /audit?changes=\(query)")["items"]?.list)
    }

    @Test func `an entry has both documents, and repeated or refused requests add none`() async throws {
        try await TestServer.run { server in
            let admin = try server.client("admin")
            let first = try await admin.expect(201, "PUT /skills/a", ["name": "First"])
            let second = try await admin.expect(200, "PUT /skills/a", ["name": "Second"])
            try await admin.expect(200, "PUT /skills/a", ["name": "Second"])
            try await admin.expect(422, "PUT /agents/a", ["name": "A", "skills": [["skill": "missing"]]])
            let changes = try await Self.entries("configuration", admin).compactMap { $0["change"] }
            #expect(changes.map { $0["before"] } == [first, nil])
            #expect(changes.map { $0["after"] } == [second, first])
            #expect(try await admin.expect(200, "GET /audit")["items"] == [], "without changes= it lists interventions")

            while try await admin.send("GET", "/api/v1/cluster/operations").status == 503 { await Task.yield() }
            try await admin.expect(200, "POST /cluster/rebalance", ["dryRun": true])
            try await admin.expect(409, "POST /cluster/nodes/n1/remove")
            for _ in 0..<2 { try await admin.expect(202, "POST /cluster/rebalance", [:], key: "once") }
            #expect(try await Self.entries("cluster&who=admin", admin).count == 1)
        }
    }

    @Test func `filters, pages and divisions select entries`() async throws {
        try await TestServer.run { server in
            let admin = try await SampleCentre(server).admin
            try await admin.expect(200, "GET /cluster/backups")
            try await admin.expect(200, "PUT /agents/ana", ["name": "Ana", "division": "south"])
            try await admin.expect(204, "DELETE /agents/ana")
            let all = try await Self.entries("all&who=admin", admin)
            #expect(all.count == 9)
            var (paged, cursor): ([JSONValue], String?) = ([], "")
            while let position = cursor {
                let page = try await admin.expect(200, "GET /audit?changes=all&who=admin&limit=1\(position)")
                paged += page["items"]?.list ?? []
                cursor = page["nextCursor"]?.text.map { "&cursor=\($0)" }
            }
            #expect(paged == all)
            let counts = [
                "kind=skill": 2, "id=service": 3, "kind=members&id=service": 2, "division=south": 2, "who=other": 0,
                "to=2020-01-01T00:00:00Z": 0, "from=2100-01-01T00:00:00Z": 0, "from=2020-01-01T00:00:00Z": 8,
            ]
            for (filter, count) in counts {
                #expect(try await Self.entries("configuration&\(filter)", admin).count == count, "\(filter)")
            }
            let visible = try await Self.entries("configuration", Desk.client("c", "compliance", in: "south", server))
            #expect(JSONValue.list(visible).each("what") == ["agent.deleted", "skill.created", "skill.created"])
            for query in ["kind=queue", "changes=x", "changes=all&agent=a", "changes=all&kind=x", "changes=all&from=x"]
            {
                try await admin.expect(400, "GET /audit?\(query)")
            }
        }
    }
}
