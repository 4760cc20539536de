import Cluster
import Primitives
import Testing

/// Messages are decided in place while their entity has uncommitted events. The committed state must not show them.
@Suite struct InPlaceDecisionTests {
    private let cluster = TestCluster(nodes: 2)
    private let n1 = NodeID("n1")
    private let n2 = NodeID("n2")

    /// Sends each number to a counter on n2 in a record of its own, which stays uncommitted.
    private func counter(receiving numbers: [UInt64]) -> EntityID {
        let target = cluster.counter(on: n2)
        cluster.call(.passOn(to: target.key, [1]), cluster.counter(on: n1))
        cluster.settle()
        cluster.log(n2).isImmediate = false
        for number in numbers {
            cluster.call(.passOn(to: target.key, [number]), cluster.counter(on: n1))
            cluster.settle()
        }
        return target
    }

    @Test func `the committed state advances one record at a time`() {
        let target = counter(receiving: [2, 3, 4])
        for expected: [UInt64] in [[1], [1, 2], [1, 2, 3], [1, 2, 3, 4]] {
            #expect(cluster.committed(target)?.taken == expected)
            cluster.log(n2).commit(1, on: cluster.map.shard(of: target))
        }
    }

    @Test func `a deposed leader undoes them, and applies each once when the log commits it`() {
        let target = counter(receiving: [2, 3, 4])
        let shard = cluster.map.shard(of: target)
        cluster.log(n2).depose(shard)
        cluster.log(n2).commitAll()
        cluster.log(n2).isImmediate = true
        cluster.log(n2).lead(shard, term: 2)
        cluster.settleAfterLosses()
        #expect(cluster.committed(target)?.taken == [1, 2, 3, 4])
    }
}
