import Foundation
import Supervision
import Testing

@Suite struct DelayedSwitchTests {
    /// Each character is one observation, ten seconds after the previous one.
    @Test(arguments: [
        ("0110", 0.0, "0110"), ("1111000", 20, "0011110"), ("11011011", 20, "00000000"), ("111001001", 20, "001111111"),
    ])
    func `follows only a condition that lasts`(conditions: String, delay: Double, expected: String) {
        var state = DelayedSwitch()
        var seen = ""
        for (step, condition) in conditions.enumerated() {
            state.observe(condition == "1", delay: delay, now: Date(timeIntervalSince1970: Double(step) * 10))
            seen += state.isOn ? "1" : "0"
        }
        #expect(seen == expected)
    }
}
