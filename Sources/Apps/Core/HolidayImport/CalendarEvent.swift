import CICal
import Foundation

/// One VEVENT of a calendar file.
struct CalendarEvent {
    /// Why an event is left out.
    struct Unusable: Error, CustomStringConvertible {
        let description: String

        init(_ description: String) { self.description = description }
    }

    /// How far ahead a repetition is expanded, unless it is simply every year.
    private static let horizonDays = 5 * 365 + 1
    private static let dateLimit = 60
    /// The most occurrences that are passed on the way to today.
    private static let stepLimit = 20_000
    /// The cluster's limits for a special day.
    private static let nameLimit = 200
    private static let longestDays = (yearly: 31, once: 366)
    private static let timeProperties = ["DTSTART", "DTEND", "DURATION", "RRULE", "RDATE", "EXDATE", "RECURRENCE-ID"]

    private let event: Component
    private let calendar: Component
    private let zone: TimeZone

    init(_ event: Component, in calendar: Component, zone: TimeZone) {
        self.event = event
        self.calendar = calendar
        self.zone = zone
    }

    var uid: String? { event.texts(ICAL_UID_PROPERTY).first }
    var sequence: Int32 { icalcomponent_get_sequence(event.pointer) }
    /// The RECURRENCE-ID of an event that replaces one occurrence of a series.
    var replacedText: String? { event.texts(ICAL_RECURRENCEID_PROPERTY).first }

    var name: String {
        let summary = event.properties(ICAL_SUMMARY_PROPERTY).first.flatMap { icalproperty_get_summary($0) }
        let words = summary.map { String(cString: $0) }?.split(whereSeparator: \.isWhitespace) ?? []
        return words.isEmpty ? "Holiday" : String(words.joined(separator: " ").unicodeScalars.prefix(Self.nameLimit))
    }

    var isCancelled: Bool {
        icalcomponent_get_status(event.pointer) == ICAL_STATUS_CANCELLED
            || icalcomponent_get_method(calendar.pointer) == ICAL_METHOD_CANCEL
    }

    /// Whether it happens once and began longer ago than any holiday lasts. Its other faults then do not matter.
    func isLongPast(on today: WallTime) -> Bool {
        let start = event.properties(ICAL_DTSTART_PROPERTY).first.flatMap { WallTime(icalproperty_get_dtstart($0)) }
        let mayRepeat = [ICAL_RRULE_PROPERTY, ICAL_RDATE_PROPERTY, ICAL_XLICERROR_PROPERTY].contains {
            !event.properties($0).isEmpty
        }
        return !mayRepeat && start.map { $0 + Self.longestDays.once * WallTime.day < today } == true
    }

    /// Returns the occurrences that end after the start of today.
    /// - Parameter changes: the events that replace or cancel single occurrences.
    func holidays(from today: WallTime, changedBy changes: [CalendarEvent]) throws -> [HolidayFile.Holiday] {
        try requireReadable()
        guard let start = try times(ICAL_DTSTART_PROPERTY).first else { throw Unusable("It has no start.") }
        let length = try length(from: start)
        var excluded = try times(ICAL_EXDATE_PROPERTY)
        if replacedText == nil { excluded += try changes.flatMap { try $0.times(ICAL_RECURRENCEID_PROPERTY) } }
        // Some programs name an occurrence of an all-day series by a time.
        let days = Set(excluded.filter { $0.isDate || start.isDate }.map(day))
        let moments = Set(excluded.filter { !$0.isDate && !start.isDate }.map(local))
        let added = try times(ICAL_RDATE_PROPERTY)
        let repeated = try repetitions(of: start, until: today + Self.horizonDays * WallTime.day)
        let starts = Set(
            ([start] + added + repeated).filter { !days.contains($0.wall.startOfDay) }.map(local)
        ).filter { !moments.contains($0) && $0 + length > today }.sorted()
        guard starts.count <= Self.dateLimit else {
            throw Unusable("It repeats too often to be a holiday. Change the weekly hours instead.")
        }
        let isPlain = added.isEmpty && length <= Self.longestDays.yearly * WallTime.day
        let rule = isPlain && local(start) == start.wall ? yearlyRule(from: start) : nil
        let description = event.properties(ICAL_DESCRIPTION_PROPERTY).first.flatMap { icalproperty_get_description($0) }
        let isObservance = description.map { Observance.isDescribed(by: String(cString: $0)) } ?? false
        // A yearly holiday has no exceptions, so it begins after the last one.
        let lastException = days.union(moments).max()
        let yearlyStart = rule == nil ? nil : starts.first { each in lastException.map { $0 < each } ?? true }
        return starts.filter { $0 <= yearlyStart ?? $0 }.map {
            HolidayFile.Holiday(
                name: name, start: $0.description, end: ($0 + length + 59).description,
                recurrence: $0 == yearlyStart ? rule : nil, isObservance: isObservance)
        }
    }

