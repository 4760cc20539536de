import Foundation
import Testing

/// CE43 with three nodes, of which one is killed.
@Suite(.timeLimit(.minutes(10))) struct CE43ClusterTests {
    #if DEBUG
        private static let (calls, crew) = (200, 20)
    #else
        private static let (calls, crew) = (1_000, 100)
    #endif
    private static let workers = 10

    @Test func `CE43 check 15: with a node killed no call is lost, none is assigned twice, and the order holds`()
        async throws
    {
        let agents = (0..<Self.crew).map { "agent-\($0)" }
        let cluster = ProcessCluster(2)
        try await cluster.prepare(agents: agents)
        let nodes = try await cluster.prepareFounders()
        for node in nodes { try cluster.start(node) }
        for node in nodes { try await cluster.waitUntilReady(node) }
        let centre = try cluster.centre(nodes)
        for agent in agents { try await centre.agents(agent) }
        try await centre.queue("line", ["alertSeconds": ["voice": 60]], of: agents)
        let calls = try await Self.calls(centre)
        #expect(calls.count == Self.calls)

        for agent in agents { try await centre.goOnQueue(agent) }
        try await withThrowingTaskGroup(of: Void.self) { tasks in
            for worker in 0..<Self.workers {
                let crew = stride(from: worker, to: agents.count, by: Self.workers).map { agents[$0] }
                tasks.addTask {
                    while !Task.isCancelled {
                        // What fails while a node dies is done again.
                        for agent in crew { try? await Self.work(centre, agent) }
                        try? await Task.sleep(for: .milliseconds(20))
                    }
                }
            }
            func untilWaiting(_ count: Int) async throws {
                try await centre.wait("\(count) wait", "/queues/line/waiting?limit=1", within: .seconds(300)) {
                    ($0["total"]?.number ?? .infinity) <= Double(count)
                }
            }
            try await untilWaiting(Self.calls * 3 / 4)
            cluster.signal(SIGKILL, "n2")
            try await untilWaiting(0)
            try await Self.judge(calls, centre)
            tasks.cancelAll()
        }
        #expect(try await cluster.end(of: "n2").code == SIGKILL)
        for node in ["n1", "n3"] {
            cluster.signal(SIGTERM, node)
            #expect(try await cluster.end(of: node).code == 0)
        }
    }

    /// All of them wait before anybody is on queue.
    private static func calls(_ centre: Centre) async throws -> Set<String> {
        try await withThrowingTaskGroup(of: [String].self) { tasks in
            for worker in 0..<workers {
                tasks.addTask {
                    var own: [String] = []
                    for _ in stride(from: worker, to: calls, by: workers) { own.append(try await centre.call("line")) }
                    return own
                }
            }
            return try await tasks.reduce(into: []) { $0.formUnion($1) }
        }
    }

    /// An agent takes what rings, and ends what it has.
    private static func work(_ centre: Centre, _ agent: String) async throws {
        let who = "agent:\(agent)"
        guard let work = try await centre.get(who, "GET", "/agents/\(agent)")["inHand"]?.list.first else { return }
        if work["state"] == "alerting" { try await centre.accept(agent) }
        let id = try #require(work["conversation"]?.text)
        try await centre.get(who, "POST", "/conversations/\(id)/end")
    }

    private static func judge(_ calls: Set<String>, _ centre: Centre) async throws {
        for id in calls {
            let call = try await centre.wait("\(id) ends", "/conversations/\(id)") { $0["state"] == "ended" }
            #expect(call["endReason"] == "completed", "\(call)")
            let segments = call["segments"]?.list ?? []
            #expect(segments.count { $0["connectedAt"] != nil } == 1, "\(call)")
            for (one, next) in zip(segments, segments.dropFirst()) {
                #expect(try #require(one["endedAt"]?.time) <= #require(next["offeredAt"]?.time), "\(call)")
            }
            // All calls are alike, so nobody is passed: each was the first in line when an agent was found for it.
            let told = try await centre.wait("it is explained", "/conversations/\(id)/explanations") { _ in true }
            let receipts = told["items"]?.list ?? []
            #expect(receipts.map { $0["position"] } == segments.map { _ in 1 }, "\(receipts)")
        }
    }
}
