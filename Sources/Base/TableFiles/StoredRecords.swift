import Tables
import TextFiles

/// A compact copy of a file's records, which is read again without a parser.
struct StoredRecords: RecordSource {
    /// The kinds without a number. Their positions are their tags, and those of numbers and times follow.
    private static let kinds: [TableCell.Kind] = [.text, .date, .error, .boolean(false), .boolean(true)]
    private static let numberTag = UInt8(kinds.count)
    private static let timeTag = numberTag + 1
    /// A block ends with the record that reaches this size. A few bytes of a sheet can stand for very long records.
    private static let blockBytes = 16 << 10

    /// Blocks of records, each after its length.
    private let file: ByteFile

    init(_ file: ByteFile) { self.file = file }

    init(_ source: any RecordSource, limits: TableLimits, in buffer: SpillingBuffer) throws(TextFileError) {
        let reader = try source.records()
        var (records, count, block) = ([TableRecord](), 0, Block())
        func store() throws(TextFileError) {
            try buffer.append(withUnsafeBytes(of: block.bytes.count) { Array($0) })
            try buffer.append(block.bytes)
            block = Block()
        }
        var hasMore = true
        while hasMore {
            hasMore = try reader.read(into: &records)
            count += records.count
            try limits.check(rows: count - HeaderSearch.recordLimit)
            for record in records {
                block.append(record)
                if block.bytes.count >= Self.blockBytes { try store() }
            }
            records.removeAll(keepingCapacity: true)
        }
        try store()
        file = try buffer.finish()
    }

    func records() -> any RecordReader { Reader(file) }

    private final class Reader: RecordReader {
        private let file: ByteFile
        private var offset = 0

        init(_ file: ByteFile) { self.file = file }

        func read(into records: inout [TableRecord]) throws(TextFileError) -> Bool {
            guard offset < file.size else { return false }
            var head = Block(bytes: try file.read(at: offset, count: MemoryLayout<Int>.size))
            let length = head.take(Int.self)
            var block = Block(bytes: try file.read(at: offset + head.position, count: length))
            offset += head.position + length
            while block.position < length {
                if let record = block.takeRecord() { records.append(record) }
            }
            return true
        }
    }

    private struct Block {
        var bytes: [UInt8] = []
        var position = 0
        /// Of the previous record. A record has only the difference.
        var line = 0

        mutating func append(_ record: TableRecord) {
            put(count: 2 * (record.line - line) + (record.isHidden ? 1 : 0))
            put(count: record.cells.count)
            put(count: record.width - record.cells.count)
            line = record.line
            for cell in record.cells {
                put(count: cell.text.utf8.count)
                bytes += cell.text.utf8
                switch cell.kind {
                // Only text can have a guard, whose byte is above all tags.
                case .text: bytes.append(cell.guardByte ?? 0)
                case .number(let number):
                    bytes.append(numberTag)
                    put(number)
                case .time(let seconds):
                    bytes.append(timeTag)
                    put(seconds)
                default: bytes.append(UInt8(kinds.firstIndex(of: cell.kind) ?? 0))
                }
            }
        }

        mutating func takeRecord() -> TableRecord? {
            let (step, count, emptyCount) = (takeCount(), takeCount(), takeCount())
            line += step / 2
            var cells: [TableCell] = []
            cells.reserveCapacity(count + emptyCount)
            while cells.count < count { cells.append(takeCell()) }
            while cells.count < count + emptyCount { cells.append(.empty) }
            return TableRecord(line: line, cells: cells, isHidden: step % 2 == 1)
        }

        mutating func take<Value: BitwiseCopyable>(_ type: Value.Type) -> Value {
            defer { position += MemoryLayout<Value>.size }
            return bytes.withUnsafeBytes { $0.loadUnaligned(fromByteOffset: position, as: type) }
        }

        private mutating func takeCell() -> TableCell {
            let length = takeCount()
            let text = String(decoding: bytes[position..<position + length], as: UTF8.self)
            position += length + 1
            switch bytes[position - 1] {
            case numberTag: return TableCell(text, kind: .number(take(Double.self)))
            case timeTag: return TableCell(text, kind: .time(seconds: take(Double.self)))
            case let tag where tag < numberTag: return TableCell(text, kind: kinds[Int(tag)])
            case let guardByte:
                var cell = TableCell(text, kind: .text)
                cell.guardByte = guardByte
                return cell
            }
        }

        private mutating func takeCount() -> Int {
            var (count, shift) = (0, 0)
            repeat {
                count |= Int(bytes[position] & 0x7F) << shift
                shift += 7
                position += 1
            } while bytes[position - 1] >= 0x80
            return count
        }

        /// Seven bits in each byte, the lowest first.
        private mutating func put(count: Int) {
            bytes.append(UInt8(count & 0x7F) | (count >= 0x80 ? 0x80 : 0))
            if count >= 0x80 { put(count: count >> 7) }
        }

        private mutating func put(_ value: Double) { withUnsafeBytes(of: value) { bytes += $0 } }
    }
}
