package import Tables
import TextFiles

/// The facts about a file that its records do not show.
package struct TableFormat: Codable, Sendable {
    var encoding: String?
    var delimiter: String?
    package var sheets: [TableOrigin.Sheet] = []
    var sheet: String?
    var hiddenColumns: Set<Int> = []
    /// The last line of a cell that is merged over several rows.
    var lastMergedLine = 0

    private var otherSheets: [String] { sheets.map(\.name).filter { $0 != sheet } }

    var origin: TableOrigin {
        TableOrigin(encoding: encoding, delimiter: delimiter?.first, sheets: sheets, sheet: sheet)
    }

    /// Names the other sheets in an error about one that the user has not chosen.
    func advising(_ error: TextFileError, options: TableOptions) -> TextFileError {
        guard let sheet, options.sheet == nil, sheets.count > 1 else { return error }
        let others = otherSheets.joined(separator: ", ").prefix(500)
        return TextFileError(
            line: error.line, "\(error.reason); instead of “\(sheet)”, you can choose the sheet \(others)")
    }

    func warnings(for table: Table, options: TableOptions) -> [TableWarning] {
        func list(_ names: [String]) -> Substring { names.map { "“\($0)”" }.joined(separator: ", ").prefix(500) }
        var warnings: [TableWarning] = []
        if let encoding, options.encoding == nil, !encoding.hasPrefix("UTF") {
            let advice = "If letters look wrong, choose another encoding."
            warnings.append(.init(.guessedEncoding, "The file is not Unicode, and is read as \(encoding). \(advice)"))
        }
        if let sheet, options.sheet == nil, !otherSheets.isEmpty {
            warnings.append(.init(.otherSheets, "Only the sheet “\(sheet)” is read, not \(list(otherSheets))."))
        }
        let hidden = table.columns.enumerated().filter { hiddenColumns.contains($0) && $1.filledCount > 0 }
        if !hidden.isEmpty {
            warnings.append(
                .init(.hiddenColumns, "Hidden columns are read like the others: \(list(hidden.map(\.1.name)))."))
        }
        if lastMergedLine > table.headerLine ?? 0 {
            warnings.append(
                .init(.mergedCells, "A cell that is merged over several rows gives its value to each of them."))
        }
        return warnings
    }
}
