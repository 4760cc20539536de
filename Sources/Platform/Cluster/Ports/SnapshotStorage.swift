public import NodeLog

/// Stores the snapshots and archives of a node's groups, in files next to the log. Dedicated threads access them.
public protocol SnapshotStorage: AnyObject, Sendable {
    /// Runs `work` with the files, serially and in order, on a thread that may block on the disk.
    func run(_ work: @escaping @Sendable (inout SnapshotFiles) -> Void)

    /// Runs `work` on a separate thread, which reads pages of the archive.
    func read(_ work: @escaping @Sendable (inout ArchiveReader) -> Void)

    /// Reads a snapshot during the node's start, when no other work is in progress.
    func load(group: UInt32, mark: StoredMark) throws(SnapshotError) -> GroupSnapshot
}
