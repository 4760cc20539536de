/// The content of one segment file, record by record. It does not classify what is missing.
package struct SegmentScan {
    package enum Piece {
        /// An intact header. `isWhole` is false if the stored payload is corrupt.
        case record(RecordHeader, isWhole: Bool)
        /// No header can be read from `start` up to `end`, which is the next intact header or the end of the content.
        case unreadable(start: Int, end: Int)

        package var start: Int {
            switch self {
            case .record(let header, _): Int(header.position.offset)
            case .unreadable(let start, _): start
            }
        }

        var end: Int {
            switch self {
            case .record(let header, _): Int(header.position.offset) + header.recordLength
            case .unreadable(_, let end): end
            }
        }
    }

    package let number: UInt32
    package let bytes: [UInt8]
    package let isHeaderWhole: Bool
    /// The segment belongs to the log of another node.
    package let isForeign: Bool
    package private(set) var pieces: [Piece] = []
    /// All bytes from this offset on are zero.
    package let contentEnd: Int

    package init(_ bytes: [UInt8], number: UInt32, owner: UInt32, fault: LogFault) throws(LogError) {
        self.number = number
        self.bytes = bytes
        let header = try SegmentHeader(Array(bytes.prefix(SegmentHeader.size)))
        isHeaderWhole = header?.number == number
        isForeign = header.map { $0.owner != owner } ?? false
        contentEnd = bytes.endOfContent(from: min(LogLimits.page, bytes.count))
        guard !isForeign else { return }
        let anyEpoch = fault == .acceptStaleEpoch
        var place = LogLimits.page
        while place < contentEnd {
            if let header = RecordHeader(in: bytes, at: place, segment: number, anyEpoch: anyEpoch) {
                pieces.append(.record(header, isWhole: Self.isWhole(header, in: bytes, at: place)))
                place += header.recordLength
            } else {
                let next = Self.nextRecord(in: bytes, from: place + 8, to: contentEnd, segment: number)
                pieces.append(.unreadable(start: place, end: next ?? contentEnd))
                place = next ?? contentEnd
            }
        }
    }

    /// Returns the raw payload of a record whose stored bytes are intact, or `nil` if they do not match the header.
    ///
    /// It is decoded on each call, because snapshots cover most records of an old segment and their payloads are not
    /// needed.
    package func payload(of header: RecordHeader) -> [UInt8]? {
        let range = Self.stored(header, at: Int(header.position.offset))
        guard range.upperBound <= bytes.count else { return nil }
        guard header.isCompressed else {
            return header.storedLength == header.rawLength ? Array(bytes[range]) : nil
        }
        return LZ4Block.decompress(bytes, in: range, rawLength: Int(header.rawLength))
    }

    private static func stored(_ header: RecordHeader, at start: Int) -> Range<Int> {
        start + RecordHeader.size..<start + RecordHeader.size + Int(header.storedLength)
    }

    private static func isWhole(_ header: RecordHeader, in bytes: [UInt8], at start: Int) -> Bool {
        let range = stored(header, at: start)
        return range.upperBound <= bytes.count && CRC32C.checksum(bytes, in: range) == header.payloadChecksum
    }

    /// Returns the offset of the next intact header. Records start at multiples of eight.
    private static func nextRecord(in bytes: [UInt8], from start: Int, to end: Int, segment: UInt32) -> Int? {
        var place = start
        while place < end {
            if bytes.little32(at: place) == RecordHeader.magic,
                RecordHeader(in: bytes, at: place, segment: segment) != nil
            {
                return place
            }
            place += 8
        }
        return nil
    }

    /// Whether a piece's damage looks like an incomplete write, caused by a crash rather than a disk fault.
    ///
    /// New records are written over zeros. A write that was cut off leaves zeros from some byte to the end of the
    /// segment, and one that lost sectors leaves whole sectors of zeros. A record's trailer is never zero. A flipped
    /// bit produces neither pattern.
    func isTorn(_ piece: Piece) -> Bool {
        switch piece {
        case .record(let header, _):
            let start = Int(header.position.offset)
            if contentEnd < start + header.trailerEnd { return true }
            let end = start + header.recordLength
            return Sectors.zeroCount(in: bytes, from: start, to: end, base: 0) > Int(header.zeroSectors)
        case .unreadable(let start, _):
            if contentEnd < start + RecordHeader.size { return true }
            return Sectors.zeroCount(in: bytes, from: start, to: start + RecordHeader.size, base: 0) > 0
        }
    }
}
