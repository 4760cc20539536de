import Pacing
import Primitives
import Testing

@Suite struct PacingTests {
    private let history = CallHistory(
        attempts: (0..<300).map { $0.isMultiple(of: 4) ? 10 : nil }, handleTimes: (0..<100).map { 60 + Double($0) })

    private func decide(
        _ mode: Pacer.Mode, history: CallHistory? = nil, _ change: (inout Pacer.Situation) -> Void = { _ in }
    ) -> Pacer.Decision {
        var situation = Pacer.Situation()
        (situation.freeAgents, situation.staff, situation.liveAnswers) = (4, 20, 1_000)
        change(&situation)
        return Pacer(mode, abandonCap: 0.03, minimumAgents: 7).decide(situation, history ?? self.history)
    }

    @Test func `progressive has one call for each free agent`() {
        #expect(decide(.progressive).calls == 4)
        #expect(decide(.progressive) { ($0.ringingFor, $0.answered) = ([3, 9], 1) }.calls == 1)
    }

    @Test func `power dials ahead, and predictive also counts on agents who are about to finish`() {
        let busy = [Double](repeating: 140, count: 16)
        #expect(decide(.power).calls > 4)
        #expect(decide(.power) { $0.busyFor = busy } == decide(.power))
        #expect(decide(.predictive) { $0.busyFor = busy }.calls > decide(.power).calls)
        #expect(decide(.predictive) { $0.freeAgents = 0 }.calls == 0)
    }

    @Test func `it is progressive with few agents, little history or a spent budget`() {
        let decisions = [
            decide(.predictive) { $0.staff = 6 },
            decide(.predictive, history: CallHistory(attempts: [nil, 5], handleTimes: [])),
            decide(.predictive) { $0.abandoned = 27 },
        ]
        #expect(decisions.map(\.fallback) == [.fewAgents, .littleHistory, .abandonCap])
        #expect(decisions.allSatisfy { $0.calls == 4 })
    }

    @Test func `the cap would hold if every call were answered`() {
        var random = SeededRandom(seed: 7)
        for round in 0..<300 {
            let (free, ringing) = (Int.random(in: 0...15, using: &random), Int.random(in: 0...10, using: &random))
            let (live, abandoned) = (Int.random(in: 0...600, using: &random), Int.random(in: 0...10, using: &random))
            let calls = decide(.predictive) {
                ($0.freeAgents, $0.liveAnswers, $0.abandoned) = (free, live, abandoned)
                ($0.ringingFor, $0.busyFor) = (Array(repeating: 25, count: ringing), Array(repeating: 150, count: 10))
            }.calls
            guard calls > 0, ringing + calls > free else { continue }
            #expect(Double(abandoned + ringing + calls - free) <= 0.03 * Double(live), "round \(round)")
        }
    }

    @Test func `a jump in the answer rate stays below the cap, and agents talk more than in progressive mode`() {
        var (day, random) = (SimulatedDay(), SeededRandom(seed: 3))
        (day.seconds, day.answerRate, day.laterAnswerRate, day.meanTalkSeconds) = (3_000, 0.2, 0.95, 40)
        let results = [Pacer.Mode.progressive, .predictive].map {
            day.run(Pacer($0, abandonCap: 0.03, minimumAgents: 7), using: &random)
        }
        #expect(results[0].abandoned == 0 && results[1].abandoned > 0)
        #expect(Double(results[1].abandoned) <= 0.03 * Double(results[1].liveAnswers))
        #expect(results[1].talkSeconds > results[0].talkSeconds)
    }
}
