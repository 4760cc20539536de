/// The snapshot files of a node: two of each group, the newest first.
public struct SnapshotStore {
    let disk: any Disk

    public init(_ disk: any Disk) { self.disk = disk }

    // MARK: Writing and reading

    public func write(
        group: UInt32, mark: StoredMark, configuration: [UInt8], callerHeader: [UInt8], compresses: Bool = true
    ) throws(SnapshotError) -> SnapshotWriter {
        try SnapshotWriter(
            self, group: group, mark: mark, configuration: configuration, callerHeader: callerHeader,
            compresses: compresses)
    }

    public func read(group: UInt32, mark: StoredMark) throws(SnapshotError) -> SnapshotReader {
        do { return try SnapshotReader(disk, path: Self.path(group, mark)) } catch .disk(.notFound) {
            throw .notFound(group: group, index: mark.index)
        }
    }

    /// Returns the marks of a group's snapshots from their file names, newest first. The files are not verified.
    public func list(group: UInt32) throws(SnapshotError) -> [StoredMark] {
        try names(startingWith: Self.prefix(group)).map(\.mark)
    }

    // MARK: Transfer

    /// Reads a range of the file's raw bytes, to send to a peer. The result is short only at the end of the file.
    public func piece(
        group: UInt32, mark: StoredMark, at offset: UInt64, count: Int
    ) throws(SnapshotError) -> [UInt8] {
        do throws(DiskError) {
            let file = try disk.open(Self.path(group, mark), creating: false)
            defer { file.close() }
            return try file.read(at: offset, count: min(max(count, 0), LogLimits.snapshotBlockBytes))
        } catch .notFound {
            throw .notFound(group: group, index: mark.index)
        } catch {
            throw .disk(error)
        }
    }

    /// The length of the file in bytes.
    public func size(group: UInt32, mark: StoredMark) throws(SnapshotError) -> UInt64 {
        do throws(DiskError) {
            let file = try disk.open(Self.path(group, mark), creating: false)
            defer { file.close() }
            return try file.size()
        } catch .notFound {
            throw .notFound(group: group, index: mark.index)
        } catch {
            throw .disk(error)
        }
    }

    /// Starts to receive a snapshot from a peer, resuming an earlier attempt if there is one.
    public func receive(
        group: UInt32, mark: StoredMark, totalBytes: UInt64
    ) throws(SnapshotError) -> SnapshotReceiver {
        try SnapshotReceiver(self, group: group, mark: mark, totalBytes: totalBytes)
    }

    // MARK: Recovery

    /// Returns the marks of all intact snapshots, newest first. It reads every file.
    /// - Parameter quarantining: whether to rename damaged files, so that they are retained but not found again.
    public func marks(quarantining: Bool) throws(LogError) -> [UInt32: [StoredMark]] {
        var marks: [UInt32: [StoredMark]] = [:]
        do {
            for name in try names() {
                if try isWhole(name) {
                    marks[name.group, default: []].append(name.mark)
                } else if quarantining {
                    try SnapshotError.onDisk { () throws(DiskError) in
                        let path = Self.path(name.group, name.mark)
                        try disk.rename(path, to: path + LogPath.damaged)
                        try disk.syncDirectory(LogPath.snapshots)
                    }
                }
            }
        } catch .disk(let error) {
            throw .disk(error)
        } catch {
            throw .damaged("\(error)")
        }
        return marks
    }

    private func isWhole(_ name: Name) throws(SnapshotError) -> Bool {
        do {
            let reader = try SnapshotReader(disk, path: Self.path(name.group, name.mark))
            defer { reader.close() }
            try reader.verify()
            return reader.group == name.group && reader.mark == name.mark
        } catch .damaged {
            return false
        } catch {
            throw error
        }
    }

    // MARK: Files

    struct Name {
        let group: UInt32
        let mark: StoredMark
    }

    /// Moves a complete file to its name, reads it back, and keeps the newest two.
    func place(_ part: String, group: UInt32, mark: StoredMark) throws(SnapshotError) {
        let path = Self.path(group, mark)
        try SnapshotError.onDisk { () throws(DiskError) in
            try disk.rename(part, to: path)
            try disk.syncDirectory(LogPath.snapshots)
        }
        guard try isWhole(Name(group: group, mark: mark)) else {
            try SnapshotError.onDisk { () throws(DiskError) in
                try disk.rename(path, to: path + LogPath.damaged)
                try disk.syncDirectory(LogPath.snapshots)
            }
            throw .damaged("\(path) was not read back as it was written")
        }
        let old = try list(group: group).dropFirst(LogLimits.snapshotsKept)
        try SnapshotError.onDisk { () throws(DiskError) in
            for mark in old { try disk.remove(Self.path(group, mark)) }
        }
    }

    /// Deletes the snapshots of a group that this node no longer hosts.
    public func forget(group: UInt32) throws(SnapshotError) {
        let marks = try list(group: group)
        try SnapshotError.onDisk { () throws(DiskError) in
            for mark in marks { try disk.remove(Self.path(group, mark)) }
            try disk.syncDirectory(LogPath.snapshots)
        }
    }

    /// Deletes all of a group's files except its newest snapshot: older, partial and damaged ones.
    /// - Throws: ``SnapshotError/damaged(_:)`` if the newest is corrupt. The older one then remains.
    public func purge(group: UInt32) throws(SnapshotError) {
        let first = try names(startingWith: Self.prefix(group)).first
        let newest = first.map { Self.path($0.group, $0.mark) }
        if let first, try !isWhole(first) { throw .damaged("\(newest ?? "") cannot be read any more") }
        try SnapshotError.onDisk { () throws(DiskError) in
            for name in try disk.list(LogPath.snapshots) where name.hasPrefix(Self.prefix(group)) {
                let path = "\(LogPath.snapshots)/\(name)"
                if path != newest { try disk.remove(path) }
            }
            try disk.syncDirectory(LogPath.snapshots)
        }
    }

    /// - Parameter start: only names with this prefix are considered.
    private func names(startingWith start: String = "") throws(SnapshotError) -> [Name] {
        let files = try SnapshotError.onDisk { () throws(DiskError) in try disk.list(LogPath.snapshots) }
        return files.lazy.filter { $0.hasPrefix(start) }.compactMap(Self.parse).sorted {
            ($0.group, $1.mark.index) < ($1.group, $0.mark.index)
        }
    }

    package static func path(_ group: UInt32, _ mark: StoredMark) -> String {
        let parts = [
            prefix(group), LogPath.hex(mark.index, digits: 16),
            LogPath.hex(mark.term, digits: 16),
        ]
        return "\(LogPath.snapshots)/\(parts.joined(separator: "-")).snap"
    }

    /// The prefix of the names of a group's files.
    private static func prefix(_ group: UInt32) -> String { LogPath.hex(UInt64(group), digits: 8) }
    static func partName(_ group: UInt32) -> String { "\(prefix(group)).part" }
    static func partPath(_ group: UInt32) -> String { "\(LogPath.snapshots)/\(partName(group))" }

    static func incomingPath(_ group: UInt32, _ mark: StoredMark) -> String { path(group, mark) + ".incoming" }

    private static func parse(_ name: String) -> Name? {
        guard name.hasSuffix(".snap") else { return nil }
        let parts = name.dropLast(5).split(separator: "-")
        guard parts.count == 3, let group = UInt32(parts[0], radix: 16), let index = UInt64(parts[1], radix: 16),
            let term = UInt64(parts[2], radix: 16)
        else { return nil }
        return Name(group: group, mark: StoredMark(index: index, term: term))
    }
}
