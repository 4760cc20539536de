/// The paid time that a day off stands for under a work plan, before any shift is published.
extension WorkRules {
    /// The days over which a week's hours are spread, unless the plan has fewer.
    private static let usualWorkdays = 5

    /// Returns the minutes of the day's longest shift, or fewer if the week's hours do not allow that on every workday.
    package func minutesOff(on date: LocalDate) -> Int {
        let paid = patterns.filter { $0.weekdays.contains(date.weekday) }.flatMap(\.paid)
        guard let shortest = paid.min(), let longest = paid.max() else { return 0 }
        let workdays = min(Self.usualWorkdays, self[.maximumWorkdays], Set(patterns.flatMap(\.weekdays)).count)
        return 15 * min(longest, max(shortest, self[.maximumWeeklyPaidHours] / max(1, workdays)))
    }

    /// Returns what is left of a day's minutes within the week's most workdays and paid time.
    /// - Parameter taken: the minutes of the week's other whole days off.
    package func minutesOff(on date: LocalDate, after taken: [Int]) -> Int {
        guard taken.count(where: { $0 > 0 }) < self[.maximumWorkdays] else { return 0 }
        return max(0, min(minutesOff(on: date), 15 * self[.maximumWeeklyPaidHours] - taken.reduce(0, +)))
    }
}
