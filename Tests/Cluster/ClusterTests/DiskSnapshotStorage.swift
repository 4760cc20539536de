import Cluster
import Foundation
import NodeIO
import NodeLog
import Synchronization
import Testing

/// A real disk whose writes run when the test calls `flush`.
final class DiskSnapshotStorage: SnapshotStorage {
    let path = FileManager.default.temporaryDirectory.appendingPathComponent("tandem-\(UUID())").path
    private let writes = Mutex<[@Sendable (inout SnapshotFiles) -> Void]>([])
    private let pausedReads = Mutex<[@Sendable (inout ArchiveReader) -> Void]?>(nil)

    deinit { try? FileManager.default.removeItem(atPath: path) }

    func run(_ work: @escaping @Sendable (inout SnapshotFiles) -> Void) { writes.withLock { $0.append(work) } }

    func pauseReads() { pausedReads.withLock { $0 = [] } }
    func resumeReads() { for work in pausedReads.withLock({ $0.take() }) ?? [] { read(work) } }

    func read(_ work: @escaping @Sendable (inout ArchiveReader) -> Void) {
        guard pausedReads.withLock({ $0?.append(work) == nil }) else { return }
        #expect(throws: Never.self) {
            var reader = ArchiveReader(try POSIXDisk(root: path))
            work(&reader)
        }
    }

    func load(group: UInt32, mark: StoredMark) throws(SnapshotError) -> GroupSnapshot {
        throw .notFound(group: group, index: mark.index)
    }

    /// Returns the archive files of shard 0.
    @discardableResult func flush() throws -> [ArchiveName] {
        var files = SnapshotFiles(try POSIXDisk(root: path))
        for write in writes.withLock({ exchange(&$0, with: []) }) { write(&files) }
        return try files.archive.names(group: 0)
    }
}
