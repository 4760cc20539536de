import Primitives
import Routing
import Testing

@Suite struct DeliveryLogTests {
    private func log(tracking numbers: some Sequence<UInt64>) -> DeliveryLog {
        var log = Transcript(key: []).deliveries
        for number in numbers { log.track(number) }
        return log
    }

    @Test func `the order and repetition of reports do not change the states`() {
        var random = SeededRandom(seed: 1)
        let numbers: [UInt64] = [1, 2, 4, 6]
        for _ in 0..<300 {
            let reports = (0..<6).map { _ -> DeliveryReport in
                let state = DeliveryState.allCases[Int(random.pick(1...4))]
                let isCumulative = state != .failed && random.chance(300)
                return DeliveryReport(
                    state, of: UInt64(random.pick(1...6)), reason: "bounced", includesEarlier: isCumulative)
            }
            var (ordered, shuffled) = (log(tracking: numbers), log(tracking: numbers))
            for report in reports { ordered.record(report) }
            for report in (reports + reports).shuffled(using: &random) { shuffled.record(report) }
            #expect(numbers.map(ordered.state) == numbers.map(shuffled.state))
            #expect(numbers.map(ordered.reason) == numbers.map(shuffled.reason))
            #expect(shuffled.state(of: 3) == nil)
        }
    }

    @Test func `only the newest states and reasons are retained`() throws {
        var log = log(tracking: UInt64(1)...101)
        for number in UInt64(1)...101 { log.record(DeliveryReport(.failed, of: number, reason: "full")) }
        #expect(log.state(of: 1) == .failed && log.reason(of: 1) == nil)
        log.track(5_001)
        #expect(log.state(of: 1) == nil && log.reason(of: 2) == "full")
        #expect(log.state(of: 5_001) == .pending)
        #expect(try DeliveryLog(decoding: log.encoded) == log)
    }
}
