import Cluster
import Foundation
import NodeLog
import Primitives
import Synchronization
import Testing

/// Ended entities on disk. The simulator adds replication, crashes and shard moves.
@Suite struct EvictionTests {
    final class Floods: Sendable {
        let entities = Mutex<Set<EntityID>>([])
    }

    static let heldBytes = 800_000

    let floods = Floods()
    let n1 = NodeID("n1")
    let shard = ShardID(0)
    let snapshotStorage = DiskSnapshotStorage()
    let cluster: TestCluster
    let ended: EntityID
    let other: EntityID

    init() {
        cluster = Self.cluster(snapshotStorage, format: .newest, floods: floods)
        (ended, other) = (cluster.counter(on: NodeID("n1")), cluster.counter(on: NodeID("n1"), skip: 1))
        cluster.call(.add(100), ended)
    }

    static func cluster(
        _ snapshotStorage: DiskSnapshotStorage, format: FormatVersion, floods: Floods = Floods()
    ) -> TestCluster {
        TestCluster(nodes: 2, shardCount: 2, format: format, snapshotStorage: snapshotStorage) { settings in
            settings.table = MethodTable()
            settings.table.register(EndingCounter.self)
            settings.history.evictAfter = .seconds(2)
            settings.history.retention = .seconds(1_000)
            settings.history.partBytes = 1
            settings.history.heldBytes = heldBytes
            settings.unreadable = { report in
                if report.isFlooded { floods.entities.withLock { _ = $0.insert(report.entity) } }
            }
        }
    }

    func pass(seconds: Int) {
        for _ in 0..<seconds {
            cluster.world.advance(.seconds(1))
            cluster.settle()
        }
    }

    func isEvicted(_ entity: EntityID, in cluster: TestCluster) -> Bool {
        let result = Mutex(false)
        cluster.node(n1).inspect(shard, since: nil) { inspection in
            result.withLock { $0 = inspection.evictionKey(of: entity) != nil && inspection.entities[entity] == nil }
        }
        return result.withLock { $0 }
    }

    /// Returns the file to which the ended counter was evicted.
    @discardableResult private func evict() throws -> URL {
        pass(seconds: 3)
        try #require(isEvicted(ended, in: cluster))
        return URL(filePath: "\(snapshotStorage.path)/\(try #require(try snapshotStorage.flush().last).path(in: 0))")
    }

    func numbers(of entity: EntityID) -> [UInt64]? {
        if case .view(let numbers, _, _) = cluster.call(.view, entity).reply { numbers } else { nil }
    }

    func list(_ query: IndexQuery) -> [String]? {
        let answer = Answer()
        cluster.node(n1).submitList(.queue, after: "", .init(limit: 9, query: query), on: shard) { answer.take($0) }
        guard case .success(.typed(let list)) = answer.results.first else { return nil }
        return (list as? KeyList)?.keys
    }

    func restartFromSnapshot() {
        cluster.log(n1).askForState(of: shard)
        cluster.settle()
        cluster.log(n1).cut(shard)
        cluster.crash(n1)
        cluster.start(n1)
        cluster.settle()
    }

    @Test func `an evicted entity is read and listed without a log record`() throws {
        cluster.call(.add(1), other)
        pass(seconds: 1)
        #expect(!isEvicted(ended, in: cluster))
        pass(seconds: 2)
        #expect(numbers(of: ended) == [100], "before its part is written")
        try evict()
        restartFromSnapshot()
        let records = cluster.log(n1).records(of: shard)
        #expect(numbers(of: ended) == [100])
        #expect(list(IndexQuery(.ended)) == [ended.key] && list(IndexQuery(.open)) == [other.key])
        #expect(list(IndexQuery()) == [ended.key, other.key].sorted())
        #expect(cluster.log(n1).records(of: shard) == records && isEvicted(ended, in: cluster))
    }

    @Test func `nothing is evicted at format 23`() {
        let old = Self.cluster(snapshotStorage, format: .v23)
        old.call(.add(100), ended)
        old.settleAfterLosses()
        #expect(!isEvicted(ended, in: old))
    }

    @Test func `a change takes effect once, and its replay needs no file`() throws {
        let file = try evict()
        restartFromSnapshot()
        snapshotStorage.pauseReads()
        let answers = (0..<2).map { _ in cluster.call(.add(5), ended, key: RequestKey(scope: "key", body: 1)) }
        snapshotStorage.resumeReads()
        cluster.settle()
        #expect(answers.map(\.reply) == [.total(105), .total(105)])
        try FileManager.default.removeItem(at: file)
        cluster.crash(n1)
        cluster.start(n1)
        #expect(numbers(of: ended) == [100, 5])
    }

