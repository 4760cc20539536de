/// A day that is far from the median of the four weeks before it, and also from that of its weekday.
package struct Anomaly {
    private static let baselineDays = 28
    private static let fewestDays = 7
    /// Converts a median absolute deviation to the standard deviation of a normal distribution.
    private static let normalScale = 1.4826

    package let value: Double
    package let usual: Double

    /// Returns nil unless the last of the daily counts is unusual.
    /// - Parameter totals: compares percentages of these, and skips days whose total is zero.
    package init?(counts: [Int], of totals: [Int]? = nil, deviations: Double) {
        let last = counts.count - 1
        func figure(daysAgo: Int) -> Double? {
            let day = last - daysAgo
            guard day >= 0 else { return nil }
            guard let totals else { return Double(counts[day]) }
            return totals[day] == 0 ? nil : Double(counts[day] * 100) / Double(totals[day])
        }
        let baseline = (1...Self.baselineDays).compactMap(figure)
        guard let value = figure(daysAgo: 0), baseline.count >= Self.fewestDays else { return nil }
        let weekdays = stride(from: 7, through: Self.baselineDays, by: 7).compactMap(figure)
        let median = Self.median(baseline)
        let usual = weekdays.isEmpty ? median : Self.median(weekdays)
        let spread: Double = Self.normalScale * Self.median(baseline.map { abs($0 - median) })
        // Even a steady series varies by chance: counts as Poisson, shares as binomial, both by at least one customer.
        var noise: Double = max(1, median, usual).squareRoot()
        if let total = totals.map({ Double($0[last]) }) {
            let variance: Double = median * max(0, 100 - median) / total
            noise = max(100 / total, variance.squareRoot())
        }
        guard min(abs(value - median), abs(value - usual)) > deviations * max(spread, noise) else { return nil }
        self.value = value
        self.usual = usual
    }

    private static func median(_ values: [Double]) -> Double {
        let sorted = values.sorted()
        return (sorted[sorted.count / 2] + sorted[(sorted.count - 1) / 2]) / 2
    }
}
