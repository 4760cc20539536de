package import NodeLog
package import Primitives

/// The position at which a snapshot transfer continues.
package struct SnapshotPlace: WireValue, Equatable, Sendable {
    /// A part in the archive file that is being sent; nil for the state's file, with which a transfer starts.
    package let part: UInt64?
    package let offset: UInt64

    package init(part: UInt64? = nil, _ offset: UInt64 = 0) {
        self.part = part
        self.offset = offset
    }

    package func encode(into writer: inout ByteWriter) {
        writer.write(optional: part)
        writer.writeVariable(offset)
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        part = try reader.readOptionalNumber()
        offset = try reader.readVariable()
    }
}

/// The payload of a `snapshot` frame: a piece of a file for a follower that lags too far.
package struct SnapshotPiece: WireValue, Equatable, Sendable {
    package let shard: ShardID
    package let mark: StoredMark
    /// The archive file; nil for the state's file.
    package let file: ArchiveName?
    /// Parts of the archive that belong to the state, whether the sender has them or not.
    package let parts: Range<UInt64>
    package let laterSeries: [Range<UInt64>]
    /// Bytes of the whole file.
    package let total: UInt64
    package let offset: UInt64
    package let bytes: [UInt8]

    package init(
        shard: ShardID, mark: StoredMark, file: ArchiveName? = nil, parts: Range<UInt64> = 0..<0,
        laterSeries: [Range<UInt64>] = [], total: UInt64, offset: UInt64, bytes: [UInt8]
    ) {
        self.shard = shard
        self.mark = mark
        self.file = file
        self.parts = parts
        self.laterSeries = laterSeries
        self.total = total
        self.offset = offset
        self.bytes = bytes
    }

    package func encode(into writer: inout ByteWriter) {
        writer.writeVariable(UInt64(shard.number))
        writer.write(mark)
        writer.write(file != nil)
        if let file { file.encode(into: &writer) }
        parts.encode(into: &writer)
        writer.writeVariable(total)
        writer.writeVariable(offset)
        writer.write(bytes: bytes)
        laterSeries.encodeTrailing(into: &writer)
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        shard = try readShard(from: &reader)
        mark = try readMark(from: &reader)
        file = try reader.readFlag() ? ArchiveName(from: &reader) : nil
        parts = try Range(from: &reader)
        total = try reader.readVariable()
        offset = try reader.readVariable()
        bytes = try reader.readBytes()
        laterSeries = try Array(trailing: &reader)
    }
}

/// The payload of a `snapshotAnswer` frame: how the transfer continues.
package struct SnapshotAnswer: WireValue, Equatable, Sendable {
    package enum Outcome: Equatable, Sendable {
        /// The next piece must start here.
        case next(SnapshotPlace)
        /// The follower has the snapshot's state.
        case installed
        /// The follower could not store the piece. The transfer must restart.
        case failed
    }

    package let shard: ShardID
    package let mark: StoredMark
    package let outcome: Outcome

    package init(shard: ShardID, mark: StoredMark, outcome: Outcome) {
        self.shard = shard
        self.mark = mark
        self.outcome = outcome
    }

    package func encode(into writer: inout ByteWriter) {
        writer.writeVariable(UInt64(shard.number))
        writer.write(mark)
        switch outcome {
        case .next(let place):
            writer.write(UInt8(0))
            writer.write(place)
        case .installed: writer.write(UInt8(1))
        case .failed: writer.write(UInt8(2))
        }
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        shard = try readShard(from: &reader)
        mark = try readMark(from: &reader)
        switch try reader.read(UInt8.self) {
        case 0: outcome = .next(try reader.read())
        case 1: outcome = .installed
        case 2: outcome = .failed
        case let tag: throw .unknownTag("outcome of a snapshot", Int(tag))
        }
    }
}

extension Range<UInt64> {
    func encode(into writer: inout ByteWriter) {
        writer.writeVariable(lowerBound)
        writer.writeVariable(upperBound)
    }

    init(from reader: inout ByteReader) throws(WireError) {
        let (lower, upper) = (try reader.readVariable(), try reader.readVariable())
        guard lower <= upper else { throw .unknownTag("range", Int(clamping: upper)) }
        self = lower..<upper
    }
}

extension [Range<UInt64>] {
    /// Encodes the last field of a message. Empty ranges take no bytes, which is the encoding of format 23.
    func encodeTrailing(into writer: inout ByteWriter) {
        for range in self where !range.isEmpty { range.encode(into: &writer) }
    }

    init(trailing reader: inout ByteReader) throws(WireError) {
        self = []
        for _ in ArchiveSeries.allCases.dropFirst() where reader.remaining > 0 { append(try Range(from: &reader)) }
    }
}

extension ArchiveName {
    func encode(into writer: inout ByteWriter) {
        writer.write(level)
        writer.writeVariable(first)
    }

    init(from reader: inout ByteReader) throws(WireError) {
        let (level, first) = (try reader.read(UInt8.self), try reader.readVariable())
        guard let name = ArchiveName(level: level, first: first) else { throw .unknownTag("archive file", Int(level)) }
        self = name
    }
}

extension ByteWriter {
    fileprivate mutating func write(_ mark: StoredMark) {
        writeVariable(mark.index)
        writeVariable(mark.term)
    }
}

private func readMark(from reader: inout ByteReader) throws(WireError) -> StoredMark {
    StoredMark(index: try reader.readVariable(), term: try reader.readVariable())
}
