/// Writes text as a cell that a spreadsheet never runs as a formula, and reads it back.
public enum CSVCell {
    /// Spreadsheets in East Asian locales also start a formula with the full-width forms.
    private static let formulaStarts = "=+-@＝＋－＠".unicodeScalars

    /// Works on scalars, because a combining mark would hide a sign or a quote from a comparison of characters.
    public static func quoted(_ text: String) -> String {
        var field = looksLikeFormula(text[...]) ? "\"'" : "\""
        for scalar in text.unicodeScalars {
            if scalar == "\"" { field += "\"" }
            field.unicodeScalars.append(scalar)
        }
        return field + "\""
    }

    /// Removes the apostrophe that ``quoted(_:)`` adds, and the `="007"` with which exports protect leading zeros.
    public static func unguarded(_ cell: String) -> String {
        if cell.hasPrefix("'"), looksLikeFormula(cell.dropFirst()) { return String(cell.dropFirst()) }
        guard cell.hasPrefix("=\""), cell.hasSuffix("\""), cell.count(where: { $0 == "\"" }) == 2 else { return cell }
        return String(cell.dropFirst(2).dropLast())
    }

    private static func looksLikeFormula(_ text: Substring) -> Bool {
        guard let first = text.unicodeScalars.first(where: { $0 > " " && !$0.properties.isWhitespace }) else {
            return false
        }
        return formulaStarts.contains(first)
    }
}
