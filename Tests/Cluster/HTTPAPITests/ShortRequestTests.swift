import Cluster
import JSONDocuments
import Primitives
import Testing

/// The frequent commands of an interaction, which read nothing before their decision.
@Suite(.timeLimit(.minutes(5))) struct ShortRequestTests {
    private static let traced = [
        ("traceparent", "00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01"), ("tracestate", "tandem=log"),
    ]

    @Test func `each command of an interaction makes one call`() async throws {
        let told = ToldCalls()
        try await TestServer.run(told: told) { server in
            let centre = try await SampleCentre.ofTwo(server)
            let (ana, channel) = (try server.agent("ana"), try server.client("integration"))
            @discardableResult
            func post(_ path: String, as client: TestClient, _ body: JSONValue = [:]) async throws -> TestAnswer {
                let answer = try await client.send("POST", path, json: body, headers: Self.traced)
                try #require(answer.status < 300, "\(answer)")
                return answer
            }
            let chat = SampleCentre.address(
                try await post("/api/v1/conversations", as: channel, SampleCentre.chat).text("id"))
            let offer = try #require(try await centre.offer()["offerId"]?.text)
            try await post("/api/v1/offers/\(offer)/accept", as: ana)
            _ = try await SampleCentre.wait("it has an owner", channel, chat) { $0["owner"] != nil }
            for side in [channel, ana] { try await post("\(chat)/messages", as: side, ["text": "Hello"]) }
            let ended = try await post("\(chat)/end", as: ana)
            let commands = told.calls.filter { [.conversation, .queue].contains($0.entity.kind) }.map(\.command)
            // An end that the queue is slow to confirm is read, and shown as in progress.
            let counted = ended.status == 202 ? Array(commands.prefix(5)) : commands
            #expect(counted == ["create", "acceptOffer", "checked", "checked", "checked"])
        }
    }

    @Test func `a repeat needs the access too, and a refusal does not use up the key`() async throws {
        try await TestServer.run { server in
            let chat = "/conversations/\(try await SampleCentre(server).create())"
            let north = try Desk.client("crm", "integration", server)
            let south = try Desk.client("crm", "integration", in: "south", server)
            let all = try Desk.client("crm", "integration", in: "*", server)
            let text: JSONValue = ["text": "Hello"]
            try await south.expect(404, "POST \(chat)/messages", text, key: "m")
            let posted = try await all.expect(201, "POST \(chat)/messages", text, key: "m")
            #expect(try await north.expect(201, "POST \(chat)/messages", text, key: "m") == posted)
            try await south.expect(404, "POST \(chat)/messages", text, key: "m")

            try await server.agent("ana").expect(404, "POST \(chat)/end")
            try await south.expect(404, "POST \(chat)/end", key: "e")
            #expect(
                try await north.send("POST", "/api/v1\(chat)/end", headers: [("Idempotency-Key", "e")]).status < 300)
            let ended = try await SampleCentre.wait("it ends", north, "/api/v1\(chat)") { $0["endedAt"] != nil }
            #expect(try await north.expect(200, "POST \(chat)/end", key: "e") == ended)
            try await south.expect(404, "POST \(chat)/end", key: "e")
            try await north.expect(409, "POST \(chat)/end", key: "late")
            try await south.expect(404, "POST \(chat)/end", key: "late")
        }
    }

    private struct Tree: JSONObjectSource {
        var name: String?
        var children: [Tree]?

        func members<Members: JSONMembers>() -> Members {
            var (members, rest) = (Members(), Members())
            members.add("name", name.map { .text($0) })
            if let children { rest.add("children", objects: children.map { $0.members() }) }
            members.add(contentsOf: rest)
            return members
        }
    }

    @Test func `an object has the same text as bytes and as a value`() {
        let tree = Tree(name: "é\"\n", children: [Tree(), Tree(children: []), Tree(name: "")])
        let text = #"{"name":"é\"\n","children":[{},{"children":[]},{"name":""}]}"#
        #expect(tree.encoded == Array(text.utf8) && tree.body.encoded == tree.encoded)
        #expect(Tree().encoded == Array("{}".utf8))
    }
}
