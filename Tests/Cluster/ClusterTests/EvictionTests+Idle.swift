import Cluster
import Foundation
import NodeLog
import Primitives
import Synchronization
import Testing

/// Idle entities on disk, which come back and change.
extension EvictionTests {
    private func idleFiles() throws -> [ArchiveName] { try snapshotStorage.flush().filter { $0.series == .idle } }

    /// Returns the file to which `other` was evicted.
    @discardableResult private func evictIdle(_ numbers: [UInt64] = [200]) throws -> URL {
        for number in numbers { cluster.call(.add(number), other) }
        pass(seconds: 4)
        try #require(isEvicted(other, in: cluster))
        return URL(filePath: "\(snapshotStorage.path)/\(try #require(try idleFiles().last).path(in: 0))")
    }

    /// Starts a wait on the cluster's loop. Its answer is open until the wait returns true.
    private func start(_ wait: @escaping @Sendable (ClusterNode) async throws -> Bool) throws -> Answer {
        let (node, answer) = (cluster.node(n1), Answer())
        let executor = try #require(node.executor(of: other))
        _ = Task(executorPreference: executor) { if try await wait(node) { answer.take(.success(.bytes([]))) } }
        cluster.settle()
        return answer
    }

    @Test func `an entity stays in memory while it changes, and below format 25`() {
        for _ in 0..<6 {
            cluster.call(.add(200), other)
            pass(seconds: 1)
            #expect(!isEvicted(other, in: cluster))
        }
        let old = Self.cluster(DiskSnapshotStorage(), format: .v24)
        old.call(.add(100), ended)
        old.call(.add(200), other)
        old.settleAfterLosses()
        #expect(isEvicted(ended, in: old) && !isEvicted(other, in: old))
    }

    @Test func `an idle entity outlasts retention, and keeps no file of ended ones`() throws {
        try evictIdle()
        restartFromSnapshot()
        cluster.world.stall(.seconds(2_000))
        for _ in 0..<12 {
            pass(seconds: 1)
            try snapshotStorage.flush()
        }
        #expect(try snapshotStorage.flush().map(\.series) == [.idle])
        #expect(list(IndexQuery()) == [other.key])
        #expect(numbers(of: other) == [200] && isEvicted(other, in: cluster))
    }

    @Test func `an idle entity takes messages and repeated requests once and in order`() throws {
        try evictIdle()
        snapshotStorage.pauseReads()
        cluster.call(.passOn(to: other.key, [1, 2]), cluster.counter(on: NodeID("n2")))
        cluster.settle()
        let key = RequestKey(scope: "key", body: 1)
        let answer = cluster.call(.add(5), other, key: key)
        snapshotStorage.resumeReads()
        try evictIdle([])
        #expect(answer.reply == .total(208) && cluster.call(.add(5), other, key: key).reply == .total(208))
        #expect(numbers(of: other) == [200, 1, 2, 5])
    }

    @Test func `the timer of an entity on disk fires without a request`() throws {
        try evictIdle([200, EndingCounter.alarm])
        restartFromSnapshot()
        #expect(numbers(of: other) == [200, EndingCounter.alarm])
        cluster.world.stall(.seconds(100))
        pass(seconds: 1)
        let changes = try cluster.log(n1).records(of: shard).flatMap { try LoggedEntities.changes(inRecord: $0) }
        #expect(changes.filter { $0.entity == other }.count == 3)
        #expect(numbers(of: other) == [200, EndingCounter.alarm, 0])
    }

    @Test func `a timer that is due during an eviction fires once, before the next read`() {
        for number in [200, EndingCounter.alarm] { cluster.call(.add(number), other) }
        cluster.log(n1).isImmediate = false
        pass(seconds: 110)
        let answer = cluster.call(.view, other)
        cluster.log(n1).isImmediate = true
        cluster.log(n1).commitAll()
        cluster.settle()
        #expect(answer.reply == .view([200, EndingCounter.alarm, 0], [], decisions: 1))
    }

