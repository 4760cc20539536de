import AppCore
import Imports
import JSONDocuments
import TableFiles
import Tables
import TextFiles

/// The rows of a request or file: a table, NDJSON or a JSON list.
struct TaskFile: Sendable {
    struct Row: Sendable {
        /// Or the position in a JSON list, from 1.
        let line: Int
        /// An object, or the text of a JSON row that is no valid task.
        var input: JSONValue
        var notation = Notation(timeZone: "UTC")
    }

    static let columnNameLimit = 200
    static let columnLimit = 200
    static let rowBytesLimit = 64 << 10
    static let noTasks = "the file has no tasks"
    /// A workbook's cells can be much larger than the file, and all rows are held in memory.
    private static let cellBytesLimit = 64 << 20
    private static let cellLimit = 5_000_000
    /// A JSON value can take 2 bytes in the file and 80 in memory.
    private static let valueLimit = 2_000_000
    /// Each row of JSON is stored with the notations of all the file's columns.
    private static let notationBytesLimit = 256 << 20
    private static let tooWide =
        "the limits are \(columnLimit) columns, and \(columnNameLimit) characters for a column's name"

    private(set) var rows: [Row] = []
    /// The names of a table's columns, or the paths that occur in JSON.
    private(set) var columns: [String] = []
    /// Nil for JSON. A workbook's failed rows are downloaded with commas.
    private(set) var delimiter: String?
    private(set) var mapping: TaskShape.Mapping = [:]
    private var knownColumns: Set<String> = []
    private var valueCount = 0

    init(task: JSONValue, for point: CapturePoint) throws {
        try add(task, line: 1)
        rows[0].notation = Notation(point)
    }

    /// Returns nil unless the bytes start like JSON. A large file takes seconds.
    init?(json bytes: [UInt8], encoding: String?, for point: CapturePoint, rowLimit: Int) throws {
        let byteOrderMarks: [UInt8] = [0xEF, 0xBB, 0xBF, 0xFE, 0xFF]
        guard let first = bytes.first(where: { $0 > 0x20 && !byteOrderMarks.contains($0) }), "[{".utf8.contains(first)
        else { return nil }
        do {
            try readJSON(Array(TextEncoding.decode(bytes, as: encoding).text.utf8), rowLimit: rowLimit)
        } catch let error where !(error is Problem) {
            throw Self.unreadable("\(error)")
        }
        guard !rows.isEmpty else { throw Self.unreadable(Self.noTasks) }
        let notation = Notation(point, learningFrom: rows.map(\.input))
        guard try notation.jsonText().utf8.count * rows.count <= Self.notationBytesLimit else {
            throw Self.unreadable("the file has too many columns of numbers or dates for its number of rows; split it")
        }
        for index in rows.indices { rows[index].notation = notation }
    }

    init(_ file: ImportFile, _ importer: TaskImporter) throws {
        delimiter = String(file.table.origin.delimiter ?? ",")
        mapping = importer.mapping
        for column in file.table.columns where !column.heading.isEmpty || column.filledCount > 0 {
            try addColumn(column.name)
        }
        guard file.table.columns.reduce(0, { $0 + $1.filledCount }) <= Self.cellLimit else {
            throw Self.unreadable("the file has more than \(Self.cellLimit) values")
        }
        let cursor = try file.table.rows()
        var total = 0
        while let row = try cursor.next() {
            let size = row.cells.reduce(0) { $0 + $1.text.utf8.count }
            total += size
            guard size <= Self.rowBytesLimit else {
                throw Self.unreadable("line \(row.line): the row is larger than \(Self.rowBytesLimit >> 10) KB")
            }
            guard total <= Self.cellBytesLimit else {
                throw Self.unreadable("the cells have more than \(Self.cellBytesLimit >> 20) MB of text")
            }
            rows.append(importer.stored(row, in: file))
        }
    }

    /// Explains why a line was stored as text.
    static func defect(ofLine line: String) -> String {
        do {
            _ = try JSONParser.parse(Array(line.utf8))
            return "A task must be a JSON object of at most \(rowBytesLimit >> 10) KB, without the NUL character."
        } catch {
            return "The line is not valid JSON: \(error)."
        }
    }

    @Sendable static func unreadable(_ reason: String) -> Problem {
        Problem(422, "unreadable-tasks", "The tasks cannot be read", "No task was captured: \(reason).")
    }

    private mutating func readJSON(_ text: [UInt8], rowLimit: Int) throws {
        let tooMany = TextFileError("the file has more than \(rowLimit) rows")
        let valueLimit = min(JSONParser.valueLimit(forBytes: text.count * 2), Self.valueLimit)
        if text.first(where: { $0 > 0x20 }) == UInt8(ascii: "[") {
            let tasks = try JSONParser.parse(text, valueLimit: valueLimit).list ?? []
            guard tasks.count <= rowLimit else { throw tooMany }
            for (index, task) in tasks.enumerated() { try add(task, line: index + 1) }
        } else if let single = try? JSONParser.parse(text) {
            try add(single, line: 1)
        } else {
            var rest = text[...]
            var number = 0
            while !rest.isEmpty {
                let line = rest.prefix { $0 != 0x0A && $0 != 0x0D }
                rest = rest.dropFirst(line.count)
                rest = rest.dropFirst(rest.starts(with: [0x0D, 0x0A]) ? 2 : 1)
                number += 1
                guard line.contains(where: { $0 > 0x20 }) else { continue }
                guard rows.count < rowLimit else { throw tooMany }
                try add(try? JSONParser.parse(Array(line)), line: number, source: line)
            }
        }
    }

    private mutating func add(_ task: JSONValue?, line: Int, source: ArraySlice<UInt8>? = nil) throws {
        let source = source ?? task?.encoded[...] ?? []
        guard let task, task.members != nil, source.count <= Self.rowBytesLimit, task.nulCharacters(at: "").isEmpty
        else { return rows.append(Row(line: line, input: .text(String(decoding: source, as: UTF8.self)))) }
        valueCount += task.valueCount
        guard valueCount <= Self.valueLimit else {
            throw Self.unreadable("the file has more than \(Self.valueLimit) values")
        }
        // Reading and masking repeat a name for each value below it.
        guard task.longestName <= Self.columnNameLimit else { throw Self.unreadable(Self.tooWide) }
        rows.append(Row(line: line, input: task))
        for cell in task.cells() { try addColumn(cell.name) }
    }

    private mutating func addColumn(_ name: String) throws {
        guard knownColumns.insert(name).inserted else { return }
        guard columns.count < Self.columnLimit, name.unicodeScalars.count <= Self.columnNameLimit else {
            throw Self.unreadable(Self.tooWide)
        }
        columns.append(name)
    }
}
