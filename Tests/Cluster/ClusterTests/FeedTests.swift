import Cluster
import Foundation
import NodeLog
import Primitives
import Synchronization
import Testing

/// The event feed on whole nodes. The simulator's `FeedConsumer` adds replication, crashes and shard moves.
@Suite struct FeedTests {
    private static let day = TimeSpan.seconds(86_400)
    private let n1 = NodeID("n1")
    private let n2 = NodeID("n2")

    private final class Outcome: Sendable { let result = Mutex<Result<FeedPage, FeedError>?>(nil) }

    private func start(
        _ cluster: TestCluster, after position: FeedPosition?, limit: Int = 100, headsAge: TimeSpan = .zero
    ) -> Outcome {
        let (node, outcome) = (cluster.node(n1), Outcome())
        let isOfCounter: @Sendable (Notice) -> Bool = { $0.entity.kind == Counter.kind }
        node.feedHeads(maximumAge: headsAge) { heads in
            node.readFeed(after: position ?? node.feedStart, heads: heads, limit: limit, where: isOfCounter) { page in
                outcome.result.withLock { $0 = page }
            }
        }
        return outcome
    }

    private func read(_ cluster: TestCluster, after position: FeedPosition? = nil, limit: Int = 100) throws -> FeedPage
    {
        let outcome = start(cluster, after: position, limit: limit)
        cluster.settle()
        let result = outcome.result.withLock { $0 }
        return try #require(result).get()
    }

    private func readAll(_ cluster: TestCluster, limit: Int) throws -> [Int] {
        var page = try read(cluster, limit: limit)
        var all = page.numbers
        while page.hasMore {
            page = try read(cluster, after: FeedPosition(text: page.next.text), limit: limit)
            #expect(page.events.count <= limit)
            all += page.numbers
        }
        return all
    }

    private func add(_ numbers: ClosedRange<UInt64>, on node: NodeID, in cluster: TestCluster) {
        for number in numbers { cluster.call(.add(number), cluster.counter(on: node)) }
        cluster.settle()
    }

    private func pass(_ time: TimeSpan, in cluster: TestCluster) {
        cluster.world.stall(time)
        cluster.world.advance(.seconds(1))
        cluster.settle()
    }

    @Test(arguments: [1, 7, 1_000])
    func `pages continue across merged files, unwritten parts and memory`(limit: Int) throws {
        let snapshotStorage = DiskSnapshotStorage()
        let cluster = TestCluster(nodes: 1, shardCount: 1, snapshotStorage: snapshotStorage) { $0.feedPartBytes = 100 }
        add(1...30, on: n1, in: cluster)
        #expect(try snapshotStorage.flush().map(\.level) == [1, 0, 0])
        add(31...40, on: n1, in: cluster)
        #expect(try readAll(cluster, limit: limit) == Array(1...40))
    }

    @Test func `pages continue across the blocks of a file, and inside a record`() throws {
        let snapshotStorage = DiskSnapshotStorage()
        let cluster = TestCluster(nodes: 1, shardCount: 1, snapshotStorage: snapshotStorage) {
            $0.feedPartBytes = 70_000
        }
        let counter = cluster.counter(on: n1)
        for round: UInt64 in 0..<20 {
            cluster.call(.passOn(to: counter.key, Array(round * 100..<round * 100 + 100)), counter)
            cluster.settle()
        }
        #expect(try snapshotStorage.flush().count == 1)
        #expect(try !read(cluster, limit: 37).next.offsets.isEmpty)
        #expect(try readAll(cluster, limit: 137) == Array(0..<2_000))
    }

    @Test func `events for an agent's session are not stored`() throws {
        let cluster = TestCluster(nodes: 1)
        cluster.call(.ring(5), cluster.counter(on: n1))
        add(6...6, on: n1, in: cluster)
        #expect(try read(cluster).numbers == [6])
    }

    @Test func `a shard with a backlog does not delay the others`() throws {
        let cluster = TestCluster(nodes: 2)
        let start = try read(cluster).next
        add(1...20, on: n1, in: cluster)
        add(101...120, on: n2, in: cluster)
        let first = try read(cluster, after: start, limit: 1)
        let second = try read(cluster, after: first.next, limit: 1)
        #expect(Set(first.numbers + second.numbers) == [1, 101])
    }

