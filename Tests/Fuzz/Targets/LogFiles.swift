import NodeLog

/// Single files of a data directory that hold anything. Checksums are put right first: what they keep away needs no reader.
///
/// The first byte says which file the bytes are.
enum LogFiles {
    static func read(_ bytes: [UInt8]) {
        guard let kind = bytes.first else { return }
        var content = Array(bytes.dropFirst())
        switch kind % 5 {
        case 0: segment(&content)
        case 1: snapshot(&content)
        case 2:
            content.mend(behind: 0..<max(0, content.count - 4))
            _ = try? NodeIdentity.kept(on: ReadOnlyDisk([LogPath.identity: content]))
        case 3: archive(&content)
        default:
            _ = LZ4Block.decompress(content, in: content.indices, rawLength: content.count * 4)
        }
    }

    /// The records of a segment, from its second page on.
    private static func segment(_ content: inout [UInt8]) {
        var bytes = SegmentHeader(number: 1, owner: 7).bytes.asPage + content
        var chain: UInt32 = 0
        bytes.mendRecords(segment: 1, chain: &chain)
        guard let scan = try? SegmentScan(bytes, number: 1, owner: 7, fault: .none) else { return }
        for case .record(let header, true) in scan.pieces {
            if let payload = scan.payload(of: header) { _ = EntriesPayload.decode(payload, header: header) }
        }
    }

    /// The directory stands where the content says, the first block at the beginning.
    private static func archive(_ content: inout [UInt8]) {
        guard content.count > ArchiveFooter.size + 12, let name = ArchiveName(level: 0, first: 0) else { return }
        let end = content.count - ArchiveFooter.size
        let start = min(Int(content.little32(at: end + 24)), end)
        let footer = ArchiveFooter(
            group: 1, level: 0, first: 0, directory: UInt64(start), storedLength: UInt32(end - start),
            rawLength: content.little32(at: end + 44), checksum: CRC32C.checksum(content, in: start..<end), entries: 1)
        let length = Int(content.little32(at: 4))
        if length <= start - 12 {
            let head = CRC32C.checksum(content, in: 0..<8)
            content.put(CRC32C.checksum(content, in: 12..<12 + length, continuing: head), at: 8)
        }
        content = content.prefix(end) + footer.bytes
        let disk = ReadOnlyDisk([name.path(in: 1): content])
        var reader = ArchiveReader(disk)
        _ = try? reader.newest(5, of: "a", group: 1, parts: 0..<1)
        try? ArchiveStore(disk).verify(name, group: 1)
    }

    private static func snapshot(_ content: inout [UInt8]) {
        var place = 44 + Int(content.little32(at: 12)) + Int(content.little32(at: 16))
        if place <= content.count { content.mend(20, to: CRC32C.checksum(content, in: 44..<place)) }
        content.mend(behind: 0..<40)
        // The footer is only compared with what the blocks make.
        while case let end = place + 16 + Int(content.little32(at: place + 4)), end <= content.count {
            let head = CRC32C.checksum(content, in: place..<place + 12)
            content.mend(place + 12, to: CRC32C.checksum(content, in: place + 16..<end, continuing: head))
            place = end
        }
        let mark = StoredMark(index: 1, term: 1)
        let disk = ReadOnlyDisk([SnapshotStore.path(1, mark): content])
        let reader = try? SnapshotStore(disk).read(group: 1, mark: mark)
        try? reader?.verify()
    }
}

extension [UInt8] {
    mutating func put(_ number: UInt32, at place: Int) {
        for byte in 0..<4 { self[place + byte] = UInt8(truncatingIfNeeded: number >> UInt32(8 * byte)) }
    }

    /// Puts right what confirms other bytes, unless it is all ones: so an input can ask for damage, too.
    mutating func mend(_ place: Int, to number: UInt32) {
        if place + 4 <= count, little32(at: place) != .max { put(number, at: place) }
    }

    /// The checksum that stands directly behind these bytes.
    mutating func mend(behind range: Range<Int>) {
        if range.upperBound <= count { mend(range.upperBound, to: CRC32C.checksum(self, in: range)) }
    }

    /// Places and checksums of whatever begins like a record in a segment.
    /// - Parameter chain: the checksum of the record before the first one; afterwards that of the last one.
    mutating func mendRecords(segment: UInt32, chain: inout UInt32) {
        for place in stride(from: LogLimits.page, to: count - RecordHeader.size, by: 8)
        where little32(at: place) == RecordHeader.magic {
            let payload = place + RecordHeader.size..<place + RecordHeader.size + Int(little32(at: place + 8))
            if payload.upperBound <= count { mend(place + 68, to: CRC32C.checksum(self, in: payload)) }
            mend(place + 48, to: segment)
            mend(place + 52, to: UInt32(place))
            mend(place + 64, to: chain)
            mend(behind: place..<place + 76)
            chain = little32(at: place + 76)
        }
    }

    /// With zeros up to the end of a page.
    var asPage: [UInt8] { self + [UInt8](repeating: 0, count: LogLimits.page - count) }
}
