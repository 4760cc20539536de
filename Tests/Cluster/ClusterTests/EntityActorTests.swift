import Cluster
import Distributed
import Primitives
import Testing

distributed actor CounterActor: EntityActor {
    typealias ActorSystem = TandemSystem
    typealias Command = CounterCommand

    init(actorSystem: TandemSystem) { self.actorSystem = actorSystem }

    distributed func add(_ amount: UInt64) async throws { _ = try await send(.add(amount)) }
}

@Suite struct EntityActorTests {
    @Test func `a method sends the same bytes as its command, with the caller's key`() throws {
        let cluster = TestCluster(nodes: 2)
        cluster.settle()
        let (node, id) = (cluster.node(NodeID("n1")), cluster.counter(on: NodeID("n2")))
        let key = RequestKey(scope: "request", body: 1)
        let counter = try CounterActor.resolve(id: id, using: TandemSystem(node: node))
        let task = Task(executorPreference: CallerExecutor(loop: node.world.loops[0])) {
            try await CallContext.$current.withValue(CallContext(key: key)) { try await counter.add(7) }
        }
        defer { task.cancel() }
        cluster.world.drain()
        cluster.call(.add(7), id, from: node.id, key: key)
        let frames = cluster.posts.map(\.frame).filter { $0.type == .call && $0.method == CounterCommand.method }
        try #require(frames.count == 2)
        #expect(frames[0].payload == frames[1].payload)
        cluster.settle()
    }
}