    @Test func `one new event costs one query`() throws {
        let cluster = TestCluster(nodes: 2, shardCount: 64)
        let position = try read(cluster).next
        add(1...1, on: n2, in: cluster)
        let outcome = start(cluster, after: position, headsAge: .seconds(60))
        var queries = 0
        while !cluster.posts.isEmpty {
            for post in cluster.takePosts() {
                if post.frame.type == .nodeCall { queries += 1 }
                cluster.deliver(post)
            }
        }
        let page = try outcome.result.withLock { $0 }?.get()
        #expect(page?.numbers == [1])
        #expect(queries == 1)
    }

    @Test func `an unavailable shard is named, and its events follow when it returns`() throws {
        let cluster = TestCluster(nodes: 2)
        add(1...2, on: n1, in: cluster)
        add(3...4, on: n2, in: cluster)
        cluster.crash(n2)
        let first = try read(cluster)
        #expect(first.numbers == [1, 2])
        #expect(first.unavailable == Set(cluster.map.groups(on: n2)))
        cluster.start(n2)
        cluster.settle()
        let second = try read(cluster, after: first.next)
        #expect(second.numbers == [3, 4] && second.unavailable.isEmpty)
    }

    @Test func `a damaged file stops its shard instead of leaving a gap`() throws {
        let snapshotStorage = DiskSnapshotStorage()
        let cluster = TestCluster(nodes: 1, shardCount: 1, snapshotStorage: snapshotStorage) { $0.feedPartBytes = 100 }
        add(1...10, on: n1, in: cluster)
        let second = try #require(try snapshotStorage.flush().dropFirst().first)
        try Data([1, 2, 3]).write(to: URL(filePath: "\(snapshotStorage.path)/\(second.path(in: 0))"))
        let page = try read(cluster)
        #expect(page.numbers == [1, 2, 3] && page.unavailable == [ShardID(0)])
        #expect(try !snapshotStorage.flush().contains(second))
    }

    @Test func `only a position that has missed an expired event is refused`() throws {
        let snapshotStorage = DiskSnapshotStorage()
        let cluster = TestCluster(nodes: 1, shardCount: 1, snapshotStorage: snapshotStorage) { $0.feedPartBytes = 100 }
        let unread = cluster.node(n1).feedStart
        add(1...4, on: n1, in: cluster)
        let (behind, current) = (try read(cluster, limit: 3).next, try read(cluster).next)
        #expect(try snapshotStorage.flush().count == 1)

        pass(Self.day * 7, in: cluster)
        add(5...5, on: n1, in: cluster)
        #expect(try read(cluster, after: behind).numbers == [4, 5])
        #expect(try read(cluster).numbers == [5], "a new consumer skips the events that are about to expire")

        pass(Self.day, in: cluster)
        #expect(throws: FeedError.expired(ShardID(0))) { try read(cluster, after: behind) }
        #expect(throws: FeedError.self) { try read(cluster, after: unread) }
        #expect(try read(cluster, after: current).numbers == [5])
        #expect(try read(cluster).numbers == [5])
        for _ in 0...cluster.map.groupCount {
            try snapshotStorage.flush()
            pass(.zero, in: cluster)
        }
        #expect(try snapshotStorage.flush().isEmpty)
    }

    @Test func `a position of another cluster or recovery epoch is refused`() throws {
        let cluster = TestCluster(nodes: 2, shardCount: 2)
        let position = try read(cluster).next
        let other = TestCluster(nodes: 2, shardCount: 2) { $0.cluster = "other" }
        #expect(throws: FeedError.otherCluster) { try read(other, after: position) }
        add(1...5, on: n1, in: cluster)
        cluster.recover(n2, incarnation: 9)
        cluster.settle()
        #expect(throws: FeedError.otherEpoch(ShardID(1))) { try read(cluster, after: position, limit: 1) }
    }

    @Test func `a disk that falls behind limits the memory of the feed`() throws {
        let snapshotStorage = DiskSnapshotStorage()
        let cluster = TestCluster(nodes: 1, shardCount: 1, snapshotStorage: snapshotStorage) { $0.feedPartBytes = 1 }
        add(1...64, on: n1, in: cluster)
        let refused = cluster.call(.add(65), cluster.counter(on: n1))
        #expect(throws: CallError.notExecuted(.overloaded)) { try refused.results.first?.get() }
        try snapshotStorage.flush()
        add(65...65, on: n1, in: cluster)
        #expect(try read(cluster).numbers == Array(1...65))
    }
}

extension FeedPage {
    /// The numbers that the counters have published.
    fileprivate var numbers: [Int] {
        events.compactMap { if case .number(let number) = $0.notice["number"] { Int(number) } else { nil } }
    }
}
