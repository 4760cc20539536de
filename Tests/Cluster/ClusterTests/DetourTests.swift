import Cluster
import Primitives
import Synchronization
import Testing

/// Messages to an entity whose shard the sender's node has yet to learn. Its hash leads to `n1`, and it is on `n2`.
@Suite struct DetourTests {
    /// Fails for every entity until the test gives it a shard.
    private final class Locator: EntityLocator {
        let shards = Mutex<[EntityID: ShardID]>([:])
        let pinned = Mutex<[EntityID: ShardID]>([:])

        func locate(
            _ entity: EntityID, pins: Bool, from node: ClusterNode, timeout: TimeSpan,
            complete: @escaping @Sendable (Result<ShardID?, CallError>) -> Void
        ) {
            guard let shard = shards.withLock({ $0[entity] }) else {
                return complete(.failure(.notExecuted(.notConnected)))
            }
            complete(.success(shard))
        }

        func pin(
            _ entities: [EntityID], to shard: ShardID, from node: ClusterNode,
            complete: @escaping @Sendable (Bool) -> Void
        ) {
            pinned.withLock { for entity in entities { $0[entity] = shard } }
            complete(true)
        }
    }

    private struct Pair {
        let n1 = NodeID("n1")
        let n2 = NodeID("n2")
        let cluster: TestCluster
        let source: EntityID
        let target: EntityID
        let home = ShardID(1)
        let locator: Locator

        init(bound: Int = 256) {
            let locator = Locator()
            let cluster = TestCluster(nodes: 2) {
                $0.locator = locator
                $0.localMessages = bound
            }
            let source = cluster.counter(on: n1)
            locator.shards.withLock { $0[source] = cluster.map.shard(of: source) }
            target = cluster.counter(on: n1, skip: 1)
            (self.locator, self.cluster, self.source) = (locator, cluster, source)
        }

        func reveal() { locator.shards.withLock { $0[target] = home } }
        func send(_ numbers: [UInt64]) { cluster.call(.passOn(to: target.key, numbers), source) }

        /// Returns the numbers that the target has taken, for each shard on which it has state.
        func taken() -> [ShardID: [UInt64]] {
            cluster.settleAfterLosses()
            let found = Mutex<[ShardID: [UInt64]]>([:])
            for node in [n1, n2] {
                cluster.node(node).inspect { [target] shard in
                    found.withLock { $0[shard.shard] = (shard.entities[target] as? Counter)?.taken }
                }
            }
            return found.withLock { $0 }
        }
    }

    @Test(arguments: [256, 1, 0]) func `messages wait for their target's shard, and later ones do not overtake`(
        bound: Int
    ) {
        let pair = Pair(bound: bound)
        pair.send([1, 2])
        #expect(pair.taken().isEmpty)
        pair.cluster.node(pair.n1).addToDirectory([(pair.target, pair.home)])
        pair.send([3])
        #expect(pair.taken() == [pair.home: [1, 2, 3]])
        pair.send([4])
        #expect(pair.taken() == [pair.home: [1, 2, 3, 4]])
    }

    @Test func `a waiting message survives a restart`() {
        let pair = Pair()
        pair.send([1])
        pair.cluster.settle()
        pair.cluster.crash(pair.n1)
        pair.cluster.start(pair.n1)
        pair.reveal()
        #expect(pair.taken() == [pair.home: [1]])
    }

    @Test func `a node replays its streams without a directory`() {
        let pair = Pair()
        pair.cluster.node(pair.n1).addToDirectory([(pair.target, pair.home)])
        pair.cluster.cutOff(pair.n2)
        pair.send([1])
        pair.cluster.settle()
        pair.cluster.crash(pair.n1)
        pair.cluster.start(pair.n1)
        pair.cluster.heal(pair.n2)
        #expect(pair.taken() == [pair.home: [1]])
    }

    @Test func `a call is not executed until its entity can be located`() {
        let pair = Pair()
        let refused = pair.cluster.call(.add(1), pair.target)
        pair.cluster.settle()
        #expect(throws: CallError.notExecuted(.notConnected)) { try refused.results.first?.get() }
        pair.reveal()
        pair.cluster.call(.add(2), pair.target)
        #expect(pair.taken() == [pair.home: [2]])
    }

