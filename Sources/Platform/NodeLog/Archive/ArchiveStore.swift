/// The archives of a node's groups: the entries that entities have archived, in immutable files.
///
/// Every replica cuts a group's archive into the same parts. Each part is written once, and later merged with its
/// neighbours. Replicas therefore have the same entries under the same file names, and can copy missing files from each
/// other.
public struct ArchiveStore {
    private static let incoming = ".incoming"

    private struct Lane {
        /// Groups that may have files to merge, in the order in which they got them.
        var groups: [UInt32] = []
        /// The merge in progress for the first group.
        var merge: ArchiveMerge?

        mutating func add(_ group: UInt32) { if !groups.contains(group) { groups.append(group) } }
    }

    let disk: any Disk
    /// The parts that could not be written yet. No snapshot may release the log until they are.
    private var waiting: [UInt32: [UInt64: [ArchivedEntry]]] = [:]
    /// One lane for each source level, so that small merges do not wait for a large one.
    private var lanes = [Lane](repeating: Lane(), count: Int(ArchiveName.highestLevel))
    /// The groups whose directory is known to exist.
    private var folders: Set<UInt32> = []
    /// By path.
    private var arriving: [String: (total: UInt64, offset: UInt64, file: any DiskFile)] = [:]
    /// The maximum number of incoming files, so that abandoned transfers make way for others.
    private static let arrivingLimit = 16

    public init(_ disk: any Disk) { self.disk = disk }

    // MARK: Listing

    /// Returns a group's files in the order of their parts, except those that have been merged into a larger one.
    public func names(group: UInt32) throws(ArchiveError) -> [ArchiveName] {
        try Self.names(on: disk, group: group)
    }

    static func names(on disk: any Disk, group: UInt32) throws(ArchiveError) -> [ArchiveName] {
        var end: UInt64 = 0
        return try all(on: disk, group: group).filter { name in
            guard name.parts.upperBound > end else { return false }
            end = name.parts.upperBound
            return true
        }
    }

    private static func all(on disk: any Disk, group: UInt32) throws(ArchiveError) -> [ArchiveName] {
        try ArchiveError.onDisk { () throws(DiskError) in
            try disk.list(ArchiveName.folder(of: group)).compactMap { ArchiveName(file: $0) }.sorted()
        }
    }

    /// A file's totals.
    public struct Summary: Sendable {
        public let name: ArchiveName
        public let entries: UInt64
        public let blocks: Int
        public let bytes: UInt64
    }

    public func summary(_ name: ArchiveName, group: UInt32) throws(ArchiveError) -> Summary {
        let file = try ArchiveFile(disk, name, in: group)
        let end = file.footer.directory + UInt64(file.footer.storedLength) + UInt64(ArchiveFooter.size)
        return Summary(name: name, entries: file.footer.entries, blocks: file.directory.blocks.count, bytes: end)
    }

    /// The groups that have something here.
    public func groups() throws(ArchiveError) -> [UInt32] {
        try ArchiveError.onDisk { () throws(DiskError) in
            try disk.list(ArchiveName.folder).compactMap { UInt32($0, radix: 16) }
        }
    }

    /// The first of these parts that is not here.
    public func missing(group: UInt32, of parts: Range<UInt64>) throws(ArchiveError) -> UInt64? {
        let waiting = waiting[group] ?? [:]
        let names = try names(group: group)
        var next = parts.lowerBound
        while next < parts.upperBound {
            if let name = names.first(where: { $0.parts.contains(next) }) {
                next = name.parts.upperBound
            } else if waiting[next] != nil {
                next += 1
            } else {
                return next
            }
        }
        return nil
    }

    // MARK: Local parts

    /// Writes a part, unless it exists. A part that cannot be written waits in memory for ``settle(group:)``.
    /// - Returns: true if no part is waiting.
    @discardableResult public mutating func store(_ entries: [ArchivedEntry], part: UInt64, group: UInt32) -> Bool {
        waiting[group, default: [:]][part] = entries
        lanes[0].add(group)
        return (try? settle(group: group)) != nil
    }

