import Foundation
import Reporting
import TextFiles

/// Writes the header and the rows as RFC 4180 text in UTF-8.
final class CSVWriter: ReportWriter {
    private static let bufferSize = 64 << 10

    private let file: FileHandle
    private let timeStyle: Date.ISO8601FormatStyle
    /// Excel needs the byte order mark to recognize UTF-8.
    private var buffer = "\u{FEFF}"

    init(_ outline: ReportOutline, path: String) throws {
        file = try FileHandle(forWritingTo: URL(filePath: path))
        timeStyle = Date.ISO8601FormatStyle(timeZoneSeparator: .colon, timeZone: outline.timeZone)
        try add(outline.columns.map { .text($0.type == .seconds ? "\($0.title) (s)" : $0.title) })
    }

    func add(_ row: [ReportValue]) throws {
        buffer += row.map(field).joined(separator: ",") + "\r\n"
        if buffer.utf8.count >= Self.bufferSize { try finish() }
    }

    func finish() throws {
        try file.write(contentsOf: Data(buffer.utf8))
        buffer.removeAll(keepingCapacity: true)
    }

    private func field(_ value: ReportValue) -> String {
        switch value {
        case .text(let text): CSVCell.quoted(text)
        case .time(let time): timeStyle.format(time)
        case .number(let number): Int(exactly: number)?.description ?? number.description
        case .none: ""
        }
    }
}
