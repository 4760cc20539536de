import Foundation
import HTTPAPI
import JSONDocuments
import Testing

/// Customers who are called back, from a caller's view (routing-semantics 8).
@Suite struct CallbackTests {
    private static let all = "/api/v1/callbacks"

    /// A centre whose queue calls back, to Germany only.
    private static func centre(_ server: TestServer) async throws -> SampleCentre {
        let centre = try await SampleCentre(server)
        try await centre.put(
            "/queues/service",
            [
                "name": "Service", "division": "north", "mediaTypes": ["voice", "chat"],
                "alertSeconds": ["callback": 60, "voice": 60],
                "callback": ["enabled": true, "gapSeconds": 1, "attempts": 2, "allowedNumbers": ["+49"]],
            ], status: 200)
        return centre
    }

    private static func dial(_ outcome: String, _ id: String, _ server: TestServer, status: Int = 200) async throws {
        let answer = try await server.agent("ana").send(
            "POST", "\(all)/\(id)/attempts", json: ["outcome": .text(outcome)])
        #expect(answer.status == status, "\(outcome): \(answer)")
    }

    private static func wait(_ state: String, _ id: String, _ centre: SampleCentre) async throws -> JSONValue {
        try await SampleCentre.wait(state, centre.admin, "\(all)/\(id)") { $0["state"]?.text == state }
    }

    @Test(.timeLimit(.minutes(5)))
    func `a time may be by the customer's clock`() async throws {
        try await TestServer.run { server in
            let centre = try await Self.centre(server)
            let day = Date.now.addingTimeInterval(7 * 86_400).ISO8601Format().prefix(10)
            let agreed = try await centre.admin.send(
                "POST", Self.all,
                json: [
                    "queue": "service", "number": "+4930123456", "scheduledAt": .text("\(day)T15:00:00"),
                    "timeZone": "Asia/Kolkata",
                ])
            #expect(agreed.status == 201, "\(agreed)")
            #expect(try agreed.body["callback"]?["scheduledAt"]?.text == "\(day)T09:30:00.000Z")
            #expect(try agreed.body["callback"]?["dialMode"]?.text == "agentFirst")
        }
    }

    @Test(.timeLimit(.minutes(5)))
    func `who waits may hang up, and is called until somebody answers`() async throws {
        try await TestServer.run { server in
            let centre = try await Self.centre(server)
            let id = try await centre.create(
                ["mediaType": "voice", "queue": "service", "customer": ["phone": "+49 30 123-456"]])
            let path = SampleCentre.address(id)
            let agreed = try await centre.admin.send("POST", "\(path)/callback", json: [:])
            #expect(agreed.status == 200, "\(agreed)")
            #expect(try agreed.body["mediaType"]?.text == "callback")
            #expect(try agreed.body["callback"]?["number"]?.text == "+4930123456")
            let hungUp = try await centre.admin.send("POST", "\(path)/abandon")
            #expect(try hungUp.status == 200 && hungUp.body["state"]?.text == "waiting", "\(hungUp)")

            try await centre.goOnQueue()
            #expect(try await centre.accept("ana") == id)
            _ = try await Self.wait("dialing", id, centre)
            try await Self.dial("noAnswer", id, server)
            // After a second it waits again, and may do so before anybody looks.
            _ = try await SampleCentre.wait("it is called later", centre.admin, "\(Self.all)/\(id)") {
                $0["callback"]?["attempts"]?.list?.first?["outcome"]?.text == "noAnswer"
            }
            #expect(try await centre.accept("ana") == id)
            _ = try await Self.wait("dialing", id, centre)
            try await Self.dial("connected", id, server)
            _ = try await Self.wait("connected", id, centre)
            try await Self.dial("busy", id, server, status: 409)
            let ended = try await server.agent("ana").send("POST", "\(path)/end")
            #expect(try ended.body["endReason"]?.text == "completed", "\(ended)")
        }
    }

