import Cluster
import ContactCentre
import Foundation
import HTTPAPI
import JSONDocuments
import Primitives
import Routing
import Testing

@Suite struct CustomerTests {
    @Test(.timeLimit(.minutes(1)))
    func `a customer is gone when its erasure is answered`() async throws {
        try await TestServer.run(erasureTimeout: .seconds(50)) { server in
            let driver = ErasureDriver(system: server.system) { _ in }
            let driving = Task { await driver.run() }
            defer { driving.cancel() }
            let admin = try server.client("admin")
            let id = try await admin.send("POST", "/api/v1/customers", json: ["name": "Zoe"]).text("id")
            let state = try await admin.send("DELETE", "/api/v1/customers/\(id)").text("state")
            #expect(["purging", "done"].contains(state), "\(state)")
            #expect(try await admin.send("GET", "/api/v1/customers/\(id)").status == 404)
        }
    }

    @Test func `an identifier of the right form that nobody can have finds nobody`() async throws {
        try await TestServer.run { server in
            let long = String(repeating: "%C3%A4", count: 200)
            for query in ["handle=\(long)", "email=\(long)@example.org"] {
                let answer = try await server.client("admin").send("GET", "/api/v1/customers?\(query)")
                #expect(try answer.body["items"]?.list == [], "\(answer)")
            }
        }
    }

    @Test(.timeLimit(.minutes(1)))
    func `a journey goes on from any place that a client makes up`() async throws {
        try await TestServer.run { server in
            let client = try server.client("integration")
            let made = try await client.send("POST", "/api/v1/customers", json: ["name": "Zoe"])
            let id = try #require(try made.body["id"]?.text)
            let path = "/api/v1/customers/\(id)/journey"
            let told = try await client.send("POST", path, json: ["type": "order.placed"])
            #expect(told.status == 201, "\(told)")
            for time in [Int64.min, 0, .max] {
                for number in [UInt64.min, .max] {
                    for customer in ["", "~"] {
                        var writer = ByteWriter()
                        writer.write(time)
                        writer.write(number)
                        let cursor = (writer.bytes + customer.utf8).map { String(256 + Int($0), radix: 16).dropFirst() }
                        let answer = try await client.send("GET", "\(path)?cursor=\(cursor.joined())")
                        #expect(answer.status == 200, "\(answer)")
                        #expect(try answer.body["items"]?.list?.count == (time == .max ? 1 : 0))
                    }
                }
            }
        }
    }

