import AppCore
import Foundation

/// The figures of one calculation. All are distinct customers; a percentage of zero customers is absent.
struct JourneyResult: APIModel {
    struct NodeFigures: Codable {
        let id: String
        let customers: Int
        let percent: Double?
        let movedOn: Int
        /// Absent at the end of the journey.
        let droppedOut: Int?
        let daily: [Int]
    }

    struct PathFigures: Codable {
        let nodes: [String]
        let customers: Int
        let percent: Double?
    }

    static let rules = [
        "customers": FieldRule(note: "Those who entered the journey."),
        "days": FieldRule(note: "The dates of the daily counts, from the first day with a customer."),
        "nodes": FieldRule(note: "percent is of those who entered the journey."),
        "paths": FieldRule(
            note: "Every connector and chain of connectors. percent is the conversion of its last step."),
        "truncatedCustomers": FieldRule(note: "Those with too many events, of which only the latest were used."),
        "hasGap": FieldRule(note: "Whether events of the cluster were missed since the period began."),
    ]

    let calculatedAt: Date
    let firstDay: String
    let lastDay: String
    let customers: Int
    let days: [String]
    let daily: [Int]
    let nodes: [NodeFigures]
    let paths: [PathFigures]
    let outcomes: [String: Int]
    let truncatedCustomers: Int
    let hasGap: Bool

    init(_ run: Calculation, _ funnel: Funnel) {
        let counts = run.counts
        let journey = funnel.journey
        func percent(_ part: Int, of whole: Int) -> Double? { whole == 0 ? nil : Double(part * 100) / Double(whole) }
        let entered = counts.daily[journey.nodes.count]
        let shown = (entered.firstIndex { $0 > 0 } ?? entered.count)...
        calculatedAt = run.startedAt
        firstDay = run.days[0]
        lastDay = run.days[run.days.count - 1]
        customers = counts.entered
        days = Array(run.days[shown])
        daily = Array(entered[shown])
        outcomes = counts.outcomes
        truncatedCustomers = run.truncated
        hasGap = run.hasGap
        let counted = zip(funnel.paths, counts.paths)
        nodes = journey.nodes.enumerated().map { index, node in
            let reached: Int = counted.first { $0.0.nodes == [index] }?.1 ?? 0
            let isEnd = !journey.connectors.contains { $0.from == node.id }
            return NodeFigures(
                id: node.id, customers: reached, percent: percent(reached, of: counts.entered),
                movedOn: counts.movedOn[index],
                droppedOut: isEnd ? nil : reached - counts.movedOn[index], daily: Array(counts.daily[index][shown]))
        }
        paths = counted.compactMap { path, count in
            guard let prefix = path.step?.prefix else { return nil }
            return PathFigures(
                nodes: path.nodes.map { journey.nodes[$0].id }, customers: count,
                percent: percent(count, of: counts.paths[prefix]))
        }
    }
}
