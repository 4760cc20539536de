import Cluster
import Primitives
import Synchronization
import Testing

/// How long a shard keeps what its entities have put aside.
@Suite struct RetentionTests {
    private static let day = TimeSpan.seconds(86_400)
    private let id = NodeID("n1")
    private let shard = ShardID(0)
    private var cluster = Self.cluster()

    private static func cluster(
        at format: FormatVersion = .newest, on storage: (any SnapshotStorage)? = nil, hasHolds: Bool = false
    ) -> TestCluster {
        TestCluster(nodes: 1, shardCount: 1, format: format, snapshotStorage: storage) { settings in
            settings.needsRetentionPermit = hasHolds
            settings.table.register(RegisterState.self)
            settings.archivePartBytes = 500
            settings.retention = ArchiveRetention(age: Self.day * 30)
        }
    }

    private func keep(bytes: Int) {
        cluster.node(id).submit(RegisterCommand.keep([UInt8](repeating: 7, count: bytes)), to: EntityID(.register, "r"))
        { _ in }
        cluster.settle()
    }

    private func parts(after time: TimeSpan) -> Range<UInt64>? {
        cluster.world.stall(time)
        cluster.world.advance(.seconds(6))
        let found = Mutex<Range<UInt64>?>(nil)
        cluster.node(id).inspect { shard in
            if shard.shard == ShardID(0) { found.withLock { $0 = shard.archiveParts } }
        }
        return found.withLock { $0 }
    }

    @Test func `what is too old goes, though its part never filled and nothing else happens`() {
        keep(bytes: 1)
        #expect(parts(after: .seconds(3_600)) == 0..<0)
        #expect(parts(after: Self.day) == 0..<1)
        #expect(parts(after: Self.day * 29) == 0..<1)
        #expect(parts(after: Self.day) == 1..<1)
    }

    @Test mutating func `format 24 keeps every part that an earlier release has not deleted`() throws {
        let storage = DiskSnapshotStorage()
        cluster = Self.cluster(at: .v24, on: storage, hasHolds: true)
        keep(bytes: 600)
        #expect(parts(after: Self.day * 31) == 0..<1)
        storage.run { $0.retain(from: 1, group: 0) }
        for _ in 1...4 { keep(bytes: 600) }
        #expect(parts(after: .zero) == 0..<5)

        cluster.log(id).askForState(of: shard)
        cluster.world.drain()
        cluster.log(id).cut(shard)
        cluster.crash(id)
        cluster.start(id)
        try storage.flush()
        #expect(parts(after: .zero) == 1..<5)
    }

    @Test(arguments: [false, true])
    mutating func `a permit counts only in the term in which it was read`(isReelected: Bool) async throws {
        cluster = Self.cluster(hasHolds: true)
        for _ in 1...2 { keep(bytes: 600) }
        #expect(parts(after: Self.day * 31) == 0..<2)
        for _ in 1...3 { keep(bytes: 600) }
        var isElectionDue = isReelected
        try await cluster.node(id).expireData(after: RetentionPeriods()) {
            if isElectionDue { cluster.log(id).lead(shard, term: 99) }
            isElectionDue = false
            return RetentionPermit(asOf: cluster.world.now)
        }
        #expect(parts(after: .zero) == (isReelected ? 0..<5 : 2..<5))
    }
}
