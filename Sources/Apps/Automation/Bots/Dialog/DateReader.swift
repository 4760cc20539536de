import FlowEngine
import Foundation

/// Finds dates in digits, and in English words such as "3 March", "tomorrow" or "Friday". Days are those of UTC.
struct DateReader {
    private static let months = "january february march april may june july august september october november december"
        .split(separator: " ")
    private static let weekdays = "sunday monday tuesday wednesday thursday friday saturday".split(separator: " ")
    private static let offsets = ["yesterday": -1, "today": 0, "tomorrow": 1]

    private let words: [String]
    private let now: Date

    init(tokens: [String], now: Date) {
        words = tokens.map { $0.lowercased() }
        self.now = now
    }

    func dates() -> [SlotReader.Candidate] {
        var found: [SlotReader.Candidate] = []
        for start in words.indices where start >= found.last?.tokens.upperBound ?? 0 {
            guard
                let (length, value) = date(
                    in: Array(words[start...].prefix(4)), after: start > 0 ? words[start - 1] : "")
            else { continue }
            found.append(.init(tokens: start..<start + length, value: value))
        }
        return found
    }

    private func date(in words: [String], after previous: String) -> (length: Int, value: String)? {
        if let date = AnswerType.date.value(of: words[0])?.text { return (1, date) }
        if let offset = Self.offsets[words[0]] { return (1, day(offset)) }
        if words.starts(with: ["day", "after", "tomorrow"]) { return (3, day(2)) }
        if words.count > 2, words[0] == "in", let count = UInt8(words[1]), words[2].hasPrefix("day") {
            return (3, day(Int(count)))
        }
        if let weekday = Self.weekdays.firstIndex(of: words[0][...]) {
            // In "Friday 3 March" the date decides.
            if words.count > 2, namedDate(in: Array(words[1...])) != nil { return nil }
            // The first day of 1970 was a Thursday.
            let ahead = (weekday + 7 - (Int(now.timeIntervalSince1970 / 86_400) + 4) % 7) % 7
            return (1, day(previous == "last" ? ahead - 7 : ahead == 0 ? 7 : ahead))
        }
        if let named = namedDate(in: words) { return named }
        // "The 15th" is the next such day.
        guard previous == "the", words[0].last?.isLetter == true, words.dropFirst().first != "of",
            let number = Self.dayOfMonth(words[0])
        else { return nil }
        return (0...62).lazy.map(day).first { Int($0.suffix(2)) == number }.map { (1, $0) }
    }

    /// Without a year, it is the next such day.
    private func namedDate(in all: [String]) -> (length: Int, value: String)? {
        let skipped = all.count > 2 && all[1] == "of" ? 1 : 0
        let words = all.prefix(1) + all.dropFirst(1 + skipped)
        guard words.count > 1 else { return nil }
        func month(_ word: String) -> Int? {
            Self.months.firstIndex { word.count >= 3 && $0.hasPrefix(word) }.map { $0 + 1 }
        }
        let position = month(words[0]) == nil ? 1 : 0
        guard let month = month(words[position]), let number = Self.dayOfMonth(words[1 - position]) else { return nil }
        func date(_ year: Int) -> String? { AnswerType.date.value(of: "\(year)-\(month)-\(number)")?.text }
        if words.count > 2, words[2].count == 4, let year = Int(words[2]) {
            return date(year).map { (3 + skipped, $0) }
        }
        let year = Int(day(0).prefix(4)) ?? 0
        return (year...year + 4).lazy.compactMap(date).first { $0 >= day(0) }.map { (2 + skipped, $0) }
    }

    private static func dayOfMonth(_ word: String) -> Int? {
        ["", "st", "nd", "rd", "th"].contains(word.drop(while: \.isNumber)) ? Int(word.prefix(while: \.isNumber)) : nil
    }

    private func day(_ offset: Int) -> String {
        (now + Double(offset) * 86_400).formatted(.iso8601.year().month().day())
    }
}
