/// The estimates that follow from a campaign's recent calls.
package struct CallHistory: Sendable {
    /// The attempts and handle times that it uses.
    package static let length = 300
    /// The answer rate is the higher one of all these attempts and of the newest ones, so that a rise shows quickly.
    private static let shortLength = 40

    package let count: Int
    package let answerRate: Double
    private let delays: [Double]
    private let handleTimes: [Double]

    /// - Parameters:
    ///   - attempts: oldest first. For each, the seconds until it needed an agent, or nil if it never did.
    ///   - handleTimes: the seconds of talk and after-contact work.
    package init(attempts: [Double?], handleTimes: [Double]) {
        func rate(_ length: Int) -> Double {
            let recent = attempts.suffix(length)
            return Double(recent.count { $0 != nil } + 1) / Double(recent.count + 1)
        }
        count = attempts.count
        answerRate = max(rate(Self.length), rate(Self.shortLength))
        delays = attempts.suffix(Self.length).compactMap(\.self).sorted()
        self.handleTimes = handleTimes.suffix(Self.length).sorted()
    }

    /// Returns the chance that a call will still be answered after ringing this long.
    func chanceOfAnswer(after seconds: Double) -> Double {
        let later = answerRate * Double(Self.count(above: seconds, in: delays) + 1) / Double(delays.count + 1)
        return later / (later + 1 - answerRate)
    }

    /// Returns the chance that an agent who has been busy this long is free when a new call is typically answered.
    func chanceOfRelease(after seconds: Double) -> Double {
        guard !delays.isEmpty else { return 0 }
        let busy = Self.count(above: seconds, in: handleTimes)
        return Double(busy - Self.count(above: seconds + delays[delays.count / 2], in: handleTimes)) / Double(busy + 1)
    }

    private static func count(above value: Double, in sorted: [Double]) -> Int {
        var low = 0
        var high = sorted.count
        while low < high {
            let middle = (low + high) / 2
            if sorted[middle] > value { high = middle } else { low = middle + 1 }
        }
        return sorted.count - low
    }
}
