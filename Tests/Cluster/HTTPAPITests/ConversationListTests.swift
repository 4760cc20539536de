import JSONDocuments
import Testing

@Suite struct ConversationListTests {
    @Test(.timeLimit(.minutes(5)))
    func `filters follow a conversation from its offer to its end`() async throws {
        try await Desk.run { desk in
            let id = try await desk.centre.create(["mediaType": "chat", "queue": "service", "externalId": "order-1"])
            func expect(listedBy included: [String], notBy excluded: [String]) async throws {
                for filter in included + excluded {
                    let page = try await desk.read("/conversations?\(filter)", as: desk.centre.admin)
                    #expect(page["items"]?.each("id") == (included.contains(filter) ? [id] : []), "\(filter)")
                }
            }
            try await desk.wait("it rings", id) { $0["state"]?.text == "alerting" }
            try await expect(
                listedBy: ["state=alerting", "agent=ana", "queue=service&externalId=order-1"],
                notBy: ["state=ended", "agent=zoe", "queue=second", "externalId=order-2"])

            _ = try await desk.centre.accept("ana")
            try await desk.wait("Ana owns it", id) { $0["owner"]?.text == "ana" }
            try await expect(listedBy: ["state=connected&agent=ana"], notBy: ["state=alerting"])

            try await desk.post("/conversations/\(id)/transfer", as: desk.ana, ["queue": "second"])
            _ = try await desk.centre.accept("zoe")
            try await desk.wait("Zoe owns it", id) { $0["owner"]?.text == "zoe" }
            try await desk.post("/conversations/\(id)/end", as: desk.zoe)
            try await desk.wait("it ends", id) { $0["state"]?.text == "ended" }
            try await expect(
                listedBy: ["state=ended&queue=second", "agent=ana", "agent=zoe"],
                notBy: ["state=connected", "queue=service"])
        }
    }

    @Test(.timeLimit(.minutes(5)))
    func `pages hold each conversation of the caller's division once`() async throws {
        try await TestServer.run { server in
            let centre = try await SampleCentre(server)
            try await centre.put("/queues/far", ["name": "Far", "division": "south", "mediaTypes": ["chat"]])
            var own: [String] = []
            for _ in 0..<9 {
                own.append(try await centre.create())
                _ = try await centre.create(["mediaType": "chat", "queue": "far"])
            }
            let supervisor = try Desk.client("sam", "supervisor", server)
            var pages: [[String]] = []
            var cursor: String? = ""
            while let next = cursor, pages.count < 10 {
                let page = try await supervisor.send("GET", "/api/v1/conversations?limit=3\(next)").body
                pages.append(page["items"]?.each("id") ?? [])
                cursor = page["nextCursor"]?.text.map { "&cursor=\($0)" }
            }
            #expect(pages.map(\.count) == [3, 3, 3])
            #expect(pages.flatMap(\.self) == own.sorted())
        }
    }
}
