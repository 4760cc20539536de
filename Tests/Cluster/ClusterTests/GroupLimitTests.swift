import Cluster
import ContactCentre
import Primitives
import Routing
import Synchronization
import Testing

/// A shard's limits allow for the entities that a placement group brings from other shards.
@Suite struct GroupLimitTests {
    /// Places every counter on shard 0.
    private struct Locator: EntityLocator {
        func locate(
            _ entity: EntityID, pins: Bool, from node: ClusterNode, timeout: TimeSpan,
            complete: @escaping @Sendable (Result<ShardID?, CallError>) -> Void
        ) {
            complete(.success(ShardID(0)))
        }

        func pin(
            _ entities: [EntityID], to shard: ShardID, from node: ClusterNode,
            complete: @escaping @Sendable (Bool) -> Void
        ) {
            complete(true)
        }
    }

    private let n1 = NodeID("n1")
    private let home = ShardID(0)
    private let key = RequestKey(scope: "first", body: 1)
    private let cluster = TestCluster(nodes: 1, shardCount: 4) { $0.locator = Locator() }
    /// One counter that hashes to each shard.
    private let counters = (0..<UInt32(4)).compactMap { shard in
        (0..<100).map { EntityID(.queue, "k\($0)") }.first { $0.shard(of: 4).number == shard }
    }

    /// Adds 1 to each counter under the same key. A total stays 1 for as long as its reply is cached.
    private func totals() -> [CounterReply?] { counters.map { cluster.call(.add(1), $0, key: key).reply } }

    private func snapshot() -> [UInt8]? {
        cluster.log(n1).askForState(of: home)
        cluster.settle()
        return cluster.log(n1).states[home]?.state
    }

    private func restartFromSnapshot() {
        cluster.log(n1).cut(home)
        cluster.crash(n1)
        cluster.start(n1)
        cluster.settle()
    }

    @Test func `a busy entity displaces only the replies of entities that hash to the same shard`() {
        _ = totals()
        for number in 0..<100_000 { cluster.call(.refuse, counters[2], key: RequestKey(scope: "\(number)", body: 1)) }
        #expect(snapshot() != nil)
        restartFromSnapshot()
        #expect(totals() == [.total(1), .total(1), .total(2), .total(1)])
    }

    @Test func `a placed entity refuses a key with another body, and its erasure drops only its own replies`() {
        _ = totals()
        #expect(cluster.call(.add(2), counters[3], key: RequestKey(scope: key.scope, body: 2)).error == .keyReused)
        cluster.call(.forget, counters[3])
        #expect(totals() == [.total(1), .total(1), .total(1), .total(2)])
    }

    @Test func `the replies of idle placed entities expire after a day`() {
        _ = totals()
        cluster.world.stall(.seconds(24 * 3_600 + 60))
        cluster.call(.refuse, counters[1], key: RequestKey(scope: "later", body: 1))
        #expect(totals() == [.total(2), .total(2), .total(2), .total(2)])
    }

    @Test func `a snapshot encodes the replies in slices, as they were at its index`() throws {
        _ = totals()
        cluster.log(n1).askForState(of: home)
        cluster.world.drain()
        #expect(cluster.log(n1).states[home] == nil)
        cluster.call(.add(5), counters[3], key: RequestKey(scope: "later", body: 1))
        cluster.settle()
        cluster.log(n1).cut(home)
        let expected = try #require(snapshot())
        cluster.crash(n1)
        cluster.start(n1)
        cluster.settle()
        #expect(snapshot() == expected)
    }

    @Test func `a reader that resumes gets only the batches of its entities, and reaches the present position`() {
        _ = totals()
        let hub = cluster.node(n1).events
        let start = hub.position(of: [home])
        for counter in counters { cluster.call(.add(1), counter) }
        let read = Mutex<[(entities: [EntityID], position: EventPosition)]>([])
        _ = hub.read([home], about: [counters[1]], after: start) { item in
            guard case .batch(let batch, let position) = item else { return false }
            read.withLock { $0.append((batch.notices.map(\.entity), position)) }
            return true
        }
        let items = read.withLock { $0 }
        #expect(items.map(\.entities) == [[counters[1]], []])
        #expect(items.last?.position == hub.position(of: [home]))
    }

    @Test func `a new leader wakes its agents in slices`() {
        let cluster = TestCluster(nodes: 1, shardCount: 1) { $0.table = .contactCentre }
        for number in 0..<200 {
            let command = AgentCommand.configure(AgentSettings(version: 1, queues: []))
            cluster.node(n1).submit(command, to: AgentCommand.target("a\(number)"), context: CallContext()) { _ in }
        }
        cluster.settle()
        cluster.log(n1).lead(home, term: 2)
        let work = cluster.node(n1).workCounters
        let decisions = (0..<300).map { _ in
            let before = work[.decisions]
            cluster.world.advance(.milliseconds(1))
            return work[.decisions] - before
        }
        #expect(decisions.filter { $0 > 0 } == [64, 64, 64, 8])
    }
}
