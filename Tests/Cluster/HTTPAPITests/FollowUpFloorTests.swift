import Cluster
import HTTPAPI
import JSONDocuments
import Primitives
import Testing

/// Snoozing, reopening and away reasons while an upgrade is not finished.
@Suite(.timeLimit(.minutes(5))) struct FollowUpFloorTests {
    @Test(arguments: [FormatVersion.v23, .v24])
    func `they are refused with the remedy below version floor 3, and change nothing`(
        format: FormatVersion
    ) async throws {
        try await TestServer.run(placing: { $0.floor = format.floor }) { server in
            let centre = try await SampleCentre(server)
            let path = "/conversations/\(try await centre.create())"
            let before = try await centre.admin.expect(200, "GET /agents/ana")["presence"]
            let requests: [(request: String, body: JSONValue?, feature: String)] = [
                ("POST \(path)/snooze", ["until": "2099-01-01T00:00:00Z"], "snoozing"),
                ("POST \(path)/wake", nil, "waking"),
                ("POST \(path)/reopen", nil, "reopening"),
                ("POST \(path)/messages/1/return", nil, "reopening"),
                ("PUT /agents/ana/presence", ["presence": "meal", "onQueue": false, "awayReason": "lunch"], "away"),
            ]

            for (request, body, feature) in requests {
                let problem = try await centre.admin.expect(422, request, body)
                let detail = try #require(problem["detail"]?.text)
                #expect(problem["type"]?.text?.hasSuffix("version-floor-too-low") == true, "\(request)")
                #expect(detail.contains(feature) && detail.contains("tandemctl version-floor raise 3"), "\(request)")
            }

            let conversation = try await centre.admin.expect(200, "GET \(path)")
            #expect(conversation["followUp"] == nil && conversation["state"] != "snoozed")
            let agent = try await centre.admin.expect(200, "GET /agents/ana")
            #expect(agent["presence"] == before && agent["awayReason"] == nil)
            let meal: JSONValue = ["presence": "meal", "onQueue": false]
            #expect(try await centre.admin.expect(200, "PUT /agents/ana/presence", meal)["presence"] == "meal")
        }
    }
}
