import Cluster
import Primitives
import Synchronization
import Testing

/// Waiting for what is on the way between shards, as a list does that was given the position of a write.
@Suite struct DeliveryTests {
    private final class Waiter: Sendable {
        private let state = Mutex<(paused: CheckedContinuation<Void, Never>?, isDone: Bool)>((nil, false))

        var isDone: Bool { state.withLock { $0.isDone } }

        func wait(on node: ClusterNode) async throws {
            try await node.awaitDelivery(hops: 1) {
                await withCheckedContinuation { paused in state.withLock { $0.paused = paused } }
            }
            state.withLock { $0.isDone = true }
        }

        func lookAgain() { state.withLock { $0.paused.take() }?.resume() }
    }

    @Test(arguments: [nil, NodeID("n2"), NodeID("n3")])
    func `the wait ends when the message has arrived, or is gone with the log of either end`(lost: NodeID?) throws {
        let cluster = TestCluster(nodes: 3)
        let (source, target) = (cluster.counter(on: NodeID("n2")), cluster.counter(on: NodeID("n3")))
        cluster.call(.passOn(to: target.key, [1]), source)
        #expect(!cluster.takePosts { $0.frame.type == .stream }.isEmpty)
        let node = cluster.node(NodeID("n1"))
        let waiter = Waiter()
        let executor = try #require(node.executor(of: cluster.counter(on: node.id)))
        let task = Task(executorPreference: executor) { try await waiter.wait(on: node) }
        defer { task.cancel() }
        cluster.settle()
        waiter.lookAgain()
        cluster.settle()
        #expect(!waiter.isDone)

        if let lost { cluster.recover(lost, incarnation: 2) }
        cluster.settleAfterLosses()
        waiter.lookAgain()
        cluster.settle()
        #expect(waiter.isDone)
    }
}
