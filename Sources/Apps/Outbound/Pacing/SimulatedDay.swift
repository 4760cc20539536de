import Foundation

/// A campaign's day in steps of one second, with an endless list and agents who stay.
package struct SimulatedDay: Sendable {
    package struct Result: Sendable {
        package var calls = 0
        package var liveAnswers = 0
        package var abandoned = 0
        package var talkSeconds = 0.0
    }

    private struct Ringing {
        let began: Double
        let ends: Double
        let isAnswered: Bool
    }

    /// People answer within this range, which includes the machine detection.
    private static let answerSeconds = 4.0...20.0
    /// Of the other calls, this share is busy, a bad number or a machine, and ends within the same range.
    private static let earlyFailureShare = 0.4
    private static let ringSeconds = 30.0
    private static let abandonSeconds = 2.0
    /// Of the logarithm of talk times.
    private static let talkDeviation = 0.6

    package var agents = 20
    package var seconds = 8 * 3_600
    package var answerRate = 0.3
    /// The answer rate in the second half of the day.
    package var laterAnswerRate: Double?
    package var meanTalkSeconds = 90.0
    package var wrapUpSeconds = 15.0

    package init() {}

    package func run(_ pacer: Pacer, using random: inout some RandomNumberGenerator) -> Result {
        var result = Result()
        var ringing = [Ringing]()
        var waiting = [Double]()
        var busy: [(since: Double, until: Double)] = []
        var attempts: [Double?] = []
        var handleTimes: [Double] = []
        var history = CallHistory(attempts: [], handleTimes: [])
        for second in 0..<seconds {
            let now = Double(second)
            handleTimes += busy.filter { $0.until <= now }.map { $0.until - $0.since }
            busy.removeAll { $0.until <= now }
            for call in ringing where call.ends <= now {
                attempts.append(call.isAnswered ? call.ends - call.began : nil)
                if call.isAnswered { waiting.append(call.ends) }
            }
            ringing.removeAll { $0.ends <= now }
            while let since = waiting.first, now - since > Self.abandonSeconds || busy.count < agents {
                waiting.removeFirst()
                result.liveAnswers += 1
                guard now - since <= Self.abandonSeconds else {
                    result.abandoned += 1
                    continue
                }
                let talk = talkTime(using: &random)
                result.talkSeconds += min(talk, Double(seconds - second))
                busy.append((now, now + talk + wrapUpSeconds))
            }
            if second.isMultiple(of: 2) { history = CallHistory(attempts: attempts, handleTimes: handleTimes) }
            var situation = Pacer.Situation()
            situation.freeAgents = agents - busy.count
            situation.staff = agents
            situation.busyFor = busy.map { now - $0.since }
            situation.ringingFor = ringing.map { now - $0.began }
            situation.answered = waiting.count
            situation.liveAnswers = result.liveAnswers
            situation.abandoned = result.abandoned
            let rate = second < seconds / 2 ? answerRate : laterAnswerRate ?? answerRate
            for _ in 0..<pacer.decide(situation, history).calls {
                let isAnswered = Double.random(in: 0..<1, using: &random) < rate
                let isEarly = isAnswered || Double.random(in: 0..<1, using: &random) < Self.earlyFailureShare
                let length = isEarly ? Double.random(in: Self.answerSeconds, using: &random) : Self.ringSeconds
                ringing.append(Ringing(began: now, ends: now + length, isAnswered: isAnswered))
                result.calls += 1
            }
        }
        return result
    }

    /// Returns a log-normal time, by the Box-Muller transform.
    private func talkTime(using random: inout some RandomNumberGenerator) -> Double {
        let radius = (-2 * log(1 - Double.random(in: 0..<1, using: &random))).squareRoot()
        let normal = radius * cos(2 * .pi * Double.random(in: 0..<1, using: &random))
        return meanTalkSeconds * exp(Self.talkDeviation * normal - Self.talkDeviation * Self.talkDeviation / 2)
    }
}
