import AppCore
import Foundation
import JSONDocuments

struct ScoreReason: APIModel {
    static let rules = ["oddsFactor": FieldRule(note: "Multiplies the odds of the outcome: above 1 raises them.")]
    let text: String
    let oddsFactor: Double
}

/// A logistic regression: the chance that a visit with some signs goes on to reach an outcome.
package struct OutcomeModel: Codable, Sendable {
    /// A past visit: its signs after each event before the outcome.
    package struct Example: Sendable {
        package let moments: [[String]]
        package let reached: Bool

        package init(moments: [[String]], reached: Bool) {
            self.moments = moments
            self.reached = reached
        }
    }

    /// Rarer signs would fit noise, and could name one person's page.
    private static let fewestVisits = 10
    private static let signLimit = 300
    /// The penalty on squared weights. The moments of one visit are not independent, so it is stronger than usual.
    private static let penalty = 4.0
    private static let iterationLimit = 25

    private let intercept: Double
    private let weights: [String: Double]

    /// Fits by Newton's method.
    package init(learningFrom examples: [Example]) {
        var visits: [String: Int] = [:]
        for example in examples {
            for sign in Set(example.moments.joined()) { visits[sign, default: 0] += 1 }
        }
        let signs = visits.filter { $0.value >= Self.fewestVisits }.sorted { ($1.value, $0.key) < ($0.value, $1.key) }
            .prefix(Self.signLimit).map(\.key)
        // Column 0 is the intercept.
        let columns = Dictionary(uniqueKeysWithValues: zip(signs, 1...))
        var rows: [[Int]: (count: Double, reached: Double)] = [:]
        for example in examples {
            for moment in example.moments {
                let key = [0] + moment.compactMap { columns[$0] }.sorted()
                let row = rows[key] ?? (0, 0)
                rows[key] = (row.count + 1, row.reached + (example.reached ? 1 : 0))
            }
        }
        let size = signs.count + 1
        var fitted = [Double](repeating: 0, count: size)
        for _ in 0..<Self.iterationLimit {
            var gradient = fitted.map { -Self.penalty * $0 }
            var curvature = [Double](repeating: 0, count: size * size)
            for column in 0..<size { curvature[column * size + column] = Self.penalty }
            gradient[0] = 0
            curvature[0] = 1e-6
            for (present, row) in rows {
                let chance = Self.logistic(present.reduce(0) { $0 + fitted[$1] })
                let weight = row.count * chance * (1 - chance)
                for (place, column) in present.enumerated() {
                    gradient[column] += row.reached - row.count * chance
                    for other in present[...place] { curvature[column * size + other] += weight }
                }
            }
            let step = Self.solve(&curvature, gradient)
            let longest = step.map(abs).max() ?? 0
            for column in 0..<size { fitted[column] += step[column] / max(1, longest / 2) }
            if longest < 1e-4 { break }
        }
        intercept = fitted[0]
        weights = Dictionary(uniqueKeysWithValues: zip(signs, fitted.dropFirst()))
    }

    package func probability(_ signs: [String]) -> Double {
        Self.logistic(signs.reduce(intercept) { $0 + (weights[$1] ?? 0) })
    }

    /// Returns the strongest of these signs, or of all.
    func reasons(among signs: [String]? = nil, limit: Int) -> [ScoreReason] {
        (signs ?? Array(weights.keys)).compactMap { sign in weights[sign].map { (sign: sign, weight: $0) } }
            .filter { abs($0.weight) >= 0.1 }.sorted { (abs($1.weight), $0.sign) < (abs($0.weight), $1.sign) }.prefix(
                limit
            )
            .map { ScoreReason(text: VisitSigns.describe($0.sign), oddsFactor: exp($0.weight)) }
    }

    private static func logistic(_ value: Double) -> Double { 1 / (1 + exp(-value)) }

    /// Solves a positive definite system by Cholesky's method, from the lower triangle of its matrix.
    private static func solve(_ matrix: inout [Double], _ vector: [Double]) -> [Double] {
        let size = vector.count
        var result = vector
        for row in 0..<size {
            for column in 0...row {
                var sum = matrix[row * size + column]
                for inner in 0..<column { sum -= matrix[row * size + inner] * matrix[column * size + inner] }
                matrix[row * size + column] =
                    row == column ? max(sum, 1e-9).squareRoot() : sum / matrix[column * size + column]
            }
            for column in 0..<row { result[row] -= matrix[row * size + column] * result[column] }
            result[row] /= matrix[row * size + row]
        }
        for row in (0..<size).reversed() {
            for below in row + 1..<size { result[row] -= matrix[below * size + row] * result[below] }
            result[row] /= matrix[row * size + row]
        }
        return result
    }
}

/// How well a model predicts visits that it has not learned from.
package struct ScoreAccuracy: APIModel {
    package struct ScoreBand: APIModel {
        package let moments: Int
        package let predicted: Double
        package let observed: Double
    }

    package static let rules = [
        "bands": FieldRule(note: "The moments of the visits by tenths of the score, without empty ones."),
        "calibrationError": FieldRule(note: "The mean distance between the predicted and the observed share."),
        "skill": FieldRule(
            .number(-1e15...1, step: nil),
            note: "The share of the squared error of a constant guess that the score removes."),
    ]

    package let visits: Int
    package let bands: [ScoreBand]
    package let calibrationError: Double
    package let skill: Double

    package init(of model: OutcomeModel, on examples: [OutcomeModel.Example]) {
        let pairs = examples.flatMap { example in
            example.moments.map { (score: model.probability($0), truth: example.reached ? 1.0 : 0) }
        }
        let count = Double(max(1, pairs.count))
        visits = examples.count
        bands = Dictionary(grouping: pairs) { min(9, Int($0.score * 10)) }.sorted { $0.key < $1.key }.map { _, band in
            let size = Double(band.count)
            return ScoreBand(
                moments: band.count, predicted: band.reduce(0) { $0 + $1.score } / size,
                observed: band.reduce(0) { $0 + $1.truth } / size)
        }
        calibrationError = bands.reduce(0.0) { $0 + abs($1.predicted - $1.observed) * Double($1.moments) } / count
        let rate: Double = pairs.reduce(0) { $0 + $1.truth } / count
        let error: Double = pairs.reduce(0.0) { $0 + pow($1.score - $1.truth, 2) } / count
        skill = rate > 0 && rate < 1 ? 1 - error / (rate * (1 - rate)) : 0
    }
}
