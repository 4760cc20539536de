import Planning
import Testing

/// The paid time of a day off under a work plan.
@Suite struct TimeOffLengthTests {
    private func rules(hours: ClosedRange<Int>, _ limits: [WorkRules.Limit: Int]) -> WorkRules {
        let paid = Array(4 * hours.lowerBound...4 * hours.upperBound)
        return WorkRules(
            patterns: [WorkRules.Pattern(weekdays: Set(0...5), starts: [32], paid: paid, pauses: [])], limits: limits)
    }

    @Test func `a flexible day counts its share of the week's hours`() throws {
        let monday = try #require(LocalDate("2027-03-22"))
        #expect(rules(hours: 6...10, [.maximumWeeklyPaidHours: 160]).minutesOff(on: monday) == 480)
        #expect(
            rules(hours: 6...10, [.maximumWeeklyPaidHours: 160, .maximumWorkdays: 4]).minutesOff(on: monday) == 600)
        #expect(rules(hours: 4...6, [:]).minutesOff(on: monday) == 360)
        #expect(rules(hours: 4...6, [:]).minutesOff(on: monday + 6) == 0)
    }

    @Test func `a week off has no more days or hours than the contract`() throws {
        let saturday = try #require(LocalDate("2027-03-27"))
        let week = [Int](repeating: 480, count: 5)
        #expect(rules(hours: 8...8, [.maximumWorkdays: 5]).minutesOff(on: saturday, after: week) == 0)
        #expect(rules(hours: 8...8, [.maximumWeeklyPaidHours: 168]).minutesOff(on: saturday, after: week) == 120)
    }
}
