import HTTPAPI
import JSONDocuments
import Testing

/// `/conversations/{id}/messages`.
@Suite(.timeLimit(.minutes(5))) struct MessageRouteTests {
    private func numbers(_ page: JSONValue) -> [Int64] {
        (page["items"]?.list ?? []).compactMap { $0["number"]?.integer }
    }

    @Test func `both sides write at once, and read each message once, in one order`() async throws {
        try await TestServer.run { server in
            let centre = try await SampleCentre.ofTwo(server)
            let chat = try await centre.create()
            #expect(try await centre.accept("ana") == chat)
            let path = "\(SampleCentre.address(chat))/messages"
            let sides = [try server.agent("ana"), try server.client("integration")]
            let told = try await withThrowingTaskGroup(of: JSONValue.self) { group in
                // Each is sent twice.
                for count in 0..<24 {
                    let name = "m\(count / 2)"
                    group.addTask {
                        let answer = try await sides[count / 2 % 2].send(
                            "POST", path, json: ["text": .text("<script>\(name)")], headers: [("Idempotency-Key", name)]
                        )
                        #expect(answer.status == 201, "\(answer)")
                        return try answer.body
                    }
                }
                return try await group.reduce(into: []) { $0.append($1) }
            }
            let page = try await sides[0].send("GET", path).body
            #expect(Schema.page(.message).problems(of: page) == [])
            #expect(numbers(page) == (1...12).reversed() && page["nextCursor"] == nil)
            #expect(try await sides[1].send("GET", path).body["items"] == page["items"])
            let items = page["items"]?.list ?? []
            #expect(told.allSatisfy(items.contains))
            #expect(items.count { $0["from"]?.text == "agent" && $0["agent"]?.text == "ana" } == 6)
            #expect(items.count { $0["from"]?.text == "customer" && $0["agent"] == nil } == 6)
            #expect(try await sides[0].send("GET", SampleCentre.address(chat)).body["messageCount"]?.integer == 12)

            let newer = try await sides[0].send("GET", "\(path)?after=7&limit=3").body
            let rest = try await sides[0].send(
                "GET", "\(path)?after=7&limit=3&cursor=\(try #require(newer["nextCursor"]?.text))"
            ).body
            #expect(numbers(newer) == [12, 11, 10] && numbers(rest) == [9, 8] && rest["nextCursor"] == nil)
            #expect(numbers(try await sides[0].send("GET", "\(path)?after=99").body) == [])
        }
    }

    @Test func `an event says that there is a message, and not what it says`() async throws {
        try await TestServer.run { server in
            let chat = try await SampleCentre(server).create()
            let source = try server.client("integration")
            let file: JSONValue = ["name": "a.png", "contentType": "image/png", "url": "https://files.example/a.png"]
            let event = try await source.events("/api/v1/events?topics=conversation:\(chat)") { events in
                let answer = try await source.send(
                    "POST", "\(SampleCentre.address(chat))/messages",
                    json: ["from": "system", "text": "Welcome", "attachments": [file]])
                #expect(try answer.body["attachments"] == [file], "\(answer)")
                return try await events.next("com.tandem.conversation.messagePosted.v1").data
            }
            #expect(event["data"]?["number"]?.number == 1 && event["data"]?["from"]?.text == "system", "\(event)")
            #expect(!String(decoding: event.encoded, as: UTF8.self).contains("Welcome"))
        }
    }

    @Test func `an agent reads while it rings, and no longer once it has declined`() async throws {
        try await TestServer.run { server in
            let centre = try await SampleCentre.ofTwo(server)
            let path = "\(SampleCentre.address(try await centre.create()))/messages"
            let (ana, offer) = (try server.agent("ana"), try #require(try await centre.offer()["offerId"]?.text))
            #expect(try await ana.send("GET", path).status == 200)
            #expect(try await ana.send("POST", "/api/v1/offers/\(offer)/decline").status < 300)
            #expect(try await ana.send("GET", path).status == 403)
        }
    }

    @Test func `who has accepted to join writes at once`() async throws {
        try await TestServer.run { server in
            let centre = try await SampleCentre.ofTwo(server)
            let chat = try await centre.create()
            #expect(try await centre.accept("ana") == chat)
            let address = SampleCentre.address(chat)
            let asked = try await server.agent("ana").send("POST", "\(address)/participants", json: ["agent": "zoe"])
            #expect(asked.status == 200, "\(asked)")
            #expect(try await centre.accept("zoe") == chat)
            let answer = try await server.agent("zoe").send("POST", "\(address)/messages", json: ["text": "hello"])
            #expect(answer.status == 201, "\(answer)")
        }
    }

    @Test func `what is refused leaves no message, and strangers read none`() async throws {
        try await TestServer.run { server in
            let centre = try await SampleCentre.ofTwo(server)
            let chat = try await centre.create()
            #expect(try await centre.accept("ana") == chat)
            let path = "\(SampleCentre.address(chat))/messages"
            let (ana, zoe, source) = (
                try server.agent("ana"), try server.agent("zoe"), try server.client("integration")
            )
            let south = TestClient(
                server: server, token: try TestServer.token("s", ["integration"], divisions: ["south"]))
            let hello: JSONValue = ["text": "hello"]
            let script: JSONValue = ["name": "a", "contentType": "text/html", "url": "javascript:alert(1)"]
            let refused: [(TestClient, JSONValue, Int, String?)] = [
                (zoe, hello, 404, nil), (south, hello, 404, nil), (try server.client("supervisor"), hello, 403, nil),
                (ana, ["text": "hello", "from": "customer"], 403, nil),
                (source, ["text": "hello", "from": "agent"], 403, nil), (source, ["text": ""], 422, "/text"),
                (centre.admin, hello, 422, "/from"),
                (source, ["text": .text(String(repeating: "x", count: 32_769))], 422, "/text"),
                (source, ["text": "", "attachments": [script]], 422, "/attachments/0/url"),
            ]
            for (client, body, status, pointer) in refused {
                let answer = try await client.send("POST", path, json: body)
                #expect(answer.status == status, "\(answer)")
                #expect(try answer.body["errors"]?.list?.first?["pointer"]?.text == pointer, "\(answer)")
            }
            for stranger in [zoe, south] { #expect(try await stranger.send("GET", path).status == 404) }
            let call = try await centre.create(["mediaType": "voice", "queue": "service"])
            #expect(try await source.send("POST", "\(SampleCentre.address(call))/messages", json: hello).status == 409)
            #expect(try await ana.send("POST", "\(SampleCentre.address(chat))/end").status < 300)
            for client in [ana, source] { #expect(try await client.send("POST", path, json: hello).status == 409) }
            #expect(try await ana.send("GET", path).body["items"] == [])
        }
    }
}
