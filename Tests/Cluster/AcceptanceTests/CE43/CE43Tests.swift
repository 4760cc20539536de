import Testing

private let crew = (1...14).flatMap { check in ["ann", "bob", "cid"].map { "\($0)-\(check)" } }
private let crowd = (0...100).map { "crowd-\($0)" }

/// CE43, personalized routing with callback: whom a call comes to, and in which order.
///
/// Each check has agents, queues and skills of its own, so that all use one node.
@Suite(.oneNode(1, agents: crew + crowd), .serialized, .timeLimit(.minutes(5))) struct CE43Tests {
    /// How long after the beginning of the wait the last offer rang, in seconds.
    static func wait(before conversation: JSON) throws -> Double {
        let created = try #require(conversation["createdAt"]?.time)
        let offered = try #require(conversation["segments"]?.list.last?["offeredAt"]?.time)
        // Both are told in milliseconds.
        return ((offered - created) * 1_000).rounded() / 1_000
    }

    private func skills(_ centre: Centre, _ names: String...) async throws {
        for name in names { try await centre.get("admin", "PUT", "/skills/\(name)", ["name": .text(name)]) }
    }

    @Test func `CE43 check 1: one with all skills is chosen, or the longest idle where skills are disregarded`()
        async throws
    {
        let centre = try Centre.running
        try await skills(centre, "x-1", "y-1")
        try await centre.agents("ann-1", skills: ["x-1": 3])
        try await centre.agents("bob-1", skills: ["x-1": 3, "y-1": 3])
        try await centre.queue("all-1", ["evaluation": "allSkills"], of: ["ann-1", "bob-1"])
        try await centre.queue("any-1", ["evaluation": "disregardSkills"], of: ["ann-1", "bob-1"])
        try await centre.goOnQueue("ann-1", "bob-1")
        try await centre.untilFree(2, in: "all-1")
        let first = try await centre.call("all-1", asking: ["x-1", "y-1"])
        #expect(try await centre.accept("bob-1") == first)
        try await centre.end(first, by: "bob-1")
        try await centre.untilFree(2, in: "all-1")
        let second = try await centre.call("any-1", asking: ["x-1", "y-1"])
        #expect(try await centre.accept("ann-1") == second)
    }

    @Test func `CE43 check 2: the best average wins, among the hundred who are idle longest`() async throws {
        let centre = try Centre.running
        try await skills(centre, "x-2", "y-2")
        let rules: JSON = ["evaluation": "bestAvailableSkills", "candidateWindow": 100]
        try await centre.agents("ann-2", skills: ["x-2": 4, "y-2": 2])
        try await centre.agents("bob-2", skills: ["x-2": 4, "y-2": 5])
        try await centre.queue("two-2", rules, of: ["ann-2", "bob-2"])
        try await centre.goOnQueue("ann-2", "bob-2")
        try await centre.untilFree(2, in: "two-2")
        let first = try await centre.call("two-2", asking: ["x-2", "y-2"])
        #expect(try await centre.accept("bob-2") == first)

        for agent in crowd { try await centre.agents(agent, skills: ["x-2": agent == crowd.last ? 5 : 3]) }
        try await centre.queue("crowd-2", rules, of: crowd)
        for agent in crowd { try await centre.goOnQueue(agent) }
        try await centre.untilFree(101, in: "crowd-2")
        let second = try await centre.call("crowd-2", asking: ["x-2"])
        #expect(try await centre.accept("crowd-0") == second)
    }

    @Test func `CE43 check 3: who lacks a skill is asked when the first ring is over, after 10 s`() async throws {
        let centre = try Centre.running
        try await skills(centre, "x-3", "y-3")
        let rings: JSON = [["waitSeconds": 10, "dropSkills": ["y-3"]], ["waitSeconds": 10]]
        try await centre.agents("ann-3", skills: ["x-3": 3])
        try await centre.queue("rings-3", ["routing": ["then": "bullseye", "rings": rings]], of: ["ann-3"])
        try await centre.goOnQueue("ann-3")
        let id = try await centre.call("rings-3", asking: ["x-3", "y-3"])
        _ = try await centre.untilWaiting(in: "rings-3")
        try await centre.advance(seconds: 8)
        #expect(try await centre.accept("ann-3") == id)
        let wait = try Self.wait(before: try await centre.conversation(id))
        #expect((10...11).contains(wait), "\(wait) s")
    }

    @Test func `CE43 check 4: the second preferred agent is asked after 5 s, and both are shown as targeted`()
        async throws
    {
        let centre = try Centre.running
        let rules: JSON = [["minimumScore": 100, "waitSeconds": 5], ["minimumScore": 80, "waitSeconds": 5]]
        try await centre.agents("ann-4", "bob-4", "cid-4")
        try await centre.queue(
            "line-4", ["routing": ["stages": ["preferred": ["rules": rules]]]], of: ["ann-4", "bob-4", "cid-4"])
        try await centre.goOnQueue("ann-4")
        let other = try await centre.call("line-4")
        #expect(try await centre.accept("ann-4") == other)
        try await centre.goOnQueue("cid-4", "bob-4")
        let preferred: JSON = [["agent": "ann-4", "score": 100], ["agent": "bob-4", "score": 80]]
        let id = try await centre.call("line-4", ["preferredAgents": preferred])
        _ = try await centre.untilWaiting(in: "line-4")
        try await centre.advance(seconds: 3)
        #expect(try await centre.accept("bob-4") == id)
        let wait = try Self.wait(before: try await centre.conversation(id))
        #expect((5...6).contains(wait), "\(wait) s")
        try await centre.end(id, by: "bob-4")
        let receipts = try await centre.get("admin", "GET", "/conversations/\(id)/explanations")["items"]?.list ?? []
        #expect(receipts.map { $0["preferredAgents"] } == [preferred] && receipts.first?["agent"] == "bob-4")
    }

    @Test func `CE43 check 5: any agent of the queue is asked when the time of the preferred is spent`() async throws {
        let centre = try Centre.running
        let rules: JSON = [["any": true, "waitSeconds": 3]]
        try await centre.agents("ann-5", "bob-5")
        try await centre.queue(
            "line-5", ["routing": ["stages": ["preferred": ["rules": rules]]]], of: ["ann-5", "bob-5"])
        try await centre.goOnQueue("ann-5")
        let other = try await centre.call("line-5")
        #expect(try await centre.accept("ann-5") == other)
        try await centre.goOnQueue("bob-5")
        let id = try await centre.call("line-5", ["preferredAgents": [["agent": "ann-5"]]])
        #expect(try await centre.accept("bob-5") == id)
        #expect(try Self.wait(before: try await centre.conversation(id)) >= 3)
    }

    @Test func `CE43 check 6: priority 9 goes before 1, and who waits long enough before a new 5`() async throws {
        let centre = try Centre.running
        try await centre.agents("ann-6")
        try await centre.queue("line-6", ["secondsPerPriorityPoint": 60], of: ["ann-6"])
        let low = try await centre.call("line-6", ["priority": 1])
        let high = try await centre.call("line-6", ["priority": 9])
        let soon = try await centre.call("line-6", ["priority": 5])
        // Four points are four minutes.
        try await centre.advance(seconds: 241)
        let late = try await centre.call("line-6", ["priority": 5])
        let expected = [high, soon, low, late]
        let line = try await centre.untilWaiting(expected.count, in: "line-6")
        #expect(line.map { $0["conversation"]?.text } == expected)
        try await centre.goOnQueue("ann-6")
        for id in expected {
            #expect(try await centre.accept("ann-6") == id)
            try await centre.end(id, by: "ann-6")
        }
    }
}
