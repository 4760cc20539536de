/// Reads a CSV file of any size piece by piece. It finds the encoding, the delimiter and the header as ``CSVTable``
/// does.
public struct CSVStream {
    public struct Record: Sendable, Equatable {
        /// The line on which the record starts, counted from 1.
        public let line: Int
        /// Without trailing empty cells.
        public let cells: [String]
    }

    /// The most bytes of one row.
    public static let rowLimit = 1 << 20

    /// Known once the first records are returned.
    public private(set) var header: Record?
    public var delimiter: Character { Character(Unicode.Scalar(separator)) }

    private let required: [String]
    private let isColumn: (String) -> Bool
    private let pieceSize: Int
    private let limits = CSVTable.Limits()
    private var separator = UInt8(ascii: ",")
    /// The bytes that are not decoded yet, and the decoded start of the next record.
    private var (raw, text) = ([UInt8](), [UInt8]())
    private var line = 1
    /// The byte order mark of a file in UTF-16 or UTF-32, whose length is that of a code unit.
    private var mark: [UInt8]?

    /// - Parameter pieceSize: the bytes that are decoded at once. The header must be in the first piece.
    public init(required: [String], pieceSize: Int = 128 << 10, isColumn: @escaping (String) -> Bool) {
        (self.required, self.pieceSize, self.isColumn) = (required, pieceSize, isColumn)
    }

    /// Returns the records that these bytes complete, including the header and the rows above it.
    public mutating func read(_ bytes: some Sequence<UInt8>, isLast: Bool) throws(TextFileError) -> [Record] {
        raw += bytes
        guard isLast || raw.count >= max(pieceSize, 4) else { return [] }
        try decode(isLast: isLast)
        if header == nil, isLast || !text.isEmpty {
            let found = try CSVTable.findHeader(in: text, required: required, limits: limits, isColumn: isColumn)
            (header, separator) = (Record(line: found.header.line, cells: found.header.cells), found.scanner.delimiter)
        }
        let records = try scan(isLast: isLast)
        guard raw.count + text.count <= Self.rowLimit else {
            throw TextFileError(line: line, "a row is longer than \(Self.rowLimit) bytes; a quote may be left open")
        }
        return records
    }

    /// Decodes up to the last line break, which no character spans.
    private mutating func decode(isLast: Bool) throws(TextFileError) {
        let isFirst = mark == nil
        let mark = self.mark ?? Self.mark(of: raw)
        let width = max(1, mark.count)
        let lowByte = mark.first == 0xFF ? 0 : width - 1
        let lastBreak = stride(from: (raw.count / width - 1) * width, through: 0, by: -width).first { start in
            (0..<width).allSatisfy { $0 == lowByte ? [0x0A, 0x0D].contains(raw[start + $0]) : raw[start + $0] == 0 }
        }
        guard let end = isLast ? raw.count : lastBreak.map({ $0 + width }) else { return }
        self.mark = mark
        do {
            let piece = (isFirst ? [] : mark) + raw[..<end]
            text += try TextDecoder.decode(bytes: piece, fallback: .windows1252).utf8
        } catch {
            throw TextFileError(line: error.line.map { $0 + line - 1 + text.count { $0 == 0x0A } }, error.reason)
        }
        raw.removeFirst(end)
        if isLast, text.last == 0x1A { text.removeLast() }
    }

    private mutating func scan(isLast: Bool) throws(TextFileError) -> [Record] {
        // The LF of a CRLF can be in the next piece.
        let complete = !isLast && text.last == 0x0D ? Array(text.dropLast()) : text
        var scanner = CSVScanner(complete, delimiter: separator, limits: limits, line: line)
        var (records, consumed) = ([Record](), 0)
        do {
            while let record = try scanner.next(), isLast || [0x0A, 0x0D].contains(complete[scanner.position - 1]) {
                records.append(Record(line: record.line, cells: record.cells))
                (consumed, line) = (scanner.position, scanner.line)
            }
        } catch {
            guard scanner.isInOpenQuote, !isLast else { throw error }
        }
        text.removeFirst(consumed)
        return records
    }

    private static func mark(of start: [UInt8]) -> [UInt8] {
        guard start.count >= 2 else { return [] }
        if start.starts(with: [0, 0]) { return [0, 0, 0xFE, 0xFF] }
        if start[0] == 0 || start.starts(with: [0xFE, 0xFF]) { return [0xFE, 0xFF] }
        guard start[1] == 0 || start.starts(with: [0xFF, 0xFE]) else { return [] }
        return start.dropFirst(2).starts(with: [0, 0]) ? [0xFF, 0xFE, 0, 0] : [0xFF, 0xFE]
    }
}
