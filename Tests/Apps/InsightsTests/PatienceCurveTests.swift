import Foundation
import Primitives
import Testing
import WhatIf

@Suite struct PatienceCurveTests {
    @Test func `the curve steps down by the share of those still waiting`() {
        // 3/4 remain after 10 s and 3/8 after 30 s. Two abandons in 100 s give the tail a mean of 50 s.
        let curve = PatienceCurve([(10, true), (20, false), (30, true), (40, false)])
        #expect(curve.patience(beyond: 0, chance: 0.76) == 10)
        #expect(curve.patience(beyond: 0, chance: 0.74) == 30)
        #expect(curve.patience(beyond: 10, chance: 0.99) == 30)
        let tail: Double = 40 + 50 * log(2.0)
        #expect(curve.patience(beyond: 10, chance: 0.25) == tail)
        #expect(PatienceCurve([(10, false)]).patience(beyond: 0, chance: 0.5) == nil)
        #expect(PatienceCurve([(10, true)]).patience(beyond: 10, chance: 0.5)?.isFinite == true)
    }

    @Test(arguments: 1...3) func `draws restore the true patience although most customers were answered`(seed: Int) {
        var random = SeededRandom(seed: UInt64(seed))
        func chance() -> Double { .random(in: 1e-9..<1, using: &random) }
        let waits = (0..<8_000).map { _ -> (seconds: Double, isAbandoned: Bool) in
            let patience: Double = -200 * log(chance())
            let answer: Double = -60 * log(chance())
            return (min(patience, answer), patience < answer)
        }
        let curve = PatienceCurve(waits)
        let drawn: [Double] = waits.map {
            $0.isAbandoned ? $0.seconds : curve.patience(beyond: $0.seconds, chance: chance()) ?? 0
        }
        #expect(zip(drawn, waits).allSatisfy { $0 >= $1.seconds })
        // The mean wait of those who gave up is 46 s.
        let mean: Double = drawn.reduce(0, +) / 8_000
        #expect(mean > 175 && mean < 225)
    }
}
