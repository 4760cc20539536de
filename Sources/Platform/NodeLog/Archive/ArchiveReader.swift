/// Finds an owner's entries in the archive. It runs concurrently with the thread that writes the archive.
public struct ArchiveReader {
    /// The number of cached directories. Each takes a few bytes for every owner in its file.
    private static let directoryLimit = 4_096
    /// The most gaps that one read reports.
    private static let gapLimit = 16

    private let disk: any Disk
    private var known: [UInt32: [ArchiveName: ArchiveFile]] = [:]
    /// The file of each series and group that ``block(after:part:group:)`` read last.
    private var lastFiles: [ArchiveSeries: [UInt32: ArchiveFile]] = [:]
    /// Blocks read since the beginning.
    public private(set) var blocksRead = 0

    /// - Parameter disk: a disk that no other thread uses.
    public init(_ disk: any Disk) { self.disk = disk }

    /// Returns an owner's newest entries before a position, newest first.
    /// - Parameter parts: the parts that must be searched. A file may contain others too.
    /// - Throws: ``ArchiveError/missing(part:)`` or ``ArchiveError/damaged(_:)``, after which the caller should try
    ///   another replica.
    public mutating func newest(
        _ limit: Int, of owner: String, before place: ArchivePlace = .end, group: UInt32, parts: Range<UInt64>
    ) throws(ArchiveError) -> [ArchivedEntry] {
        try Self.retrying { () throws(ArchiveError) in try find(limit, owner, place, group, parts) }
    }

    /// Returns the next page of a scan. It fails like ``newest(_:of:before:group:parts:)``.
    package mutating func page(
        of scan: ArchiveScan, group: UInt32, parts: Range<UInt64>
    ) throws(ArchiveError) -> [ArchivedEntry] {
        let found = try Self.retrying { () throws(ArchiveError) in
            try search(group, parts, for: nil) { (file, disk, blocksRead) throws(ArchiveError) in
                try file.entries(of: scan, on: disk, blocksRead: &blocksRead)
            }
        }
        return scan.page(of: found)
    }

    /// Returns the marks of the newest gaps that can affect the preceding ``newest(_:of:before:group:parts:)``.
    ///
    /// It reads nothing unless a cached directory has a mark. A cached directory from before a gap is harmless: the
    /// preceding read has renewed it unless the file never had the owner.
    package mutating func recentGaps(group: UInt32, parts: Range<UInt64>) throws(ArchiveError) -> [ArchivedEntry] {
        guard known[group]?.values.contains(where: { $0.directory.mayHold(ArchiveStore.gapOwner) }) == true else {
            return []
        }
        return try newest(Self.gapLimit, of: ArchiveStore.gapOwner, group: group, parts: parts)
            .filter { $0.place.number >= parts.lowerBound }
    }

    /// Returns the ownerless entries numbered above `index`, oldest first, up to the end of the first one's block.
    /// - Parameter part: the part that has the first of them.
    public mutating func block(
        after index: UInt64, part: UInt64, group: UInt32
    ) throws(ArchiveError) -> [ArchivedEntry] {
        try Self.retrying { () throws(ArchiveError) in
            let names = try ArchiveStore.names(on: disk, group: group)
            guard let name = names.first(where: { $0.parts.contains(part) }) else { throw .missing(part: part) }
            let file = try ArchiveFile(disk, name, in: group, known: lastFiles[name.series]?[group])
            lastFiles[name.series, default: [:]][group] = file
            let blocks = file.directory.blocks
            for number in max(0, blocks.firstPlace { $0.place.number > index } - 1)..<blocks.count {
                blocksRead += 1
                let entries = try file.block(number, on: disk).filter { $0.place.number > index }
                if !entries.isEmpty { return entries }
            }
            return []
        }
    }

    /// Returns the ownerless entries with these numbers from the intact blocks of all files that have a part, including
    /// quarantined ones. They are in any order.
    /// - Parameter bytes: each file is read backwards, until the entries before the last number reach this size.
    public func salvage(
        _ numbers: ClosedRange<UInt64>, upTo bytes: Int = .max, part: UInt64, group: UInt32
    ) throws(ArchiveError) -> [ArchivedEntry] {
        try Self.retrying { () throws(ArchiveError) in try salvageFiles(numbers, bytes, part, group) }
    }

