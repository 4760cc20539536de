import HTTPAPI
import JSONDocuments
import Testing

/// A call beside a chat, and which of the two a request means (routing-semantics 5).
@Suite struct SecondMediumTests {
    @Test(.timeLimit(.minutes(5)))
    func `a request means the open interaction or names one, and its repetition means the same`() async throws {
        try await TestServer.run { server in
            let centre = try await SampleCentre.ofTwo(server)
            let chat = try await centre.create()
            #expect(try await centre.accept("ana") == chat)
            let ana = try server.agent("ana")
            @discardableResult
            func post(
                _ act: String, _ status: Int, _ body: JSONValue = [:], key: String? = nil
            ) async throws -> JSONValue {
                let headers = key.map { [("Idempotency-Key", $0)] } ?? []
                let answer = try await ana.send(
                    "POST", "\(SampleCentre.address(chat))/\(act)", json: body, headers: headers)
                #expect(answer.status == status, "\(act): \(answer)")
                return try answer.body
            }
            func states() async throws -> [String] {
                let body = try await ana.send("GET", SampleCentre.address(chat)).body
                return (body["interactions"]?.list ?? []).compactMap { $0["state"]?.text }
            }
            let voice: JSONValue = ["mediaType": "voice"]
            try await post("hold", 200, key: "early")
            try await post("interactions", 409, ["mediaType": "chat"])
            try await post("interactions", 422, ["mediaType": "voice", "queue": "second"])
            let added = try await post("interactions", 201, voice, key: "call")
            let call = try #require(added["id"]?.text)
            #expect(added["partOf"]?.text == chat && added["owner"]?.text == "ana")
            #expect(try await post("interactions", 201, voice, key: "call")["id"]?.text == call)
            try await post("interactions", 409, voice)
            try await post("end", 409)
            try await post("end?interaction=none", 404)
            try await post("hold", 200, key: "early")
            #expect(try await states() == ["held", "connected"])

            try await post("end?interaction=\(call)", 200)
            try await post("resume", 200)
            let next = try await post("interactions", 201, voice)["id"]?.text
            try await post("end?interaction=\(chat)", 200)
            try await post("hold", 200, key: "early")
            #expect(try await states() == ["ended", "ended", "connected"])
            for _ in 0..<2 { #expect(try await post("end", 200, key: "last")["id"]?.text == next) }
            try await post("end", 409)
        }
    }
}
