import Foundation
import HTTPAPI
import JSONDocuments
import Testing

/// Removing a queue whose work goes to another (routing-semantics 5).
@Suite(.timeLimit(.minutes(5))) struct QueueDrainTests {
    private static let plain: JSONValue = ["mediaType": "chat", "queue": "service"]

    private static func drain(_ centre: SampleCentre, _ status: Int, saying words: String? = nil) async throws {
        let answer = try await centre.admin.send("DELETE", "/api/v1/queues/service?drainTo=second")
        try #require(answer.status == status, "\(answer)")
        if let words { #expect(try answer.text("detail").contains(words), "\(answer)") }
    }

    @discardableResult
    private static func line(_ queue: String, of count: Int64, _ centre: SampleCentre) async throws -> [JSONValue] {
        let body = try await SampleCentre.wait("\(count) wait", centre.admin, "/api/v1/queues/\(queue)/waiting") {
            $0["total"]?.integer == count
        }
        return body["items"]?.list ?? []
    }

    @Test func `all that waits moves, and stands before what came later`() async throws {
        try await TestServer.run { server in
            let centre = try await SampleCentre(server)
            try await centre.put("/queues/second", ["name": "Second"])
            var ids: Set<String> = []
            for _ in 0..<20 { ids.insert(try await centre.create()) }
            try await Self.line("service", of: 20, centre)
            try await Task.sleep(for: .milliseconds(20))
            let later = try await centre.create(["mediaType": "chat", "queue": "second"])
            try await Self.line("second", of: 1, centre)
            try await Self.drain(centre, 204)
            try await Self.drain(centre, 404)
            let order = try await Self.line("second", of: 21, centre).compactMap { $0["conversation"]?.text }
            #expect(Set(order.dropLast()) == ids)
            #expect(order.last == later)
        }
    }

    @Test func `what the other does not take keeps the queue, and a repetition goes on`() async throws {
        try await TestServer.run { server in
            let centre = try await SampleCentre(server)
            try await centre.put("/queues/second", ["name": "Second", "mediaTypes": ["chat"]])
            let call = try await centre.create(["mediaType": "voice", "queue": "service"])
            _ = try await centre.create()
            try await Self.line("service", of: 2, centre)
            try await Self.drain(centre, 409, saying: "\(call) is voice")
            try await Self.drain(centre, 409, saying: "The queue stays")
            try await Self.line("second", of: 1, centre)
            try await centre.put("/queues/second", ["name": "Second"], status: 200)
            try await Self.drain(centre, 204)
            try await Self.line("second", of: 2, centre)
        }
    }

    @Test func `what rings moves, and what is connected stays`() async throws {
        try await TestServer.run { server in
            let centre = try await SampleCentre.ofTwo(server)
            let connected = try await centre.create()
            #expect(try await centre.accept("ana") == connected)
            let ringing = try await centre.create(Self.plain)
            _ = try await SampleCentre.wait("it rings", centre.admin, SampleCentre.address(ringing)) {
                $0["state"]?.text == "alerting"
            }
            try await Self.drain(centre, 409, saying: "\(connected) is with an agent")
            #expect(try await centre.accept("zoe") == ringing)
        }
    }

    @Test func `a scheduled callback keeps its time, where its number may be called`() async throws {
        try await TestServer.run { server in
            let centre = try await SampleCentre(server)
            let calling: JSONValue = ["name": "Calls", "callback": ["enabled": true]]
            try await centre.put("/queues/service", calling, status: 200)
            try await centre.put(
                "/queues/second", ["name": "Second", "callback": ["enabled": true, "allowedNumbers": ["+41"]]])
            let time = JSONValue.text(Date.now.addingTimeInterval(86_400).ISO8601Format())
            let agreed = try await centre.admin.send(
                "POST", "/api/v1/callbacks", json: ["queue": "service", "number": "+4930123456", "scheduledAt": time])
            let path = SampleCentre.address(try agreed.text("id"))
            _ = try await centre.create()
            try await Self.line("service", of: 1, centre)
            try await Self.drain(centre, 409, saying: "may not call")
            try await centre.put("/queues/second", calling, status: 200)
            try await Self.drain(centre, 204)
            _ = try await SampleCentre.wait("it is scheduled there", centre.admin, path) {
                $0["queue"]?.text == "second" && $0["state"]?.text == "scheduled"
            }
            try await Self.line("second", of: 1, centre)
        }
    }

    @Test func `nothing moves out of a queue that is in use, or into one that could end it`() async throws {
        try await TestServer.run { server in
            let centre = try await SampleCentre(server)
            _ = try await centre.create()
            try await Self.line("service", of: 1, centre)
            let back: JSONValue = ["maxWaiting": 5, "action": "queue", "queue": "service"]
            try await centre.put("/queues/second", ["name": "Second", "overflow": back])
            try await Self.drain(centre, 409, saying: "flows out into it. Nothing changed")
            let end: JSONValue = ["maxWaiting": 5, "action": "end"]
            try await centre.put("/queues/second", ["name": "Second", "overflow": end], status: 200)
            try await Self.drain(centre, 409, saying: "could be ended by the overflow")
            try await Self.line("service", of: 1, centre)
        }
    }
}
