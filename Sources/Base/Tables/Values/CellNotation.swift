/// The way in which a column writes its values. Where a format is nil, a value that depends on it is ambiguous.
///
/// Every reader refuses error values, and all but ``text(_:)`` return nil for a placeholder.
public struct CellNotation: Codable, Equatable, Sendable {
    public var decimalMark: DecimalMark?
    public var dateOrder: DateOrder?
    public var durationFormat: DurationFormat?
    /// The mark that the file's delimiter suggests. It can make a value a fraction, but never a thousand.
    public var usualMark: DecimalMark?
    /// The seconds in one unit of a duration that is a plain number.
    public var durationUnit: Double?
    /// Whether the column has dates in both orders, so that points do not imply that the day is first.
    public var hasMixedDates: Bool?
    /// Whether a spreadsheet may have swapped the day and month of the dates that it has recognized.
    var mayHaveSwappedDates: Bool?
    /// Whether the column holds numbers or addresses, among which `NA` is no country or region.
    var hasNoWords: Bool?
    /// Whether the column holds ids that were saved as quantities, so that `10001.0` is 10001.
    var hasWholeIDs: Bool?

    public init(
        decimalMark: DecimalMark? = nil, dateOrder: DateOrder? = nil, durationFormat: DurationFormat? = nil,
        usualMark: DecimalMark? = nil
    ) {
        self.decimalMark = decimalMark
        self.dateOrder = dateOrder
        self.durationFormat = durationFormat
        self.usualMark = usualMark
    }

    /// Reads free text, such as a name.
    public func text(_ cell: TableCell) throws(CellProblem) -> String? {
        if cell.isError { throw .errorValue }
        return cell.isEmpty ? nil : cell.text
    }

    /// Reads an id, a code or an address, of which every character counts.
    public func value(_ cell: TableCell) throws(CellProblem) -> String? {
        if cell.text == "NA", hasNoWords != true { return cell.text }
        guard let text = try filled(cell) else { return nil }
        if cell.hasLostDigits { throw .lostDigits }
        if text.hasPrefix("'"), text.utf8.dropFirst().first?.isDigit == true { return String(text.dropFirst()) }
        // No quantity that is read as text has as many digits as a phone number.
        guard let digits = cell.digitsBeforeZeroFraction, hasWholeIDs == true || digits.count >= 7 else { return text }
        guard digits.count <= 15 else { throw .lostDigits }
        return String(digits)
    }

    public func number(_ cell: TableCell) throws(CellProblem) -> Double? {
        if case .number(let number) = cell.kind { return number }
        guard let text = try filled(cell) else { return nil }
        let number = try decide(text) { WrittenNumber.read(text, mark: $0) }
        guard let number else { throw CellProblem(.invalid, "must be a number") }
        return number
    }

    /// Reads a volume, which rarely has three decimals: the delimiter alone does not make `1.042` a fraction.
    public func count(_ cell: TableCell) throws(CellProblem) -> Double? {
        if Folding.fold(cell.text).hasSuffix("%") { throw CellProblem(.invalid, "must be a number, not a percentage") }
        return try CellNotation(decimalMark: decimalMark).number(cell)
    }

    public func integer(_ cell: TableCell) throws(CellProblem) -> Int64? {
        if cell.kind == .text, let whole = Int64(cell.text) { return whole }
        guard let number = try count(cell) else { return nil }
        // Spreadsheets show numbers of up to 11 digits in full.
        if abs(number) >= (cell.hasLostDigits ? 1e11 : 1e15) { throw .lostDigits }
        guard let whole = Int64(exactly: number) else { throw CellProblem(.invalid, "must be a whole number") }
        return whole
    }

    public func boolean(_ cell: TableCell) throws(CellProblem) -> Bool? {
        guard let word = try filled(cell).map(Folding.fold) else { return nil }
        if Vocabulary.yes.contains(word) { return true }
        if Vocabulary.no.contains(word) { return false }
        throw CellProblem(.invalid, "must be true or false")
    }