    @Test func `restarted nodes find each other's entities without the locator, and report them to it`() {
        let pair = Pair()
        pair.reveal()
        pair.cluster.call(.add(9), pair.source)
        pair.send([1])
        #expect(pair.taken() == [pair.home: [1]])
        for node in [pair.n1, pair.n2] { pair.cluster.crash(node) }
        pair.locator.shards.withLock { $0 = [:] }
        for node in [pair.n1, pair.n2] { pair.cluster.start(node) }
        pair.cluster.settleAfterLosses()
        pair.send([2])
        #expect(pair.taken() == [pair.home: [1, 2]])
        let pinned = pair.locator.pinned.withLock { $0 }
        #expect(pinned[pair.target] == pair.home)
    }

    @Test(arguments: [256, 0]) func `a target that cannot be located blocks no other`(bound: Int) {
        let pair = Pair(bound: bound)
        for number: UInt64 in [1, 2] {
            pair.send([number])
            pair.cluster.call(.passOn(to: pair.source.key, [number + 6]), pair.source)
        }
        #expect(pair.taken().isEmpty)
        #expect(pair.cluster.committed(pair.source)?.taken == [7, 8])
        pair.reveal()
        #expect(pair.taken() == [pair.home: [1, 2]])
    }

    @Test func `a soft message reaches a target that must be located first`() {
        let pair = Pair()
        pair.reveal()
        pair.cluster.call(.passSoftly(to: pair.target.key, [5]), pair.source)
        #expect(pair.taken() == [pair.home: [5]])
    }

    @Test func `a recovery waits for the directory, and discards the messages that waited for the lost shard`() {
        let pair = Pair()
        pair.cluster.call(.add(9), pair.source)
        pair.send([1])
        pair.cluster.settleAfterLosses()
        pair.cluster.recover(pair.n2, incarnation: 2)
        pair.cluster.node(pair.n1).markDirectoryLoaded()
        pair.cluster.settleAfterLosses()
        #expect(pair.cluster.committed(pair.source)?.recovered == [])
        pair.reveal()
        #expect(pair.taken().isEmpty)
        #expect(pair.cluster.committed(pair.source)?.recovered.contains(UInt64(pair.home.number)) == true)
    }

    @Test func `groups wait until the ids that were used below format 25 are pinned`() {
        let (locator, n1) = (Locator(), NodeID("n1"))
        #expect(TestCluster(nodes: 1) { $0.locator = locator }.node(n1).directory.groupAgents > 0)
        let cluster = TestCluster(nodes: 1, format: .v24) { $0.locator = locator }
        let used = cluster.counter(on: n1)
        cluster.call(.add(1), used)
        cluster.log(n1).isImmediate = false
        cluster.node(n1).adopt(floor: FormatVersion.v25.floor)
        #expect(cluster.node(n1).directory.groupAgents == 0)
        cluster.settleAfterLosses()
        #expect(cluster.node(n1).directory.groupAgents == 0)
        cluster.log(n1).isImmediate = true
        cluster.log(n1).commitAll()
        cluster.settleAfterLosses()
        #expect(cluster.node(n1).directory.groupAgents > 0)
        #expect(locator.pinned.withLock { $0[used] } == cluster.map.shard(of: used))
    }

    @Test func `the target of a message that is in flight when the floor rises is pinned`() {
        let (locator, n1, n2) = (Locator(), NodeID("n1"), NodeID("n2"))
        let cluster = TestCluster(nodes: 2, format: .v24) { $0.locator = locator }
        let target = cluster.counter(on: n2)
        cluster.cutOff(n2)
        cluster.call(.passOn(to: target.key, [1]), cluster.counter(on: n1))
        for node in [n1, n2] { cluster.node(node).adopt(floor: FormatVersion.v25.floor) }
        cluster.settleAfterLosses()
        cluster.heal(n2)
        cluster.settleAfterLosses()
        #expect(locator.pinned.withLock { $0[target] } == cluster.map.shard(of: target))
    }
}