    @Test(.timeLimit(.minutes(1)))
    func `events are told as long as their type says, and a report says why`() async throws {
        try await TestServer.run { server in
            let admin = try server.client("admin")
            let id = try await admin.send("POST", "/api/v1/customers", json: ["name": "Zoe"]).text("id")
            let path = "/api/v1/customers/\(id)/journey"
            func types() async throws -> [String?]? {
                try await admin.send("GET", path).body["items"]?.list?.map { $0["type"]?.text }
            }
            let before = Date(timeIntervalSinceNow: -3 * 86_400).ISO8601Format()
            for type in ["visit", "order.placed"] {
                let told = try await admin.send("POST", path, json: ["type": .text(type), "time": .text(before)])
                #expect(told.status == 201, "\(told)")
            }
            #expect(try await types() == ["order.placed", "visit"])
            let rule: JSONValue = ["purpose": "Advice on the web", "keepDays": 2]
            #expect(try await admin.send("PUT", "/api/v1/event-types/visit", json: rule).status == 201)
            #expect(try await types() == ["order.placed"])
            let late = try await admin.send("POST", path, json: ["type": "visit", "time": .text(before)])
            #expect(late.status == 422, "\(late)")
            #expect(try late.body["errors"]?.list?.map { $0["pointer"]?.text } == ["/time"])
            let told = try await admin.send(
                "POST", path, json: ["type": "visit", "attributes": ["page": "prices"]])
            #expect(told.status == 201, "\(told)")
            let report = try await admin.send("GET", "/api/v1/customers/\(id)/report").body
            #expect(report["journey"]?.list?.first?["attributes"] == ["page": "prices"])
            #expect(
                report["eventTypes"]?.list == [["id": "visit", "purpose": "Advice on the web", "keepDays": 2]])
        }
    }

    @Test(.timeLimit(.minutes(1)))
    func `who reads of a customer is noted, also after that one is forgotten`() async throws {
        try await TestServer.run { server in
            let (source, officer) = (try server.client("integration"), try server.client("compliance"))
            let made = try await source.send("POST", "/api/v1/customers", json: ["emails": ["zoe@example.org"]])
            let id = try made.text("id")
            for path in ["\(id)", "\(id)", "\(id)/journey", "?email=zoe@example.org"] {
                let separator = path.hasPrefix("?") ? "" : "/"
                #expect(try await source.send("GET", "/api/v1/customers\(separator)\(path)").status == 200)
            }
            #expect(try await source.send("GET", "/api/v1/conversations?customer=\(id)").status == 200)
            let report = try await officer.send("GET", "/api/v1/customers/\(id)/report").body
            let seen = report["accesses"]?.list?.map { $0["what"]?.text }
            #expect(seen == ["report", "conversations", "found", "journey", "read"].map { "customer.\($0)" })
            #expect(try await officer.send("DELETE", "/api/v1/customers/\(id)").status == 202)
            try await server.system.customer(CustomerID(id)).erase()
            let first = try await officer.send("GET", "/api/v1/audit?customer=\(id)&limit=5").body
            #expect(first["items"]?.list?.first?["what"] == "customer.erased")
            let cursor = try #require(first["nextCursor"]?.text)
            let rest = try await officer.send("GET", "/api/v1/audit?customer=\(id)&cursor=\(cursor)").body
            #expect(rest["items"]?.list?.count == 1 && rest["nextCursor"] == nil)
            #expect(rest["items"]?.list?.first?["who"] == first["items"]?.list?.last?["who"])
            #expect(try await source.send("GET", "/api/v1/audit?customer=\(id)").status == 403)
        }
    }

    @Test func `who may forget a customer can find that one by an address, and change nothing`() async throws {
        try await TestServer.run { server in
            let (source, officer) = (try server.client("integration"), try server.client("compliance"))
            let made = try await source.send("POST", "/api/v1/customers", json: ["emails": ["zoe@example.org"]])
            let id = try made.text("id")
            let found = try await officer.send("GET", "/api/v1/customers?email=zoe@example.org").body
            #expect(found["items"]?.list?.map { $0["id"]?.text } == [id])
            #expect(try await officer.send("PATCH", "/api/v1/customers/\(id)", json: ["name": "Z"]).status == 403)
        }
    }

    @Test(.timeLimit(.minutes(1)))
    func `the last word of a customer about a purpose counts, whoever tells it and however late`() async throws {
        try await TestServer.run { server in
            let admin = try server.client("admin")
            func said(_ purpose: JSONValue, _ granted: JSONValue, on day: Int) -> JSONValue {
                ["purpose": purpose, "granted": granted, "time": .text("2026-01-0\(day)T12:00:00.000Z")]
            }
            let (yes, no, calls) = (said("sms", true, on: 1), said("sms", false, on: 2), said("calls", true, on: 1))
            let id = try await admin.send("POST", "/api/v1/customers", json: ["consents": [yes, calls]]).text("id")
            let path = "/api/v1/customers/\(id)"
            for word in [no, yes] {
                #expect(
                    try await admin.send("PATCH", path, json: ["consents": [word]]).body["consents"] == [calls, no])
            }
            let never = said("calls", false, on: 1)
            let other = try await admin.send("POST", "/api/v1/customers", json: ["consents": [never]]).text("id")
            _ = try await admin.send("POST", "\(path)/merge", json: ["customer": .text(other)])
            #expect(try await admin.send("GET", "\(path)/report").body["customer"]?["consents"] == [never, no])
            let ahead: JSONValue = ["purpose": "sms", "granted": true, "time": "2999-01-01T00:00:00Z"]
            let refused = try await admin.send("PATCH", path, json: ["consents": [ahead]])
            #expect(try refused.body["errors"]?.list?.first?["pointer"] == "/consents/0/time")
        }
    }

    @Test(.timeLimit(.minutes(1)))
    func `while a customer's shard is away its call rings all the same, and the offer says what it lacks`() async throws
    {
        try await TestServer.run(nodes: ["n1", "n2"].map { NodeID($0) }) { server in
            let names = (0..<64).map { "near-\($0)" }
            let queue = try #require(names.first { server.leads(QueueID($0).entity) })
            let agent = try #require(names.first { server.leads(AgentID($0).entity) })
            let customer = try #require(names.first { !server.leads(CustomerID($0).entity) })
            let known = try #require(
                names.compactMap { CustomerIdentifier(.externalID, $0) }.first { server.leads($0.entity) })
            _ = try await server.system.identifier(known).send(.hold(CustomerID(customer)))
            let (admin, desktop) = (try server.client("admin"), try server.agent(agent))
            let documents: [(String, JSONValue)] = [
                ("queues/\(queue)", ["name": "Near"]), ("agents/\(agent)", ["name": "Near"]),
                ("queues/\(queue)/members/\(agent)", [:]),
                (
                    "treatments/known",
                    ["name": "Known", "priority": 9, "conditions": [["fact": "repeatContacts", "maximum": 9]]]
                ),
                ("agents/\(agent)/presence", ["presence": "available", "onQueue": true]),
            ]
            for (path, document) in documents {
                let answer = try await admin.send("PUT", "/api/v1/\(path)", json: document)
                #expect(answer.status < 300, "\(answer)")
            }
            // Its own shard may be one of those that are away.
            for name in names {
                let call: JSONValue = [
                    "mediaType": "chat", "queue": .text(queue), "externalId": .text(name),
                    "customer": ["externalId": .text(known.value)],
                ]
                let answer = try await admin.send("POST", "/api/v1/conversations", json: call)
                guard answer.status == 201 else { continue }
                #expect(try answer.body["priority"] == 0, "\(answer)")
                break
            }
            var offer: JSONValue?
            while offer == nil {
                try await Task.sleep(for: .milliseconds(10))
                offer = try await desktop.send("GET", "/api/v1/agents/\(agent)/offers").body["items"]?.list?.first
            }
            #expect(offer?["degraded"] == true && offer?["customer"] == ["id": .text(customer), "degraded": true])
        }
    }
}
