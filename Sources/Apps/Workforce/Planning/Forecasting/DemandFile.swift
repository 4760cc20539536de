import Foundation
import TextFiles

/// A CSV file with the columns `start` and `offered`, and optionally `group` and `handleSeconds`.
package struct DemandFile {
    package static let limits = CSVTable.Limits(bytes: 32 << 20, rows: 500_000)
    private static let volumeLimit = 1_000_000.0
    private static let dayLimit = 20_000

    /// By the text of the column `group`, with the line on which it first occurs.
    package private(set) var groups: [String: (line: Int, days: [DemandDay])] = [:]

    /// Rows of 5 to 60 minutes are summed or spread to quarter-hours. A day's missing rows count as 0.
    /// - Parameter zone: of the times without an offset.
    package init(bytes: [UInt8], zone: TimeZone) throws(TextFileError) {
        let table = try CSVTable(bytes: bytes, required: ["start", "offered"], limits: Self.limits)
        guard !table.rows.isEmpty else { throw TextFileError("the file has no rows") }
        var rows: [(group: String, date: LocalDate, minute: Int, offered: Double, handle: Double?)] = []
        var seen: [String: Int] = [:]
        for row in table.rows {
            guard let (date, minute) = Self.start(row["start"], zone: zone), minute.isMultiple(of: 5) else {
                throw TextFileError(
                    line: row.line, "start must be a time such as 2027-01-31T08:15, but is “\(row["start"].prefix(40))”"
                )
            }
            let offered = try row.number("offered")
            let handle = try row.number("handleSeconds")
            guard let offered, (0...Self.volumeLimit).contains(offered) else {
                throw TextFileError(line: row.line, "offered must be a number from 0 to a million")
            }
            guard (0...86_400).contains(handle ?? 0) else {
                throw TextFileError(line: row.line, "handleSeconds must be from 0 to 86400")
            }
            let isRepeatedHour = date.time(atMinute: minute, in: zone).map {
                zone.secondsFromGMT(for: $0 + 3_600) < zone.secondsFromGMT(for: $0)
            }
            if let line = seen.updateValue(row.line, forKey: "\(date.number) \(minute) \(row["group"])") {
                // Of the hour that the clock shows twice, the first stands for both.
                if isRepeatedHour == true { continue }
                throw TextFileError(line: row.line, "it has the same start as line \(line)")
            }
            if groups[row["group"]] == nil { groups[row["group"]] = (row.line, []) }
            rows.append((row["group"], date, minute, offered, handle))
        }
        var dayCount = 0
        for (group, rows) in Dictionary(grouping: rows, by: \.group) {
            let minutes = Set(rows.map(\.minute)).sorted()
            guard minutes != [0] || rows.count(where: { $0.offered > 0 }) < 7 else {
                throw TextFileError(
                    "the file has a row for each day, and a forecast needs the volume of each hour or less")
            }
            // The shortest step is the rows' length. Rows that are hours apart are single quarter-hours.
            let step = zip(minutes, minutes.dropFirst()).map { $1 - $0 }.min() ?? 15
            let parts = (step <= 60 ? step : 15) / 5
            for (date, rows) in Dictionary(grouping: rows, by: \.date).sorted(by: { $0.key < $1.key }) {
                dayCount += 1
                guard dayCount <= Self.dayLimit else {
                    throw TextFileError("the file has more than \(Self.dayLimit) days, counted over all groups")
                }
                var day = DemandDay(date)
                for row in rows {
                    let pieces = Dictionary(
                        (0..<parts).map { (min(LocalDate.quarters - 1, (row.minute + 5 * $0) / 15), 1.0) },
                        uniquingKeysWith: +)
                    for (quarter, count) in pieces {
                        let offered = row.offered * count / Double(parts)
                        day.offered[quarter] += offered
                        guard let handle = row.handle, handle > 0 else { continue }
                        day.handled[quarter] += offered
                        day.handleSeconds[quarter] += offered * handle
                    }
                }
                groups[group]?.days.append(day)
            }
        }
    }

    /// Returns a value for the column `start`.
    package static func text(of date: LocalDate, quarter: Int) -> String {
        "\(date)T" + String(format: "%02d:%02d", quarter / 4, quarter % 4 * 15)
    }

    /// Reads ISO dates and those with points, as `31.01.2027`. Dates with slashes are refused unless the year is first,
    /// as their order is unknown.
    private static func start(_ text: String, zone: TimeZone) -> (LocalDate, Int)? {
        let datePart = text.prefix { !"T ".contains($0) }
        let rest = text.dropFirst(datePart.count + 1).drop { $0 == " " }
        let timePart = rest.prefix { $0.isNumber || $0 == ":" || $0 == "." }
        var numbers = datePart.split { "-./".contains($0) }.map { Int($0) ?? -1 }
        if datePart.contains("."), numbers.first ?? 0 < 32 { numbers.reverse() }
        let clock = timePart.split(separator: ":").map { Double($0) ?? -1 }
        guard numbers.count == 3, let date = LocalDate(year: numbers[0], month: numbers[1], day: numbers[2]),
            (2...3).contains(clock.count),
            (0..<24).contains(clock[0]), (0..<60).contains(clock[1]), clock.dropFirst(2).sum == 0
        else { return nil }
        let minute = 60 * Int(clock[0]) + Int(clock[1])
        let suffix = rest.dropFirst(timePart.count).filter { $0 != " " }.uppercased()
        if suffix.isEmpty { return (date, minute) }
        if suffix == "AM" || suffix == "PM" {
            return (60..<780).contains(minute) ? (date, minute % 720 + (suffix == "PM" ? 720 : 0)) : nil
        }
        guard suffix == "Z" || "+-".contains(suffix.prefix(1)),
            let offset = TimeZone(identifier: "GMT" + (suffix == "Z" ? "" : suffix)),
            let time = date.time(atMinute: minute, in: offset)
        else { return nil }
        let minutes = (Int(time.timeIntervalSince1970) + zone.secondsFromGMT(for: time)) / 60
        return (LocalDate(number: minutes / 1_440), minutes % 1_440)
    }
}
