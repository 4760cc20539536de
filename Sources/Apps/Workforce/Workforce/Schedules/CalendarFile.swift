import Foundation
import Planning

/// Writes events as iCalendar (RFC 5545).
struct CalendarFile {
    /// In bytes, without the line break.
    private static let lineLimit = 75
    private static let format = Date.ISO8601FormatStyle(dateSeparator: .omitted, timeSeparator: .omitted)

    private let owner: String
    private let now: Date
    private var lines: [String]

    /// - Parameter owner: makes the events' ids unique.
    init(name: String, owner: String, now: Date) {
        self.owner = String(owner.prefix(16))
        self.now = now
        lines = [
            "BEGIN:VCALENDAR", "VERSION:2.0", "PRODID:-//Tandem//Schedule//EN", "X-WR-CALNAME:\(Self.escaped(name))",
            "REFRESH-INTERVAL;VALUE=DURATION:PT1H",
        ]
    }

    mutating func add(id: String, _ title: String, during period: Range<Date>, description: String = "") {
        add(
            id, title,
            [
                "DTSTART:\(Self.format.format(period.lowerBound))", "DTEND:\(Self.format.format(period.upperBound))",
                "DESCRIPTION:\(Self.escaped(description))",
            ])
    }

    mutating func add(id: String, _ title: String, on date: LocalDate) {
        add(id, title, ["DTSTART;VALUE=DATE:\(date.description.replacing("-", with: ""))"])
    }

    var bytes: [UInt8] {
        var bytes: [UInt8] = []
        for line in lines + ["END:VCALENDAR"] {
            var length = 0
            for scalar in line.unicodeScalars {
                if length + scalar.utf8.count > Self.lineLimit {
                    bytes += "\r\n ".utf8
                    length = 1
                }
                bytes += scalar.utf8
                length += scalar.utf8.count
            }
            bytes += "\r\n".utf8
        }
        return bytes
    }

    private mutating func add(_ id: String, _ title: String, _ properties: [String]) {
        lines +=
            [
                "BEGIN:VEVENT", "UID:\(id)-\(owner)@tandem", "DTSTAMP:\(Self.format.format(now))",
                "SUMMARY:\(Self.escaped(title))",
            ] + properties + ["END:VEVENT"]
    }

    private static func escaped(_ text: String) -> String {
        text.unicodeScalars.map {
            $0 == "\n"
                ? "\\n"
                : "\\;,".unicodeScalars.contains($0)
                    ? "\\\($0)" : $0.properties.generalCategory == .control ? "" : String($0)
        }.joined()
    }
}
