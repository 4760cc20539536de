import Cluster
import Foundation
import NodeIO
import NodeLog
import Primitives
import Synchronization
import Testing

/// A shard whose archive files are written more slowly than its entities put things aside.
@Suite struct SlowArchiveTests {
    /// Does its work when the test says so.
    private final class HeldSnapshotStorage: SnapshotStorage {
        private let works = Mutex<[@Sendable (inout SnapshotFiles) -> Void]>([])

        func run(_ work: @escaping @Sendable (inout SnapshotFiles) -> Void) { works.withLock { $0.append(work) } }
        func read(_ work: @escaping @Sendable (inout ArchiveReader) -> Void) { Issue.record("nothing is read here") }
        func load(group: UInt32, mark: StoredMark) throws(SnapshotError) -> GroupSnapshot {
            throw .notFound(group: group, index: mark.index)
        }

        func work(on files: inout SnapshotFiles) {
            for work in works.withLock({ exchange(&$0, with: []) }) { work(&files) }
        }
    }

    @Test func `who puts more aside is refused until files are written, and nobody else`() throws {
        let path = FileManager.default.temporaryDirectory.appendingPathComponent("tandem-\(UUID())").path
        defer { try? FileManager.default.removeItem(atPath: path) }
        var files = SnapshotFiles(try POSIXDisk(root: path))
        let snapshotStorage = HeldSnapshotStorage()
        let cluster = TestCluster(nodes: 1, shardCount: 1, snapshotStorage: snapshotStorage) { settings in
            settings.table.register(RegisterState.self)
            settings.archivePartBytes = 1
        }
        func ask(_ command: RegisterCommand) throws -> RegisterReply? {
            let answer = Answer()
            cluster.node(NodeID("n1")).submit(command, to: EntityID(.register, "r")) { answer.take($0) }
            cluster.settle()
            guard case .typed(let reply)? = try answer.results.first?.get() else { return nil }
            return reply as? RegisterReply
        }
        for _ in 1...16 { _ = try ask(.keep([1])) }
        #expect(throws: CallError.notExecuted(.overloaded)) { try ask(.keep([2])) }
        #expect(try ask(.write([3])) == .written(version: 17))
        snapshotStorage.work(on: &files)
        #expect(try ask(.keep([4])) == .written(version: 18))
    }
}
