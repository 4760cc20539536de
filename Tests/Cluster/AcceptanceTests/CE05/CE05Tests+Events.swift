import APIClient
import Foundation
import Testing

/// Events that come in bulk, and what an agent's stream says of them.
extension CE05Tests {
    @Test func `each line of a batch has its result, and bad lines keep no good one out`() async throws {
        let centre = try Centre.running
        let one = try await customer("Hal", "hal@example.test")
        let other = try await customer("Ida", "ida@example.test")
        let lines = [
            #"{"customer": "\#(one)", "type": "first", "time": "2026-01-01T00:00:00Z"}"#,
            #"{"customer": "#,
            "",
            #"{"customer": "\#(one)"}"#,
            #"{"customer": "p-413nz03d4jnh8qn03egz1x0896", "type": "lost"}"#,
            #"{"customer": "\#(one)", "type": "ahead", "time": "2999-01-01T00:00:00Z"}"#,
            #"{"customer": "\#(other)", "type": "visit", "attributes": {"page": "prices"}}"#,
            #"{"customer": "\#(one)", "type": "last", "time": "2026-01-02T00:00:00Z"}"#,
        ]
        // A repetition is answered alike, and adds nothing.
        for _ in 1...2 {
            let results = try await centre.tell(lines, key: "hal-and-ida")
            #expect(results.compactMap { $0["line"]?.number } == [1, 2, 4, 5, 6, 7, 8])
            #expect(results.compactMap { $0["status"]?.number } == [201, 400, 422, 404, 422, 201, 201])
            #expect(results.compactMap { $0["errors"]?.list.first?["pointer"]?.text } == ["/type", "/time"])
            #expect(try await journey(one).compactMap { $0["type"]?.text } == ["last", "first"])
            #expect(try await journey(other).compactMap { $0["attributes"]?["page"]?.text } == ["prices"])
        }
    }

    @Test func `the event of an offer says who the customer is and what happened lately`() async throws {
        let centre = try Centre.running
        try await centre.agents("ann-e")
        try await centre.queue("mail-e", ["alertSeconds": ["email": 60]], of: ["ann-e"])
        let id = try await customer("Kim", "kim@example.test", segment: "gold")
        try await treatment("kind-e", for: "mail-e", ["agentMessage": "Be kind"])
        try await centre.goOnQueue("ann-e")
        func ring(about item: String) async throws -> String {
            try await centre.get(
                "integration", "POST", "/customers/\(id)/journey",
                ["type": "order.placed", "attributes": ["item": .text(item)]])
            let mail = try await write("email", to: "mail-e", from: ["email": "kim@example.test"])
            return try #require(mail["id"]?.text)
        }
        let first = try await ring(about: "lamp")
        _ = try await centre.offer("ann-e")
        let events = try centre.events(of: "ann-e")
        func expectOffer(of conversation: String, about item: String) async throws {
            for try await event in events where event.event == "com.tandem.offer.alerting.v1" {
                let offer = try JSONDecoder().decode(JSON.self, from: Data(event.data.utf8))["data"]
                guard offer?["conversation"]?.text == conversation else { continue }
                let known = try #require(offer?["customer"], "\(event)")
                #expect(known["id"]?.text == id && known["name"] == "Kim" && known["segment"] == "gold", "\(known)")
                #expect(known["facts"]?["pendingInteractions"] == 0)
                #expect(offer?["agentMessage"] == "Be kind")
                let order = known["journey"]?.list.first { $0["type"] == "order.placed" }
                #expect(order?["attributes"]?["item"]?.text == item, "\(known)")
                return
            }
            Issue.record("the stream ended without an offer of \(conversation)")
        }
        // One rang before the stream began, the other rings while it is open.
        try await expectOffer(of: first, about: "lamp")
        try await centre.end(try await centre.accept("ann-e"), by: "ann-e")
        try await centre.wait("it is over", "/customers/\(id)") { $0["facts"]?["repeatContacts"] == 1 }
        try await expectOffer(of: try await ring(about: "shade"), about: "shade")
    }
}
