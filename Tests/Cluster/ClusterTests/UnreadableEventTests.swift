import Cluster
import Primitives
import Testing

/// An entity whose writer takes more than its reader.
@Suite struct UnreadableEventTests {
    @Test func `a request whose events no replica could read is refused, and the node starts again`() {
        let (cluster, id) = (TestCluster(nodes: 1), NodeID("n1"))
        func add(_ number: UInt64) -> Answer {
            let answer = Answer()
            cluster.node(id).submit(CounterCommand.add(number), to: EntityID(.queue, "a")) { answer.take($0) }
            cluster.settle()
            return answer
        }
        #expect(add(CounterEvent.unreadable).error == .malformed("what it would log cannot be read again"))
        #expect(add(1).reply == .total(1))
        cluster.crash(id)
        cluster.start(id)
        cluster.settle()
        #expect(add(2).reply == .total(3))
    }
}
