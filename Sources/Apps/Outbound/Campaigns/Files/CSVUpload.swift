import AppCore
import Database
import Synchronization
import TextFiles

/// The result of a file's import.
struct ListImport: APIModel {
    struct RefusedRow: APIModel {
        let line: Int
        let column: String?
        let reason: String
    }

    struct IgnoredColumn: APIModel {
        static let rules = [
            "position": FieldRule(note: "Counted from 1."),
            "possibleNumbers": FieldRule(
                note: "Its cells that would be valid phone numbers, but whose heading names something else."),
        ]
        let position: Int
        let heading: String?
        let possibleNumbers: Int
    }

    static let rules = [
        "problems": FieldRule(note: "The first 1,000."),
        "ignoredColumns": FieldRule(note: "For a do-not-contact list: the columns whose values were left out."),
    ]
    private static let problemLimit = 1_000

    var added = 0
    var updated = 0
    var refused = 0
    var problems: [RefusedRow] = []
    var ignoredColumns: [IgnoredColumn]?

    mutating func refuse(line: Int, column: String? = nil, _ reason: String) {
        refused += 1
        if problems.count < Self.problemLimit {
            problems.append(RefusedRow(line: line, column: column, reason: reason))
        }
    }
}

/// Reads an uploaded file piece by piece in one transaction, so that it is stored whole or not at all.
enum CSVUpload {
    private static let byteLimit = 1 << 30
    /// Each holds a connection to the database.
    private static let concurrencyLimit = 2
    private static let running = Atomic(0)

    static func transaction(
        _ services: Services, _ body: (Transaction) async throws -> ListImport
    ) async throws -> ListImport {
        defer { running.subtract(1, ordering: .relaxed) }
        guard running.add(1, ordering: .relaxed).newValue <= concurrencyLimit else {
            throw Problem.unavailable(
                "\(concurrencyLimit) other files are being imported. Try again when one has finished.")
        }
        return try await services.database.transaction(body)
    }

    static func read(
        _ call: Call, with reader: CSVStream, _ receive: ([CSVStream.Record], CSVStream) async throws -> Void
    ) async throws {
        var stream = reader
        do {
            try await call.readPieces(limit: byteLimit) { piece in
                let records = try stream.read(piece, isLast: false)
                if !records.isEmpty { try await receive(records, stream) }
            }
            try await receive(stream.read([], isLast: true), stream)
        } catch let error as TextFileError {
            throw Problem.unreadable(error)
        }
    }

    /// Tells a header from a row of data, which has a number or an address.
    static func isHeading(_ cell: String) -> Bool {
        cell.contains(where: \.isLetter) && !cell.contains("@") && cell.count(where: \.isNumber) < 5
    }
}

extension Problem {
    static func unreadable(_ error: TextFileError) -> Problem {
        Problem(422, "unreadable-file", "The file cannot be read", "Nothing was imported: \(error).")
    }
}
