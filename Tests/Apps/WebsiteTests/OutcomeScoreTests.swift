import Engagement
import Foundation
import Primitives
import Testing

@Suite struct OutcomeScoreTests {
    private typealias Example = OutcomeModel.Example

    private static let weights: [(sign: String, weight: Double)] = [("a", 2), ("b", -1.5), ("c", 0.5), ("noise", 0)]

    private func chance(_ signs: [String]) -> Double {
        var odds = -1.0
        for (sign, weight) in Self.weights where signs.contains(sign) { odds += weight }
        return 1 / (1 + exp(-odds))
    }

    private func generate(_ count: Int, _ random: inout SeededRandom) -> [Example] {
        var examples: [Example] = []
        for _ in 0..<count {
            var signs: [String] = []
            for (sign, _) in Self.weights where Bool.random(using: &random) { signs.append(sign) }
            let draw = Double.random(in: 0..<1, using: &random)
            examples.append(Example(moments: [signs], reached: draw < chance(signs)))
        }
        return examples
    }

    private func alike(_ count: Int, _ signs: [String], reaching: Int) -> [Example] {
        (0..<count).map { Example(moments: [signs], reached: $0 < reaching) }
    }

    @Test(arguments: 1...3) func `the model recovers a known rule and is calibrated on other visits`(seed: Int) {
        var random = SeededRandom(seed: UInt64(seed))
        let model = OutcomeModel(learningFrom: generate(8_000, &random))
        let cases: [[String]] = [[], ["a"], ["b"], ["a", "b", "c"], ["noise"], ["a", "unknown"]]
        for signs in cases { #expect(abs(model.probability(signs) - chance(signs)) < 0.05) }
        let accuracy = ScoreAccuracy(of: model, on: generate(8_000, &random))
        #expect(accuracy.calibrationError < 0.03)
        #expect(accuracy.skill > 0.15)
    }

    @Test func `a sign of fewer than ten visits has no weight, and a perfect sign gives no certainty`() {
        let rare = Array(repeating: Example(moments: [["rare"], ["rare"]], reached: true), count: 9)
        let model = OutcomeModel(
            learningFrom: rare + alike(100, ["sure"], reaching: 100) + alike(100, [], reaching: 0))
        #expect(model.probability(["rare"]) == model.probability([]))
        #expect((0.7...0.99).contains(model.probability(["sure"])))
    }

    @Test func `the accuracy of a constant score is its distance from the observed share`() {
        let model = OutcomeModel(learningFrom: alike(100, [], reaching: 25))
        let accuracy = ScoreAccuracy(of: model, on: alike(40, [], reaching: 20))
        #expect(accuracy.visits == 40)
        #expect(accuracy.bands.map(\.moments) == [40])
        #expect(accuracy.bands.map(\.observed) == [0.5])
        #expect(abs(accuracy.calibrationError - 0.25) < 1e-4)
        // Its squared error is 0.3125, and that of the best constant 0.25.
        #expect(abs(accuracy.skill + 0.25) < 1e-3)
        let empty = ScoreAccuracy(of: model, on: [])
        #expect(empty.bands.isEmpty && empty.calibrationError == 0 && empty.skill == 0)
    }

    /// The examples of method 10 in Newcombe, Statistics in Medicine 17 (1998), table II.
    @Test func `the effect has Newcombe's interval`() throws {
        let examples: [(counts: [Int], low: Double, high: Double)] = [
            ([56, 70, 48, 80], 0.0524, 0.3339), ([9, 10, 3, 10], 0.1705, 0.8090), ([6, 7, 2, 7], 0.0582, 0.8062),
            ([5, 56, 0, 29], -0.0381, 0.1926), ([0, 10, 0, 20], -0.1611, 0.2775), ([10, 10, 0, 20], 0.6791, 1),
        ]
        for (counts, low, high) in examples {
            let effect = try #require(
                OfferEffect(converted: counts[0], of: counts[1], inControl: counts[2], of: counts[3]))
            #expect(abs(effect.low - low) < 1e-4)
            #expect(abs(effect.high - high) < 1e-4)
        }
        #expect(OfferEffect(converted: 1, of: 2, inControl: 0, of: 0) == nil)
    }
}
