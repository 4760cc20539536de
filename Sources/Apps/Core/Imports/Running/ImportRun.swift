import AppCore
import Database
import JSONDocuments
import Tables
import TextFiles

/// One request to import a file.
package final class ImportRun {
    /// Refuses the file as a whole. The problem's detail already says that nothing was stored.
    struct FileRefusal: Error {
        let problem: Problem
        /// Whether a dry run fails too.
        var isUnreadable = false
    }

    private struct Rollback: Error {}

    package let options: ImportOptions
    package var report: ImportReport
    private(set) var refusedFile: RefusedFile?
    let call: Call
    let tracker: ProgressTracker?
    private let owner: String
    private var policy = ImportPolicy()
    private var upload: Upload?

    package var isDryRun: Bool { options.isDryRun }

    init(_ call: Call, by user: Principal, isPreview: Bool) async throws {
        self.call = call
        owner = user.id
        options = try ImportOptions(call.query, isPreview: isPreview)
        report = ImportReport(dryRun: options.isDryRun)
        if let id = options.id {
            tracker = try await ProgressTracker(ProgressStore(id: id, owner: user.id, services: call.services))
        } else {
            tracker = nil
        }
    }

    /// Receives the file, checks its syntax and limits, and maps its columns.
    /// - Parameters:
    ///   - bytes: the body, if the handler has read it.
    ///   - despiteErrors: lets a dry run read the rows of a file whose mapping is incomplete.
    package func open<Reader: Importer>(
        _ importer: Reader, bytes: [UInt8]? = nil, despiteErrors: Bool = false
    ) async throws -> ImportRows<Reader> {
        policy = importer.policy
        report.allOrNothing = policy.isAllOrNothing
        let upload = try await Upload(call, bytes: bytes, limit: policy.limits.bytes, owner: owner)
        self.upload = upload
        let reader: BatchReader<Reader>
        do {
            reader = try await blocking { [options, policy] in
                let table = try upload.table(fields: importer.fields.map(\.headings), options: options, policy: policy)
                do { return try BatchReader(table, for: importer, options: options) } catch let error as TextFileError {
                    throw TableReading.Refusal(cause: error, sheets: table.origin.sheets)
                }
            }
        } catch let refusal as TableReading.Refusal {
            let error = refusal.cause
            var problem = policy.refusal(error.description)
            if policy.isAllOrNothing, problem.fields.isEmpty {
                problem.fields = [FieldProblem(error.line.map { "/\($0)" } ?? "", error.description)]
            }
            guard refusal.sheets.count > 1 else { throw problem }
            report.file = ImportReport.File(TableOrigin(sheets: refusal.sheets))
            throw FileRefusal(problem: problem, isUnreadable: true)
        }
        report.describe(reader.file)
        if options.wantsRefusedFile { refusedFile = try RefusedFile(for: reader.file, owner: owner) }
        report.errors = reader.file.errors.map(\.sentence)
        guard reader.file.errors.isEmpty || (isDryRun && despiteErrors) else {
            throw FileRefusal(problem: policy.refusal(reader.file.errors.joined(separator: "; ")))
        }
        try publishProgress()
        return ImportRows(reader, run: self)
    }

    /// Stores everything or nothing. A dry run rolls back.
    /// - Parameter enclosing: makes the transactions that `body` opens part of this one.
    @discardableResult
    package func transaction<Value>(
        enclosing: Bool = false, _ body: (Transaction) async throws -> Value
    ) async throws -> Value {
        var result: Value?
        do {
            return try await commit(enclosing: enclosing) { transaction in
                let value = try await body(transaction)
                result = value
                return value
            }
        } catch let rollback as Rollback {
            guard let result else { throw rollback }
            return result
        }
    }

    /// Returns the error that refuses the whole file, which a dry run turns into a report.
    /// - Parameter reason: a clause, as "it covers 60 weeks".
    package func refuse(_ reason: String) -> any Error {
        report.errors.append(reason.sentence)
        return FileRefusal(problem: policy.refusal(reason))
    }

    package func warn(_ kind: String, _ message: String, lines: [Int] = []) {
        let first = Array(lines.prefix(ImportWarning.lineLimit))
        report.add(ImportWarning(kind: kind, message: message, count: max(1, lines.count), lines: first))
    }

    /// Adds a row to the report. ``ImportRows`` does this for the rows of a table.
    package func count(
        _ outcome: ImportOutcome, line: Int, cells: @autoclosure () -> [String] = [],
        values: @autoclosure () -> [String: String] = [:]
    ) throws {
        report.count(outcome, line: line, cells: cells, values: values)
        guard options.wantsRefusedFile, case .refused(let refusal) = outcome else { return }
        if refusedFile == nil { refusedFile = try RefusedFile(for: nil, owner: owner) }
        try refusedFile?.add(cells(), line: line, reason: refusal.reason)
    }

    /// Throws if the client has stopped the import.
    func publishProgress() throws {
        try Task.checkCancellation()
        try tracker?.publish(report)
    }

    /// Refuses the file of an all-or-nothing import if a row was refused.
    func checkRefusedRows() throws {
        guard policy.isAllOrNothing, let first = report.refusedRows.first else { return }
        func clause(_ row: ImportReport.Refusal) -> String {
            "line \(row.line): \(row.reason.dropLast(row.reason.hasSuffix(".") ? 1 : 0))"
        }
        var problem = policy.refusal(clause(first))
        problem.fields = report.refusedRows.prefix(Schema.problemLimit).map { FieldProblem("/\($0.line)", clause($0)) }
        report.errors.append("This file is imported whole or not at all. Correct the refused rows first.")
        throw FileRefusal(problem: problem)
    }

    private func commit<Value>(enclosing: Bool, _ body: (Transaction) async throws -> Value) async throws -> Value {
        func store(in transaction: Transaction) async throws -> Value {
            let value = try await body(transaction)
            guard !isDryRun else { throw Rollback() }
            try await tracker?.commit(report, in: transaction)
            report.stored = .unknown
            return value
        }
        let database = call.services.database
        let value = try await enclosing ? database.enclosingTransaction(store) : database.transaction(store)
        report.stored = .all
        return value
    }
}
