import HTTPAPI
import JSONDocuments
import Testing

/// Why an interaction waits, and why it was offered to whom (routing-semantics 12), from a caller's view.
@Suite struct ExplanationTests {
    @Test(.timeLimit(.minutes(5)))
    func `a wait is explained while it lasts, and its offer for ever after`() async throws {
        try await TestServer.run { server in
            let centre = try await SampleCentre(server)
            let id = try await centre.create()
            let path = SampleCentre.address(id)
            let waiting = try await SampleCentre.wait("Ana is known to be away", centre.admin, "\(path)/explanation") {
                $0["agents"] == ["away": 1]
            }
            #expect(waiting["state"]?.text == "waiting" && waiting["position"]?.integer == 1)
            #expect(waiting["skills"]?.list?.compactMap { $0["skill"]?.text } == ["billing"])
            let none = try await centre.admin.send("GET", "\(path)/explanations")
            #expect(try none.body["items"]?.list == [])

            try await centre.goOnQueue()
            #expect(try await centre.accept("ana") == id)
            func receipts() async throws -> [JSONValue] {
                let answer = try await centre.admin.send("GET", "\(path)/explanations")
                #expect(answer.status == 200, "\(answer)")
                return try answer.body["items"]?.list ?? []
            }
            let told = try await receipts()
            let receipt = try #require(told.first)
            #expect(told.count == 1 && receipt["agent"]?.text == "ana" && receipt["queue"]?.text == "service")
            #expect(receipt["candidates"]?.list?.compactMap { $0["agent"]?.text } == ["ana"])
            #expect(receipt["position"]?.integer == 1 && receipt["stage"]?.text == "queue")

            let over = try await centre.admin.send("POST", "\(path)/end")
            #expect(over.status == 200, "\(over)")
            let last = try await receipts()
            #expect(last.map { $0["segment"] } == [receipt["segment"]] && last.first?["rank"] == receipt["rank"])
            let now = try await centre.admin.send("GET", "\(path)/explanation")
            #expect(try now.body["state"]?.text == "ended" && now.body["stage"] == nil)
            let own = try await server.agent("ana").send("GET", "\(path)/explanations")
            #expect(try own.body["items"]?.list == last, "\(own)")
            let refused = try await server.agent("ana").send("GET", "\(path)/explanation")
            #expect(refused.status == 403, "\(refused)")
        }
    }
}
