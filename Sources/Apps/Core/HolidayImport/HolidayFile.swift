import AppCore
import CICal
import Foundation
import TextFiles

/// The coming holidays in an iCalendar file.
struct HolidayFile: APIModel {
    struct Holiday: APIModel, Hashable {
        static let schemaName = "ImportedHoliday"
        static let rules = [
            "start": FieldRule(note: "Local time, as in a service line's special days."),
            "end": FieldRule(note: "Exclusive."), "recurrence": FieldRule(note: "Present if it is every year."),
            "isObservance": FieldRule(note: "The file describes it as a day that is no public holiday."),
        ]
        let name: String
        let start: String
        let end: String
        let recurrence: String?
        let isObservance: Bool
    }

    struct Skipped: APIModel, Equatable {
        static let schemaName = "SkippedCalendarEvent"
        let name: String
        let reason: String
    }

    struct Unreadable: Error {
        let reason: String

        init(_ reason: String) { self.reason = reason }
    }

    static let schemaName = "HolidayPreview"
    static let rules = ["pastEvents": FieldRule(note: "The events that are over, and are left out.")]
    static let byteLimit = 2 << 20
    /// Of holidays and skipped events together.
    private static let entryLimit = 1_000
    /// libical frees nested components recursively.
    private static let depthLimit = 8
    private static let timeLimit = Duration.seconds(20)

    private(set) var holidays: [Holiday] = []
    private(set) var skipped: [Skipped] = []
    private(set) var pastEvents = 0

    /// - Parameter zone: the clock of the returned times.
    /// - Throws: unless the file is a whole calendar within the limits.
    init(_ bytes: [UInt8], in zone: TimeZone, now: Date) throws(Unreadable) {
        guard let root = icalparser_parse_string(try Self.text(of: bytes)) else {
            throw Unreadable("It has no readable calendar.")
        }
        defer { icalcomponent_free(root) }
        let isSingle = icalcomponent_isa(root) == ICAL_VCALENDAR_COMPONENT
        let deadline = ContinuousClock.now + Self.timeLimit
        let today = WallTime(now, in: zone).startOfDay
        for calendar in isSingle ? [root] : Component(root).children(ICAL_VCALENDAR_COMPONENT).map(\.pointer) {
            let events = Component(calendar).children(ICAL_VEVENT_COMPONENT).map {
                CalendarEvent($0, in: Component(calendar), zone: zone)
            }
            for series in Dictionary(grouping: events.indices, by: { events[$0].uid ?? "\($0)" }).values {
                guard ContinuousClock.now < deadline, holidays.count + skipped.count <= Self.entryLimit else {
                    throw Unreadable(
                        "It has more than \(Self.entryLimit) coming dates, or its repetitions take too long to "
                            + "compute. Export a calendar with only the holidays.")
                }
                add(series.map { events[$0] }, from: today)
            }
        }
        holidays = Set(holidays).sorted { ($0.start, $0.end, $0.name) < ($1.start, $1.end, $1.name) }
        skipped.sort { ($0.name, $0.reason) < ($1.name, $1.reason) }
    }

    /// Adds the events that share a UID: the revisions of one event, and its changed occurrences.
    private mutating func add(_ series: [CalendarEvent], from today: WallTime) {
        let revisions = Dictionary(grouping: series, by: \.replacedText).values.flatMap { same in
            let newest = same.map(\.sequence).max()
            return same.filter { $0.sequence == newest }
        }
        let changes = revisions.filter { $0.replacedText != nil }
        let isCancelled = revisions.contains { $0.replacedText == nil && $0.isCancelled }
        pastEvents += revisions.count { $0.isLongPast(on: today) }
        for event in revisions where !event.isLongPast(on: today) {
            do {
                guard !isCancelled, !event.isCancelled else { throw CalendarEvent.Unusable("It is cancelled.") }
                let found = try event.holidays(from: today, changedBy: changes)
                holidays += found
                if found.isEmpty { pastEvents += 1 }
            } catch {
                skipped.append(Skipped(name: event.name, reason: "\(error)"))
            }
        }
    }

    /// Returns the unfolded lines, after checking that the file is a whole calendar.
    private static func text(of bytes: [UInt8]) throws(Unreadable) -> String {
        // A fold can split a character, so lines are joined before the bytes are decoded.
        let decoded: String
        do {
            decoded = try TextDecoder.decode(bytes: bytes.prefix(4).contains(0) ? bytes : unfolded(bytes))
        } catch {
            throw Unreadable("Its text cannot be read: \(error).")
        }
        let lines = unfolded(Array(decoded.utf8)).split { $0 == 10 || $0 == 13 }.map {
            String(decoding: $0, as: UTF8.self).trimmingCharacters(in: .whitespaces)
        }.filter { !$0.isEmpty }
        guard lines.first?.uppercased() == "BEGIN:VCALENDAR" else {
            throw Unreadable("It is no iCalendar (.ics) file: it does not start with BEGIN:VCALENDAR.")
        }
        var depth = 0
        for line in lines {
            let name = line.prefix { $0 != ":" && $0 != ";" }.trimmingCharacters(in: .whitespaces).uppercased()
            depth += name == "BEGIN" ? 1 : name == "END" ? -1 : 0
            guard (0...depthLimit).contains(depth) else { throw Unreadable("Its BEGIN and END lines do not match.") }
        }
        guard depth == 0 else { throw Unreadable("It ends in the middle of the calendar. Export it again.") }
        return lines.joined(separator: "\r\n") + "\r\n"
    }

    private static func unfolded(_ bytes: [UInt8]) -> [UInt8] {
        var result: [UInt8] = []
        for byte in bytes {
            guard byte == 32 || byte == 9, result.last == 10 || result.last == 13 else {
                result.append(byte)
                continue
            }
            while result.last == 10 || result.last == 13 { result.removeLast() }
        }
        return result
    }
}