    @Test(.timeLimit(.minutes(5)))
    func `a number that nobody answers is given up`() async throws {
        try await TestServer.run { server in
            let centre = try await Self.centre(server)
            try await centre.goOnQueue()
            let created = try await centre.admin.send(
                "POST", Self.all, json: ["queue": "service", "number": "+4930123456"])
            #expect(created.status == 201, "\(created)")
            let id = try created.text("id")
            for _ in 1...2 {
                #expect(try await centre.accept("ana") == id)
                _ = try await Self.wait("dialing", id, centre)
                try await Self.dial("busy", id, server)
            }
            #expect(try await Self.wait("ended", id, centre)["endReason"]?.text == "exhausted")
        }
    }

    @Test(.timeLimit(.minutes(5)))
    func `a callback is agreed for a time, moved, found and called off`() async throws {
        try await TestServer.run { server in
            let centre = try await Self.centre(server)
            let now = Timestamps.now
            let asked: JSONValue = [
                "queue": "service", "number": "+4930123456", "scheduledAt": .text(Timestamps.text(now + 3_600)),
                "owner": "ana",
            ]
            let created = try await centre.admin.send("POST", Self.all, json: asked)
            #expect(created.status == 201, "\(created)")
            let id = try created.text("id")
            _ = try await Self.wait("scheduled", id, centre)
            let twice = try await centre.admin.send("POST", Self.all, json: asked)
            #expect(try twice.status == 409 && twice.body["detail"]?.text?.contains(id) == true, "\(twice)")

            let found = try await centre.admin.send("GET", "\(Self.all)?owner=ana")
            #expect(try found.body["items"]?.list?.compactMap { $0["id"]?.text } == [id])
            let none = try await centre.admin.send("GET", "\(Self.all)?from=\(Timestamps.text(now + 7_200))")
            #expect(try none.body["items"]?.list?.isEmpty == true)

            let time = Timestamps.text(now + 10_800)
            let moved = try await centre.admin.send("PATCH", "\(Self.all)/\(id)", json: ["scheduledAt": .text(time)])
            #expect([200, 202].contains(moved.status), "\(moved)")
            _ = try await SampleCentre.wait("it is later", centre.admin, "\(Self.all)/\(id)") {
                $0["callback"]?["scheduledAt"]?.text == time && $0["state"]?.text == "scheduled"
            }
            let off = try await centre.admin.send("DELETE", "\(Self.all)/\(id)")
            #expect(off.status == 200, "\(off)")
            #expect(try off.body["endReason"]?.text == "cancelled")
            let again = try await centre.admin.send("POST", Self.all, json: asked)
            #expect(again.status == 201, "\(again)")
        }
    }

    @Test(.timeLimit(.minutes(5))) func `a queue stays while it has to call somebody`() async throws {
        try await TestServer.run { server in
            let centre = try await Self.centre(server)
            let tomorrow = JSONValue.text(Timestamps.text(Timestamps.now + 86_400))
            let created = try await centre.admin.send(
                "POST", Self.all, json: ["queue": "service", "number": "+4930123456", "scheduledAt": tomorrow])
            let id = try created.text("id")
            _ = try await Self.wait("scheduled", id, centre)
            let kept = try await centre.admin.send("DELETE", "/api/v1/queues/service")
            #expect(kept.status == 409, "\(kept)")
            _ = try await centre.admin.send("DELETE", "\(Self.all)/\(id)")
            _ = try await Self.wait("ended", id, centre)
            let gone = try await centre.admin.send("DELETE", "/api/v1/queues/service")
            #expect(gone.status == 204, "\(gone)")
        }
    }

