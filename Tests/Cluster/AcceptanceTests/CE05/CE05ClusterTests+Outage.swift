import Foundation
import Testing

/// Customers of whom nothing can be learned.
extension CE05ClusterTests {
    /// Of the eight: one that has neither the configuration, nor the queue, nor the agent.
    private static let lostShard = 7

    @Test
    func `CE05 check 10: where nothing can be learned of the customer, it is routed as anybody's and not refused`()
        async throws
    {
        try await cluster.prepare(agents: ["ann"])
        try await cluster.prepareFounder("n1")
        try await cluster.startAndWait("n1")
        let centre = try cluster.centre(["n1"])
        try await centre.agents("ann")
        try await centre.queue("mail", ["alertSeconds": ["email": 60]], of: ["ann"])
        try await centre.get(
            "admin", "PUT", "/treatments/gold",
            ["name": "Gold", "priority": 100, "conditions": [["fact": "segment", "isOneOf": ["gold"]]]])
        let addresses = (0..<24).map { "gold-\($0)@example.test" }
        for address in addresses {
            // The key names the customer, and so its shard.
            let body: JSON = ["segment": "gold", "emails": [.text(address)]]
            try #require(try await centre.ask("admin", "POST", "/customers", body, key: address).status == 201)
            try await centre.wait("it is found", "/customers?email=\(address)") { $0["items"]?.list.count == 1 }
        }
        try await loseShard(centre)

        let mails = try await withThrowingTaskGroup(of: JSON.self) { group in
            for address in addresses { group.addTask { try await Self.mail(from: address, to: centre) } }
            return try await group.reduce(into: []) { $0.append($1) }
        }
        let (plain, treated) = (mails.filter { $0["degraded"] == true }, mails.filter { $0["degraded"] != true })
        try #require(!plain.isEmpty && !treated.isEmpty)
        #expect(plain.allSatisfy { $0["priority"] == 0 && $0["treatment"] == nil }, "\(plain)")
        #expect(plain.contains { $0["identification"] == "degraded" && $0["customerId"] == nil }, "\(plain)")
        #expect(treated.allSatisfy { $0["priority"] == 100 && $0["treatment"]?["id"] == "gold" }, "\(treated)")

        try await centre.goOnQueue("ann")
        for _ in treated {
            let served = try await centre.accept("ann")
            #expect(treated.contains { $0["id"]?.text == served })
            try await centre.end(served, by: "ann")
        }
        let offer = try await centre.offer("ann")
        #expect(offer["degraded"] == true && plain.contains { $0["id"] == offer["conversation"] }, "\(offer)")
        #expect(try await centre.accept("ann") == offer["conversation"]?.text)
    }

    /// Its only copy goes to a node, which dies.
    private func loseShard(_ centre: Centre) async throws {
        for node in ["n2", "n3"] {
            try await cluster.prepareJoiner(node, seeds: ["n1"], token: try await cluster.token(for: node, of: ["n1"]))
            try await cluster.startAndWait(node)
        }
        let move = try await centre.get(
            "admin", "POST", "/cluster/shards/\(Self.lostShard)/move", ["from": "n1", "to": "n2"])
        try await centre.wait("it has moved", "/cluster/operations/\(try #require(move["id"]?.text))") {
            $0["state"] == "done"
        }
        cluster.signal(SIGKILL, "n2")
        _ = try await cluster.end(of: "n2")
    }

    /// One conversation in eight would itself be kept by the lost shard: it is sent again under another name.
    private static func mail(from address: String, to centre: Centre) async throws -> JSON {
        var last = ""
        for number in 0..<4 {
            let answer = try await centre.ask(
                "integration", "POST", "/conversations",
                [
                    "mediaType": "email", "queue": "mail", "externalId": .text("\(address) \(number)"),
                    "customer": ["email": .text(address)],
                ])
            if answer.status == 201 { return answer.body }
            last = "\(answer)"
        }
        throw Centre.Failure(description: last)
    }
}
