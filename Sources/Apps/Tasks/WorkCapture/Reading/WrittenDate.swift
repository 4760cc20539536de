import AppCore
import Foundation

/// A day, with an optional time and offset, in ISO 8601 or as spreadsheets show it.
struct WrittenDate: Equatable {
    enum Order: String, Choice {
        case dayFirst, monthFirst
    }

    private static let months =
        "january february march april may june july august september october november december".split(separator: " ")

    private var year = 0
    private var month = 0
    private var day = 0
    /// Since midnight.
    private var seconds: Int?
    private var offset: Int?

    /// Returns nil if the text is no date in this order. A leading year or an English month name overrides the order.
    init?(_ text: String, order: Order) {
        var rest = text.lowercased()[...]
        var parts: [Substring] = []
        for _ in 0..<3 {
            let isName = rest.first?.isLetter == true
            let part = rest.prefix { isName ? $0.isLetter : $0.isWholeNumber }
            parts.append(part)
            rest = rest.dropFirst(part.count).drop { $0.isWhitespace || "./-,".contains($0) }
        }
        if parts[0].count == 4, Int(parts[0]) != nil {
            parts.reverse()
        } else if Int(parts[0]) == nil || (order == .monthFirst && Int(parts[1]) != nil) {
            parts.swapAt(0, 1)
        }
        let named = Self.months.firstIndex { parts[1].count >= 3 && $0.hasPrefix(parts[1]) }
        guard let day = Int(parts[0]), let month = named.map({ $0 + 1 }) ?? Int(parts[1]), var year = Int(parts[2]),
            (1...12).contains(month), parts[2].count == 2 || (1_600...9_999).contains(year)
        else { return nil }
        if year < 100 { year += year < 69 ? 2_000 : 1_900 }
        let isLeap = year.isMultiple(of: year.isMultiple(of: 100) ? 400 : 4)
        let lengths: [Int] = [31, isLeap ? 29 : 28, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31]
        self.year = year
        self.month = month
        self.day = day
        guard (1...lengths[month - 1]).contains(day), rest.isEmpty || readTime(rest.trimmingPrefix("t")) else {
            return nil
        }
    }

    var isoDay: String { String(format: "%04d-%02d-%02d", year, month, day) }

    /// - Parameter endsDay: whether a day without a time means its last second, or its first.
    func time(in zone: TimeZone, endsDay: Bool) -> Date? {
        var calendar = Calendar(identifier: .gregorian)
        calendar.timeZone = offset.flatMap { TimeZone(secondsFromGMT: $0) } ?? zone
        let time = seconds ?? (endsDay ? 86_399 : 0)
        var parts = DateComponents(year: year, month: month, day: day)
        parts.hour = time / 3_600
        parts.minute = time / 60 % 60
        parts.second = time % 60
        return calendar.date(from: parts)
    }

    private mutating func readTime(_ text: Substring) -> Bool {
        let clock = text.prefix { $0.isWholeNumber || $0 == ":" }
        let parts: [Int] = clock.split(separator: ":", omittingEmptySubsequences: false).map { Int($0) ?? 99 }
        guard (2...3).contains(parts.count), parts[0] < 24, parts.allSatisfy({ $0 < 60 }) else { return false }
        var hour = parts[0]
        var rest = text.dropFirst(clock.count)
        if parts.count == 3, rest.first == "." { rest = rest.dropFirst().drop(while: \.isWholeNumber) }
        rest = rest.drop(while: \.isWhitespace)
        if rest.hasPrefix("am") || rest.hasPrefix("pm") {
            guard (1...12).contains(hour) else { return false }
            hour %= 12
            if rest.first == "p" { hour += 12 }
            rest = rest.dropFirst(2).drop(while: \.isWhitespace)
        }
        let minutes: Int = hour * 60 + parts[1]
        seconds = minutes * 60 + (parts.dropFirst(2).first ?? 0)
        if rest.isEmpty { return true }
        var zone = ["z", "utc", "gmt"].contains(rest) ? "+00" : String(rest).filter { $0 != ":" }
        if zone.count == 3 { zone += "00" }
        guard zone.count == 5, zone.first?.isWholeNumber == false, let number = Int(zone) else { return false }
        let (zoneHours, zoneMinutes) = number.quotientAndRemainder(dividingBy: 100)
        offset = zoneHours * 3_600 + zoneMinutes * 60
        return abs(zoneHours) <= 14 && abs(zoneMinutes) < 60
    }
}
