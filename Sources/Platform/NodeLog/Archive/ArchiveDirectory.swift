/// The index of an archive file. It is cached while the file is in use, and takes a few bytes for each owner and block.
struct ArchiveDirectory: Equatable {
    struct Block: Equatable {
        let offset: UInt64
        let length: UInt32
        /// The owner and position of the block's first entry.
        let owner: String
        let place: ArchivePlace

        /// Whether the whole block is at or after an owner's position.
        func begins(behind place: ArchivePlace, of owner: String) -> Bool {
            self.owner == owner ? self.place >= place : self.owner > owner
        }
    }

    var blocks: [Block] = []
    /// A checksum of each owner's name, ascending, each once.
    var owners: [UInt32] = []

    static func fingerprint(_ owner: String) -> UInt32 { CRC32C.checksum(Array(owner.utf8)) }

    /// Returns false if the file has no entry of an owner. About one result in several thousand is a false positive.
    func mayHold(_ owner: String) -> Bool {
        let wanted = Self.fingerprint(owner)
        let place = owners.firstPlace { $0 >= wanted }
        return place < owners.count && owners[place] == wanted
    }

    /// Returns the last block that may have entries of an owner before a position, if there is one.
    func lastBlock(of owner: String, before place: ArchivePlace) -> Int? {
        let behind = blocks.firstPlace { $0.begins(behind: place, of: owner) }
        return behind > 0 ? behind - 1 : nil
    }

    var bytes: [UInt8] {
        var bytes: [UInt8] = []
        bytes.append(variable: UInt64(blocks.count))
        for block in blocks {
            bytes.append(variable: block.offset)
            bytes.append(variable: UInt64(block.length))
            bytes.append(text: block.owner)
            bytes.append(variable: UInt64(bitPattern: block.place.time))
            bytes.append(variable: block.place.number)
        }
        bytes.append(variable: UInt64(owners.count))
        var last: UInt32 = 0
        for owner in owners {
            bytes.append(variable: UInt64(owner - last))
            last = owner
        }
        return bytes
    }

    init() {}

    init?(_ bytes: [UInt8]) {
        var reader = VariableReader(bytes)
        guard let count = reader.count() else { return nil }
        for _ in 0..<count {
            guard let offset = reader.number(), let length = reader.number(), length <= UInt64(UInt32.max),
                let owner = reader.text(), let time = reader.number(), let number = reader.number()
            else { return nil }
            let place = ArchivePlace(time: Int64(bitPattern: time), number: number)
            blocks.append(Block(offset: offset, length: UInt32(length), owner: owner, place: place))
        }
        guard let ownerCount = reader.count() else { return nil }
        owners.reserveCapacity(ownerCount)
        var last: UInt64 = 0
        for _ in 0..<ownerCount {
            guard let step = reader.number(), step <= UInt64(UInt32.max) - last else { return nil }
            last += step
            owners.append(UInt32(last))
        }
        guard reader.isAtEnd else { return nil }
    }
}

extension Array {
    /// Finds by binary search the first index at which `condition` holds. It must hold for all later elements too.
    package func firstPlace(where condition: (Element) -> Bool) -> Int {
        var (low, high) = (0, count)
        while low < high {
            let middle = (low + high) / 2
            if condition(self[middle]) { high = middle } else { low = middle + 1 }
        }
        return low
    }
}

/// The footer of an archive file: the location of its directory, its totals and a checksum.
package struct ArchiveFooter: Equatable {
    static let magic: UInt32 = 0x5241_4454  // "TDAR"
    static let version: UInt32 = 1
    package static let size = 56

    var group: UInt32
    var level: UInt8
    var first: UInt64
    var directory: UInt64
    var storedLength: UInt32
    var rawLength: UInt32
    var checksum: UInt32
    var entries: UInt64

    package var bytes: [UInt8] {
        var bytes: [UInt8] = []
        bytes.append(little: Self.magic)
        bytes.append(little: Self.version)
        bytes.append(little: group)
        bytes.append(little: UInt32(level))
        bytes.append(little: first)
        bytes.append(little: directory)
        bytes.append(little: entries)
        bytes.append(little: storedLength)
        bytes.append(little: rawLength)
        bytes.append(little: checksum)
        bytes.append(little: CRC32C.checksum(bytes))
        return bytes
    }

    /// Nil where it is damaged, or belongs to another file.
    init?(_ bytes: [UInt8], of name: ArchiveName, in group: UInt32) {
        guard bytes.count == Self.size, bytes.little32(at: 0) == Self.magic, bytes.little32(at: 4) == Self.version,
            bytes.little32(at: 52) == CRC32C.checksum(bytes, in: 0..<52), bytes.little32(at: 8) == group,
            bytes.little32(at: 12) == UInt32(name.level), bytes.little64(at: 16) == name.first
        else { return nil }
        self.init(
            group: group, level: name.level, first: name.first, directory: bytes.little64(at: 24),
            storedLength: bytes.little32(at: 40), rawLength: bytes.little32(at: 44), checksum: bytes.little32(at: 48),
            entries: bytes.little64(at: 32))
    }

    package init(
        group: UInt32, level: UInt8, first: UInt64, directory: UInt64, storedLength: UInt32, rawLength: UInt32,
        checksum: UInt32, entries: UInt64
    ) {
        self.group = group
        self.level = level
        self.first = first
        self.directory = directory
        self.storedLength = storedLength
        self.rawLength = rawLength
        self.checksum = checksum
        self.entries = entries
    }
}
