import HTTPAPI
import JSONDocuments
import Testing

/// The bound on being passed, as a queue shows it (routing-semantics 1).
@Suite struct FairnessTests {
    @Test(.timeLimit(.minutes(5)))
    func `the bound follows from the priorities that wait or are asked, and strict priority has none`() async throws {
        try await TestServer.run { server in
            let centre = try await SampleCentre(server)
            let path = "/api/v1/queues/fair/fairness"
            #expect(try await centre.admin.send("GET", path).status == 404)
            try await centre.put(
                "/queues/fair", ["name": "Fair", "secondsPerPriorityPoint": 30, "basePriority": ["voice": 2]])
            _ = try await centre.create(["mediaType": "chat", "queue": "fair", "priority": 1])
            _ = try await centre.create(["mediaType": "voice", "queue": "fair", "priority": 4])
            let shown = try await SampleCentre.wait("both wait", centre.admin, path) { $0["waiting"]?.integer == 2 }
            #expect(shown["boundSeconds"]?.integer == 150, "\(shown)")
            #expect(Schema.fairness.problems(of: shown) == [])
            let asked = try await centre.admin.send("GET", "\(path)?lowestPriority=-2&highestPriority=10").body
            #expect(asked["boundSeconds"]?.integer == 360, "\(asked)")
            #expect(try await centre.admin.send("GET", "\(path)?highestPriority=high").status == 400)
            try await centre.put("/queues/fair", ["name": "Fair", "ordering": "priority"], status: 200)
            let strict = try await SampleCentre.wait("strict", centre.admin, path) { $0["ordering"] == "priority" }
            #expect(strict["boundSeconds"] == nil)
        }
    }
}
