import APIClient
import Foundation
import Testing

/// `tandem-node --test-clock` on real nodes.
@Suite(.serialized, .timeLimit(.minutes(5))) struct TestClockClusterTests {
    private static let threeDays = 72.0 * 3_600

    private let cluster = ProcessCluster(8)

    private func start(nodes count: Int) async throws -> [String] {
        try await cluster.prepare(agents: ["ann"])
        if count == 1 { try await cluster.prepareFounder("n1") }
        let nodes = count == 1 ? ["n1"] : try await cluster.prepareFounders()
        for node in nodes { try cluster.start(node, testClock: true) }
        for node in nodes { try await cluster.waitUntilReady(node) }
        return nodes
    }

    private func restart(_ node: String, testClock: Bool) async throws {
        cluster.signal(SIGKILL, node)
        _ = try await cluster.end(of: node)
        try cluster.start(node, testClock: testClock)
    }

    @Test(arguments: [1, 3])
    func `timers have fired after a jump of 72 hours, and an agent with an open stream stays on queue`(
        count: Int
    ) async throws {
        let centre = try cluster.centre(try await start(nodes: count))
        try await centre.get("admin", "PUT", "/agents/ann", ["name": "Ann"])
        let rules: JSON = [
            "alertSeconds": ["voice": 900], "afterContactWork": ["kind": "mandatoryTimed", "seconds": 3_600],
            "wrapUpCodes": ["none"], "defaultWrapUpCode": "none",
        ]
        try await centre.queue("line", rules, of: ["ann"])
        var events = try centre.events(of: "ann").makeAsyncIterator()
        try await centre.goOnQueue("ann")
        let first = try await centre.call("line")
        // An event proves that the stream is open.
        #expect(try await events.next() != nil)
        try await centre.serve(first, by: "ann")
        try await centre.wait("Ann wraps up", "/agents/ann") { $0["inHand"]?.list.first?["state"] == "wrapUp" }

        try await centre.advance(seconds: Self.threeDays)
        #expect(try await centre.conversation(first)["segments"]?.list.first?["wrapUpCode"] == "none")
        #expect(try await centre.get("admin", "GET", "/agents/ann")["routingStatus"] == "idle")

        let second = try await centre.call("line")
        try await centre.wait("it rings", "/conversations/\(second)") { $0["state"] == "alerting" }
        try await centre.advance(seconds: Self.threeDays)
        #expect(try await centre.get("admin", "GET", "/agents/ann")["routingStatus"] == "notResponding")
        #expect(try await centre.conversation(second)["segments"]?.list.map { $0["state"] } == ["unanswered"])
        withExtendedLifetime(events) {}
    }

    @Test func `a jump on one of three nodes is not taken for a wrong clock or a lost node`() async throws {
        let nodes = try await start(nodes: 3)
        let first = try cluster.centre(["n1"])
        try await first.advance(seconds: Self.threeDays)
        // Commits on several shards exchange the heartbeats that carry the nodes' clocks.
        try await first.queue("line")
        for _ in 1...8 { _ = try await first.call("line") }
        let health = try await first.wait("all lead", "/cluster/health") {
            $0["items"]?.list.map { $0["duty"] } == nodes.map { _ in "leads" }
        }
        #expect(
            health["items"]?.list.allSatisfy { abs($0["clockOffsetMs"]?.number ?? .infinity) < 3_600_000 } == true,
            "\(health)")
        #expect(try await first.get("admin", "GET", "/cluster/operations")["items"] == [])
        #expect(try await cluster.centre(["n2"]).get("admin", "GET", "/cluster/test-clock")["offsetSeconds"] == 0)
    }

    @Test func `opening hours follow the clock`() async throws {
        let centre = try cluster.centre(try await start(nodes: 1))
        let day = { (days: Double) in "\(Date(timeIntervalSinceNow: days * 86_400).ISO8601Format().prefix(16))" }
        let opening: JSON = ["start": .text(day(2)), "end": .text(day(4))]
        try await centre.queue("line")
        try await centre.get(
            "admin", "PUT", "/schedules/later", ["name": "Later", "timeZone": "UTC", "openings": [opening]])
        try await centre.get(
            "admin", "PUT", "/service-lines/help", ["name": "Help", "schedule": "later", "queue": "line"])
        #expect(try await centre.get("admin", "POST", "/service-lines/help/evaluate", [:])["state"] == "closed")
        try await centre.advance(seconds: Self.threeDays)
        #expect(try await centre.get("admin", "POST", "/service-lines/help/evaluate", [:])["state"] == "open")
    }

    @Test func `a restart keeps the offset, and needs the flag`() async throws {
        let centre = try cluster.centre(try await start(nodes: 1))
        try await centre.advance(seconds: Self.threeDays)
        let before = try #require(try await centre.get("admin", "GET", "/cluster/test-clock")["now"]?.time)
        try await restart("n1", testClock: false)
        try await expectRefusal(naming: "259200 seconds ahead")
        try await cluster.startAndWait("n1", testClock: true)
        let clock = try await centre.get("admin", "GET", "/cluster/test-clock")
        #expect(clock["offsetSeconds"] == .number(Self.threeDays) && (clock["now"]?.time ?? 0) >= before)
    }

    @Test func `a node without a development key refuses the flag`() async throws {
        try await cluster.prepare(agents: ["ann"])
        try await cluster.prepareFounder("n1")
        try cluster.removeDevelopmentKey(of: "n1")
        try cluster.start("n1", testClock: true)
        try await expectRefusal(naming: "tokens.developmentKey")
    }

    private func expectRefusal(naming cause: String) async throws {
        let end = try await cluster.end(of: "n1")
        #expect(end.code == 2 && end.complaints.contains(cause), "\(end.code): \(end.complaints)")
    }
}
