import AppCore
import AppsTestSupport
import Channels
import Database
import HTTPTypes
import JSONDocuments
import Testing

/// An entry whose state this release does not know must never allow a message.
@Suite(.applications) struct ConsentRouteTests {
    private let centre: Centre
    private let consents: Consents

    init() async throws {
        centre = try Centre()
        consents = Consents(centre.services)
        for (name, state) in [("in", Consents.State.optedIn), ("out", .optedOut), ("unknown", .optedOut)] {
            try await consents.set(state, for: address(name), on: "email", source: "test")
        }
        try await centre.services.database.query(
            "UPDATE consents SET state = 'suspended' WHERE address = \(address("unknown"))")
    }

    private func address(_ name: String) -> String { "\(name)@\(centre.division).example" }

    @Test func `the check before a single message fails on an unknown state`() async throws {
        #expect(try await consents.state(of: address("out"), on: "email") == .optedOut)
        #expect(try await consents.state(of: address("absent"), on: "email") == nil)
        await #expect(throws: UnreadableData.self) { try await consents.state(of: address("unknown"), on: "email") }
    }

    @Test func `the check of campaigns counts an unknown state as opted out`() async throws {
        let blocked = try await consents.optedOut(among: ["in", "out", "unknown", "absent"].map(address), on: "email")
        #expect(blocked == [address("out"), address("unknown")])
    }

    @Test func `only an administrator replaces an unknown state with an opt-in`() async throws {
        let optIn: JSONValue = ["channel": "email", "address": .text(address("unknown")), "state": "optedIn"]
        func listed() async throws -> [String?] {
            try await centre.admin.get("/consents?state=optedIn&q=unknown@\(centre.division)").each("address")
        }
        try await centre.agent("Ann").send(.post, "/consents", optIn).refused(500)
        #expect(try await listed() == [])
        try await centre.admin.post("/consents", optIn)
        #expect(try await listed() == [address("unknown")])
    }

    @Test func `the list leaves out only the entry with an unknown state`() async throws {
        let listed = try await centre.admin.get("/consents?q=\(centre.division)").each("address")
        #expect(Set(listed) == [address("in"), address("out")])
    }
}
