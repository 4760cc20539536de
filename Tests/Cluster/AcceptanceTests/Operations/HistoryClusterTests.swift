import Foundation
import Testing

/// Ended conversations on the disks of real nodes.
@Suite(.timeLimit(.minutes(5))) struct HistoryClusterTests {
    private static let nodes = ["n1", "n2", "n3"]
    private static let secret = "zq7history41"
    /// Enough to complete an archive part, so that the conversation is in a file.
    private static let bulk = JSON.object(
        Dictionary(uniqueKeysWithValues: (1...40).map { ("a\($0)", .text(String(repeating: secret, count: 80))) }))
    private static let mail: JSON = [
        "mediaType": "email", "externalId": "mail-1", "attributes": bulk,
        "customer": ["email": .text("\(secret)@example.test")],
    ]
    private static let thread: JSON = ["mediaType": "social", "threadKey": "wall"]
    private let cluster = ProcessCluster(12)

    @Test func `evicted conversations survive a kill and a damaged file, and can be changed and erased`() async throws {
        try await cluster.prepare(agents: ["ann"])
        _ = try await cluster.prepareFounders()
        try await startNodes()
        let centre = try cluster.centre(Self.nodes)
        let (mail, post, chat) = try await endConversations(centre)
        let customer = try #require(try await centre.conversation(mail)["customerId"]?.text)
        let before = try await lists(of: customer, centre)
        try #require(before.map(\.count) == [3, 3, 1, 1, 1, 3, 0, 0])

        try await centre.advance(seconds: 601)
        try await waitUntilEvicted(3)
        let files = try await killNodesOnceWritten()
        let key = try #require(try cluster.evictionKey(of: mail, in: "data"))
        for file in files.dropLast() { try cluster.damage(file, at: 100) }
        try await startNodes()
        try await centre.wait("all shards are led", "/conversations") { $0["items"]?.list.count == 3 }
        #expect(try await lists(of: customer, centre) == before)
        #expect(try await centre.transcript(of: mail) == ["Hello"])
        #expect(try await centre.call("line", Self.mail) == mail)
        try await waitUntilEvicted(3)

        #expect(try await centre.call("line", Self.thread) == post)
        #expect(try await centre.conversation(post)["state"] != "ended")
        try await centre.get("integration", "PUT", "/conversations/\(chat)/customer", ["customer": .text(customer)])
        #expect(try await centre.conversation(chat)["customerId"]?.text == customer)

        let erasure = try #require(try await centre.get("compliance", "DELETE", "/customers/\(customer)")["id"]?.text)
        try await centre.wait("the erasure is done", "/cluster/operations/\(erasure)", within: .seconds(90)) {
            $0["state"] == "done"
        }
        #expect(try await centre.conversation(mail)["attributes"] == [:])
        #expect(try cluster.files(in: "data", holdingAnyOf: [key, Data(Self.secret.utf8)]) == [])
    }

    private func startNodes() async throws {
        for node in Self.nodes { try cluster.start(node, testClock: true) }
        for node in Self.nodes { try await cluster.waitUntilReady(node) }
    }

    private func endConversations(_ centre: Centre) async throws -> (mail: String, post: String, chat: String) {
        try await centre.agents("ann")
        try await centre.queue("line", of: ["ann"])
        let (post, chat) = try await (centre.call("line", Self.thread), centre.call("line", ["mediaType": "chat"]))
        for id in [post, chat] {
            try await centre.get("integration", "POST", "/conversations/\(id)/abandon")
            try await centre.wait("it ends", "/conversations/\(id)") { $0["state"] == "ended" }
        }
        let mail = try await centre.call("line", Self.mail)
        try await centre.say("Hello", in: mail)
        try await centre.goOnQueue("ann")
        try await centre.serve(mail, by: "ann")
        return (mail, post, chat)
    }

    private func lists(of customer: String, _ centre: Centre) async throws -> [[JSON]] {
        var lists: [[JSON]] = []
        for filter in [
            "state=ended", "queue=line", "agent=ann", "customer=\(customer)", "externalId=mail-1",
            "from=2020-01-01T00:00:00Z", "from=2099-01-01T00:00:00Z", "state=waiting",
        ] {
            lists.append(try await centre.wait(filter, "/conversations?\(filter)") { _ in true }["items"]?.list ?? [])
        }
        return lists
    }

    private func waitUntilEvicted(_ count: Int) async throws {
        for node in Self.nodes {
            try await cluster.wait("\(node) has evicted \(count) conversations") {
                try await cluster.centre([node]).metrics().contains("\ntandem_history_conversations \(count)\n")
            }
        }
    }

    /// Returns the history file of each node.
    private func killNodesOnceWritten() async throws -> [String] {
        var files: [String] = []
        try await cluster.wait("each node has a history file") {
            files = try cluster.files(in: "data").filter { $0.hasSuffix("/00-0002000000000000.arc") }
            return files.count == Self.nodes.count
        }
        await cluster.kill(Self.nodes)
        return files
    }
}