    @Test(.timeLimit(.minutes(5)))
    func `who was reached is a caller as any other, for a queue that calls nobody`() async throws {
        try await TestServer.run { server in
            let centre = try await Self.centre(server)
            try await centre.put("/queues/second", ["name": "Second", "division": "north", "mediaTypes": ["voice"]])
            try await centre.goOnQueue()
            let created = try await centre.admin.send(
                "POST", Self.all, json: ["queue": "service", "number": "+4930123456"])
            let id = try created.text("id")
            #expect(try await centre.accept("ana") == id)
            _ = try await Self.wait("dialing", id, centre)
            try await Self.dial("connected", id, server)
            _ = try await Self.wait("connected", id, centre)
            let moved = try await server.agent("ana").send(
                "POST", "\(SampleCentre.address(id))/transfer", json: ["queue": "second"])
            #expect([200, 202].contains(moved.status), "\(moved)")
            let waits = try await Self.wait("waiting", id, centre)
            #expect(waits["queue"]?.text == "second")
        }
    }

    @Test(.timeLimit(.minutes(5))) func `the name of a call is no callback`() async throws {
        try await TestServer.run { server in
            let centre = try await Self.centre(server)
            let call: JSONValue = ["mediaType": "voice", "queue": "service", "externalId": "call-17"]
            let first = try await centre.admin.send("POST", "/api/v1/conversations", json: call)
            #expect(first.status == 201, "\(first)")
            let asked: JSONValue = ["queue": "service", "number": "+4930123456", "externalId": "call-17"]
            let refused = try await centre.admin.send("POST", Self.all, json: asked)
            #expect(
                try refused.status == 409 && refused.body["detail"]?.text?.contains("/callback") == true, "\(refused)")
        }
    }

    @Test(.timeLimit(.minutes(5))) func `what cannot be called is refused, field by field`() async throws {
        try await TestServer.run { server in
            let centre = try await Self.centre(server)
            let chat = try await centre.create()
            let bad: [(String, String, JSONValue, Int, String)] = [
                ("POST", Self.all, ["queue": "service"], 422, "/number"),
                ("POST", Self.all, ["queue": "service", "number": "030 123456"], 422, "/number"),
                ("POST", Self.all, ["queue": "service", "number": "+15550100100"], 422, "/number"),
                (
                    "POST", Self.all, ["queue": "service", "number": "+4930123456", "scheduledAt": "tomorrow"], 422,
                    "/scheduledAt"
                ),
                (
                    "POST", Self.all,
                    ["queue": "service", "number": "+4930123456", "scheduledAt": "2020-01-01T00:00:00Z"], 422,
                    "/scheduledAt"
                ),
                (
                    "POST", Self.all,
                    ["queue": "service", "number": "+4930123456", "scheduledAt": "2120-01-01T00:00:00Z"], 422,
                    "/scheduledAt"
                ),
                ("POST", Self.all, ["queue": "none", "number": "+4930123456"], 422, "/queue"),
                ("POST", Self.all, ["queue": "service", "number": "+4930123456", "owner": "eve"], 422, "/owner"),
                ("POST", "\(SampleCentre.address(chat))/callback", [:], 422, "/number"),
                ("POST", "\(Self.all)/\(chat)/attempts", ["outcome": "busy"], 404, ""),
                ("GET", "\(Self.all)?from=soon", .null, 400, ""),
            ]
            for (method, path, body, status, pointer) in bad {
                let answer =
                    body == .null
                    ? try await centre.admin.send(method, path)
                    : try await centre.admin.send(method, path, json: body)
                #expect(answer.status == status, "\(path): \(answer)")
                guard !pointer.isEmpty else { continue }
                #expect(try answer.body["errors"]?.list?.first?["pointer"]?.text == pointer, "\(answer)")
            }
        }
    }
}

/// Times as the API writes them, by the seconds since 1970.
private enum Timestamps {
    static var now: Int { Int(Date().timeIntervalSince1970) }
    static func text(_ seconds: Int) -> String {
        Date(timeIntervalSince1970: Double(seconds)).ISO8601Format().dropLast() + ".000Z"
    }
}
