internal import Primitives

extension Recurrence {
    /// Why a text is not a supported recurrence rule.
    public struct Mistake: Error, Equatable {
        public let text: String
    }

    private static let weekdayNames = ["MO", "TU", "WE", "TH", "FR", "SA", "SU"]

    /// Reads `FREQ=WEEKLY;BYDAY=MO,TU`, with or without `RRULE:` in front (RFC 5545, section 3.3.10).
    public init(text: String) throws(Mistake) {
        var parts: [String: String] = [:]
        for part in text.uppercased().replacing(/^RRULE:/, with: "").split(
            separator: ";", omittingEmptySubsequences: false)
        {
            let pair = part.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
            guard pair.count == 2, !pair[1].isEmpty else { throw Mistake(text: "'\(part)' is no part of a rule") }
            guard parts.updateValue(String(pair[1]), forKey: String(pair[0])) == nil else {
                throw Mistake(text: "\(pair[0]) stands twice")
            }
        }
        guard let frequency = parts.removeValue(forKey: "FREQ").flatMap(Frequency.init) else {
            throw Mistake(text: "FREQ must be \(Frequency.allCases.map(\.rawValue).joined(separator: ", "))")
        }
        self.init(frequency, text: text)
        for (name, value) in parts.sorted(by: { $0.key < $1.key }) { try take(name, value) }
        hasSurplusNumbers = ["INTERVAL", "COUNT"].contains { parts[$0]?.contains(",") == true }
        if parts["COUNT"] != nil, parts["UNTIL"] != nil { throw Mistake(text: "COUNT and UNTIL exclude each other") }
        if frequency == .daily || frequency == .weekly, weekdays.contains(where: { $0.place != nil }) {
            throw Mistake(text: "BYDAY counts weekdays only in months and years")
        }
        if frequency == .weekly, !monthDays.isEmpty { throw Mistake(text: "BYMONTHDAY does not go with WEEKLY") }
        if frequency != .yearly, !yearDays.isEmpty { throw Mistake(text: "BYYEARDAY goes with YEARLY only") }
        if frequency != .yearly, !weeks.isEmpty { throw Mistake(text: "BYWEEKNO goes with YEARLY only") }
        if !weeks.isEmpty, weekdays.contains(where: { $0.place != nil }) {
            throw Mistake(text: "BYDAY counts no weekdays beside BYWEEKNO")
        }
        if !places.isEmpty, weeks.isEmpty, monthDays.isEmpty, yearDays.isEmpty, weekdays.isEmpty, months.isEmpty {
            throw Mistake(text: "BYSETPOS needs another BY part")
        }
    }

    private mutating func take(_ name: String, _ value: String) throws(Mistake) {
        switch name {
        case "INTERVAL": interval = try Self.numbers(name, value, 1...1_000, isSigned: false).first ?? 1
        case "COUNT": end = .count(try Self.numbers(name, value, 1...1_000, isSigned: false).first ?? 1)
        case "UNTIL" where value.contains("T") && value.hasSuffix("Z"):
            end = .untilInstant(ZoneOffsets.utc.instant(of: try Self.until(String(value.dropLast()))))
        case "UNTIL": end = .until(try Self.until(value))
        case "BYMONTH": months = Set(try Self.numbers(name, value, 1...12, isSigned: false))
        case "BYMONTHDAY": monthDays = Set(try Self.numbers(name, value, 1...31))
        case "BYYEARDAY": yearDays = Set(try Self.numbers(name, value, 1...366))
        case "BYWEEKNO": weeks = Set(try Self.numbers(name, value, 1...53))
        case "BYSETPOS": places = Set(try Self.numbers(name, value, 1...366))
        case "BYDAY":
            for item in value.split(separator: ",", omittingEmptySubsequences: false) {
                weekdays.insert(try Self.weekday(item))
            }
        case "WKST":
            guard let day = Self.weekdayNames.firstIndex(of: value) else {
                throw Mistake(text: "'\(value)' is no weekday")
            }
            weekStart = Int64(day)
        default: throw Mistake(text: "\(name) is not supported")
        }
    }

    private static func numbers(
        _ name: String, _ value: String, _ range: ClosedRange<Int64>, isSigned: Bool = true
    ) throws(Mistake) -> [Int64] {
        var numbers: [Int64] = []
        for item in value.split(separator: ",", omittingEmptySubsequences: false) {
            guard let number = Int64(item), range.contains(isSigned ? abs(max(number, -range.upperBound - 1)) : number)
            else {
                throw Mistake(
                    text: "\(name) has '\(item)', which is not within \(range.lowerBound) to \(range.upperBound)")
            }
            numbers.append(number)
        }
        return numbers
    }

    private static func weekday(_ item: Substring) throws(Mistake) -> Weekday {
        let place = item.dropLast(2)
        guard let day = weekdayNames.firstIndex(of: String(item.suffix(2))), place.isEmpty || Int64(place) != nil,
            Int64(place) != 0, Int64(place).map({ abs(max($0, -54)) <= 53 }) ?? true
        else { throw Mistake(text: "'\(item)' is no weekday such as MO, 1MO or -1FR") }
        return Weekday(Int64(day), place: Int64(place))
    }

    /// Parses a date, or a date and time in the schedule's zone.
    private static func until(_ value: String) throws(Mistake) -> CivilTime {
        guard let parts = value.wholeMatch(of: /(\d{4})(\d\d)(\d\d)(?:T(\d\d)(\d\d)(\d\d))?/)?.output,
            let year = Int64(parts.1), let month = Int64(parts.2), let day = Int64(parts.3)
        else {
            throw Mistake(
                text:
                    "UNTIL must be as 20261231 or 20261231T235959 in the schedule's zone, or as 20261231T225959Z in UTC"
            )
        }
        let clock = [parts.4, parts.5, parts.6].map { $0.flatMap { Int64($0) } ?? 0 }
        let second = parts.4 == nil ? CivilTime.dayLength - 1 : clock[0] * 3_600 + clock[1] * 60 + clock[2]
        guard let time = CivilTime(year: year, month: month, day: day, second: second), second < CivilTime.dayLength
        else {
            throw Mistake(text: "UNTIL names no day and time")
        }
        return time
    }
}
