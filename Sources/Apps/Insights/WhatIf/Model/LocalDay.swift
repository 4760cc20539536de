import AppCore
import Foundation

/// A calendar day in a time zone. It has 23 or 25 hours when the clocks change.
struct LocalDay {
    let start: Date
    let end: Date
    private var calendar = Calendar(identifier: .gregorian)

    init(_ date: String, in zone: String) throws {
        guard let timeZone = TimeZone(identifier: zone) else {
            throw Problem.invalid("/timeZone", "must be a time zone such as Europe/Berlin")
        }
        calendar.timeZone = timeZone
        let numbers = date.split(separator: "-").compactMap { Int($0) }
        let parts = DateComponents(year: numbers.first, month: numbers.dropFirst().first, day: numbers.last, hour: 12)
        guard numbers.count == 3, (1970...9998).contains(numbers[0]), parts.isValidDate(in: calendar),
            let noon = calendar.date(from: parts), let day = calendar.dateInterval(of: .day, for: noon)
        else { throw Problem.invalid("/date", "must be a date such as 2026-01-31") }
        start = day.start
        end = day.end
    }

    /// Parses `HH:MM`, up to 24:00.
    static func minutes(_ time: String) -> Int? {
        let parts = time.split(separator: ":", omittingEmptySubsequences: false)
        guard parts.count == 2, parts[1].count == 2, let hour = UInt8(parts[0]), let minute = UInt8(parts[1]) else {
            return nil
        }
        let minutes = Int(hour) * 60 + Int(minute)
        return minute < 60 && minutes <= 1_440 ? minutes : nil
    }

    /// Returns the hours of a change in seconds from midnight.
    func window(of change: WhatIfChange) -> Range<Double> {
        let from = seconds(change.from ?? "00:00")
        return from..<max(from, seconds(change.until ?? "24:00"))
    }

    private func seconds(_ time: String) -> Double {
        let minutes = Self.minutes(time) ?? 0
        var parts = calendar.dateComponents([.year, .month, .day], from: start)
        parts.hour = minutes / 60
        parts.minute = minutes % 60
        return (calendar.date(from: parts) ?? end).timeIntervalSince(start)
    }
}
