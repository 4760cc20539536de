import APIClient
import NIOPosix
import Synchronization
import TandemSDK
import Testing

/// The SDK against servers that fail at a chosen moment.
@Suite(.timeLimit(.minutes(5))) struct FailoverTests {
    private struct Done: Error {}

    private static let streamHead = "HTTP/1.1 200 OK\r\nContent-Type: text/event-stream\r\n\r\n"

    private static func response(_ status: Int, _ body: String = "{}") -> [ScriptedServer.Step] {
        [.send("HTTP/1.1 \(status) X\r\nContent-Length: \(body.utf8.count)\r\n\r\n\(body)")]
    }

    private static func event(_ id: String) -> String {
        "id: \(id)\nevent: e\ndata: {\"id\":\"\(id)\",\"type\":\"e\",\"subject\":\"agent/\(id)\",\"time\":\"2026-01-31T08:00:00Z\"}\n\n"
    }

    /// Two servers that share one script: the nth request to either gets the nth response, and later ones the last.
    private func servers(_ script: [ScriptedServer.Step]...) async throws -> (TandemClient, [ScriptedServer]) {
        let count = Atomic(0)
        var servers: [ScriptedServer] = []
        for _ in 0..<2 {
            servers.append(
                try await ScriptedServer.start(on: MultiThreadedEventLoopGroup.singleton) { request in
                    request.path == "/readyz"
                        ? Self.response(200) : script[min(count.add(1, ordering: .relaxed).oldValue, script.count - 1)]
                })
        }
        return (TandemClient(servers: servers.map(\.url)), servers)
    }

    @Test func `a command whose response is lost goes to the other node under the same key`() async throws {
        let (client, servers) = try await servers([.close], Self.response(200))
        try await client.declineOffer("a/b c")
        #expect(servers.map(\.calls.count) == [1, 1])
        let requests = servers.flatMap(\.calls)
        #expect(requests[0].headers["idempotency-key"] != nil && requests[0].path == "/api/v1/offers/a%2Fb%20c/decline")
        #expect(requests[0].headers["idempotency-key"] == requests[1].headers["idempotency-key"])
    }

    @Test func `a request without a key is repeated only if it was not executed`() async throws {
        let (client, servers) = try await servers(Self.response(503), [.close], Self.response(200))
        let error = await #expect(throws: TandemError.self) { try await client.send("POST", "/x") }
        #expect(error?.description.contains("unknown") == true)
        #expect(servers.flatMap(\.calls).count == 2)
    }

    @Test func `long polls and reserved requests have their own connections`() async throws {
        let server = try await ScriptedServer.start(on: MultiThreadedEventLoopGroup.singleton) { _ in
            Self.response(200, #"{"items":[],"next":"1"}"#)
        }
        let client = TandemClient(servers: [server.url])
        for _ in 0..<2 {
            _ = try await client.feed(after: nil)
            _ = try await client.feed(after: nil, waitSeconds: 1)
            _ = try await client.onReservedConnections().feed(after: nil, waitSeconds: 1)
        }
        #expect(server.calls.map(\.connection) == [1, 2, 3, 1, 2, 3])
    }

    @Test func `a list of agents is marked as partial if an older node refuses its second page`() async throws {
        let agent =
            #"{"id":"a","name":"A","queues":[],"presence":"away","routingStatus":"offQueue","inHand":[],"freeFor":[]}"#
        let (client, _) = try await servers(
            Self.response(200, #"{"items":[\#(agent)],"total":3,"nextCursor":"a"}"#), Self.response(400))
        let list = try await client.agentActivity()
        #expect(list.items.map(\.id) == ["a"] && list.total == 3)
    }

    @Test func `a later 503 does not hide an unknown outcome`() async throws {
        let (client, _) = try await servers(Self.response(504), Self.response(503))
        #expect(try await client.send("POST", "/x", headers: [("Idempotency-Key", "k")]).status == 504)
    }

    @Test func `a rate-limited request is repeated, unless the pause is too long`() async throws {
        let long: [ScriptedServer.Step] = [.send("HTTP/1.1 429 X\r\nRetry-After: 60\r\nContent-Length: 0\r\n\r\n")]
        let (_, servers) = try await servers(Self.response(429), long)
        let client = APIClient(
            servers: servers.map(\.url), token: nil, group: MultiThreadedEventLoopGroup.singleton,
            timeout: .seconds(100))
        #expect(try await client.send("POST", "/x").rateLimitPause == .seconds(60))
        #expect(servers.flatMap(\.calls).count == 2)
    }

    @Test func `overloaded servers are each asked once, and again only when Retry-After allows`() async throws {
        let body = #"{"type":"overloaded","title":"","status":503,"detail":""}"#
        func busy(_ seconds: Int) -> [ScriptedServer.Step] {
            [.send("HTTP/1.1 503 X\r\nRetry-After: \(seconds)\r\nContent-Length: \(body.utf8.count)\r\n\r\n\(body)")]
        }
        let (client, servers) = try await servers(busy(60), busy(60), busy(1), busy(1), Self.response(201))
        #expect(try await client.send("POST", "/x").status == 503)
        #expect(servers.map(\.requests.count) == [1, 1])
        #expect(try await client.send("POST", "/x").status == 201)
    }

    @Test func `a rate-limited stream is opened again`() async throws {
        let (client, _) = try await servers(Self.response(429), [.send(Self.streamHead + Self.event("1"))])
        await #expect(throws: Done.self) {
            try await client.follow(["agent:*"]) { if case .event = $0 { throw Done() } }
        }
    }

    @Test func `a lost stream resumes after its last complete event`() async throws {
        let (client, servers) = try await servers(
            [.send(Self.streamHead + Self.event("1") + "id: 2\nevent: e\ndata: {\"sub"), .close],
            [.send(Self.streamHead + Self.event("2"))])
        var subjects: [String] = []
        await #expect(throws: Done.self) {
            try await client.follow(["agent:*"]) { update in
                if case .event(let event) = update { subjects.append(event.subject) }
                if subjects.count == 2 { throw Done() }
            }
        }
        #expect(subjects == ["agent/1", "agent/2"])
        #expect(Set(servers.flatMap(\.calls).map { $0.headers["last-event-id"] }) == [nil, "1"])
    }

    @Test func `a stream is renewed with a fresh token, without a gap`() async throws {
        let (client, servers) = try await servers(
            [.send(Self.streamHead + Self.event("1"))], [.send(Self.streamHead + Self.event("2"))])
        let tokens = Atomic(0)
        var openings = 0
        await #expect(throws: Done.self) {
            try await client.authorized { "t\(tokens.add(1, ordering: .relaxed).newValue)" }.follow(
                ["agent:a"], renewEvery: .zero
            ) { update in
                if case .opened = update { openings += 1 }
                if case .event(let event) = update, event.position == "2" { throw Done() }
            }
        }
        let renewal = servers.flatMap(\.calls).first { $0.headers["authorization"] == "Bearer t2" }
        #expect(openings == 1 && renewal?.headers["last-event-id"] == "1")
    }

    @Test func `a refused stream ends with the reason`() async throws {
        let (client, _) = try await servers(
            Self.response(403, #"{"type":"forbidden","title":"No","status":403,"detail":"Not yours."}"#))
        let error = await #expect(throws: TandemError.self) { try await client.follow(["agent:b"]) { _ in } }
        #expect(error?.status == 403 && error?.description == "Not yours.")
    }

    @Test func `a stream leaves a node that sends heartbeats but is not ready`() async throws {
        let group = MultiThreadedEventLoopGroup.singleton
        let heartbeats = (0..<3_000).flatMap { _ in
            [ScriptedServer.Step.send(": heartbeat\n\n"), .pause(milliseconds: 50)]
        }
        let cutOff = try await ScriptedServer.start(on: group) {
            $0.path == "/readyz" ? Self.response(503) : [.send(Self.streamHead)] + heartbeats
        }
        let ready = try await ScriptedServer.start(on: group) {
            $0.path == "/readyz" ? Self.response(200) : [.send(Self.streamHead + Self.event("1"))]
        }
        // One of the two orders begins at the node that is cut off.
        for servers in [[cutOff.url, ready.url], [ready.url, cutOff.url]] {
            await #expect(throws: Done.self) {
                try await TandemClient(servers: servers).follow(["agent:*"]) { if case .event = $0 { throw Done() } }
            }
        }
        #expect(cutOff.calls.count == 1)
    }
}

extension ScriptedServer {
    fileprivate var calls: [Request] { requests.filter { $0.path != "/readyz" } }
}
