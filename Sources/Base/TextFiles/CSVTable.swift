/// A CSV file whose cells are read by column name.
///
/// The header is the first row that has all required columns, when split at commas, semicolons, tabs or bars. Rows
/// above it, such as a title or Excel's `sep=;`, empty rows and repetitions of the header are skipped.
public struct CSVTable: Sendable {
    public struct Limits: Sendable {
        public var bytes: Int
        public var rows: Int
        public var columns: Int
        public var cellBytes: Int

        public init(bytes: Int = 64 << 20, rows: Int = 1_000_000, columns: Int = 1_024, cellBytes: Int = 64 << 10) {
            self.bytes = bytes
            self.rows = rows
            self.columns = columns
            self.cellBytes = cellBytes
        }
    }

    /// The number of rows with content in which the header is searched.
    public static let headerSearchRows = 20

    /// The names in the header, as written.
    public let columns: [String]
    public let delimiter: Character
    public let rows: [CSVRow]
    private let positions: [String: Int]

    /// Reads a file in any encoding that ``TextDecoder`` knows.
    ///
    /// - Parameter isColumn: Recognizes optional columns. With it, the header is the row that has most of them.
    public init(
        bytes: [UInt8], required: [String], fallback: TextDecoder.Fallback = .windows1252, limits: Limits = Limits(),
        isColumn: ((String) -> Bool)? = nil
    ) throws(TextFileError) {
        guard bytes.count <= limits.bytes else { throw TextFileError("the file is larger than \(limits.bytes) bytes") }
        var text = Array(try TextDecoder.decode(bytes: bytes, fallback: fallback).utf8)
        if text.last == 0x1A { text.removeLast() }  // The end-of-file mark of DOS.
        let found = try Self.findHeader(in: text, required: required, limits: limits, isColumn: isColumn)
        var scanner = found.scanner
        let header = found.header
        var positions: [String: Int] = [:]
        for (position, name) in header.cells.enumerated() where !name.isEmpty {
            guard positions.updateValue(position, forKey: Self.key(of: name)) == nil else {
                throw TextFileError(line: header.line, "the header has the column “\(name)” twice")
            }
        }
        let delimiter = Character(Unicode.Scalar(scanner.delimiter))
        var rows: [CSVRow] = []
        while let record = try scanner.next() {
            if record.cells == header.cells { continue }
            guard record.cells.count <= header.cells.count else {
                throw TextFileError(
                    line: record.line,
                    "the row has \(record.cells.count) cells and the header \(header.cells.count); "
                        + "put quotes around a cell that contains the delimiter")
            }
            guard rows.count < limits.rows else { throw TextFileError("the file has more than \(limits.rows) rows") }
            rows.append(CSVRow(line: record.line, cells: record.cells, positions: positions, delimiter: delimiter))
        }
        self.columns = header.cells
        self.delimiter = delimiter
        self.rows = rows
        self.positions = positions
    }

    public func has(_ column: String) -> Bool { positions[Self.key(of: column)] != nil }

    /// Returns the form in which column names are compared: lower case, without spaces, hyphens and underscores.
    public static func key(of column: String) -> String {
        column.lowercased().filter { !$0.isWhitespace && $0 != "_" && $0 != "-" }
    }

    struct Candidate {
        let header: CSVScanner.Record
        let scanner: CSVScanner
        let missing: [String]
        let recognized: Int

        /// Lower is better. Without a required column in sight, the widest row makes the most useful error.
        var rank: (Int, Int, Int, Int) {
            (missing.count, -recognized, missing.isEmpty ? header.line : 0, -header.cells.count)
        }
    }

    static func findHeader(
        in text: [UInt8], required: [String], limits: Limits, isColumn: ((String) -> Bool)?
    ) throws(TextFileError) -> Candidate {
        var candidates: [Candidate] = []
        var firstError: TextFileError?
        for delimiter in ",;\t|".utf8 {
            var scanner = CSVScanner(text, delimiter: delimiter, limits: limits)
            do throws(TextFileError) {
                for _ in 0..<headerSearchRows {
                    guard let record = try scanner.next() else { break }
                    if record.line == 1, record.cells[0].hasPrefix("sep=") { continue }
                    let names = Set(record.cells.map(key))
                    let missing = required.filter { !names.contains(key(of: $0)) }
                    let recognized = record.cells.count { isColumn?($0) == true }
                    candidates.append(
                        Candidate(header: record, scanner: scanner, missing: missing, recognized: recognized))
                    if missing.isEmpty, isColumn == nil { break }
                }
            } catch {
                firstError = firstError ?? error
            }
        }
        guard let best = candidates.min(by: { $0.rank < $1.rank }) else {
            throw firstError ?? TextFileError("the file is empty")
        }
        if best.missing.isEmpty { return best }
        let missing = best.missing.map { "“\($0)”" }.joined(separator: ", ")
        let found = best.header.cells.joined(separator: ", ").prefix(200)
        throw TextFileError(line: best.header.line, "the header has no column \(missing); it has: \(found)")
    }
}
