import AppCore
import Foundation
import JSONDocuments

/// A threshold on a node's figure for the whole period, or a test for an unusual day.
struct JourneyAlert: APIModel, Equatable {
    enum Metric: String, Choice {
        case customers, percent
    }

    enum Condition: String, Choice {
        case above, below, anomaly
    }

    static let rules = [
        "node": FieldRule(.identifier),
        "metric": FieldRule(note: "percent is of the customers who entered the journey."),
        "threshold": FieldRule(note: "For an anomaly, in standard deviations from the usual day."),
    ]

    let node: String
    let metric: Metric
    let condition: Condition
    let threshold: Double

    func key(in journey: String) -> String { "journeys/\(journey)/\(node)/\(metric)/\(condition)/\(threshold)" }

    func problems(at pointer: String, in journey: Journey) -> [FieldProblem] {
        guard journey.nodes.contains(where: { $0.id == node }) else {
            return [FieldProblem("\(pointer)/node", "must be the id of a node")]
        }
        if condition == .anomaly, !(1...20).contains(threshold) {
            return [FieldProblem("\(pointer)/threshold", "must be from 1 to 20 standard deviations")]
        }
        return metric == .percent && threshold > 100
            ? [FieldProblem("\(pointer)/threshold", "must be at most 100")] : []
    }

    /// Describes how the result breaks the rule, or returns nil.
    /// - Parameter completeDays: how many of the result's days are over.
    func breach(in result: JourneyResult, completeDays: Int) -> String? {
        guard let figures = result.nodes.first(where: { $0.id == node }) else { return nil }
        guard condition == .anomaly else {
            guard let value = metric == .percent ? figures.percent : Double(figures.customers),
                condition == .above ? value > threshold : value < threshold
            else { return nil }
            return "\(text(value)) reached this step, which is \(condition) the threshold of \(text(threshold))."
        }
        let totals: [Int]? = metric == .percent ? result.daily : nil
        guard
            let anomaly = Anomaly(counts: Array(figures.daily.prefix(completeDays)), of: totals, deviations: threshold)
        else { return nil }
        let day = result.days[completeDays - 1]
        return "\(text(anomaly.value)) reached this step on \(day). A usual day has \(text(anomaly.usual))."
    }

    private func text(_ value: Double) -> String {
        let number = String(format: "%.1f", value).replacing(".0", with: "")
        return number + (metric == .percent ? "%" : number == "1" ? " customer" : " customers")
    }
}
