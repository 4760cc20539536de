import Foundation

/// Some days as a row of real quarter-hours, called slots. A day on which the clocks change has 92 or 100.
package struct Timeline: Sendable {
    package static let slotSeconds = 900.0

    package let firstDay: LocalDate
    package let days: Int
    package let zone: TimeZone
    package let start: Date

    package init(from firstDay: LocalDate, days: Int, in zone: TimeZone) {
        self.firstDay = firstDay
        self.days = days
        self.zone = zone
        start = firstDay.start(in: zone)
    }

    package var dates: Range<LocalDate> { firstDay..<firstDay + days }
    package var end: Date { (firstDay + days).start(in: zone) }
    package var count: Int { slot(at: end) }

    package func time(of slot: Int) -> Date { start + Double(slot) * Self.slotSeconds }
    package func slot(at time: Date) -> Int { Int((time.timeIntervalSince(start) / Self.slotSeconds).rounded(.down)) }
    package func slots(of date: LocalDate) -> Range<Int> {
        slot(at: date.start(in: zone))..<slot(at: (date + 1).start(in: zone))
    }

    /// What the clock shows at each slot.
    package var clock: [(date: LocalDate, quarter: Int)] {
        (0..<count).map { slot in
            let time = time(of: slot)
            let quarters = (Int(time.timeIntervalSince1970) + zone.secondsFromGMT(for: time)) / Int(Self.slotSeconds)
            return (LocalDate(number: quarters / LocalDate.quarters), quarters % LocalDate.quarters)
        }
    }
}