    @Test func `input that arrives during an eviction waits for its commit`() {
        cluster.log(n1).isImmediate = false
        pass(seconds: 3)
        let answer = cluster.call(.add(5), ended)
        cluster.call(.passOn(to: ended.key, [1, 2]), cluster.counter(on: NodeID("n2")))
        cluster.settle()
        #expect(answer.isOpen)
        cluster.log(n1).isImmediate = true
        cluster.log(n1).commitAll()
        cluster.settle()
        #expect(answer.reply == .total(108) && numbers(of: ended) == [100, 1, 2, 5])
    }

    @Test func `an unreadable file fails requests and holds messages, and their stream moves on`() throws {
        let file = try evict()
        let content = try Data(contentsOf: file)
        try Data([1, 2, 3]).write(to: file)
        #expect(cluster.call(.add(9), ended).error == .notExecuted(.unreadable))
        cluster.call(.passOn(to: ended.key, [1, 2]), other)
        cluster.call(.passOn(to: other.key, [3]), other)
        cluster.settle()
        #expect(numbers(of: other) == [3])

        restartFromSnapshot()
        try content.write(to: file)
        pass(seconds: 3)
        #expect(numbers(of: ended) == [100, 1, 2])
    }

    @Test func `requests wait for a stalled disk in limited number, for a limited time`() throws {
        try evict()
        snapshotStorage.pauseReads()
        defer { snapshotStorage.resumeReads() }
        let answers = (0...4_096).map { _ in cluster.call(.view, ended) }
        #expect(answers[0].isOpen && answers[4_096].error == .notExecuted(.overloaded))
        pass(seconds: 4)
        #expect(answers[0].error == .notExecuted(.expired))
        let last = cluster.call(.view, ended)
        cluster.log(n1).depose(shard)
        #expect(last.error == .notExecuted(.notHere))
    }

    @Test func `an evicted entity learns of the forced recovery of a shard that it depends on`() throws {
        try evict()
        cluster.recover(NodeID("n2"), incarnation: 9)
        cluster.settleAfterLosses()
        #expect(cluster.call(.view, ended).reply == .view([100], [1], decisions: 1))
    }

    @Test func `the record of a forced recovery does not list the evicted entities`() throws {
        let entities = (1...100).map { cluster.counter(on: n1, skip: $0) }
        for entity in entities { cluster.call(.add(100), entity) }
        try evict()
        let before = cluster.log(n1).records(of: shard).count
        cluster.recover(NodeID("n2"), incarnation: 9)
        cluster.settleAfterLosses()
        #expect(try #require(cluster.log(n1).records(of: shard).dropFirst(before).first).count < entities.count)
        for entity in entities { #expect(cluster.call(.view, entity).reply == .view([100], [1], decisions: 1)) }
    }

    @Test func `retention deletes an entity and its file, and keeps a younger one`() throws {
        try evict()
        cluster.world.stall(.seconds(990))
        cluster.call(.add(100), other)
        pass(seconds: 3)
        #expect(numbers(of: ended) == [100])
        for _ in 0..<12 {
            pass(seconds: 1)
            try snapshotStorage.flush()
        }
        #expect(numbers(of: ended) == [] && numbers(of: other) == [100])
        #expect(list(IndexQuery(.ended)) == [other.key])
        #expect(try snapshotStorage.flush().map(\.displayedParts) == [1..<2])
        let events = try LoggedEntities.feedNotices(inLog: cluster.log(n1).records(of: shard))
        #expect(events.map(\.name) == ["queue.deleted"] && events.map(\.entity) == [ended])
    }

    @Test func `a state that exceeds a log entry is evicted and restored from format 25 on`() throws {
        let storage = DiskSnapshotStorage()
        let old = Self.cluster(storage, format: .v24)
        for number in [EndingCounter.bulky, 100] { old.call(.add(number), ended) }
        old.settleAfterLosses()
        #expect(!isEvicted(ended, in: old))
        old.node(n1).adopt(floor: FormatVersion.v25.floor)
        old.settleAfterLosses()
        #expect(isEvicted(ended, in: old))
        try storage.flush()
        old.settle()
        let answer = old.call(.add(1), ended)
        old.settle()
        #expect(answer.reply == .total(401))
    }
}
