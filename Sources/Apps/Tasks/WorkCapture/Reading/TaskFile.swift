import AppCore
import Dispatch
import JSONDocuments
import TextFiles

/// The rows of a request or file: CSV, NDJSON or a JSON list, recognized by its content.
struct TaskFile: Sendable {
    static let columnNameLimit = 200
    static let columnLimit = 200
    static let rowBytesLimit = 64 << 10

    /// Objects, and the text of each JSON row that is no valid task.
    private(set) var rows: [JSONValue] = []
    /// The line of each row, or its position in a JSON list, from 1.
    private(set) var lines: [Int] = []
    /// The header of a CSV file, or the paths that occur in JSON.
    private(set) var columns: [String] = []
    /// Nil for JSON.
    private(set) var delimiter: String?
    private(set) var notation: Notation
    private var knownColumns: Set<String> = []

    init(task: JSONValue, for point: CapturePoint) throws {
        notation = Notation(point)
        try add(task, line: 1)
    }

    /// Parses on another thread, because a large file takes seconds.
    static func parse(_ bytes: [UInt8], for point: CapturePoint, rowLimit: Int) async throws -> TaskFile {
        try await withCheckedThrowingContinuation { continuation in
            DispatchQueue.global().async {
                continuation.resume(with: Result { try TaskFile(bytes, for: point, rowLimit: rowLimit) })
            }
        }
    }

    private init(_ bytes: [UInt8], for point: CapturePoint, rowLimit: Int) throws {
        notation = Notation(point)
        do {
            let text = Array(try TextDecoder.decode(bytes: bytes, fallback: .windows1252).utf8)
            switch text.first(where: { $0 > 0x20 }) {
            case UInt8(ascii: "["), UInt8(ascii: "{"): try readJSON(text, rowLimit: rowLimit)
            default: try readCSV(text, point, rowLimit: rowLimit)
            }
            guard !rows.isEmpty else { throw TextFileError("the file has no tasks") }
            notation.learn(from: rows, delimiter: delimiter)
        } catch let error where !(error is Problem) {
            throw Self.unreadable("\(error)")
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

    private static func unreadable(_ reason: String) -> Problem {
        Problem(422, "unreadable-tasks", "The tasks cannot be read", "No task was captured: \(reason).")
    }

    private mutating func readCSV(_ text: [UInt8], _ point: CapturePoint, rowLimit: Int) throws {
        let shape = TaskShape(columns: point.columns)
        let table = try CSVTable(bytes: text, required: [], limits: .init(rows: rowLimit, columns: Self.columnLimit)) {
            !shape.targets(of: [$0])[0].isEmpty
        }
        guard shape.targets(of: table.columns).joined().contains("name") else {
            let expected = point.columns.first { $0.field == "name" }?.column ?? "name"
            let found = table.columns.joined(separator: ", ").prefix(200)
            throw TextFileError("the header has no column “\(expected)”; it has: \(found)")
        }
        delimiter = String(table.delimiter)
        for column in table.columns where !column.isEmpty { try addColumn(column) }
        for row in table.rows {
            guard row.cells.reduce(0, { $0 + $1.utf8.count }) <= Self.rowBytesLimit else {
                throw TextFileError(line: row.line, "the row is larger than \(Self.rowBytesLimit >> 10) KB")
            }
            let filled = zip(table.columns, row.cells).filter { !$0.isEmpty && !$1.isEmpty }
            rows.append(.object(filled.map { JSONValue.Member($0, .text(CSVCell.unguarded($1))) }))
            lines.append(row.line)
        }
    }

    private mutating func readJSON(_ text: [UInt8], rowLimit: Int) throws {
        let tooMany = TextFileError("the file has more than \(rowLimit) rows")
        let valueLimit = JSONParser.valueLimit(forBytes: text.count * 2)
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
        lines.append(line)
        guard let task, task.members != nil, source.count <= Self.rowBytesLimit, task.nulCharacters(at: "").isEmpty
        else { return rows.append(.text(String(decoding: source, as: UTF8.self))) }
        rows.append(task)
        for cell in task.cells() { try addColumn(cell.name) }
    }

    private mutating func addColumn(_ name: String) throws {
        guard knownColumns.insert(name).inserted else { return }
        guard columns.count < Self.columnLimit, name.unicodeScalars.count <= Self.columnNameLimit else {
            throw Self.unreadable(
                "the limits are \(Self.columnLimit) columns, and \(Self.columnNameLimit) characters for a column's name"
            )
        }
        columns.append(name)
    }
}
