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

    private let cluster = TestCluster(nodes: 3)
    private let waiter = Waiter()

    /// From a counter on `n2` to one on `n3`.
    private func send(_ numbers: [UInt64]) {
        cluster.call(.passOn(to: cluster.counter(on: NodeID("n3")).key, numbers), cluster.counter(on: NodeID("n2")))
    }

    /// What is under way gets lost, and `n1` begins to wait for it.
    private func loseAndWait() throws -> Task<Void, any Error> {
        #expect(cluster.takePosts().contains { $0.frame.type == .stream })
        let node = cluster.node(NodeID("n1"))
        let executor = try #require(node.executor(of: cluster.counter(on: node.id)))
        return Task(executorPreference: executor) { [waiter] in try await waiter.wait(on: node) }
    }

    private func isDoneAtNextLook() -> Bool {
        cluster.settle()
        waiter.lookAgain()
        cluster.settle()
        return waiter.isDone
    }

    @Test(arguments: [nil, NodeID("n2"), NodeID("n3")])
    func `the wait ends when the message has arrived, or is gone with the log of either end`(lost: NodeID?) throws {
        send([1])
        let task = try loseAndWait()
        defer { task.cancel() }
        #expect(!isDoneAtNextLook())
        if let lost { cluster.recover(lost, incarnation: 2) }
        cluster.settleAfterLosses()
        #expect(isDoneAtNextLook())
    }

    @Test func `what has arrived from a lost log does not count for its successor`() throws {
        send([1, 2])
        cluster.settleAfterLosses()
        cluster.recover(NodeID("n2"), incarnation: 2)
        send([3])
        let task = try loseAndWait()
        defer { task.cancel() }
        #expect(!isDoneAtNextLook())
        cluster.settleAfterLosses()
        #expect(isDoneAtNextLook())
    }
}
