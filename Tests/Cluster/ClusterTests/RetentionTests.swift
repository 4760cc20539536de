import Cluster
import Primitives
import Synchronization
import Testing

/// How long a shard keeps what its entities have put aside.
@Suite struct RetentionTests {
    private static let day = TimeSpan.seconds(86_400)
    private let id = NodeID("n1")
    private let cluster = TestCluster(nodes: 1, shardCount: 1) { settings in
        settings.table.register(RegisterState.self)
        settings.archivePartBytes = 500
        settings.retention = ArchiveRetention(age: Self.day * 30, parts: 3)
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

    @Test func `the oldest parts go where there are too many`() {
        for _ in 1...5 { keep(bytes: 600) }
        keep(bytes: 1)
        #expect(parts(after: .zero) == 2..<5)
    }

    @Test func `what is too old goes, though its part never filled and nothing else happens`() {
        keep(bytes: 1)
        #expect(parts(after: .seconds(3_600)) == 0..<0)
        #expect(parts(after: Self.day) == 0..<1)
        #expect(parts(after: Self.day * 29) == 0..<1)
        #expect(parts(after: Self.day) == 1..<1)
    }
}
