/// The unit in which an archive is read: about 32 KiB of sorted entries, compressed and with a checksum.
enum ArchiveBlock {
    /// Raw bytes after which a block ends.
    static let rawBytes = 32 << 10
    static let headerSize = 12
    /// The largest valid raw size. A single entry can be as large as a frame between nodes.
    private static let rawLimit = 4 << 20 + rawBytes

    static func encode(_ entries: [ArchivedEntry]) -> [UInt8] {
        var raw: [UInt8] = []
        var (owner, place) = ("", ArchivePlace(time: 0, number: 0))
        for entry in entries {
            // An empty name means the same owner as in the previous entry.
            raw.append(text: entry.owner == owner ? "" : entry.owner)
            raw.append(from: UInt64(bitPattern: place.time), to: UInt64(bitPattern: entry.place.time))
            raw.append(from: place.number, to: entry.place.number)
            raw.append(variable: UInt64(entry.content.count))
            raw.append(contentsOf: entry.content)
            owner = entry.owner
            place = entry.place
        }
        let stored = LZ4Block.compress(raw) ?? raw
        var bytes: [UInt8] = []
        bytes.reserveCapacity(headerSize + stored.count)
        bytes.append(little: UInt32(raw.count))
        bytes.append(little: UInt32(stored.count))
        bytes.append(little: CRC32C.checksum(stored, continuing: CRC32C.checksum(bytes)))
        bytes.append(contentsOf: stored)
        return bytes
    }

    /// Decodes the entries of a block, or returns nil if it is damaged.
    /// - Parameter wanted: returns only this owner's entries, plus the first entry, which identifies the block.
    static func decode(_ bytes: [UInt8], of wanted: String? = nil) -> [ArchivedEntry]? {
        let (rawLength, length) = (Int(bytes.little32(at: 0)), Int(bytes.little32(at: 4)))
        guard bytes.count > headerSize, length == bytes.count - headerSize, rawLength <= rawLimit else { return nil }
        let stored = headerSize..<bytes.count
        let checksum = CRC32C.checksum(bytes, in: stored, continuing: CRC32C.checksum(bytes, in: 0..<8))
        guard checksum == bytes.little32(at: 8) else { return nil }
        let raw =
            rawLength == length ? Array(bytes[stored]) : LZ4Block.decompress(bytes, in: stored, rawLength: rawLength)
        return raw.flatMap { entries($0, of: wanted) }
    }

    private static func entries(_ raw: [UInt8], of wanted: String?) -> [ArchivedEntry]? {
        var reader = VariableReader(raw)
        var entries: [ArchivedEntry] = []
        var (owner, place) = ("", ArchivePlace(time: 0, number: 0))
        var isWanted = wanted == nil
        while !reader.isAtEnd {
            guard let name = reader.text(), let time = reader.number(from: UInt64(bitPattern: place.time)),
                let number = reader.number(from: place.number), let content = reader.slice()
            else { return nil }
            if !name.isEmpty {
                owner = name
                isWanted = wanted == nil || name == wanted
            }
            place = ArchivePlace(time: Int64(bitPattern: time), number: number)
            guard isWanted || entries.isEmpty else { continue }
            entries.append(ArchivedEntry(owner: owner, place: place, content: Array(content)))
        }
        return entries
    }
}
