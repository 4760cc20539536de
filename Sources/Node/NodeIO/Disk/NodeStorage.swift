public import Cluster
public import NodeLog
public import Primitives
internal import Synchronization

/// The data directory of a node: opened, recovered, and written by a thread of its own.
public struct NodeStorage: Sendable {
    private final class Recovery: Sendable {
        let log = Mutex(RecoveredLog.of([]))
    }

    private let recovery = Recovery()
    /// The contents of the log at the start, until ``takeRecovered()``.
    public var recovered: RecoveredLog { recovery.log.withLock { $0 } }
    /// The number of this start; higher than that of every earlier one.
    public let life: UInt64
    /// The shard map that this node followed last; nil before there was one.
    public let map: ShardMap?
    /// The number that this directory got when it was created. A replacement directory has a different one.
    public let disk: UInt64
    /// The format that the directory named when it was opened.
    public let format: FormatVersion
    /// The newest format of the release that created the directory. An upgraded node founds no cluster above it.
    public let foundingFormat: FormatVersion
    private let identity: NodeIdentity
    private let directory: String
    public let writer: LogThreadWriter
    public let thread: LogThread
    public let snapshotStorage: SnapshotThread

    /// Opens the directory, which is made when it does not exist, and starts the thread.
    /// - Parameter die: ends the process after a failed sync or write. The disk's state is unknown then, and the peers
    ///   continue without this node.
    /// - Throws: ``DiskError`` or ``LogError`` if the directory belongs to another node, has an unknown format, is
    ///   damaged beyond use, or is in use. The directory is then unchanged.
    public init(
        directory: String, cluster: String, node: String, settings: LogSettings = LogSettings(),
        now: Instant, die: @escaping @Sendable (LogError) -> Void
    ) throws {
        try POSIXDisk.createRoot(directory)
        self.directory = directory
        let found = try NodeIdentity.kept(on: try POSIXDisk(root: directory))
        disk = found?.generation ?? UInt64.random(in: 1..<1 << 53)
        // A new directory starts at the oldest format, since its node may be joining a cluster that still uses it.
        format = try found?.readableFormat() ?? .oldest
        identity = NodeIdentity(cluster: cluster, node: node, generation: disk, forms: format.rawValue)
        let (log, recovered) = try WriteAheadLog.open(
            try POSIXDisk(root: directory), identity: identity, settings: settings)
        let notes = SnapshotStore(try POSIXDisk(root: directory))
        if found == nil { try notes.keep(FormatVersion.newest.encoded, as: Self.creatorNote) }
        // The oldest format is always safe, so an unreadable note does not stop the node.
        foundingFormat = (try? FormatVersion(decoding: notes.kept(Self.creatorNote) ?? [])) ?? .oldest
        recovery.log.withLock { $0 = recovered }
        life = try LifeFile.next(try POSIXDisk(root: directory), now: now)
        map = try SnapshotFiles.keptMap(on: try POSIXDisk(root: directory))
        snapshotStorage = SnapshotThread(try POSIXDisk(root: directory), reading: try POSIXDisk(root: directory))
        thread = LogThread(log: log, die: die)
        thread.start()
        writer = LogThreadWriter(thread)
    }

    /// Returns ``recovered`` and empties it, so that its entries do not stay in memory for as long as the node runs.
    public func takeRecovered() -> RecoveredLog { recovery.log.withLock { exchange(&$0, with: .of([])) } }

    private static let creatorNote = "created-by"

    /// Durably names a newer format in the identity file, so that older releases refuse the directory.
    public func store(_ format: FormatVersion) throws {
        try identity.with(format: format.rawValue).store(on: try POSIXDisk(root: directory))
    }

    /// Stores the map of a cluster that this node has joined, before the node uses it.
    /// - Throws: ``DiskError``; the map is then not stored.
    public func keep(_ map: ShardMap) throws {
        try SnapshotFiles(try POSIXDisk(root: directory)).keep(map)
    }

    private static let foundingNote = "founding"

    /// Whether all founders have confirmed that this directory belongs to this node.
    /// - Throws: ``SnapshotError`` when that cannot be read.
    public var isKnownToFounders: Bool {
        get throws { try SnapshotStore(try POSIXDisk(root: directory)).kept(Self.foundingNote) != nil }
    }

    /// Records that all founders have confirmed this directory.
    /// - Throws: ``DiskError``; the founders are then queried again at the next start.
    public func noteKnownToFounders() throws {
        try SnapshotStore(try POSIXDisk(root: directory)).keep([1], as: Self.foundingNote)
    }

    private static let testClockNote = "test-clock"

    /// How far a test clock has moved this directory ahead of real time; 0 if none has.
    /// - Throws: ``SnapshotError`` or ``WireError`` if the stored value cannot be read.
    public func testClockOffsetSeconds() throws -> Int64 {
        guard let bytes = try SnapshotStore(try POSIXDisk(root: directory)).kept(Self.testClockNote) else { return 0 }
        var reader = ByteReader(bytes)
        return try reader.read(Int64.self)
    }

    /// Stores the offset of the test clock for the next start.
    /// - Throws: ``DiskError``; the old offset stays.
    public func storeTestClock(offsetSeconds: Int64) throws {
        var writer = ByteWriter()
        writer.write(offsetSeconds)
        try SnapshotStore(try POSIXDisk(root: directory)).keep(writer.bytes, as: Self.testClockNote)
    }

    /// Writes the queued items and ends the thread.
    public func close() { thread.stop() }
}
