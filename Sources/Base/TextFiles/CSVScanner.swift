/// Splits UTF-8 text into the records of RFC 4180.
///
/// Lines may also end in LF or CR alone, spaces around a cell are dropped, and a quote inside an unquoted cell is
/// literal.
struct CSVScanner {
    struct Record {
        /// The line on which the record starts.
        let line: Int
        let cells: [String]
    }

    private static let quote = UInt8(ascii: "\"")

    let delimiter: UInt8
    private let bytes: [UInt8]
    private let limits: CSVTable.Limits
    private(set) var position = 0
    private(set) var line: Int
    /// Whether the text has ended inside a quoted cell.
    private(set) var isInOpenQuote = false

    init(_ bytes: [UInt8], delimiter: UInt8, limits: CSVTable.Limits, line: Int = 1) {
        self.line = line
        self.bytes = bytes
        self.delimiter = delimiter
        self.limits = limits
    }

    /// Returns the next record that has content, without its trailing empty cells.
    mutating func next() throws(TextFileError) -> Record? {
        while position < bytes.count {
            let start = line
            var cells: [String] = []
            repeat {
                let cell = try cell()
                if cells.count < limits.columns {
                    cells.append(cell)
                } else if !cell.isEmpty {
                    throw TextFileError(line: start, "the row has more than \(limits.columns) columns")
                }
            } while take(delimiter)
            _ = takeLineBreak()
            while cells.last == "" { cells.removeLast() }
            if !cells.isEmpty { return Record(line: start, cells: cells) }
        }
        return nil
    }

    private var isAtEndOfCell: Bool {
        position == bytes.count || bytes[position] == delimiter || bytes[position] == 0x0A || bytes[position] == 0x0D
    }

    private mutating func cell() throws(TextFileError) -> String {
        let start = line
        skipSpaces()
        let content: ArraySlice<UInt8>
        if take(Self.quote) {
            content = try quotedContent()[...]
        } else {
            let first = position
            while !isAtEndOfCell { position += 1 }
            content = bytes[first..<position]
        }
        guard content.count <= limits.cellBytes else {
            throw TextFileError(line: start, "a cell is longer than \(limits.cellBytes) bytes")
        }
        var text = String(decoding: content, as: UTF8.self).drop(while: Self.isPadding)
        while let last = text.last, Self.isPadding(last) { text.removeLast() }
        return String(text)
    }

    private static func isPadding(_ character: Character) -> Bool {
        character.isWhitespace || character == "\u{200B}" || character == "\u{FEFF}"
    }

    private mutating func quotedContent() throws(TextFileError) -> [UInt8] {
        let start = line
        var content: [UInt8] = []
        while position < bytes.count {
            if takeLineBreak() {
                content.append(0x0A)
            } else if !take(Self.quote) {
                content.append(bytes[position])
                position += 1
            } else if take(Self.quote) {
                content.append(Self.quote)
            } else {
                skipSpaces()
                if isAtEndOfCell { return content }
                throw TextFileError(line: line, "text follows a closing quote; double each quote inside a quoted cell")
            }
        }
        isInOpenQuote = true
        throw TextFileError(line: start, "a quote is opened and never closed")
    }

    private mutating func skipSpaces() {
        while take(0x20) {}
    }

    private mutating func takeLineBreak() -> Bool {
        let hasReturn = take(0x0D)
        guard take(0x0A) || hasReturn else { return false }
        line += 1
        return true
    }

    private mutating func take(_ byte: UInt8) -> Bool {
        guard position < bytes.count, bytes[position] == byte else { return false }
        position += 1
        return true
    }
}