    @Test func `files are reclaimed although the oldest entity never changes`() throws {
        let unchanged = cluster.counter(on: n1, skip: 2)
        cluster.call(.add(200), unchanged)
        for _ in 0..<30 { try evictIdle() }
        #expect(try #require(try idleFiles().first).displayedParts.lowerBound >= 16)
        restartFromSnapshot()
        #expect(numbers(of: unchanged) == [200] && numbers(of: other)?.count == 30)
    }

    @Test func `an idle entity learns of a forced recovery`() throws {
        try evictIdle()
        cluster.recover(NodeID("n2"), incarnation: 9)
        cluster.settleAfterLosses()
        #expect(cluster.call(.view, other).reply == .view([200], [1], decisions: 1))
    }

    @Test func `a held message delays lists and erasures while it loads, and is reported if it cannot be delivered`()
        throws
    {
        let file = try evictIdle()
        let content = try Data(contentsOf: file)
        try FileManager.default.removeItem(at: file)
        snapshotStorage.pauseReads()
        cluster.call(.passOn(to: other.key, [1]), cluster.counter(on: NodeID("n2")))
        pass(seconds: 1)
        _ = try start { try await $0.hasSettled(1, on: $0.id) }
        let erasure = try start { try await $0.hasSettled(1, on: $0.id) }
        let list = try start { node in
            try await node.awaitDelivery(hops: 1) { throw CancellationError() }
            return true
        }
        #expect(list.isOpen && erasure.isOpen)
        snapshotStorage.resumeReads()
        pass(seconds: 1)
        let held = try start { [other] in
            try await $0.held(like: CounterCommand.add(0), on: $0.id).map(\.target) == [other]
        }
        #expect(!list.isOpen && !erasure.isOpen && !held.isOpen)
        try content.write(to: file)
        pass(seconds: 1)
        #expect(numbers(of: other) == [200, 1])
    }

    @Test func `a backlog for an unreadable entity stops no stream, and arrives in order once it is readable`() throws {
        let file = try evictIdle()
        let content = try Data(contentsOf: file)
        try FileManager.default.removeItem(at: file)
        let sender = cluster.counter(on: NodeID("n2"))
        let backlog: [UInt64] = Array(1_000..<11_100)
        cluster.call(.passOn(to: other.key, backlog), sender)
        cluster.call(.passOn(to: ended.key, [1]), sender)
        pass(seconds: 6)
        #expect(numbers(of: ended) == [100, 1])
        let others = try start { try await $0.held(like: CounterCommand.forget, on: $0.id).isEmpty }
        #expect(!others.isOpen)

        restartFromSnapshot()
        cluster.call(.passOn(to: other.key, [2]), sender)
        cluster.call(.passOn(to: ended.key, [3]), sender)
        pass(seconds: 4)
        #expect(numbers(of: ended) == [100, 1, 3])
        try content.write(to: file)
        pass(seconds: 7)
        let isComplete = numbers(of: other) == [200] + backlog + [2]
        #expect(isComplete)
    }

    @Test func `a flood for an unreadable entity waits in its sender from the limit, and nothing is lost`() throws {
        let file = try evictIdle()
        let content = try Data(contentsOf: file)
        try FileManager.default.removeItem(at: file)
        let sender = cluster.counter(on: NodeID("n2"))
        let capacity = Self.heldBytes / (CounterCommand.add(0).encoded.count + 64) + 1
        let flood = (0..<capacity + 5).map { UInt64(1_000 + $0) }
        cluster.call(.passOn(to: other.key, flood), sender)
        cluster.call(.passOn(to: ended.key, [1]), sender)
        pass(seconds: 6)
        #expect(floods.entities.withLock { $0 } == [other])
        #expect(numbers(of: ended) == [100])

        restartFromSnapshot()
        pass(seconds: 2)
        cluster.call(.passOn(to: other.key, [2]), sender)
        try content.write(to: file)
        pass(seconds: 20)

        let isComplete = numbers(of: other) == [200] + flood + [2]
        #expect(isComplete)
        #expect(numbers(of: ended) == [100, 1])
    }
}
