internal import JSONDocuments
import Primitives

/// Times in the API's format: RFC 3339 in UTC with milliseconds.
enum Timestamp {
    private static let dayLength: Int64 = 86_400_000
    /// 1970 began on a Thursday.
    private static let weekdays = ["Thu", "Fri", "Sat", "Sun", "Mon", "Tue", "Wed"]
    private static let months = ["Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec"]

    static func text(_ instant: Instant) -> String {
        let milliseconds = instant.milliseconds
        let rest = (milliseconds % dayLength + dayLength) % dayLength
        let date = CivilTime(day: (milliseconds - rest) / dayLength).date
        var bytes: [UInt8] = []
        bytes.reserveCapacity(24)
        bytes.append(contentsOf: padded(date.year, 4).utf8)
        func put(_ separator: Unicode.Scalar, _ twoDigits: Int64) {
            bytes.append(UInt8(ascii: separator))
            bytes.append(digit(twoDigits / 10))
            bytes.append(digit(twoDigits % 10))
        }
        put("-", date.month)
        put("-", date.day)
        put("T", rest / 3_600_000)
        put(":", rest / 60_000 % 60)
        put(":", rest / 1_000 % 60)
        put(".", rest % 1_000 / 10)
        bytes.append(digit(rest % 10))
        bytes.append(UInt8(ascii: "Z"))
        return String(decoding: bytes, as: UTF8.self)
    }

    /// `Sun, 06 Nov 1994 08:49:37 GMT`, for the `Date` of a response (RFC 9110 section 5.6.7); from 1970 on.
    static func httpDate(_ instant: Instant) -> String {
        let seconds = max(0, instant.milliseconds / 1_000)
        let (day, second) = seconds.quotientAndRemainder(dividingBy: 86_400)
        let date = CivilTime(day: day).date
        return "\(weekdays[Int(day % 7)]), \(padded(date.day, 2)) \(months[Int(date.month) - 1]) \(date.year) "
            + "\(padded(second / 3_600, 2)):\(padded(second / 60 % 60, 2)):\(padded(second % 60, 2)) GMT"
    }

    private static func digit(_ number: Int64) -> UInt8 { UInt8(ascii: "0") + UInt8(number) }

    /// The years 1 to 9999, in microseconds since 1970.
    private static let range: Range<Int64> = -62_135_596_800_000_000..<253_402_300_800_000_000
    private static let lengthLimit = 100

    /// The problem detail for a text that ``instant(_:)`` refuses.
    static let expectation = "must be a time with Z or an offset, in the years 1 to 9999, as 2026-01-31T12:00:00Z"

    /// Reads RFC 3339 and its common variants: a space for the T, no seconds, a decimal comma, `+0100`, `+01` or `UTC`.
    ///
    /// Digits below a microsecond are dropped, and a leap second counts as the second after it.
    static func instant(_ text: String) -> Instant? {
        guard let (clock, zone) = split(text), let offset = offset(zone) else { return nil }
        let moment = clock + .seconds(-offset)
        return range.contains(moment.microseconds) ? moment : nil
    }

    /// Returns the date and time as if they were in UTC, and the text of the zone.
    private static func split(_ text: String) -> (clock: Instant, zone: Substring)? {
        guard text.utf8.count <= lengthLimit else { return nil }
        var reader = Reader(rest: text.drop(while: \.isWhitespace))
        guard let year = reader.number(4), reader.skip("-"), let month = reader.number(2), reader.skip("-"),
            let day = reader.number(2), reader.skip("Tt "), let hour = reader.number(2), reader.skip(":"),
            let minute = reader.number(2), hour < 24, minute < 60,
            let time = CivilTime(year: year, month: month, day: day, second: hour * 3_600 + minute * 60),
            let microseconds = reader.skip(":") ? reader.seconds() : 0
        else { return nil }
        let words = reader.rest.split(whereSeparator: \.isWhitespace)
        guard words.count <= 1 else { return nil }
        return (Instant(microseconds: time.seconds * 1_000_000 + microseconds), words.first ?? "")
    }

    /// Returns the seconds ahead of UTC.
    private static func offset(_ text: Substring) -> Int64? {
        if ["Z", "z", "UTC", "GMT"].contains(text) { return 0 }
        var reader = Reader(rest: text)
        guard reader.skip("+-\u{2212}"), let hours = reader.number(2), hours < 24,
            let minutes = reader.skip(":") || !reader.rest.isEmpty ? reader.number(2) : 0, minutes < 60,
            reader.rest.isEmpty
        else { return nil }
        return (text.first == "+" ? 1 : -1) * (hours * 3_600 + minutes * 60)
    }

    /// Reads the parts of a time. A regular expression would be compiled at each call, which dominates a bulk load.
    private struct Reader {
        var rest: Substring

        /// Consumes the next character if it is one of these.
        mutating func skip(_ characters: String) -> Bool {
            guard let next = rest.first, characters.contains(next) else { return false }
            rest = rest.dropFirst()
            return true
        }

        mutating func number(_ length: Int) -> Int64? {
            let digits = digits(atMost: length)
            return digits.utf8.count == length ? Int64(digits) : nil
        }

        /// Reads seconds with an optional fraction, as microseconds.
        mutating func seconds() -> Int64? {
            guard let whole = number(2), whole <= 60 else { return nil }
            guard skip(".,") else { return whole * 1_000_000 }
            let digits = digits(atMost: Timestamp.lengthLimit)
            guard !digits.isEmpty, let fraction = Int64("\(digits)00000".prefix(6)) else { return nil }
            return whole * 1_000_000 + fraction
        }

        private mutating func digits(atMost limit: Int) -> Substring {
            let digits = rest.prefix(limit).prefix { $0.isASCII && $0.isNumber }
            rest = rest[digits.endIndex...]
            return digits
        }
    }

    /// Formats a local time without a zone, as `2026-01-31T08:00` or with seconds.
    static func text(_ time: CivilTime) -> String {
        let (date, second) = (time.date, time.secondOfDay)
        let clock = [second / 3_600, second / 60 % 60] + (second % 60 == 0 ? [] : [second % 60])
        return "\(padded(date.year, 4))-\(padded(date.month, 2))-\(padded(date.day, 2))"
            + "T\(clock.map { padded($0, 2) }.joined(separator: ":"))"
    }

    /// Reads a time without a zone, from 1970 on, in whole seconds.
    static func civil(_ text: String) -> CivilTime? {
        guard let (clock, zone) = split(text), zone.isEmpty, (0..<range.upperBound).contains(clock.microseconds) else {
            return nil
        }
        return CivilTime(seconds: clock.microseconds / 1_000_000)
    }

    private static func padded(_ number: Int64, _ width: Int) -> String {
        let text = "\(number)"
        return text.utf8.count >= width ? text : String(repeating: "0", count: width - text.utf8.count) + text
    }
}

extension JSONValue {
    static func time(_ instant: Instant) -> JSONValue { .text(Timestamp.text(instant)) }
    static func time(_ instant: Instant?) -> JSONValue? { instant.map { .text(Timestamp.text($0)) } }
}
