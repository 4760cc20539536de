import Cluster
import HTTPAPI
import Primitives
import Testing

/// The plan of a drain or a replacement, held against what the registry then does.
@Suite struct RegistryDryRunTests {
    private final class Registry {
        var state = ClusterState(key: ClusterState.key)
        let now = Instant(microseconds: 1_000)

        init(nodes: Int) {
            let names = (1...nodes).map { NodeID("n\($0)") }
            _ = ask(.found(ShardMap(shardCount: 8, nodes: names, replicationFactor: 3)))
        }

        func ask(_ command: ClusterCommand) -> ClusterReply {
            var soft = ClusterState.freshSoft()
            var context = DecisionContext(now: now, random: SeededRandom(seed: 1), shardCount: 8)
            let decision = state.decide(command, soft: &soft, in: &context)
            for event in decision.events { state.apply(event, at: now) }
            return decision.reply
        }

        func plan(_ command: ClusterCommand) async throws -> ClusterReply {
            try await RegistryDryRun.plan(command, at: now) { self.ask($0) }
        }
    }

    @Test(arguments: [ClusterCommand.drain(NodeID("n2")), ClusterCommand.replace(NodeID("n2"))])
    func `a plan changes nothing, is what is done, and later what is left`(command: ClusterCommand) async throws {
        let registry = Registry(nodes: 5)
        let before = registry.state
        let plan = try await registry.plan(command)
        #expect(registry.state == before)
        _ = registry.ask(command)
        let steps = try #require(registry.state.operations.last).steps
        let moves = steps.map { Cluster.Operation.Step($0.shard, from: $0.from, to: $0.to) }
        #expect(moves.count > 1 && plan == .plan(moves))

        let shard = try #require(steps.first(where: { $0.state == .running })).shard
        let map = try #require(registry.state.map)
        _ = registry.ask(.reached(shard, .settled, decision: map.place(of: shard).decision))
        let left = try #require(registry.state.operations.last).steps.filter { $0.state != .done }
        let later = try await registry.plan(command)
        #expect(left.count < steps.count && later == .plan(left))
    }

    @Test func `what would be refused is refused`() async throws {
        let reply = try await Registry(nodes: 3).plan(.replace(NodeID("n2")))
        #expect(reply == .refused(.noRoom))
    }
}
