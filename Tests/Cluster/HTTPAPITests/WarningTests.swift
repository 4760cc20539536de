import HTTPAPI
import JSONDocuments
import Testing

/// Contradictions are told to whoever writes them; `RoutingTests` has one case of each kind.
@Suite struct WarningTests {
    private func warnings(_ body: JSONValue) -> [[String?]] {
        (body["warnings"]?.list ?? []).map { [$0["code"]?.text, $0["pointer"]?.text] }
    }

    @Test(.timeLimit(.minutes(5)))
    func `a ring that adds nobody is stored with a warning, until a member is put into it`() async throws {
        try await TestServer.run { server in
            let admin = try await SampleCentre(server).admin
            let queue: JSONValue = [
                "name": "Service", "division": "north",
                "routing": ["then": "bullseye", "rings": [["waitSeconds": 5], ["waitSeconds": 5]]],
            ]
            let stored = try await admin.send("PUT", "/api/v1/queues/service", json: queue)
            #expect(stored.status == 200, "\(stored)")
            #expect(warnings(try stored.body).contains(["ringAddsNobody", "/routing/rings/1"]), "\(stored)")

            func members(ring: JSONValue) async throws -> [String?] {
                let body: JSONValue = ["items": [["agent": "ana", "ring": ring]]]
                return warnings(try await admin.send("PUT", "/api/v1/queues/service/members", json: body).body).map {
                    $0[0]
                }
            }
            #expect(try await members(ring: 4).contains("memberBeyondRings"))
            #expect(try await !members(ring: 2).contains("ringAddsNobody"))
        }
    }
}
