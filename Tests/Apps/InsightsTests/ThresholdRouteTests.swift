import AppsTestSupport
import HTTPTypes
import JSONDocuments
import Testing

@Suite(.applications) struct ThresholdRouteTests {
    @Test func `a bad threshold is refused at its field`() async throws {
        let centre = try Centre()
        let sue = try await centre.user("Sue Park", role: "supervisor")
        func put(_ fields: JSONValue) async throws -> Reply {
            let body = centre.inDivision.with(["name": "Bad", "metric": "serviceLevelPercent"]).with(fields)
            return try await sue.send(.put, "/queue-thresholds/\(centre.id("bad"))", body)
        }
        let queues: JSONValue = try await [.text(centre.queue()), .text(Centre().queue()), "none"]
        #expect(try await put([:]).pointers() == ["/warning"])
        #expect(try await put(["warning": 101]).pointers() == ["/warning"])
        #expect(try await put(["warning": 60, "critical": 80]).pointers() == ["/critical"])
        #expect(try await put(["warning": 80, "queues": queues]).pointers() == ["/queues/1", "/queues/2"])
        let withoutDivision = try await put(["warning": 80, "division": .null])
        #expect([403, 422].contains(withoutDivision.status))
    }
}