    private func salvageFiles(
        _ numbers: ClosedRange<UInt64>, _ bytes: Int, _ part: UInt64, _ group: UInt32
    ) throws(ArchiveError) -> [ArchivedEntry] {
        var found: [ArchivedEntry] = []
        let files = try ArchiveError.onDisk { () throws(DiskError) in try disk.list(ArchiveName.folder(of: group)) }
        for stored in files {
            let isQuarantined = stored.hasSuffix(LogPath.damaged)
            guard let name = ArchiveName(file: String(stored.dropLast(isQuarantined ? LogPath.damaged.count : 0))),
                name.parts.contains(part)
            else { continue }
            do throws(ArchiveError) {
                let file = try ArchiveFile(disk, name, in: group, isQuarantined: isQuarantined)
                found += try salvage(numbers, upTo: bytes, from: file)
            } catch .damaged { continue }
        }
        return found.distinct
    }

    private func salvage(
        _ numbers: ClosedRange<UInt64>, upTo bytes: Int, from file: ArchiveFile
    ) throws(ArchiveError) -> [ArchivedEntry] {
        let blocks = file.directory.blocks
        let first = max(0, blocks.firstPlace { $0.place.number > numbers.lowerBound } - 1)
        let end = blocks.firstPlace { $0.place.number > numbers.upperBound }
        var found: [ArchivedEntry] = []
        var size = 0
        for block in (first..<end).reversed() {
            let entries: [ArchivedEntry]
            do throws(ArchiveError) { entries = try file.block(block, on: disk) } catch .damaged { continue }
            for entry in entries.reversed() where numbers.contains(entry.place.number) {
                if entry.place.number < numbers.upperBound { size += entry.content.count }
                guard size < bytes else { return found }
                found.append(entry)
            }
        }
        return found
    }

    /// Repeats a read whose file a concurrent merge or quarantine has replaced.
    private static func retrying(
        _ read: () throws(ArchiveError) -> [ArchivedEntry]
    ) throws(ArchiveError) -> [ArchivedEntry] {
        for _ in 0..<3 {
            do throws(ArchiveError) { return try read() } catch .disk(.notFound) { continue }
        }
        return try read()
    }

    private mutating func find(
        _ limit: Int, _ owner: String, _ place: ArchivePlace, _ group: UInt32, _ parts: Range<UInt64>
    ) throws(ArchiveError) -> [ArchivedEntry] {
        let found = try search(group, parts, for: owner) { (file, disk, blocksRead) throws(ArchiveError) in
            try file.newest(limit, of: owner, before: place, on: disk, blocksRead: &blocksRead)
        }
        return Array(found.sorted { $0.place > $1.place }.prefix(limit))
    }

    /// Reads from each file with one of the parts.
    /// - Parameter owner: the only one whose entries are wanted, if there is one.
    private mutating func search(
        _ group: UInt32, _ parts: Range<UInt64>, for owner: String?,
        _ read: (ArchiveFile, any Disk, inout Int) throws(ArchiveError) -> [ArchivedEntry]
    ) throws(ArchiveError) -> [ArchivedEntry] {
        guard !parts.isEmpty else { return [] }
        var found: [ArchivedEntry] = []
        var next = parts.lowerBound
        var files: [ArchiveName: ArchiveFile] = [:]
        for name in try ArchiveStore.names(on: disk, group: group)
        where next < parts.upperBound && name.parts.upperBound > next {
            guard name.first <= next else { throw .missing(part: next) }
            next = name.parts.upperBound
            // A file's name determines its entries, so a file that is known to lack the owner need not be opened.
            // Only the mark of a gap can be new.
            if let owner, owner != ArchiveStore.gapOwner, let file = known[group]?[name], !file.directory.mayHold(owner)
            {
                files[name] = file
                continue
            }
            let file = try ArchiveFile(disk, name, in: group, known: known[group]?[name])
            files[name] = file
            found += try read(file, disk, &blocksRead)
        }
        guard next >= parts.upperBound else { throw .missing(part: next) }
        remember(files, group)
        return found
    }

    private mutating func remember(_ files: [ArchiveName: ArchiveFile], _ group: UInt32) {
        known[group] = files
        while known.values.reduce(0, { $0 + $1.count }) > Self.directoryLimit, known.count > 1,
            let other = known.keys.first(where: { $0 != group })
        {
            known[other] = nil
        }
    }
}
