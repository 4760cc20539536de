import Foundation
import JSONDocuments
import TandemSDK

/// Keeps the clocks of all nodes and of this instance at the same offset. Only `--test-clock` enables it.
struct TestClock: Sendable {
    private struct NodeClock: Codable {
        let offsetSeconds: Double
    }

    private struct ClockAdvance: APIModel {
        static let rules = ["advanceSeconds": FieldRule(.integer(0...31_536_000))]
        let advanceSeconds: Int
    }

    private struct ApplicationClock: APIModel {
        let offsetSeconds: Double
        let now: Date
    }

    private struct SettlingLimit: APIModel {
        static let rules = ["timeoutSeconds": FieldRule(.integer(1...50))]
        let timeoutSeconds: Int
    }

    private static let path = ["cluster", "test-clock"]
    private static let syncInterval = Duration.seconds(1)

    private let services: Services
    private let nodes: [TandemClient]

    init(_ services: Services) throws {
        self.services = services
        let token = try services.cluster.testClockToken()
        let cluster = services.settings.cluster
        nodes = cluster.nodes.map { TandemClient(servers: [$0], token: token, authorityFile: cluster.authority) }
    }

    func routes(feed: [FeedRunner]) -> [Route] {
        let settling = Route(
            .post, "/cluster/test-clock/settle", "Wait for background work", access: .permission(.moveTestClock)
        ) { (_: Call, _: Principal, limit: SettlingLimit) in
            try await Settling(feed: feed, services).wait(upTo: .seconds(limit.timeoutSeconds))
            return NoContent()
        }
        return [jump, settling]
    }

    private var jump: Route {
        Route(.post, "/cluster/test-clock", "Move all clocks forward", access: .permission(.moveTestClock)) {
            (_: Call, _: Principal, advance: ClockAdvance) in
            guard await synchronize(advancing: Double(advance.advanceSeconds)) else {
                throw Problem.unavailable("No node responded that runs with --test-clock.")
            }
            return ApplicationClock(offsetSeconds: services.clock.offsetSeconds, now: services.now)
        }
    }

    /// Follows moves made through other instances, and brings restarted nodes up to date.
    @Sendable func run() async {
        await services.scheduler.loop("test clock", every: Self.syncInterval).run { await synchronize() }
    }

    /// Returns false if no node could be reached.
    @discardableResult
    func synchronize(advancing seconds: Double = 0) async -> Bool {
        var reached: [(node: TandemClient, offset: Double)] = []
        for node in nodes {
            if let clock = try? await node.get(Self.path, as: NodeClock.self) {
                reached.append((node, clock.offsetSeconds))
            }
        }
        guard let highest = reached.map(\.offset).max() else { return false }
        if seconds > 0 {
            // Before any clock moves, every shard needs a leader that knows the agents' open streams on all nodes.
            for (node, _) in reached {
                _ = try? await node.post(Self.path, ClockAdvance(advanceSeconds: 0), as: Empty.self)
            }
        }
        let target = max(highest, services.clock.offsetSeconds) + seconds
        let isJump = target > services.clock.offsetSeconds
        // This clock moves first, so that the tokens signed from now on are valid at the nodes' new time.
        services.clock.move(toOffset: target)
        await withDiscardingTaskGroup { group in
            for (node, offset) in reached where offset < target {
                group.addTask { _ = try? await node.post(Self.path, NodeClock(offsetSeconds: target), as: Empty.self) }
            }
        }
        if isJump { services.scheduler.hurryClockFollowers() }
        return true
    }
}
