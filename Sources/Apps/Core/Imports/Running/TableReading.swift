import ChildProcesses
import Foundation
import TableFiles
import Tables
import TextFiles

/// Parses an uploaded table. Unless it is small, a child process does that, and hands over a copy of the records.
package struct TableReading: StreamingTask {
    package enum Output: Codable, Sendable {
        case read(TableFormat)
        case refused(TextFileError, sheets: [TableOrigin.Sheet])
    }

    /// A refused file, with the sheets among which the user can choose another.
    struct Refusal: Error {
        let cause: TextFileError
        var sheets: [TableOrigin.Sheet] = []
    }

    /// The time and the output suffice for the largest list of contacts.
    package static let limits = ChildLimits(memory: 512 << 20, processorSeconds: 900, output: 8 << 30)
    /// The most that a workbook may unpack to without a child.
    private static let unpackedInProcess = 1 << 20
    private static let tooComplex = TextFileError(
        "the file is too large or complex to be read in \(limits.memory >> 20) MB of memory and "
            + "\(limits.processorSeconds / 60) minutes; split it, or copy its values into a new file")

    let fields: [TableField]
    let options: TableOptions
    let tableLimits: TableLimits

    package func perform(onFileAt path: String, writingTo data: FileHandle) -> Output {
        do {
            let copy = data.fileDescriptor
            let file = try TableFile(path: path, fields: fields, options: options, limits: tableLimits, copy: copy)
            return .read(file.format)
        } catch {
            return .refused(error, sheets: Table.sheets(path: path, limits: tableLimits))
        }
    }

    /// Reads the whole file once. It blocks the thread.
    /// - Throws: ``Refusal`` if the cause is the file.
    func table(in upload: TemporaryFile) throws -> Table {
        let file = try small(upload) ?? parsedInChild(upload)
        do { return try file.table(fields: fields, options: options, limits: tableLimits) } catch {
            throw Refusal(cause: error, sheets: file.format.sheets)
        }
    }

    /// Returns nil if the file needs a child.
    private func small(_ upload: TemporaryFile) throws -> TableFile? {
        guard upload.size <= ChildLimits.bytesInProcess else { return nil }
        var lowered = tableLimits
        lowered.bytes = min(lowered.bytes, ChildLimits.bytesInProcess)
        lowered.unpackedBytes = min(lowered.unpackedBytes, Self.unpackedInProcess)
        do { return try TableFile(path: upload.path, fields: fields, options: options, limits: lowered) } catch {
            // An archive may have exceeded only the lower limits.
            guard try Table.isWorkbook(upload.read(from: 0, limit: 4)) else { throw Refusal(cause: error) }
            return nil
        }
    }

    private func parsedInChild(_ upload: TemporaryFile) throws -> TableFile {
        // Few copies of text are larger than this. The real size is known only afterwards.
        try upload.reserveCopy(of: 2 * upload.size)
        guard let (output, records) = try performInChild(onFile: upload.handle) else {
            throw Refusal(cause: Self.tooComplex)
        }
        defer { try? records.close() }
        try upload.reserveCopy(of: Int(records.seekToEnd()))
        switch output {
        case .read(let format): return try TableFile(copy: records.fileDescriptor, format: format)
        case .refused(let cause, let sheets): throw Refusal(cause: cause, sheets: sheets)
        }
    }
}
