import Cluster
import HTTPAPI
import JSONDocuments
import Primitives
import Testing

/// `GET /feed`. Tests/EndToEnd/cluster/feed restarts a real node, and resumes event streams from the feed.
@Suite(.timeLimit(.minutes(5))) struct FeedRouteTests {
    private static let waiting = "com.tandem.queue.waiting.v1"

    private func page(_ client: TestClient, _ query: String) async throws -> (items: [JSONValue], next: String) {
        let answer = try await client.send("GET", "/api/v1/feed?\(query)")
        try #require(answer.status == 200, "\(answer)")
        return (try #require(try answer.body["items"]?.list), try answer.text("next"))
    }

    /// Long-polls one event at a time, up to the first event of a type.
    private func read(_ client: TestClient, after start: String, until type: String) async throws -> [JSONValue] {
        var (items, next) = ([JSONValue](), start)
        while items.last?["type"]?.text != type {
            let page = try await page(client, "after=\(next)&waitSeconds=30&limit=1")
            try #require(page.items.count == 1)
            (items, next) = (items + page.items, page.next)
        }
        return items
    }

    @Test func `a waiting consumer receives the same event as a stream, and no earlier one`() async throws {
        try await TestServer.run { server in
            let centre = try await SampleCentre(server)
            let consumer = try server.client("integration")
            let now = try await page(consumer, "after=now")
            #expect(now.items.isEmpty)
            async let polled = read(consumer, after: now.next, until: Self.waiting)
            let streamed = try await consumer.events("/api/v1/events?topics=queue:service") { events in
                _ = try await centre.create()
                return try await events.next(Self.waiting).data
            }
            let items = try await polled
            #expect(items.last == streamed)
            #expect(streamed["division"]?.text == "north")
            let all = try await page(consumer, "limit=1000").items
            let configured = all.filter { $0["type"]?.text == "com.tandem.configuration.changed.v1" }
            #expect(!configured.isEmpty && !items.contains { configured.contains($0) })
            #expect(Set(all.compactMap { $0["id"]?.text }).count == all.count)
        }
    }

    @Test func `the feed is limited by role and division, and has no personal data or offer id`() async throws {
        try await TestServer.run { server in
            let centre = try await SampleCentre(server)
            try await centre.goOnQueue()
            let start = try await page(centre.admin, "after=now").next
            _ = try await centre.create([
                "mediaType": "chat", "queue": "service", "customer": ["email": "marker@example.com"],
                "attributes": ["note": "marker"], "externalId": "marker-1",
            ])
            _ = try await centre.accept("ana")
            _ = try await read(centre.admin, after: start, until: "com.tandem.conversation.connected.v1")
            let all = try await page(centre.admin, "limit=1000").items
            let text = String(decoding: JSONValue.list(all).encoded, as: UTF8.self)
            #expect(!text.contains("marker") && !text.contains("offerId"))

            let south = TestClient(
                server: server, token: try TestServer.token("s", ["reporting"], divisions: ["south"]))
            let visible = try await page(south, "limit=1000").items
            #expect(!visible.isEmpty && visible.allSatisfy { $0["division"] == nil })
            for role in ["agent", "supervisor"] {
                #expect(try await server.client(role).send("GET", "/api/v1/feed").status == 403)
            }
        }
    }

    @Test func `a malformed request gets 400, and a foreign position 410`() async throws {
        try await TestServer.run { server in
            let centre = try await SampleCentre(server)
            let good = try await page(centre.admin, "after=now").next
            var recovered = try #require(FeedPosition(text: good))
            recovered.read.places[ShardID(3)]?.epoch += 1
            let foreign = FeedPosition(cluster: recovered.cluster ^ 1, started: .zero)
            let cases = [
                ("after=", 400, "after"), ("after=!!", 400, "after"), ("after=\(good.dropLast(4))", 400, "after"),
                ("limit=0", 400, "limit"), ("limit=1001", 400, "limit"), ("waitSeconds=31", 400, "waitSeconds"),
                ("after=\(recovered.text)", 410, "shard 3"), ("after=\(foreign.text)", 410, "another cluster"),
            ]
            for (query, status, cause) in cases {
                let answer = try await centre.admin.send("GET", "/api/v1/feed?\(query)")
                #expect(answer.status == status && answer.description.contains(cause), "\(query): \(answer)")
            }
        }
    }

    @Test func `unavailable shards are named, and the current position is refused without them`() async throws {
        try await TestServer.run(nodes: [NodeID("n1"), NodeID("n2")]) { server in
            let admin = try server.client("admin")
            _ = try await SampleCentre.wait("the shards of n2 are named", admin, "/api/v1/feed") {
                $0["unavailableShards"] == [1, 3, 5, 7]
            }
            #expect(try await admin.send("GET", "/api/v1/feed?after=now").status == 503)
        }
    }

    @Test(arguments: [FormatVersion.v23, .v24])
    func `the feed and short event ids need the version floor`(format: FormatVersion) async throws {
        try await TestServer.run(placing: { $0.floor = format.floor }) { server in
            let centre = try await SampleCentre(server)
            #expect(try await centre.admin.send("GET", "/api/v1/feed").status == (format == .v23 ? 422 : 200))
            let path = "/api/v1/events?topics=queue:*"
            let id = try await centre.admin.events(path) { events in
                _ = try await centre.create()
                return try await events.place(of: events.next(Self.waiting))
            }
            let released = try #require(EventPosition(text: id)).text
            #expect(format == .v23 ? id == released : id.count < released.count)
            let second = try await centre.create()
            let resumed = try await centre.admin.events("\(path)&after=\(released)") { try await $0.next(Self.waiting) }
            #expect(resumed.data["data"]?["conversation"]?.text == second)
        }
    }
}
