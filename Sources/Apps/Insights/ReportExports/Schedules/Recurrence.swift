import AppCore
import Foundation
import JSONDocuments

/// The local days and time at which a schedule runs.
package struct Recurrence: APIModel {
    enum Frequency: String, Choice {
        case daily, weekly, monthly
    }

    package static let schemaName = "ReportRecurrence"
    package static let rules = [
        "time": FieldRule(.text(0...20), note: "The local time, such as 07:30."),
        "weekdays": FieldRule(.integer(1...7), note: "For weekly: 1 is Monday.", count: 0...7, unique: ""),
        "dayOfMonth": FieldRule(.integer(1...31), note: "For monthly. A shorter month uses its last day."),
    ]

    let frequency: Frequency
    let time: String
    let weekdays: [Int]?
    let dayOfMonth: Int?

    private static let day = 86_400.0

    private var secondOfDay: Double? {
        let parts = time.split(separator: ":").filter { $0.count == 2 && $0.allSatisfy(\.isNumber) }.compactMap {
            Int($0)
        }
        guard time.count == 5, parts.count == 2, parts[0] < 24, parts[1] < 60 else { return nil }
        return Double(parts[0] * 3_600 + parts[1] * 60)
    }

    package func problems() -> [FieldProblem] {
        var problems: [FieldProblem] = []
        if secondOfDay == nil { problems.append(FieldProblem("/time", "must be a time from 00:00 to 23:59")) }
        let days: [(String, Frequency, Bool)] = [
            ("/weekdays", .weekly, weekdays?.isEmpty == false), ("/dayOfMonth", .monthly, dayOfMonth != nil),
        ]
        for (pointer, user, isGiven) in days where isGiven != (frequency == user) {
            problems.append(
                FieldProblem(pointer, "\(isGiven ? "is only for" : "must name a day for") a \(user) schedule"))
        }
        return problems
    }

    /// Returns the first run after `now`. As in RFC 5545, a local time that occurs twice means its first occurrence,
    /// and one that is skipped uses the offset from before the change.
    package func next(after now: Date, in zone: TimeZone) -> Date {
        // Local days and times are represented by the same reading in UTC.
        var day = Date(timeIntervalSince1970: ((now.timeIntervalSince1970 / Self.day).rounded(.down) - 2) * Self.day)
        while true {
            defer { day += Self.day }
            guard includes(day) else { continue }
            let local = day + (secondOfDay ?? 0)
            let offsets = [local - Self.day, local + Self.day].map { zone.secondsFromGMT(for: $0) }
            let offset = offsets.first { zone.secondsFromGMT(for: local - Double($0)) == $0 } ?? offsets[0]
            if local - Double(offset) > now { return local - Double(offset) }
        }
    }

    private func includes(_ day: Date) -> Bool {
        var calendar = Calendar(identifier: .gregorian)
        calendar.timeZone = .gmt
        if let dayOfMonth {
            let length = calendar.range(of: .day, in: .month, for: day)?.count ?? 28
            return calendar.component(.day, from: day) == min(dayOfMonth, length)
        }
        guard let weekdays, !weekdays.isEmpty else { return true }
        return weekdays.contains((calendar.component(.weekday, from: day) + 5) % 7 + 1)
    }
}
