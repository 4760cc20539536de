import Cluster
import Primitives
import Testing

/// Messages between the entities of one shard.
@Suite struct LocalMessageTests {
    private let n1 = NodeID("n1")
    private let shard = ShardID(0)
    private let source = EntityID(.queue, "source")
    private let target = EntityID(.queue, "target")

    private func cluster(bound: Int, format: FormatVersion = .newest) -> TestCluster {
        TestCluster(nodes: 1, shardCount: 1, format: format) { $0.localMessages = bound }
    }

    private func send(_ numbers: [UInt64], in cluster: TestCluster) {
        cluster.call(.passOn(to: target.key, numbers), source)
    }

    @Test(arguments: [(8, FormatVersion.v25, 3), (2, .v25, 2), (0, .v25, 0), (8, .v24, 0)])
    func `the record of the cause has the messages within the bound, and the stream has the rest`(
        bound: Int, format: FormatVersion, delivered: Int
    ) {
        let cluster = cluster(bound: bound, format: format)
        cluster.log(n1).isImmediate = false
        let answer = cluster.call(.passOn(to: target.key, [1, 2, 3]), source)
        #expect(answer.isOpen && cluster.committed(target) == nil)
        cluster.log(n1).commit(1, on: shard)
        #expect(answer.reply == .done)
        #expect((cluster.committed(target)?.taken ?? []).count == delivered)
        cluster.log(n1).commitAll()
        #expect(cluster.committed(target)?.taken == [1, 2, 3])
        #expect(cluster.node(n1).workCounters[.streamMessages] == 3 - delivered)
    }

    @Test func `a new message follows those in the stream, without waiting for their commit`() {
        let cluster = cluster(bound: 3)
        cluster.log(n1).isImmediate = false
        send([1, 2, 3, 4, 5], in: cluster)
        send([6], in: cluster)
        cluster.log(n1).commit(2, on: shard)
        #expect(cluster.committed(target)?.taken == [1, 2, 3, 4, 5, 6])
        cluster.log(n1).isImmediate = true
        cluster.log(n1).commitAll()
        cluster.settleAfterLosses()
        #expect(cluster.committed(target)?.taken == [1, 2, 3, 4, 5, 6])
    }

    /// With the largest bound, the size of the record stops the delivery.
    @Test(arguments: [(1, 3), (4, 5), (4_096, 1_200)], 0...3)
    func `a crash after any record neither loses, repeats nor reorders a message`(
        sizes: (bound: Int, batch: Int), durable: Int
    ) {
        let cluster = cluster(bound: sizes.bound)
        cluster.log(n1).isImmediate = false
        let batches = (0..<3).map { round in (0..<sizes.batch).map { UInt64(round * sizes.batch + $0) } }
        for batch in batches { send(batch, in: cluster) }
        #expect(cluster.log(n1).underWay(shard) == 3)
        cluster.log(n1).commit(durable, on: shard)
        cluster.crash(n1)
        cluster.log(n1).isImmediate = true
        cluster.start(n1)
        send([9_999], in: cluster)
        cluster.settleAfterLosses()
        let expected: [UInt64] = batches.prefix(durable).flatMap { $0 } + [9_999]
        #expect(cluster.committed(target)?.taken == expected)
    }

    @Test func `soft messages beyond the bound arrive in order, but one that awaits their end is dropped`() {
        for (bound, expected) in [(8, [1, 2, 3, 0]), (1, [1, 2, 3])] as [(Int, [UInt64])] {
            let cluster = cluster(bound: bound)
            cluster.call(.passSoftly(to: target.key, [1, 2, 3]), source)
            #expect(cluster.committed(target)?.taken == expected)
        }
    }

    @Test func `an erasure drops the cached replies of the record that it joins`() {
        let cluster = cluster(bound: 8)
        let key = RequestKey(scope: "once", body: 1)
        let context = CallContext(key: key, timeout: .seconds(5), trace: .none)
        let before = cluster.log(n1).records(of: shard).count
        cluster.node(n1).submit(CounterCommand.add(5), to: target, context: context) { _ in }
        cluster.call(.passErasure(to: target.key), source)
        #expect(cluster.log(n1).records(of: shard).count == before + 1)
        #expect(cluster.call(.add(5), target, key: key).reply == .total(10))
    }
}
