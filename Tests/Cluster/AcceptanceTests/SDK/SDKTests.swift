import TandemSDK
import Testing

/// The SDK's typed calls against a real node.
@Suite(.oneNode(9, agents: ["ann", "bob"]), .timeLimit(.minutes(2)))
struct SDKTests {
    private struct Offered: Error {
        let offer: Offer
    }

    @Test func `a bot offers a menu under a lease and transfers`() async throws {
        let centre = try Centre.running
        try await centre.queue("fallback", [:], of: [])
        let bot = try centre.sdk("integration")
        var request = NewConversation(mediaType: "chat", queue: "fallback")
        request.lease = NewLease(seconds: 600)
        let created = try await bot.createConversation(request)
        let (id, lease) = (created.id, try #require(created.lease).number)
        var menu = NewMessage("Our tents")
        menu.lease = lease
        menu.cards = [Card("Ridgeway", buttons: [Card.Button("Order", payload: "sku-1")])]
        try await bot.postMessage(menu, in: id)
        try await bot.reportDelivery(DeliveryReport(failure: "Blocked"), of: 1, in: id)
        #expect(try await bot.messages(in: id).first?.delivery?.reason == "Blocked")
        #expect(try await bot.renewLease(lease, of: id).state == "selfService")
        #expect(try await bot.transferConversation(id, lease: lease, toQueue: "fallback").lease?.state == "transferred")
        let refusal = await #expect(throws: TandemError.self) { try await bot.endConversation(id, lease: lease) }
        #expect(refusal?.isLeaseLost == true)
        try await bot.abandonConversation(id)
    }

    @Test func `work items are created, changed and completed`() async throws {
        let admin = try Centre.running.sdk("admin")
        let worktype = """
            {"name": "Claim", "defaults": {"queue": "claims"}, "attributes": [{"name": "amount", "type": "number"}]}
            """
        _ = try await admin.put(["queues", "claims"], ["name": "Claims"], as: Empty.self)
        _ = try await admin.send("PUT", "/api/v1/worktypes/claim", body: Array(worktype.utf8))
        var claim = NewWorkItem(name: "Broken kettle", worktype: "claim")
        claim.externalTag = "4711"
        let item = try await admin.createWorkItem(claim).item
        let results = try await admin.createWorkItems([claim, NewWorkItem(name: "Lost", worktype: "unknown")])
        #expect(results.map(\.status) == [200, 422])
        var change = WorkItemChange()
        change.attributes = ["amount": .number(39.9)]
        try await admin.changeWorkItem(item.id, change, ifVersion: item.version)
        #expect(try await admin.workItems(query: ["worktype": "claim"]).items.first?.attributes == change.attributes)
        try await admin.perform(.complete(attributes: ["amount": .null]), onWorkItem: item.id)
        let done = try await admin.workItem(item.id)
        #expect(done.status == "Closed" && done.attributes.isEmpty)
    }

    @Test func `a table is evaluated with typed inputs and outputs`() async throws {
        let admin = try Centre.running.sdk("admin")
        let batch = """
            {"entries": [
              {"kind": "rules-schemas", "id": "s", "document": {"name": "S",
                "attributes": [{"name": "amount", "type": "number"}, {"name": "tier", "type": "string"}]}},
              {"kind": "decision-tables", "id": "t", "document": {"name": "T", "schema": "s",
                "inputs": [{"attribute": "amount"}], "outputs": [{"attribute": "tier"}],
                "rows": [{"when": ["> 100"], "then": ["Gold"]}]}}]}
            """
        _ = try await admin.send("POST", "/api/v1/configuration/apply", body: Array(batch.utf8))
        let result = try await admin.evaluateTable("t", inputs: ["amount": 150], as: [String: String].self)
        #expect(result.outputs == ["tier": "Gold"])
        #expect(result.decision == TableDecision(table: "t", version: 1, rows: [1]))
    }

    @Test func `a chat goes from its creation to its wrap-up`() async throws {
        let centre = try Centre.running
        try await centre.agents("ann", "bob")
        try await centre.queue(
            "help", ["wrapUpCodes": ["solved"], "afterContactWork": ["kind": "mandatory"]], of: ["ann", "bob"])
        let (channel, ann, bob) = (
            try centre.sdk("integration"), try centre.sdk("agent:ann"), try centre.sdk("agent:bob")
        )
        var request = NewConversation(mediaType: "chat", queue: "help")
        request.attributes = ["topic": "Returns"]
        let id = try await channel.createConversation(request).id
        for text in ["one", "two", "two", "three"] {
            try await channel.postMessage(NewMessage(text), in: id, key: text)
        }

        let offered = await #expect(throws: Offered.self) {
            try await ann.follow(["agent:ann"]) { update in
                if case .opened = update { try await ann.setPresence(of: "ann", to: "available", onQueue: true) }
                guard case .event(let event) = update, event.type == "com.tandem.offer.alerting.v1" else { return }
                let offer: Offer = try event.data()
                #expect(try await ann.offers(to: "ann").map(\.offerId) == [offer.offerId])
                try await ann.acceptOffer(offer.offerId)
                throw Offered(offer: offer)
            }
        }
        #expect(offered?.offer.conversation == id)
        try await ann.postMessage(NewMessage("Hello"), in: id)
        #expect(try await channel.messages(in: id).map(\.text) == ["one", "two", "three", "Hello"])
        #expect(try await channel.messages(in: id, after: 1, limit: 2).map(\.from) == ["customer", "agent"])
        let connected = try await ann.conversation(id)
        #expect(connected.owner == "ann" && connected.attributes["topic"] == "Returns")
        #expect(try await ann.agent("ann").inHand.map(\.conversation) == [id])

        try await ann.transferConversation(id, to: .queue("help"))
        try await centre.wait("the transfer", "/conversations/\(id)") { $0["owner"] == nil }
        let segment = try #require(connected.segments.first).id
        #expect(try await ann.wrapUp(segment: segment, code: "solved").wrapUpCode == "solved")
        #expect(await #expect(throws: TandemError.self) { try await bob.conversation("c-unknown") }?.status == 404)
        try await channel.endConversation(id)
        #expect(
            await #expect(throws: TandemError.self) { try await channel.postMessage(NewMessage("late"), in: id) }?
                .status == 409)
    }
}