    public func date(_ cell: TableCell) throws(CellProblem) -> WrittenDate? {
        guard let text = try filled(cell).map(Folding.fold) else { return nil }
        // A recognized date is read from a workbook as ISO text.
        if mayHaveSwappedDates == true, text.utf8.prefix(4).allSatisfy(\.isDigit),
            let date = WrittenDate(text, order: .yearFirst), date.day <= 12, date.day != date.month
        {
            throw .swappedDate
        }
        if let dateOrder, let date = WrittenDate(text, order: dateOrder) { return date }
        let readings = WrittenDate.readings(of: text)
        if readings.isEmpty {
            // Workbooks count days from 1900 or from 1904, and a plain number does not say which.
            let numbers = DecimalMark.allCases.compactMap { WrittenNumber.read(text, mark: $0) }
            if numbers.contains(where: (10_000.0..<100_000.0).contains) {
                throw CellProblem(.invalid, "looks like a spreadsheet's day number; format the column as a date")
            }
            throw CellProblem(.invalid, "must be a date, such as 2027-02-03")
        }
        guard dateOrder == nil else { throw CellProblem(.invalid, "has the other date order") }
        if let date = Set(readings.values).only { return date }
        guard hasMixedDates != true, text.prefix(3).contains("."), let date = readings[.dayFirst] else {
            throw .ambiguousDate
        }
        return date
    }

    /// Reads a time of day or the start of an interval, as seconds since midnight.
    public func time(_ cell: TableCell) throws(CellProblem) -> Int? {
        guard let text = try filled(cell).map(Folding.fold) else { return nil }
        // “0.25” can be a spreadsheet's fraction of a day, and the number 9.25 a quarter past nine.
        let isFraction = text.hasPrefix("0.") || (cell.kind != .text && text.contains("."))
        let time = WrittenTime.read(text) ?? WrittenDate.readings(of: text).values.first?.localSeconds
        guard let time, !isFraction || text == "0.00" else {
            throw CellProblem(.invalid, "must be a time, such as 09:15")
        }
        return time
    }

    /// Reads a duration, in seconds.
    public func duration(_ cell: TableCell) throws(CellProblem) -> Double? {
        guard let text = try filled(cell).map(Folding.fold) else { return nil }
        if case .number = cell.kind, let seconds = WrittenDuration.read(text, format: .minutesSeconds),
            !text.contains(":")
        {
            return seconds
        }
        // A spreadsheet takes a typed 5:10 for hours, whatever its author meant.
        if case .time(let seconds) = cell.kind, text.count(where: { $0 == ":" }) == 2 { return seconds }
        if text.contains(":") {
            let formats = durationFormat.map { [$0] } ?? DurationFormat.allCases
            let readings = Set(formats.compactMap { WrittenDuration.read(text, format: $0) })
            if readings.count > 1 { throw .ambiguousDuration }
            if let seconds = readings.first { return seconds }
        } else if let seconds = try decide(text, { WrittenDuration.read(text, format: .minutesSeconds, mark: $0) }) {
            return seconds
        } else if !text.hasSuffix("%"), text.utf8.contains(where: \.isDigit), let number = try number(cell) {
            if durationUnit == nil, number > 0, number < 0.1, text.count > 6 {
                throw CellProblem(.invalid, "looks like a spreadsheet's fraction of a day; format the column as a time")
            }
            let seconds = number * (durationUnit ?? 1)
            if seconds.isFinite { return seconds }
        }
        throw CellProblem(.invalid, "must be a duration, such as 310 or 00:05:10")
    }

    private func filled(_ cell: TableCell) throws(CellProblem) -> String? { cell.isPlaceholder ? nil : try text(cell) }

    /// Chooses between the readings with each decimal mark. Returns nil if there is none.
    private func decide(_ text: String, _ read: (DecimalMark) -> Double?) throws(CellProblem) -> Double? {
        if let decimalMark, let number = read(decimalMark) { return number }
        let (point, comma) = (read(.point), read(.comma))
        guard let number = point ?? comma else { return nil }
        guard decimalMark == nil else { throw CellProblem(.invalid, "has the other decimal mark") }
        if number == comma ?? number { return number }
        guard let usualMark, Folding.fold(text).contains(",") == (usualMark == .comma) else { throw .ambiguousNumber }
        return usualMark == .point ? point : comma
    }
}

extension WrittenDate {
    fileprivate var localSeconds: Int? { offset == nil ? seconds : nil }
}
