import AppCore
import Reporting

enum ExportFormat: String, Choice {
    case csv, xlsx, pdf

    var contentType: String {
        switch self {
        case .csv: "text/csv; charset=utf-8; header=present"
        case .xlsx: "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet"
        case .pdf: "application/pdf"
        }
    }

    /// A worksheet ends at row 1,048,576. A PDF's rows stay in memory, because all of them decide its layout.
    var rowLimit: Int { self == .pdf ? 5_000 : 1_000_000 }

    func writer(_ outline: ReportOutline, path: String) throws -> any ReportWriter {
        switch self {
        case .csv: try CSVWriter(outline, path: path)
        case .xlsx: try XLSXWriter(outline, path: path)
        case .pdf: PDFWriter(outline, path: path)
        }
    }
}

/// Writes one file. Its calls block.
protocol ReportWriter: AnyObject {
    /// Adds a row with one value for each of the outline's columns.
    func add(_ row: [ReportValue]) throws
    func finish() throws
}

struct WriteError: Error, CustomStringConvertible {
    let description: String
}
