import AppCore
import Database
import Foundation
import JSONDocuments
import Planning

package enum Weekday: String, Choice {
    case monday, tuesday, wednesday, thursday, friday, saturday, sunday

    var number: Int { Self.allCases.firstIndex(of: self) ?? 0 }
}

extension LocalDate: SchemaLeaf, Codable, SQLParameter, SQLResult {
    package static let schema = Schema.text(.free(10...10, "^[0-9]{4}-[0-9]{2}-[0-9]{2}$"))

    package static func describe(with probe: SchemaProbe) -> (Schema, Any) { (schema, LocalDate(number: 0)) }

    package var sqlText: String { description }

    package init?(sqlText: String) { self.init(sqlText) }

    package init(from decoder: any Decoder) throws {
        guard let date = try LocalDate(String(from: decoder)) else {
            throw decoder.problem("must be a date such as 2027-01-31")
        }
        self = date
    }

    package func encode(to encoder: any Encoder) throws { try description.encode(to: encoder) }
}

/// A time on the clock, as `08:15`. `24:00` is the end of the day.
struct ClockTime: SchemaLeaf, Codable, SQLResult, Sendable, Hashable {
    private static let pattern = "([01][0-9]|2[0-3]):(00|15|30|45)|24:00"

    let minutes: Int

    init(minutes: Int) { self.minutes = minutes }

    init(from decoder: any Decoder) throws {
        let text = try String(from: decoder)
        guard text.fits(pattern: Self.pattern) else {
            throw decoder.problem("must be a time on a quarter-hour, such as 08:15")
        }
        minutes = 60 * (Int(text.prefix(2)) ?? 0) + (Int(text.suffix(2)) ?? 0)
    }

    static func describe(with probe: SchemaProbe) -> (Schema, Any) {
        (.text(.free(5...5, "^(\(pattern))$")), ClockTime(minutes: 0))
    }

    /// Reads the minutes since midnight.
    init?(sqlText: String) {
        guard let minutes = Int(sqlText) else { return nil }
        self.minutes = minutes
    }

    var quarter: Int { minutes / 15 }

    func encode(to encoder: any Encoder) throws {
        try String(format: "%02d:%02d", minutes / 60, minutes % 60).encode(to: encoder)
    }
}

extension Call {
    package static let periodFields: [Schema.Field] = [
        .optional("from", LocalDate.schema, "By default today."), .optional("days", .integer(1...62), "By default 7."),
    ]

    /// Returns the days that ``periodFields`` select.
    package func timeline(in zone: TimeZone, days: Int = 7) throws -> Timeline {
        guard let first = query["from"].map({ LocalDate($0) }) ?? LocalDate(of: services.now, in: zone) else {
            throw Problem.malformed("The query parameter 'from' must be a date such as 2027-01-31.")
        }
        return Timeline(from: first, days: query["days"].flatMap { Int($0) } ?? days, in: zone)
    }
}

extension Decoder {
    fileprivate func problem(_ detail: String) -> Problem {
        .invalid(codingPath.map { "/\($0.intValue.map(String.init) ?? $0.stringValue)" }.joined(), detail)
    }
}
extension Range<LocalDate> {
    /// A condition on the column `day`.
    var sql: SQL { "day >= \(lowerBound) AND day < \(upperBound)" }
    /// An array of type `date[]`.
    var array: SQL { "\(map(\.description))::date[]" }
}

extension Double {
    package func rounded(places: Int) -> Double { (self * pow(10, Double(places))).rounded() / pow(10, Double(places)) }
}