    /// Writes the waiting parts. The group's log may be truncated only after this.
    public mutating func settle(group: UInt32) throws(ArchiveError) {
        guard let parts = waiting[group] else { return }
        try makeFolder(of: group)
        let names = try names(group: group)
        for (part, entries) in parts.sorted(by: { $0.key < $1.key }) {
            if !names.contains(where: { $0.parts.contains(part) }), let name = ArchiveName(level: 0, first: part) {
                let writer = try ArchiveWriter(disk, name, in: group)
                do throws(ArchiveError) {
                    for index in ArchivedEntry.order(of: entries) { try writer.append(entries[index]) }
                    try writer.finish()
                } catch {
                    writer.cancel()
                    throw error
                }
            }
            waiting[group]?[part] = nil
        }
        waiting[group] = nil
    }

    /// Creates a group's directory durably.
    private mutating func makeFolder(of group: UInt32) throws(ArchiveError) {
        if folders.contains(group) { return }
        try ArchiveError.onDisk { () throws(DiskError) in
            try disk.createDirectory(ArchiveName.folder)
            try disk.syncDirectory("")
            try disk.createDirectory(ArchiveName.folder(of: group))
            try disk.syncDirectory(ArchiveName.folder)
        }
        folders.insert(group)
    }

    /// Does as much merging as this many new raw bytes will cost across all levels, and at least one step.
    ///
    /// Merging thus keeps up with any write rate, and does not occupy a processor for minutes when all groups fill a
    /// large file at once.
    public mutating func tidy(inReturnFor bytes: Int) {
        for _ in 0...bytes * lanes.count / ArchiveMerge.stepBytes where !step() { return }
    }

    /// Adds this group to the merge candidates, and does one bounded step of merging.
    /// - Returns: true while there is more to do.
    public mutating func tidy(group: UInt32) -> Bool {
        lanes[0].add(group)
        return step()
    }

    func isMerging(into name: ArchiveName, group: UInt32) -> Bool {
        lanes.contains { $0.merge?.name == name && $0.merge?.group == group }
    }

    /// One step on the lowest level that has work; false where none has.
    private mutating func step() -> Bool {
        for level in lanes.indices {
            while let group = lanes[level].groups.first {
                if step(group, from: level) { return true }
                lanes[level].groups.removeFirst()
                if level + 1 < lanes.count { lanes[level + 1].add(group) }
            }
        }
        return false
    }

    private mutating func step(_ group: UInt32, from level: Int) -> Bool {
        do throws(ArchiveError) {
            if lanes[level].merge == nil { lanes[level].merge = try nextMerge(of: group, from: level) }
            guard let merge = lanes[level].merge else { return false }
            if try merge.step() { return true }
            lanes[level].merge = nil
            try remove(merge.name.sources, group: group)
            return true
        } catch {
            // A failed merge is retried with the next part.
            if case .damaged(let name) = error { try? quarantine(name, group: group) }
            lanes[level].merge.take()?.cancel()
            return false
        }
    }

    private func nextMerge(of group: UInt32, from level: Int) throws(ArchiveError) -> ArchiveMerge? {
        let names = try names(group: group)
        let larger = names.filter { $0.level == level }.compactMap(\.merged)
        if let next = larger.first(where: { $0.sources.allSatisfy(names.contains) }) {
            return try ArchiveMerge(disk, next, in: group)
        }
        // Delete the source files that a crash has left after a completed merge.
        if level == 0 { try remove(Self.all(on: disk, group: group).filter { !names.contains($0) }, group: group) }
        return nil
    }

    private func remove(_ names: [ArchiveName], group: UInt32) throws(ArchiveError) {
        try ArchiveError.onDisk { () throws(DiskError) in
            for name in names { try disk.clear(name.path(in: group)) }
        }
    }

    /// Deletes the files of this part's series that contain only earlier parts.
    public func drop(before part: UInt64, group: UInt32) throws(ArchiveError) {
        let series = ArchiveSeries(part: part)
        let expired = try Self.all(on: disk, group: group).filter { $0.series == series && $0.parts.upperBound <= part }
        try remove(expired, group: group)
    }

    /// Renames a file that was found damaged. Its parts count as missing from now on.
    public func quarantine(_ name: ArchiveName, group: UInt32) throws(ArchiveError) {
        let path = name.path(in: group)
        try ArchiveError.onDisk { () throws(DiskError) in
            guard try disk.list(ArchiveName.folder(of: group)).contains(where: { ArchiveName(file: $0) == name }) else {
                return
            }
            try disk.rename(path, to: path + LogPath.damaged)
            try disk.syncDirectory(ArchiveName.folder(of: group))
        }
    }

