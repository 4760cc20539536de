import Foundation

/// A timestamp in the years 1 to 9999 of the proleptic Gregorian calendar.
struct Instant {
    private static let billion: Int128 = 1_000_000_000
    private static let validSeconds = -62_135_596_800...253_402_300_799

    /// Seconds since 1970, rounded down.
    let seconds: Int
    /// Nanoseconds after `seconds`.
    let fraction: Int

    var nanoseconds: Int128 { Int128(seconds) * Self.billion + Int128(fraction) }

    init(nanoseconds: Int128) throws(OperationError) {
        let rest = (nanoseconds % Self.billion + Self.billion) % Self.billion
        fraction = Int(rest)
        seconds = Int(clamping: (nanoseconds - rest) / Self.billion)
        guard Self.validSeconds.contains(seconds) else { throw OperationError("the year must be from 1 to 9999") }
    }

    /// Parses RFC 3339, without leap seconds.
    init(_ text: String) throws(OperationError) {
        let invalid = OperationError("expected a timestamp such as 2025-03-01T09:30:00Z")
        var reader = ScalarReader(text)
        var fields: [Int32] = []
        for separator in ["", "-", "-", "T", ":", ":"] {
            guard fields.isEmpty || reader.take(separator), let field = reader.number(digits: fields.isEmpty ? 4 : 2)
            else { throw invalid }
            fields.append(Int32(field))
        }
        let digits = reader.take(".") ? reader.read(while: \.isDigit) : "0"
        let zone = reader.read { _ in true }
        var time = tm()
        time.tm_year = fields[0] - 1900
        time.tm_mon = fields[1] - 1
        time.tm_mday = fields[2]
        time.tm_hour = fields[3]
        time.tm_min = fields[4]
        time.tm_sec = fields[5]
        // timegm normalizes its argument, which reveals a date such as 30 February.
        let local = timegm(&time)
        guard Self.fields(of: time) == fields, !digits.isEmpty, let fraction = Int128((digits + "00000000").prefix(9)),
            let offset = zone == "Z" ? 0 : Self.fixedOffset(zone)
        else { throw invalid }
        try self.init(nanoseconds: Int128(local - offset) * Self.billion + fraction)
    }

    var text: String {
        let whole = String(format: "%04d-%02d-%02dT%02d:%02d:%02d", arguments: Self.fields(of: calendarTime(offset: 0)))
        return whole + DurationText.decimals(fraction) + "Z"
    }

    /// Returns the seconds east of UTC at this time, in a zone such as "Europe/Berlin" or "+02:00".
    func offset(in zone: String) throws(OperationError) -> Int {
        if let fixed = Self.fixedOffset(zone) ?? Self.fixedOffset("+" + zone) { return fixed }
        guard zone.utf8.count <= 64, let named = TimeZone(identifier: zone) else {
            throw OperationError("expected a time zone such as Europe/Berlin or +02:00")
        }
        return named.secondsFromGMT(for: Date(timeIntervalSince1970: Double(seconds)))
    }

    func calendarTime(offset: Int) -> tm {
        var local = seconds + offset
        var time = tm()
        gmtime_r(&local, &time)
        return time
    }

    private static func fields(of time: tm) -> [Int32] {
        [time.tm_year + 1900, time.tm_mon + 1, time.tm_mday, time.tm_hour, time.tm_min, time.tm_sec]
    }

    private static func fixedOffset(_ text: String) -> Int? {
        var reader = ScalarReader(text)
        guard let sign = reader.take(anyOf: ["+", "-"]), let hours = reader.number(digits: 2), reader.take(":"),
            let minutes = reader.number(digits: 2), reader.isAtEnd, hours < 24, minutes < 60
        else { return nil }
        let seconds = hours * 3_600 + minutes * 60
        return sign == "-" ? -seconds : seconds
    }
}
