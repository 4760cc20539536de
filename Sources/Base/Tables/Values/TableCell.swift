import TextFiles

/// One cell of a table.
public struct TableCell: Equatable, Sendable {
    /// The type that a workbook states. All cells of a text file are text.
    public enum Kind: Equatable, Sendable {
        case text
        case number(Double)
        case boolean(Bool)
        case date
        case time(seconds: Double)
        case error
    }

    public static let empty = TableCell("", kind: .text)

    /// Without surrounding white space and terminal codes. Typed cells have a decimal point and ISO 8601 dates.
    public let text: String
    public let kind: Kind
    /// The first byte of the guard that was removed from the text.
    package var guardByte: UInt8?

    /// Makes a cell of a text file.
    public init(_ text: String) {
        let trimmed = Folding.trim(TerminalCodes.removed(from: text))
        let first = trimmed.utf8.first ?? 0
        self.text = first == 0x27 || first == 0x3D ? CSVCell.unguarded(trimmed) : trimmed
        kind = .text
        if self.text.utf8.count != trimmed.utf8.count { guardByte = first }
    }

    public init(_ text: String, kind: Kind) {
        self.text = text
        self.kind = kind
    }

    /// The text with the guard that protected it from spreadsheets, as in `'=1` and `="007"`.
    public var written: String { guardByte.map { $0 == 0x27 ? "'" + text : "=\"\(text)\"" } ?? text }

    public var isEmpty: Bool { text.isEmpty }

    /// Whether the cell says that there is no value, as `n/a` and `-` do.
    public var isPlaceholder: Bool {
        guard text.utf8.count <= 16, let last = text.utf8.last, !last.isDigit else { return false }
        let folded = Folding.fold(text)
        return Vocabulary.placeholders.contains(folded) || folded.utf8.allSatisfy { "-?._/".utf8.contains($0) }
    }

    /// Whether the cell is a spreadsheet's error value, or the `#####` of a column that was too narrow.
    public var isError: Bool {
        if case .error = kind { return true }
        if text.hasPrefix("Err:5") { return text.utf8.count == 7 }
        guard text.hasPrefix("#"), text.utf8.count >= 3 else { return false }
        if text.allSatisfy({ $0 == "#" }) { return true }
        let name = Folding.fold(text).filter { !"#¡¿!?".contains($0) }
        let isClosed = text.hasSuffix("!") || text.hasSuffix("?")
        if isClosed, Vocabulary.errors.contains(name) { return true }
        return Vocabulary.bareErrors.contains(name) && text != text.lowercased()
    }

    /// Whether a spreadsheet has rounded a long number: to an exponent, or to the 15 digits that it stores.
    public var hasLostDigits: Bool {
        if case .number(let number) = kind { return abs(number) >= 1e15 }
        guard text.utf8.first?.isLetter == false, text.utf8.suffix(5).contains(where: { $0 | 0x20 == 0x65 }),
            var rest = ValueScanner(text)
        else { return false }
        _ = rest.take("+") || rest.take("-")
        guard rest.integer()?.length == 1 else { return false }
        let hasFraction = rest.fraction() != nil
        return rest.take("e") && (rest.take("+") || hasFraction) && rest.integer() != nil && rest.isAtEnd
    }

    /// Whether the cell is a word such as “Total”, in any known language.
    public var isTotalsLabel: Bool { Vocabulary.totals.contains(Folding.fold(text).filter { $0 != ":" }) }

    /// The 10001 of `10001.0` or `10001,00`. Three zeros can be a thousand.
    var digitsBeforeZeroFraction: Substring? {
        guard text.utf8.last == 0x30, !isCode, let mark = text.utf8.firstIndex(where: { !$0.isDigit }),
            mark != text.startIndex, [".0", ".00", ",0", ",00"].contains(text[mark...])
        else { return nil }
        return text[..<mark]
    }

    /// Whether the cell starts with a plus or a zero that a quantity would not have.
    var isCode: Bool {
        var bytes = text.utf8.makeIterator()
        guard let first = bytes.next(), let second = bytes.next() else { return false }
        return first == 0x30 ? second.isDigit : first == 0x2B && text.utf8.count > 7
    }
}
