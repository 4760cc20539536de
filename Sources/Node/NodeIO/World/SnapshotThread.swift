public import Cluster
import Dispatch
public import NodeLog
import Synchronization

/// The threads that read and write the snapshots and archives of a node, beside that of its log: a large file holds up no
/// commit, and no page.
public final class SnapshotThread: SnapshotStorage {
    private let files: Mutex<SnapshotFiles>
    private let reader: Mutex<ArchiveReader>
    private let queue = DispatchQueue(label: "tandem.snapshots", qos: .utility)
    private let reading = DispatchQueue(label: "tandem.archive")

    /// - Parameters: disks of its own, on the data directory that the log has locked.
    public init(_ disk: sending any Disk, reading: sending any Disk) {
        files = Mutex(SnapshotFiles(disk))
        reader = Mutex(ArchiveReader(reading))
    }

    public func run(_ work: @escaping @Sendable (inout SnapshotFiles) -> Void) {
        queue.async { self.files.withLock { work(&$0) } }
    }

    public func read(_ work: @escaping @Sendable (inout ArchiveReader) -> Void) {
        reading.async { self.reader.withLock { work(&$0) } }
    }

    public func load(group: UInt32, mark: StoredMark) throws(SnapshotError) -> GroupSnapshot {
        try files.withLock { (files) throws(SnapshotError) in try files.load(group: group, mark: mark) }
    }
}
