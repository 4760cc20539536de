import HTTPAPI
import JSONDocuments
import Primitives
import Testing

/// The routes of the test clock. `TestClockClusterTests` of the acceptance tests runs it on real nodes.
@Suite(.timeLimit(.minutes(5))) struct TestClockRouteTests {
    private static let path = "/api/v1/cluster/test-clock"

    private func move(_ body: JSONValue, _ server: TestServer, key: String? = nil) async throws -> TestAnswer {
        let admin = TestClient(
            server: server, token: try TestServer.token("admin", ["admin"], expiresIn: .seconds(30 * 86_400)))
        return try await admin.send("POST", Self.path, json: body, headers: key.map { [("Idempotency-Key", $0)] } ?? [])
    }

    @Test func `the clock moves forward only, and a repeated request moves it once`() async throws {
        try await TestServer.run(testClock: true) { server in
            for _ in 1...2 {
                #expect(try await move(["advanceSeconds": 60], server, key: "a").body["offsetSeconds"] == 60)
            }
            #expect(try await move(["advanceSeconds": 61], server, key: "a").status == 422)
            #expect(try await move(["advanceSeconds": 60], server).body["offsetSeconds"] == 120)
            for _ in 1...2 { #expect(try await move(["offsetSeconds": 500], server).body["offsetSeconds"] == 500) }
            #expect(try await move(["offsetSeconds": 499], server).status == 409)
            let wrong: [JSONValue] = [
                [:], ["advanceSeconds": -1], ["advanceSeconds": 0.5], ["advanceSeconds": 1, "offsetSeconds": 600],
                ["advanceSeconds": 315_360_000], ["offsetSeconds": 315_360_001],
            ]
            for body in wrong { #expect(try await move(body, server).status == 422, "\(body)") }
            #expect(try await server.client("admin").send("GET", Self.path).body["offsetSeconds"] == 500)
            let supervisor = try server.client("supervisor")
            #expect(try await supervisor.send("POST", Self.path, json: ["advanceSeconds": 1]).status == 403)
        }
    }

    @Test func `a node without a test clock has no such route`() async throws {
        try await TestServer.run { server in
            let response = try await move(["advanceSeconds": 1], server)
            #expect(response.status == 404)
        }
    }

    @Test func `tokens expire by the test clock`() async throws {
        try await TestServer.run(testClock: true) { server in
            let forAnHour = try server.client("admin")
            #expect(try await forAnHour.send("GET", Self.path).status == 200)
            #expect(try await move(["advanceSeconds": 7_200], server).status == 200)
            #expect(try await forAnHour.send("GET", Self.path).status == 401)
        }
    }

    @Test func `an agent without an event stream is lost by a jump, and later off queue`() async throws {
        try await TestServer.run(testClock: true) { server in
            let centre = try await SampleCentre(server)
            try await centre.goOnQueue()
            let id = try await centre.create()
            _ = try await centre.offer()
            #expect(try await move(["advanceSeconds": 31], server).status == 200)
            #expect(
                try await centre.admin.send("GET", SampleCentre.address(id)).body["segments"]?.each("state") == [
                    "withdrawn"
                ])
            #expect(try await move(["advanceSeconds": 20], server).status == 200)
            #expect(try await centre.admin.send("GET", "/api/v1/agents/ana").body["onQueue"] == false)
        }
    }
}
