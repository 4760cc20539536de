import AppCore
import Foundation
import JSONDocuments

/// An offer's effect: the share of qualified visits that reach the goal, less that share in the control group.
package struct OfferEffect: APIModel {
    private static let range = Schema.number(-2...2, step: nil)
    package static let rules = [
        "difference": FieldRule(range), "high": FieldRule(range),
        "low": FieldRule(range, note: "With `high`, the 95 % confidence interval of the difference."),
    ]

    package let rate: Double
    package let controlRate: Double
    package let difference: Double
    package let low: Double
    package let high: Double

    /// Uses Newcombe's interval, which combines the Wilson intervals of the two shares. Nil if a group is empty.
    package init?(converted: Int, of count: Int, inControl controlConverted: Int, of controlCount: Int) {
        guard count > 0, controlCount > 0 else { return nil }
        func wilson(_ share: Double, _ count: Double) -> (below: Double, above: Double) {
            let square = 1.96 * 1.96 / count
            let centre = (share + square / 2) / (1 + square)
            let spread = (square * (share * (1 - share) + square / 4)).squareRoot() / (1 + square)
            return (share - centre + spread, centre + spread - share)
        }
        rate = Double(converted) / Double(count)
        controlRate = Double(controlConverted) / Double(controlCount)
        let offered = wilson(rate, Double(count))
        let control = wilson(controlRate, Double(controlCount))
        difference = rate - controlRate
        low = difference - hypot(offered.below, control.above)
        high = difference + hypot(offered.above, control.below)
    }
}
