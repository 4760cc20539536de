/// Collects, in constant memory, what the values of a column prove about its formats.
public struct ColumnSurvey: Sendable {
    private static let sampleLimit = 20
    private static let sampleLength = 500

    private(set) var filledCount = 0
    private(set) var samples: [String] = []
    private(set) var content = TableColumn.Content.empty
    /// The formats that are the only possible one for some value.
    private(set) var marks: Set<DecimalMark> = []
    private(set) var orders: Set<DateOrder> = []
    /// The sum of the numbers, read with each decimal mark.
    private(set) var sums = (point: 0.0, comma: 0.0)
    /// Whether the column has whole numbers such as 987, beside which 1.042 is likely a thousand.
    private(set) var hasHundreds = false
    /// Whether a value such as 1.042 depends on the decimal mark.
    private(set) var needsMark = false
    /// The sign after the first number of a date. Only columns with the same sign share a date order.
    private(set) var dateSeparator: UInt8?
    /// Whether a value such as 2.5 or 2.0.1 shows that the zero of 2.0 has a meaning.
    private(set) var hasFractions = false
    /// Whether a value such as 10001.0 is too long for a version, and has too few decimals for a price.
    private var hasIDWithZero = false
    private var hasSwappableDate = false
    private var hasLateTypedDate = false
    private var hasSeconds = false
    private var hasZeroHours = false

    public init() {}

    /// A spreadsheet that expects the other date order swaps the dates that it can, and leaves the others as text.
    var mayHaveSwappedDates: Bool { hasSwappableDate && !hasLateTypedDate && !orders.isEmpty }

    public var notation: CellNotation {
        // A column that shows hours only from 1:00:00 on writes shorter durations as minutes and seconds.
        var notation = CellNotation(
            decimalMark: marks.only, dateOrder: orders.only,
            durationFormat: hasSeconds && !hasZeroHours ? .minutesSeconds : nil)
        if hasIDWithZero, !hasFractions { notation.hasWholeIDs = true }
        if mayHaveSwappedDates { notation.mayHaveSwappedDates = true }
        if orders.count > 1 { notation.hasMixedDates = true }
        if samples.contains(where: { $0.utf8.contains { $0.isDigit || $0 == 0x40 } }) { notation.hasNoWords = true }
        return notation
    }

    public mutating func add(_ cell: TableCell) {
        guard !cell.isEmpty else { return }
        filledCount += 1
        // Text that starts with a letter proves no format. Skipping it keeps columns of names quick.
        if content == .text, samples.count == Self.sampleLimit, let first = cell.text.utf8.first, first < 0x80,
            first.isLetter, marks.isEmpty, !needsMark
        {
            return
        }
        guard !cell.isPlaceholder, !cell.isError else { return }
        if samples.count < Self.sampleLimit {
            samples.append(String(cell.text.unicodeScalars.prefix(Self.sampleLength)))
        }
        let found = examine(cell)
        content = content == .empty || content == found ? found : .text
    }

    private mutating func examine(_ cell: TableCell) -> TableColumn.Content {
        switch cell.kind {
        case .boolean: return .boolean
        case .date:
            if !hasLateTypedDate, let date = WrittenDate(cell.text, order: .yearFirst) {
                hasLateTypedDate = date.day > 12
                hasSwappableDate = hasSwappableDate || date.day != date.month
            }
            return .date
        case .time: return .time
        case .number(let number):
            sums = (sums.point + number, sums.comma + number)
            return cell.isCode || cell.hasLostDigits ? .text : .number
        case .text, .error: break
        }
        if let whole = Int(cell.text) {
            sums = (sums.point + Double(whole), sums.comma + Double(whole))
            if whole.magnitude >= 100, whole.magnitude < 1_000 { hasHundreds = true }
            return cell.isCode || cell.text.utf8.count > 15 ? .text : .number
        }
        guard let scanner = ValueScanner(cell.text) else { return .text }
        let text = scanner.text
        examineFraction(cell)
        if examineNumber(scanner) {
            return cell.isCode || cell.hasLostDigits || text.utf8.allSatisfy(\.isDigit) ? .text : .number
        }
        let dates = WrittenDate.readings(of: text)
        // An impossible day, as in 31-02-27, must not make the whole column start with the year.
        if let order = dates.keys.only, order != .yearFirst { orders.insert(order) }
        if !dates.isEmpty {
            dateSeparator = dateSeparator ?? text.utf8.prefix(3).first { !$0.isDigit }
            return .date
        }
        if text.utf8.contains(0x3A), let seconds = WrittenDuration.read(text, format: .minutesSeconds) {
            if text.utf8.count(where: { $0 == 0x3A }) == 2 {
                hasSeconds = true
                hasZeroHours = hasZeroHours || seconds < 3_600
            }
            return .time
        }
        if WrittenTime.read(text) != nil { return .time }
        return (try? CellNotation().boolean(cell)) == nil ? .text : .boolean
    }

    private mutating func examineFraction(_ cell: TableCell) {
        let bytes = cell.text.utf8
        if let digits = cell.digitsBeforeZeroFraction {
            if digits.count >= 4, bytes.count == digits.count + 2 { hasIDWithZero = true }
        } else if !hasFractions, bytes.allSatisfy({ $0.isDigit || $0 == 0x2E || $0 == 0x2C }) {
            hasFractions = !bytes.allSatisfy(\.isDigit)
        }
    }

    private mutating func examineNumber(_ text: ValueScanner) -> Bool {
        let (point, comma) = (WrittenNumber.read(text, mark: .point), WrittenNumber.read(text, mark: .comma))
        guard point != nil || comma != nil else { return false }
        if point == nil || comma == nil {
            marks.insert(point == nil ? .comma : .point)
        } else if point != comma {
            needsMark = true
        }
        sums = (sums.point + (point ?? 0), sums.comma + (comma ?? 0))
        return true
    }
}
