import Cluster
import ContactCentre
import HTTPAPI
import JSONDocuments
import Primitives
import Routing
import Testing

/// What needs the customers' keys, and what does not.
@Suite(.timeLimit(.minutes(1))) struct KeyStoreTests {
    @Test func `keys are made for the first thing that is sealed, and for nobody who is not there`() async throws {
        try await TestServer.run { server in
            let (source, store) = (try server.client("integration"), KeyStore(server.system))
            let id = try await source.send("POST", "/api/v1/customers", json: ["name": "Zoe"]).text("id")
            let nobody = String(id.dropLast()) + (id.hasSuffix("0") ? "1" : "0")
            let sealed: JSONValue = ["type": "visit", "attributes": ["page": "prices"]]
            for (customer, event, status, hasKeys) in [
                (id, ["type": "visit"], 201, false), (id, sealed, 201, true), (nobody, sealed, 404, false),
            ] {
                let answer = try await source.send("POST", "/api/v1/customers/\(customer)/journey", json: event)
                #expect(answer.status == status, "\(answer)")
                #expect(try await store.keys(of: CustomerID(customer)).lasting.isEmpty != hasKeys)
            }
        }
    }

    @Test func `without the key store an offer says all that is not sealed`() async throws {
        // As shard 1 it is kept by the other node, which is not there.
        let placing = { (map: inout ShardMap) in map.places[Int(map.keyStore.number)] = map.places[1] }
        try await TestServer.run(nodes: [NodeID("n1"), NodeID("n2")], placing: placing) { server in
            func near(_ kind: EntityKind) throws -> String {
                try #require((0..<256).map { "near-\($0)" }.first { server.leads(EntityID(kind, $0)) })
            }
            let (agent, queue, customer) = (try near(.agent), try near(.queue), CustomerID(try near(.customer)))
            let (admin, desk) = (try server.client("admin"), try server.agent(agent))
            _ = try await admin.send("PUT", "/api/v1/agents/\(agent)", json: ["name": "Ana"])
            _ = try await admin.send(
                "PUT", "/api/v1/queues/\(queue)", json: ["name": "Near"])
            _ = try await admin.send(
                "PUT", "/api/v1/queues/\(queue)/members", json: ["items": [["agent": .text(agent)]]])
            _ = try await desk.send(
                "PUT", "/api/v1/agents/\(agent)/presence", json: ["presence": "available", "onQueue": true])
            let event = JourneyEvent("visit", at: server.node.world.clock.now, [Attribute("page", "prices")])
            _ = try await server.system.customer(customer).create(CustomerProfile(name: "Zoe"), identifiers: [])
            _ = try await server.system.customer(customer).send(
                .add(event.sealed(with: CustomerKeys(lasting: [1]), by: NoSealer())))
            var work = NewConversation(queue: QueueID(queue), media: .email)
            (work.identification, work.routing.customer) = (.known(customer), customer)
            _ = try await server.system.conversation(ConversationID(try near(.conversation))).create(work)

            let offers = try await SampleCentre.wait("it rings", desk, "/api/v1/agents/\(agent)/offers") {
                $0["items"]?.list?.isEmpty == false
            }
            let known = try #require(offers["items"]?.list?.first?["customer"])
            let visit = try #require(known["journey"]?.list?.first { $0["type"] == "visit" })
            #expect(known["name"] == "Zoe" && known["degraded"] == true && visit["attributes"]?["page"] == nil)
        }
    }
}
