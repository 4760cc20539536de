import Foundation
import Primitives
import Routing
import Testing

/// What customers are told of their wait, held against what becomes of it (routing-semantics 9).
@Suite struct WaitEstimateCalibrationTests {
    /// Waits of exponential length whose mean is so many times what was told.
    @Test(arguments: [0.5, 1.0, 5.0])
    func `eight of ten waits come to end within the range, however wrong theory is`(factor: Double) {
        var random = SeededRandom(seed: 7)
        var told = WaitEstimateCalibration()
        var within = 0
        for number in 0..<20_000 {
            let range = told.corrected(ExpectedWait(seconds: 100, low: 10.5, high: 230))
            #expect(range.low <= 100 && range.high >= 100 && range.seconds == 100)
            let wait = -log(Double.random(in: 0.000_001...1, using: &random)) * 100 * factor
            told.ended(range, after: TimeSpan(microseconds: Int64(wait * 1_000_000)))
            if number >= 10_000, range.low <= wait, wait <= range.high { within += 1 }
        }
        #expect((7_700...8_300).contains(within), "\(within) of 10,000")
        #expect(told.count == 20_000 && told.within > 15_000)
    }

    @Test func `a wait that was told counts when an agent ends it, and when its customer does`() throws {
        var bench = Bench.queue("ann")
        let work = try bench.connected("c0")
        bench.give(.worked(HandledWork(.chat, ContactTimes(talk: .seconds(60))), Ticket("c0"), ann))
        #expect(bench.state.figures.calibrations.isEmpty, "who does not wait is told nothing")
        bench.enqueue("c1")
        bench.enqueue("c2")
        #expect(bench.ticket("c2")?.expectedWait?.seconds == 120)
        bench.wait(.seconds(100))
        bench.give(.withdraw(Ticket("c2"), .abandon))
        #expect(bench.state.figures.calibrations[.chat]?.count == 1)
        #expect(error(bench) == 20)
        bench.give(.withdraw(work.ticket, .end))
        bench.available("ann")
        let award = QueueCommand.award(Ticket("c1"), reservation: 1, media: .chat, bench.snapshot("ann"))
        let next = try #require(bench.give(award).offered(to: "ann"))
        bench.give(.ringing(next.ticket, attempt: next.attempt, ann))
        bench.give(.acceptOffer(next.offer, ann))
        #expect(bench.state.figures.calibrations[.chat]?.count == 2)
        #expect(error(bench) == 30, "60 told, 100 waited")
    }

    private func error(_ bench: Bench<QueueState>) -> Double? {
        bench.state.figures.calibrations[.chat]?.meanError.map { $0.rounded() }
    }
}
