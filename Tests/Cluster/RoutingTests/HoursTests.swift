import Foundation
import NodeIO
import Primitives
import Routing
import Testing

/// Recurring times in zones whose clocks change (routing-semantics 11).
@Suite struct HoursTests {
    /// As `Hours/write-dateutil.py` has them.
    private static let clockChanges: [String: [(month: Int64, day: Int64)]] = [
        "Europe/Zurich": [(3, 29), (10, 25)], "America/New_York": [(3, 8), (11, 1)],
        "Australia/Sydney": [(4, 5), (10, 4)], "America/Santiago": [(4, 5), (9, 6)],
        "Australia/Lord_Howe": [(4, 5), (10, 4)],
    ]

    private func civil(_ text: Substring) throws -> CivilTime {
        let numbers = text.split { !$0.isNumber }.compactMap { Int64($0) }
        try #require(numbers.count == 5)
        return try #require(
            CivilTime(
                year: numbers[0], month: numbers[1], day: numbers[2], second: numbers[3] * 3_600 + numbers[4] * 60))
    }

    @Test func `two thousand random rules recur as in dateutil, over both clock changes`() throws {
        let file = URL.currentDirectory().appending(path: "Tests/Cluster/RoutingTests/Hours/dateutil.txt")
        let lines = try String(contentsOf: file, encoding: .utf8).split(separator: "\n")
        #expect(lines.count == 2_000)
        for line in lines {
            let fields = line.split(separator: "|")
            try #require(fields.count == 5)
            let offsets = try #require(TimeZones.offsets(of: String(fields[0])))
            let rule = try Recurrence(text: String(fields[2]))
            var seconds: [Int64] = []
            for (month, day) in try #require(Self.clockChanges[String(fields[0])]) {
                let change = try #require(CivilTime(year: 2_026, month: month, day: day))
                rule.forEach(
                    from: try civil(fields[1]), notBefore: CivilTime(day: change.day - 10),
                    until: CivilTime(day: change.day + 10)
                ) { time in
                    seconds.append(offsets.instant(of: time).microseconds / 1_000_000)
                    return true
                }
            }
            let digest = seconds.enumerated().reduce(0) { ($0 + Int64($1.offset + 1) * $1.element) % 1_000_000_007 }
            #expect("\(seconds.count)|\(digest)" == "\(fields[3])|\(fields[4])", "\(line)")
        }
    }

    private func times(_ rule: Substring, from start: Substring, _ years: Range<Int>) throws -> [CivilTime] {
        var times: [CivilTime] = []
        try Recurrence(text: String(rule)).forEach(
            from: civil(start), notBefore: civil("\(years.lowerBound)-01-01T00:00"),
            until: civil("\(years.upperBound)-01-01T00:00")
        ) { time in
            times.append(time)
            return true
        }
        return times
    }

    @Test func `numbered weeks recur as in dateutil`() throws {
        let file = URL.currentDirectory().appending(path: "Tests/Cluster/RoutingTests/Hours/dateutil-weeks.txt")
        let lines = try String(contentsOf: file, encoding: .utf8).split(separator: "\n")
        #expect(lines.count == 300)
        for line in lines {
            let fields = line.split(separator: "|")
            try #require(fields.count == 4)
            let seconds = try times(fields[1], from: fields[0], 2_026..<2_040).map(\.seconds)
            let digest = seconds.enumerated().reduce(0) { ($0 + Int64($1.offset + 1) * $1.element) % 1_000_000_007 }
            #expect("\(seconds.count)|\(digest)" == "\(fields[2])|\(fields[3])", "\(line)")
        }
    }

    /// dateutil differs here (decision 0019). Of these years, 2020 and 2026 have 53 weeks.
    @Test func `a week keeps its number across the turn of the year`() throws {
        let last = try times("FREQ=YEARLY;BYWEEKNO=53;BYDAY=SA", from: "2019-01-01T09:00", 2_019..<2_028)
        #expect(try last == [civil("2021-01-02T09:00"), civil("2027-01-02T09:00")])
        let first = try times("FREQ=YEARLY;BYWEEKNO=-53;BYDAY=MO", from: "2019-01-01T09:00", 2_019..<2_028)
        #expect(try first == [civil("2019-12-30T09:00"), civil("2025-12-29T09:00")])
    }

    @Test(arguments: [
        ("FREQ=MONTHLY;BYWEEKNO=1", "YEARLY"), ("FREQ=YEARLY;BYWEEKNO=54", "54"), ("FREQ=YEARLY;BYWEEKNO=0", "'0'"),
        ("FREQ=YEARLY;BYWEEKNO=1;BYDAY=1MO", "BYDAY"),
        ("INTERVAL=2", "FREQ"), ("FREQ=HOURLY", "FREQ"), ("FREQ=DAILY;FREQ=DAILY", "twice"), ("FREQ=DAILY;X=1", "X"),
        ("FREQ=DAILY;BYHOUR=3", "BYHOUR"), ("FREQ=DAILY;COUNT=0", "COUNT"),
        ("FREQ=DAILY;COUNT=1;UNTIL=20260101", "COUNT"),
        ("FREQ=DAILY;BYDAY=1MO", "BYDAY"), ("FREQ=WEEKLY;BYDAY=XX", "XX"), ("FREQ=MONTHLY;BYMONTHDAY=32", "32"),
        ("FREQ=MONTHLY;BYMONTHDAY=0", "0"), ("FREQ=DAILY;UNTIL=20260230", "UNTIL"), ("FREQ=DAILY;", "''"),
        ("FREQ=MONTHLY;BYMONTHDAY=-9223372036854775808", "BYMONTHDAY"), ("FREQ=WEEKLY;BYMONTHDAY=1", "BYMONTHDAY"),
    ])
    func `a rule that is none says why`(_ text: String, _ word: String) {
        do {
            _ = try Recurrence(text: text)
            Issue.record("\(text) is taken for a rule")
        } catch { #expect(error.text.contains(word), "\(error.text)") }
    }

    private func instant(_ text: Substring, _ offsets: ZoneOffsets) throws -> Instant {
        offsets.instant(of: try civil(text))
    }

    @Test func `a week has its hours, also where clocks change`() throws {
        let offsets = try #require(TimeZones.offsets(of: "Europe/Zurich"))
        let start = try civil("2026-01-05T08:00")
        var workdays = OpeningHours.Opening(start: start, end: try civil("2026-01-05T18:00"))
        workdays.recurrence = try Recurrence(text: "FREQ=WEEKLY;BYDAY=MO,TU,WE,TH,FR")
        let hours = OpeningHours(zone: "Europe/Zurich", openings: [workdays])
        let friday = hours.state(at: try instant("2026-03-27T17:59", offsets), offsets)
        let evening = try instant("2026-03-27T18:00", offsets)
        #expect(friday.isOpen && friday.until == evening)
        // The clocks change on the Sunday between.
        let closed = hours.state(at: evening, offsets)
        let monday = try instant("2026-03-30T08:00", offsets)
        #expect(!closed.isOpen && closed.until == monday)
        #expect(monday - evening == .seconds(61 * 3_600))
        #expect(!hours.state(at: try instant("2026-01-05T07:59", offsets), offsets).isOpen)
    }

    @Test func `openings that follow each other are one, and what never closes has no end`() throws {
        let (utc, daily) = (ZoneOffsets.utc, try Recurrence(text: "FREQ=DAILY"))
        let night = OpeningHours.Opening(
            start: try civil("2026-01-05T22:00"), end: try civil("2026-01-06T06:00"), recurrence: daily)
        var hours = OpeningHours(zone: "UTC", openings: [night])
        #expect(
            hours.state(at: try instant("2026-02-01T03:00", utc), utc).until == (try instant("2026-02-01T06:00", utc)))
        hours.openings.append(
            .init(start: try civil("2026-01-05T06:00"), end: try civil("2026-01-05T08:00"), recurrence: daily))
        #expect(
            hours.state(at: try instant("2026-02-01T03:00", utc), utc).until == (try instant("2026-02-01T08:00", utc)))
        hours.openings.append(
            .init(start: try civil("2026-01-05T08:00"), end: try civil("2026-01-05T22:00"), recurrence: daily))
        let always = hours.state(at: try instant("2026-02-01T03:00", utc), utc)
        #expect(always.isOpen && always.until == nil)
    }
}
