import Primitives
import Routing
import Testing

/// Compares business time with a count of open half-hours.
@Suite struct BusinessCalendarTests {
    private static let step: Int64 = 1_800
    private static let day: Int64 = 86_400
    /// The clocks go forward on day 5 and back on day 10, both at 01:00 UTC.
    private static let offsets = ZoneOffsets(
        before: 3_600, [.init(at: 435_600, offset: 7_200), .init(at: 867_600, offset: 3_600)])

    /// Returns hours that recur every few days, and whether they are open at a second, from a plain list.
    private static func draw(
        _ random: inout SeededRandom, days: ClosedRange<Int64>, _ offsets: ZoneOffsets
    ) throws -> (BusinessCalendar.Hours, isOpen: (Instant) -> Bool) {
        var hours = OpeningHours(zone: "", openings: [])
        var listed: [(Instant, Instant)] = []
        for _ in 0..<random.pick(1...3) {
            let start: Int64 = random.pick(0...200) * step
            let (end, interval) = (start + random.pick(1...60) * step, random.pick(days))
            let rule = try Recurrence(text: "FREQ=DAILY;INTERVAL=\(interval)")
            hours.openings.append(.init(start: .init(seconds: start), end: .init(seconds: end), recurrence: rule))
            for shift in stride(from: 0, to: 25 * day, by: Int(interval * day)) {
                let opens = offsets.instant(of: CivilTime(seconds: start + shift))
                listed.append((opens, offsets.instant(of: CivilTime(seconds: end + shift))))
            }
        }
        return ((hours, offsets), { time in listed.contains { $0.0 <= time && time < $0.1 } })
    }

    @Test func `deadlines and elapsed time equal the count, across holidays and clock changes`() throws {
        for seed in UInt64(0)..<100 {
            var random = SeededRandom(seed: seed)
            let (hours, isOpen) = try Self.draw(&random, days: 1...3, Self.offsets)
            let (holidays, isHoliday) = try Self.draw(&random, days: 4...9, .utc)
            let (hasHours, hasHolidays) = (random.chance(850), random.chance(700))
            let calendar = BusinessCalendar(hours: hasHours ? hours : nil, holidays: hasHolidays ? holidays : nil)
            let start = Instant.zero + .seconds(random.pick(0...300) * Self.step)
            var (now, passed) = (start, TimeSpan.zero)
            var (delays, expected) = ([passed], [now])
            for _ in 0..<random.pick(1...700) {
                if !hasHours || isOpen(now), !hasHolidays || !isHoliday(now) {
                    for part in [TimeSpan.milliseconds(1), .seconds(Self.step)] {
                        delays.append(passed + part)
                        expected.append(now + part)
                    }
                    passed = passed + .seconds(Self.step)
                }
                now = now + .seconds(Self.step)
            }
            #expect(try calendar.times(after: delays, from: start) == expected, "seed \(seed)")
            #expect(calendar.openTime(from: start, to: now) == passed, "seed \(seed)")
        }
    }
}
