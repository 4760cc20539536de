/// One row of a ``CSVTable``.
public struct CSVRow: Sendable {
    /// The line of the file on which the row starts, counted from 1.
    public let line: Int
    /// In the order of the table's columns, without trailing empty cells.
    public let cells: [String]
    let positions: [String: Int]
    let delimiter: Character

    /// The cell without surrounding white space; empty if the row or the table lacks the column.
    public subscript(column: String) -> String {
        guard let position = positions[CSVTable.key(of: column)], position < cells.count else { return "" }
        return cells[position]
    }

    /// Returns the number in a cell, written with a decimal point or comma, or `nil` for an empty cell.
    ///
    /// `1,234` is a fraction in a file with semicolons, which spreadsheets use where the comma is the decimal mark.
    /// In other files it is ambiguous and refused. A point is always the decimal mark.
    public func number(_ column: String) throws(TextFileError) -> Double? {
        let text = self[column]
        if text.isEmpty { return nil }
        let parts = text.split(separator: ",", omittingEmptySubsequences: false)
        let isDecimal = text.utf8.allSatisfy { "0123456789+-.,eE".utf8.contains($0) }
        guard isDecimal, let number = Double(parts.joined(separator: ".")), number.isFinite else {
            throw TextFileError(line: line, "\(column) is “\(text.prefix(60))”; expected a number such as 1234.5")
        }
        if delimiter != ";", parts.count == 2, parts[1].count == 3, (1.0..<1000.0).contains(abs(number)) {
            throw TextFileError(
                line: line, "\(column) is “\(text)”, which is ambiguous; use a decimal point and no thousands separator"
            )
        }
        return number
    }
}
