import Expressions
import Foundation
import JSONDocuments

/// The way in which one file writes dates and numbers. It converts values to the types of fields.
struct Notation: Codable, Sendable {
    /// Never quotes the value, because a look-up's invalid response must not be stored.
    struct Mismatch: Error {
        let detail: String
    }

    /// Longer text is neither a date nor a number.
    private static let lengthLimit = 40
    private static let dayNumbers: Range<Double> = 10_000..<100_000

    private let timeZone: String
    private var order: WrittenDate.Order?
    private var mark: WrittenNumber.Mark?
    /// Spreadsheets use semicolons where the comma is the decimal mark. Tabs and bars suggest no mark.
    private var usualMark: WrittenNumber.Mark? = .point
    /// For each column, the notations that some of its values prove.
    private var orders: [String: Set<WrittenDate.Order>] = [:]
    private var marks: [String: Set<WrittenNumber.Mark>] = [:]

    /// The notation of look-ups and tables.
    init(timeZone: String) { self.timeZone = timeZone }

    init(_ point: CapturePoint) {
        timeZone = point.timeZone
        order = point.dateOrder
        mark = point.decimalMark
    }

    mutating func learn(from rows: [JSONValue], delimiter: String?) {
        if let delimiter, delimiter != "," { usualMark = delimiter == ";" ? .comma : nil }
        for row in rows {
            for cell in row.cells() {
                guard let text = cell.value.text, text.utf8.contains(where: { (0x2C...0x2F).contains($0) }),
                    text.first?.isLetter == false
                else { continue }
                let dates = Self.dates(text)
                let numbers = Self.numbers(text)
                if dates.count == 1 { orders[cell.name, default: []].formUnion(dates.keys) }
                if numbers.count == 1 { marks[cell.name, default: []].formUnion(numbers.keys) }
            }
        }
    }

    /// Drops the evidence of columns whose values only look like numbers, such as versions and tags.
    func trusting(numberColumns isNumber: (String) -> Bool) -> Notation {
        var notation = self
        notation.marks = marks.filter { isNumber($0.key) }
        return notation
    }

    func convert(_ value: JSONValue, to type: TaskShape.FieldType, column: String) throws(Mismatch) -> JSONValue {
        if type == .skills {
            let names = value.text?.split { $0.isWhitespace || ",;|".contains($0) }.map { JSONValue.text(String($0)) }
            return .list((names ?? value.list ?? [value]).map { $0.members == nil ? ["skill": $0] : $0 })
        }
        if type == .links { return value.list == nil ? [["name": .text(column), "url": value]] : value }
        guard value.list == nil, value.members == nil else { throw Mismatch(detail: "must be a single value") }
        let text = TextTemplate.text(of: value).trimmed
        switch type {
        case .text, .url, .choice, .skills, .links: return .text(text)
        case .boolean: return .flag(try Self.flag(text))
        case .date: return .text(try date(text, column).isoDay)
        case .number, .integer:
            if let whole = value.integer ?? Int64(text) { return .integer(whole) }
            let number = if let given = value.number { given } else { try number(text, column) }
            if let whole = Int64(exactly: number) { return .integer(whole) }
            guard type == .number else { throw Mismatch(detail: "must be a whole number") }
            return .number(number)
        case .dateTime, .deadline:
            let zone = TimeZone(identifier: timeZone) ?? .gmt
            guard let time = try date(text, column).time(in: zone, endsDay: type == .deadline) else {
                throw Mismatch(detail: "is no time in \(timeZone)")
            }
            return .text(time.formatted(.iso8601))
        }
    }

    private static func flag(_ text: String) throws(Mismatch) -> Bool {
        let word = text.lowercased()[...]
        if "true t yes y 1 wahr vrai verdadero vero waar".split(separator: " ").contains(word) { return true }
        if "false f no n 0 falsch faux falso onwaar".split(separator: " ").contains(word) { return false }
        throw Mismatch(detail: "must be true or false")
    }

    private static func dates(_ text: String) -> [WrittenDate.Order: WrittenDate] {
        guard text.utf16.count <= lengthLimit else { return [:] }
        return WrittenDate.Order.allCases.reduce(into: [:]) { $0[$1] = WrittenDate(text.halfWidth, order: $1) }
    }

    private static func numbers(_ text: String) -> [WrittenNumber.Mark: Double] {
        guard text.utf16.count <= lengthLimit else { return [:] }
        return WrittenNumber.Mark.allCases.reduce(into: [:]) { $0[$1] = WrittenNumber.read(text.halfWidth, mark: $1) }
    }

    private func date(_ text: String, _ column: String) throws(Mismatch) -> WrittenDate {
        let readings = Self.dates(text)
        // Workbooks count days from 1900 or from 1904, and the file does not say which.
        if readings.isEmpty, Self.numbers(text).values.contains(where: { Self.dayNumbers.contains($0) }) {
            throw Mismatch(detail: "looks like a spreadsheet's day number; format the column as a date")
        }
        guard let reading = order.map({ readings[$0] }) ?? readings.values.first else {
            throw Mismatch(detail: readings.isEmpty ? "must be a date, such as 2027-02-03" : "has the other date order")
        }
        if order != nil || readings.values.allSatisfy({ $0 == reading }) { return reading }
        let proven = orders[column] ?? (text.prefix(3).contains(".") ? [.dayFirst] : [])
        if proven.count == 1, let chosen = readings[proven[proven.startIndex]] { return chosen }
        throw Mismatch(detail: "can have the day or the month first; choose a date order, or write it like 2027-02-03")
    }

    private func number(_ text: String, _ column: String) throws(Mismatch) -> Double {
        let readings = Self.numbers(text)
        guard let reading = mark.map({ readings[$0] }) ?? readings.values.first else {
            throw Mismatch(detail: readings.isEmpty ? "must be a number" : "has the other decimal mark")
        }
        if mark != nil || readings.values.allSatisfy({ $0 == reading }) { return reading }
        var proven: Set<WrittenNumber.Mark> = marks[column] ?? Set(marks.values.joined())
        if proven.isEmpty, let usualMark, text.halfWidth.contains(",") == (usualMark == .comma) { proven = [usualMark] }
        if proven.count == 1, let chosen = readings[proven[proven.startIndex]] { return chosen }
        throw Mismatch(detail: "can be a fraction or have a thousands separator; choose a decimal mark")
    }
}
