/// Receives a snapshot file from a peer in pieces. After an interruption, it resumes after the last intact block.
public final class SnapshotReceiver {
    /// Where the next piece has to begin.
    public private(set) var offset: UInt64
    public let totalBytes: UInt64
    private let store: SnapshotStore
    private let group: UInt32
    private let mark: StoredMark
    private let file: any DiskFile
    private var unsynced = 0

    /// The file is synced about every this many bytes, so that the final sync is short.
    private static let syncBytes = 8 << 20

    init(_ store: SnapshotStore, group: UInt32, mark: StoredMark, totalBytes: UInt64) throws(SnapshotError) {
        guard totalBytes <= LogLimits.snapshotFileBytes else { throw .tooLarge(totalBytes) }
        self.store = store
        self.group = group
        self.mark = mark
        self.totalBytes = totalBytes
        let path = SnapshotStore.incomingPath(group, mark)
        let whole = Self.wholeEnd(store.disk, path, group: group, mark: mark)
        offset = whole <= totalBytes ? whole : 0
        let resumesAt = offset
        file = try SnapshotError.onDisk { () throws(DiskError) in
            let exists = try store.disk.list(LogPath.snapshots).contains { "\(LogPath.snapshots)/\($0)" == path }
            if exists, resumesAt == 0 { try store.disk.remove(path) }
            return try store.disk.open(path, creating: true)
        }
    }

    /// Writes a piece.
    /// - Throws: ``SnapshotError/misplaced(expected:)`` unless it begins at ``offset``.
    public func write(_ bytes: [UInt8], at place: UInt64) throws(SnapshotError) {
        guard place == offset else { throw .misplaced(expected: offset) }
        guard UInt64(bytes.count) <= totalBytes - min(place, totalBytes) else {
            throw .tooLarge(place + UInt64(bytes.count))
        }
        try SnapshotError.onDisk { () throws(DiskError) in
            try file.write(bytes, at: place)
            unsynced += bytes.count
            if unsynced >= Self.syncBytes {
                try file.sync()
                unsynced = 0
            }
        }
        offset += UInt64(bytes.count)
    }

    public var isComplete: Bool { offset == totalBytes }

    /// Verifies the file and installs it. A corrupt file is deleted, and the transfer must restart.
    public func finish() throws(SnapshotError) {
        guard isComplete else { throw .misplaced(expected: offset) }
        let path = SnapshotStore.incomingPath(group, mark)
        try SnapshotError.onDisk { () throws(DiskError) in try file.sync() }
        file.close()
        guard Self.isWhole(store.disk, path, group: group, mark: mark) else {
            try SnapshotError.onDisk { () throws(DiskError) in try store.disk.remove(path) }
            throw .damaged("\(path) is not what the peer has")
        }
        try store.place(path, group: group, mark: mark)
    }

    public func close() { file.close() }

    /// Abandons the transfer, and deletes the file if the disk allows.
    public func discard() {
        file.close()
        try? store.disk.remove(SnapshotStore.incomingPath(group, mark))
    }

    private static func isWhole(_ disk: any Disk, _ path: String, group: UInt32, mark: StoredMark) -> Bool {
        do {
            let reader = try SnapshotReader(disk, path: path)
            defer { reader.close() }
            try reader.verify()
            return reader.group == group && reader.mark == mark
        } catch {
            return false
        }
    }

    /// Returns the length of the intact prefix of an earlier attempt.
    private static func wholeEnd(_ disk: any Disk, _ path: String, group: UInt32, mark: StoredMark) -> UInt64 {
        guard let reader = try? SnapshotReader(disk, path: path) else { return 0 }
        defer { reader.close() }
        guard reader.group == group, reader.mark == mark else { return 0 }
        while (try? reader.next()) != nil {}
        return reader.wholeEnd
    }
}
