import HTTPAPI
import JSONDocuments
import Testing

/// Stages and rings (routing-semantics 4), from a caller's view.
@Suite struct StageTests {
    @Test(.timeLimit(.minutes(5)))
    func `an interaction for one agent rings there, and after the decline goes to the backup queue`() async throws {
        try await TestServer.run { server in
            let centre = try await SampleCentre(server)
            try await centre.put("/agents/zoe", ["name": "Zoe"])
            try await centre.put("/queues/second", ["name": "Second", "mediaTypes": ["chat"]])
            try await centre.put("/queues/second/members", ["items": [["agent": "ana"]]], status: 200)
            try await centre.put(
                "/queues/front",
                ["name": "Front", "routing": ["stages": ["direct": ["waitSeconds": 60, "backupQueue": "second"]]]])
            try await centre.put("/queues/front/members", ["items": [["agent": "ana"]]], status: 200)
            try await centre.goOnQueue()
            let zoe = try server.agent("zoe")
            let on = try await zoe.send(
                "PUT", "/api/v1/agents/zoe/presence", json: ["presence": "available", "onQueue": true])
            #expect(on.status == 200, "\(on)")

            let id = try await centre.create(["mediaType": "chat", "queue": "front", "routing": ["direct": "zoe"]])
            let offers = try await SampleCentre.wait("it rings at Zoe", zoe, "/api/v1/agents/zoe/offers") {
                $0["items"]?.list?.isEmpty == false
            }
            let offer = try #require(offers["items"]?.list?.first)
            #expect(offer["conversation"]?.text == id)
            let offerID = try #require(offer["offerId"]?.text)
            let declined = try await zoe.send("POST", "/api/v1/offers/\(offerID)/decline")
            #expect(declined.status == 200 || declined.status == 204, "\(declined)")

            let second = try await centre.offer()
            #expect(second["conversation"]?.text == id)
            #expect(second["queue"]?.text == "second")
            let refused = try await centre.admin.send("DELETE", "/api/v1/queues/second")
            #expect(refused.status == 409, "\(refused)")
        }
    }

    @Test func `rings and delays of members come back as they were written`() async throws {
        try await TestServer.run { server in
            let centre = try await SampleCentre(server)
            let path = "/api/v1/queues/service/members"
            let member: JSONValue = ["agent": "ana", "ring": 2, "queueOrder": -1, "delaySeconds": 1.5]
            #expect(try await centre.admin.send("PUT", path, json: ["items": .list([member])]).status == 200)
            #expect(try await centre.admin.send("GET", path).body["items"]?.list == [member])
            let changed = try await centre.admin.send("PUT", "\(path)/ana", json: ["ring": 3])
            #expect(changed.status == 200, "\(changed)")
            #expect(try changed.body == ["agent": "ana", "ring": 3, "queueOrder": 0, "delaySeconds": 0])
        }
    }
}