    /// Deletes the files of a group that this node no longer hosts.
    public mutating func forget(group: UInt32) throws(ArchiveError) {
        waiting[group] = nil
        drop { $0.hasPrefix(ArchiveName.folder(of: group)) }
        for level in lanes.indices {
            lanes[level].groups.removeAll { $0 == group }
            if lanes[level].merge?.group == group { lanes[level].merge.take()?.cancel() }
        }
        try ArchiveError.onDisk { () throws(DiskError) in
            let folder = ArchiveName.folder(of: group)
            let names = try disk.list(folder)
            for name in names { try disk.remove("\(folder)/\(name)") }
            // Sync, because nothing would delete files that reappeared after a power loss.
            if !names.isEmpty { try disk.syncDirectory(folder) }
        }
    }

    // MARK: Transfer between nodes

    /// Returns a range of the raw bytes of the file that contains a part. The whole file is verified before the first
    /// range, so that damage is not sent to a peer and this node detects its own.
    public func piece(
        holding part: UInt64, group: UInt32, at offset: UInt64
    ) throws(ArchiveError) -> (name: ArchiveName, total: UInt64, bytes: [UInt8]) {
        guard let name = try names(group: group).first(where: { $0.parts.contains(part) }) else {
            throw .missing(part: part)
        }
        if offset == 0 {
            do throws(ArchiveError) { try verify(name, group: group) } catch {
                if case .damaged = error { try quarantine(name, group: group) }
                throw error
            }
        }
        return try ArchiveError.onDisk { () throws(DiskError) in
            let file = try disk.open(name.path(in: group), creating: false)
            defer { file.close() }
            return (name, try file.size(), try file.read(at: offset, count: LogLimits.snapshotBlockBytes))
        }
    }

    /// Receives a piece of a peer's file.
    /// - Returns: the offset of the next piece, or nil once the file is complete and installed.
    /// - Throws: ``ArchiveError/misplaced(expected:)`` if the piece does not follow the previous one.
    public mutating func take(
        _ bytes: [UInt8], of name: ArchiveName, at offset: UInt64, total: UInt64, group: UInt32
    ) throws(ArchiveError) -> UInt64? {
        guard total <= LogLimits.snapshotFileBytes else { throw .damaged(name) }
        let path = name.path(in: group) + Self.incoming
        if arriving[path]?.total != total {
            let isCrowded = arriving.count >= Self.arrivingLimit
            drop { $0 == path || isCrowded }
            try makeFolder(of: group)
            let file = try ArchiveError.onDisk { () throws(DiskError) in
                try disk.clear(path)
                return try disk.open(path, creating: true)
            }
            arriving[path] = (total, 0, file)
        }
        guard let open = arriving[path], open.offset == offset, !bytes.isEmpty,
            UInt64(bytes.count) <= total - min(offset, total)
        else { throw .misplaced(expected: arriving[path]?.offset ?? 0) }
        let next = offset + UInt64(bytes.count)
        do throws(DiskError) {
            try open.file.write(bytes, at: offset)
            if next == total { try open.file.sync() }
        } catch {
            // After a failed sync, the file's content is unknown.
            drop { $0 == path }
            throw .disk(error)
        }
        arriving[path]?.offset = next
        guard next == total else { return next }
        arriving[path] = nil
        open.file.close()
        try ArchiveError.onDisk { () throws(DiskError) in try disk.rename(path, to: name.path(in: group)) }
        do throws(ArchiveError) {
            try ArchiveError.onDisk { () throws(DiskError) in try disk.syncDirectory(ArchiveName.folder(of: group)) }
            try verify(name, group: group)
        } catch {
            try quarantine(name, group: group)
            throw error
        }
        return nil
    }

    private mutating func drop(_ condition: (String) -> Bool) {
        for path in arriving.keys.filter(condition) { arriving.removeValue(forKey: path)?.file.close() }
    }

    /// Reads a whole file, and throws if it is damaged.
    public func verify(_ name: ArchiveName, group: UInt32) throws(ArchiveError) {
        let file = try ArchiveFile(disk, name, in: group)
        for number in file.directory.blocks.indices { _ = try file.block(number, on: disk) }
    }
}
