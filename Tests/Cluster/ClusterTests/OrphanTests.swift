import Cluster
import Primitives
import Testing

/// Calls whose records were under way when the leadership ended.
@Suite struct OrphanTests {
    @Test func `a call on a deposed leader that hears of no next one is answered in the end`() {
        let (cluster, n1) = (TestCluster(nodes: 2), NodeID("n1"))
        let counter = cluster.counter(on: n1)
        cluster.log(n1).isImmediate = false
        let answer = cluster.call(.add(1), counter)
        cluster.log(n1).depose(cluster.map.shard(of: counter))
        cluster.world.advance(.seconds(3))
        #expect(answer.results.isEmpty, "a next leader may still say what became of it")
        cluster.world.advance(.seconds(2))
        guard answer.results.count == 1, case .failure(.outcomeUnknown) = answer.results[0] else {
            Issue.record("it is answered \(answer.results)")
            return
        }
    }
}
