import Accounts
import Testing

@Suite struct SignInOrderTests {
    private let start = ContinuousClock.now
    private var order = SignInOrder<String>(runningLimit: 1)

    @discardableResult
    private mutating func arrive(_ name: String, at second: Int) -> SignInOrder<String>.Admission {
        order.arrive(name, key: name, now: start + .seconds(second))
    }

    @Test mutating func aCrowdThatKeepsRetryingIsServedInTheOrderOfItsFirstAttempts() {
        var served: [String] = []
        var refusals = 0
        for number in 0..<200 { arrive("\(number)", at: 0) }
        for second in 1..<400 {
            arrive("\(199 + second)", at: second)
            let (next, refused) = order.finish(now: start + .seconds(second))
            served += next.map { [$0] } ?? []
            refusals += refused.count
            for name in refused.reversed() { arrive(name, at: second) }
        }
        #expect(refusals > 200)
        // A later one runs only in the moments in which the earlier ones are between two attempts.
        #expect(Set(served.prefix(210)).isSuperset(of: (1..<200).map(String.init)))
    }

    @Test(arguments: [(169, "early"), (170, "late")])
    mutating func aPlaceIsKeptForTwoMinutes(second: Int, expected: String) {
        arrive("running", at: 0)
        arrive("early", at: 0)
        let timedOut = order.finish(now: start + .seconds(50))
        #expect(timedOut.next == nil && timedOut.refused == ["early"])
        let admissions = ["other", "late", "early"].map { arrive($0, at: second) }
        #expect(admissions == [.runs, .waits, .waits])
        let next = order.finish(now: start + .seconds(second)).next
        #expect(next == expected)
    }

    @Test mutating func aFullQueueRefusesAtOnce() {
        let admissions = (0...10_001).map { arrive("\($0)", at: 0) }
        #expect(admissions.suffix(2) == [.waits, .refused])
    }
}
