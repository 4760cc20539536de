/// One archive file for reading, with its directory in memory.
struct ArchiveFile {
    let name: ArchiveName
    let footer: ArchiveFooter
    let directory: ArchiveDirectory
    let path: String

    /// - Parameter known: an earlier read of the file, which is reused if the file is unchanged.
    init(
        _ disk: any Disk, _ name: ArchiveName, in group: UInt32, isQuarantined: Bool = false, known: ArchiveFile? = nil
    ) throws(ArchiveError) {
        let path = name.path(in: group) + (isQuarantined ? LogPath.damaged : "")
        let damaged = ArchiveError.damaged(name)
        let file = try ArchiveError.onDisk { () throws(DiskError) in try disk.open(path, creating: false) }
        defer { file.close() }
        let size = try ArchiveError.onDisk { () throws(DiskError) in try file.size() }
        guard size >= UInt64(ArchiveFooter.size) else { throw damaged }
        let end = size - UInt64(ArchiveFooter.size)
        let bytes = try Self.read(file, at: end, count: ArchiveFooter.size, name)
        guard let footer = ArchiveFooter(bytes, of: name, in: group), footer.directory <= end,
            UInt64(footer.storedLength) == end - footer.directory
        else { throw damaged }
        if let known, known.footer == footer {
            self = known
            return
        }
        let stored = try Self.read(file, at: footer.directory, count: Int(footer.storedLength), name)
        // LZ4 cannot expand a block by more than this factor.
        guard CRC32C.checksum(stored) == footer.checksum, footer.rawLength / 255 <= footer.storedLength else {
            throw damaged
        }
        let raw =
            footer.rawLength == footer.storedLength
            ? stored : LZ4Block.decompress(stored, in: stored.indices, rawLength: Int(footer.rawLength))
        guard let directory = raw.flatMap(ArchiveDirectory.init) else { throw damaged }
        self.name = name
        self.path = path
        self.footer = footer
        self.directory = directory
    }

    /// The entries of a block.
    func block(_ number: Int, on disk: any Disk) throws(ArchiveError) -> [ArchivedEntry] {
        let file = try ArchiveError.onDisk { () throws(DiskError) in try disk.open(path, creating: false) }
        defer { file.close() }
        return try block(number, of: file)
    }

    /// - Parameter owner: returns only this owner's entries, plus the block's first entry.
    func block(_ number: Int, of file: any DiskFile, owner: String? = nil) throws(ArchiveError) -> [ArchivedEntry] {
        let block = directory.blocks[number]
        guard block.offset <= footer.directory, UInt64(block.length) <= footer.directory - block.offset,
            let entries = ArchiveBlock.decode(
                try Self.read(file, at: block.offset, count: Int(block.length), name), of: owner),
            entries.first?.owner == block.owner, entries.first?.place == block.place
        else { throw .damaged(name) }
        return entries
    }

    /// Returns an owner's newest entries before a position, newest first.
    /// - Parameter blocksRead: incremented for each block read.
    func newest(
        _ limit: Int, of owner: String, before place: ArchivePlace, on disk: any Disk, blocksRead: inout Int
    ) throws(ArchiveError) -> [ArchivedEntry] {
        guard directory.mayHold(owner), var next = directory.lastBlock(of: owner, before: place) else { return [] }
        let file = try ArchiveError.onDisk { () throws(DiskError) in try disk.open(path, creating: false) }
        defer { file.close() }
        var found: [ArchivedEntry] = []
        while true {
            blocksRead += 1
            let entries = try block(next, of: file, owner: owner)
            found += entries.filter { $0.owner == owner && $0.place < place }.reversed()
            // Earlier entries of the owner can be in the previous block.
            guard found.count < limit, next > 0, directory.blocks[next].owner >= owner else { break }
            next -= 1
        }
        return Array(found.prefix(limit))
    }

    /// Returns at least the first page that a scan selects in this file.
    func entries(of scan: ArchiveScan, on disk: any Disk, blocksRead: inout Int) throws(ArchiveError) -> [ArchivedEntry]
    {
        var (found, size) = ([ArchivedEntry](), 0)
        var next = directory.lastBlock(of: scan.owner, before: scan.place) ?? 0
        while next < directory.blocks.count, size < ArchiveScan.pageBytes {
            let first = directory.blocks[next].owner
            guard first < scan.prefix || first.hasPrefix(scan.prefix) else { break }
            blocksRead += 1
            let entries = try block(next, on: disk).filter(scan.includes)
            found += entries
            size = entries.reduce(size) { $0 + $1.size }
            next += 1
        }
        return found
    }

    /// Treats a read error as damage.
    private static func read(
        _ file: any DiskFile, at offset: UInt64, count: Int, _ name: ArchiveName
    ) throws(ArchiveError) -> [UInt8] {
        let bytes: [UInt8]
        do { bytes = try file.read(at: offset, count: count) } catch { throw .damaged(name) }
        guard bytes.count == count else { throw .damaged(name) }
        return bytes
    }
}