    /// libical drops a property that it cannot parse, and adds a note in its place.
    private func requireReadable() throws {
        for note in event.texts(ICAL_XLICERROR_PROPERTY) {
            if let name = Self.timeProperties.first(where: note.contains) {
                throw Unusable("Its \(name) line cannot be read.")
            }
        }
        let changesLater = event.properties(ICAL_RECURRENCEID_PROPERTY).contains {
            icalproperty_get_first_parameter($0, ICAL_RANGE_PARAMETER) != nil
        }
        if changesLater || !event.properties(ICAL_EXRULE_PROPERTY).isEmpty {
            throw Unusable("It changes a range of repetitions, which is not supported. Check that series.")
        }
    }

    private func times(_ kind: icalproperty_kind) throws -> [EventTime] {
        try event.properties(kind).map { property in
            var value = icalvalue_get_datetimedate(icalproperty_get_value(property))
            if kind == ICAL_RDATE_PROPERTY {
                value = icalproperty_get_rdate(property).time
                if icaltime_is_null_time(value) != 0 { throw Unusable("It lists periods, which are not supported.") }
            }
            return try EventTime(value, of: property, in: calendar)
        }
    }

    /// Outlook writes some all-day events with times, from midnight to midnight in its user's zone.
    private func local(_ time: EventTime) -> WallTime {
        let isAllDay = event.extensionText("X-MICROSOFT-CDO-ALLDAYEVENT")?.uppercased() == "TRUE"
        return isAllDay ? day(time) : time.converted(to: zone)
    }

    /// Returns the day whose midnight a time stands for, on its own clock or converted to UTC.
    private func day(_ time: EventTime) -> WallTime {
        time.wall == time.wall.startOfDay ? time.wall : (time.converted(to: zone) + WallTime.day / 2).startOfDay
    }

    /// In seconds. DTEND is exclusive, and a date without an end lasts one day.
    private func length(from start: EventTime) throws -> Int {
        var seconds = 0
        if let end = try times(ICAL_DTEND_PROPERTY).first {
            seconds = local(end).seconds - local(start).seconds
        } else if let property = event.properties(ICAL_DURATION_PROPERTY).first {
            let span = icalproperty_get_duration(property)
            let hours = 24 * (7 * Int(span.weeks) + Int(span.days)) + Int(span.hours)
            seconds = (span.is_neg == 0 ? 1 : -1) * (60 * (60 * hours + Int(span.minutes)) + Int(span.seconds))
        }
        if seconds == 0, start.isDate { return WallTime.day }
        guard seconds > 0 else { throw Unusable("It does not end after its start.") }
        guard seconds < Self.longestDays.once * WallTime.day else { throw Unusable("It lasts more than a year.") }
        return seconds
    }

    private func repetitions(of start: EventTime, until horizon: WallTime) throws -> [EventTime] {
        let properties = event.properties(ICAL_RRULE_PROPERTY)
        guard let property = properties.first else { return [] }
        var rule = icalproperty_get_rrule(property)
        let frequencies = [
            ICAL_DAILY_RECURRENCE, ICAL_WEEKLY_RECURRENCE, ICAL_MONTHLY_RECURRENCE, ICAL_YEARLY_RECURRENCE,
        ]
        let tooOften = Unusable("It repeats too often to be a holiday. Change the weekly hours instead.")
        guard properties.count == 1, frequencies.contains(rule.freq) else { throw tooOften }
        // UNTIL is in UTC where the start has a zone, so it is compared here.
        let until = icaltime_is_null_time(rule.until) == 0 ? try EventTime(rule.until, in: calendar) : nil
        rule.until = icaltime_null_time()
        guard let iterator = icalrecur_iterator_new(rule, start.written) else {
            throw Unusable("Its rule of repetition gives no date.")
        }
        defer { icalrecur_iterator_free(iterator) }
        var found: [EventTime] = []
        while found.count < Self.stepLimit {
            let next = icalrecur_iterator_next(iterator)
            let time = start.moved(to: next)
            guard icaltime_is_null_time(next) == 0, time.wall < horizon else { return found }
            if let until, until.isDate ? time.wall.startOfDay > until.wall : local(time) > local(until) { return found }
            found.append(time)
        }
        throw tooOften
    }

    /// Returns the rule for the same date, or the same weekday of a month, in every year; nil for any other rule.
    private func yearlyRule(from start: EventTime) -> String? {
        var parts: [String: String] = [:]
        for part in event.texts(ICAL_RRULE_PROPERTY).first?.split(separator: ";") ?? [] {
            let pair = part.split(separator: "=").map(String.init)
            if pair.count == 2, pair[0] != "WKST", pair != ["INTERVAL", "1"] { parts[pair[0]] = pair[1] }
        }
        let month = parts.removeValue(forKey: "BYMONTH")
        guard parts.removeValue(forKey: "FREQ") == "YEARLY", month == nil || month == "\(start.written.month)" else {
            return nil
        }
        if parts.isEmpty || (month != nil && parts == ["BYMONTHDAY": "\(start.written.day)"]) { return "FREQ=YEARLY" }
        let weekday = (parts.removeValue(forKey: "BYSETPOS") ?? "") + (parts.removeValue(forKey: "BYDAY") ?? "")
        guard let month, parts.isEmpty, weekday.wholeMatch(of: /([1-4]|-1)[A-Z]{2}/) != nil else { return nil }
        return "FREQ=YEARLY;BYMONTH=\(month);BYDAY=\(weekday)"
    }
}
