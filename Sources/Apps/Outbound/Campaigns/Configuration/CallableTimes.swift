import AppCore
import Foundation
import PhoneZones
import JSONDocuments

/// The local times at which people may be contacted.
package struct CallableTimes: ConfigurationKind {
    struct Window: APIModel {
        enum Day: String, Choice {
            case sunday, monday, tuesday, wednesday, thursday, friday, saturday
        }

        static let schemaName = "CallableWindow"
        static let rules = [
            "days": FieldRule(count: 1...7, unique: ""), "from": FieldRule(.text(5...5), note: "As 09:00."),
            "to": FieldRule(.text(5...5), note: "As 17:00, or 24:00 for midnight."),
        ]

        let days: [Day]
        let from: String
        let to: String

        var minutes: (from: Int, to: Int) {
            func read(_ text: String) -> Int { 60 * (Int(text.prefix(2)) ?? 0) + (Int(text.suffix(2)) ?? 0) }
            return (read(from), read(to))
        }
    }

    struct Mapping: APIModel {
        static let schemaName = "TimeZoneMapping"
        static let rules = [
            "prefix": FieldRule(.text(2...16), note: "The start of phone numbers, as +1208."),
            "timeZones": FieldRule(.text(1...64), note: "The time must be callable in all of them.", count: 1...12),
        ]

        let prefix: String
        let timeZones: [String]
    }

    package static let info = KindInfo.outbound(
        "callable-times", "Callable times", "set of callable times",
        "The hours in which people may be contacted, in their own time zones.")
    package static let refusesDeletionInUse = true
    package static let rules = [
        "name": FieldRule(.text(1...200)), "windows": FieldRule(count: 1...50),
        "closedDates": FieldRule(
            .text(10...10), note: "Holidays, as 2027-12-25.", standard: [], count: 0...1_000, unique: ""),
        "zonesByNumber": FieldRule(
            title: "Time zones by number", note: "Overrides the built-in zones of numbers. The longest prefix applies.",
            standard: [],
            count: 0...2_000, unique: "prefix"),
        "division": FieldRule(.identifier),
    ]
    /// The days that are searched for the next window.
    private static let horizon = 8
    /// Applies to the calls, SMS and WhatsApp messages of a campaign that names no others.
    package static let daytime = Self(
        name: "Daytime", windows: [Window(days: Window.Day.allCases, from: "09:00", to: "20:00")], closedDates: [],
        zonesByNumber: [], division: nil)

    let name: String
    let windows: [Window]
    let closedDates: [String]
    let zonesByNumber: [Mapping]
    package let division: String?

    package func problems() -> [FieldProblem] {
        var problems: [FieldProblem] = []
        for (index, window) in windows.enumerated() {
            for (field, time) in [("from", window.from), ("to", window.to)]
            where !time.fits(pattern: "([01][0-9]|2[0-3]):[0-5][0-9]|24:00") {
                problems.append(FieldProblem("/windows/\(index)/\(field)", "must be a time such as 09:00"))
            }
            if window.from >= window.to {
                problems.append(FieldProblem("/windows/\(index)/to", "must be later than from"))
            }
        }
        for (index, date) in closedDates.enumerated() where Date(day: date) == nil {
            problems.append(FieldProblem("/closedDates/\(index)", "must be a date such as 2027-12-25"))
        }
        for (index, mapping) in zonesByNumber.enumerated() {
            if !mapping.prefix.fits(pattern: "\\+[0-9]+") {
                problems.append(FieldProblem("/zonesByNumber/\(index)/prefix", "must be + and digits"))
            }
            for (position, zone) in mapping.timeZones.enumerated() {
                problems += TimeZone.problems(ofName: zone, at: "/zonesByNumber/\(index)/timeZones/\(position)")
            }
        }
        return problems
    }

    func zones(of address: String) -> [String]? {
        zonesByNumber.filter { address.hasPrefix($0.prefix) }.max { $0.prefix.count < $1.prefix.count }?.timeZones
    }

    func allows(_ time: Date, in calendar: Calendar) -> Bool {
        let local = calendar.dateComponents([.year, .month, .day, .weekday, .hour, .minute], from: time)
        guard let year = local.year, let month = local.month, let day = local.day, let weekday = local.weekday,
            let hour = local.hour, let minute = local.minute,
            closedDates.isEmpty || !closedDates.contains(String(format: "%04d-%02d-%02d", year, month, day))
        else { return false }
        return windows.contains {
            $0.days.contains(Window.Day.allCases[weekday - 1])
                && ($0.minutes.from..<$0.minutes.to).contains(60 * hour + minute)
        }
    }

    /// Returns whether the next week has a time that is callable in all zones, holidays aside.
    func overlap(in zones: [TimeZone], from now: Date) -> Bool {
        Self(name: name, windows: windows, closedDates: [], zonesByNumber: [], division: division)
            .opening(from: now, in: zones) != nil
    }

    /// Whether a phone number's time zones are known, and share a part of ``daytime``.
    package static func hasDaytime(_ number: String, now: Date) -> Bool {
        let zones = PhoneZones.names(of: number).compactMap(TimeZone.init(identifier:))
        return !zones.isEmpty && daytime.overlap(in: zones, from: now)
    }

    /// Returns `now` if it is callable in all zones, and otherwise the time at which to look again.
    package func next(from now: Date, in zones: [TimeZone]) -> Date {
        opening(from: now, in: zones) ?? now + Double(Self.horizon - 2) * 86_400
    }

    private func opening(from now: Date, in zones: [TimeZone]) -> Date? {
        let calendars = zones.map(Calendar.init(zone:))
        func isCallable(_ time: Date) -> Bool { calendars.allSatisfy { allows(time, in: $0) } }
        if isCallable(now) { return now }
        let starts = Set(windows.map(\.minutes.from))
        var openings: [Date] = []
        for calendar in calendars {
            for day in 0..<Self.horizon {
                var local = calendar.dateComponents([.year, .month, .day], from: now)
                local.day = local.day.map { $0 + day }
                for start in starts {
                    local.hour = start / 60
                    local.minute = start % 60
                    if let time = calendar.date(from: local), time > now { openings.append(time) }
                }
            }
        }
        return openings.sorted().first(where: isCallable)
    }
}

extension Calendar {
    init(zone: TimeZone) {
        self.init(identifier: .gregorian)
        timeZone = zone
    }
}

extension Date {
    /// The start of a day such as 2027-12-25, in UTC.
    init?(day: String) {
        guard let time = try? Date(day + "T00:00:00Z", strategy: .iso8601), time.ISO8601Format().hasPrefix(day) else {
            return nil
        }
        self = time
    }
}
