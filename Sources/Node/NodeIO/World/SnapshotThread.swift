public import Cluster
import Dispatch
public import NodeLog
import Synchronization

/// The threads that read and write a node's snapshots and archives. They are separate from the log's thread, so that a
/// large file delays no commit and no page read.
public final class SnapshotThread: SnapshotStorage {
    private let files: Mutex<SnapshotFiles>
    private let reader: Mutex<ArchiveReader>
    private let queue = DispatchQueue(label: "tandem.snapshots", qos: .utility)
    private let reading = DispatchQueue(label: "tandem.archive")

    /// - Parameters: separate disk handles for the data directory, which the log has locked.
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
