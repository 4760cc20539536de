import Foundation

/// Decides how many calls a campaign starts.
///
/// It never has more calls without an agent than the day's abandon budget can absorb, even if all of them are answered.
/// Within that bound, it adds calls while the newest one is unlikely to be abandoned.
package struct Pacer: Sendable {
    package enum Mode: String, CaseIterable, Sendable {
        case progressive, power, predictive
    }

    /// The reason for pacing progressively in another mode.
    package enum Fallback: String, CaseIterable, Sendable {
        case fewAgents, littleHistory, abandonCap
    }

    package struct Situation: Sendable {
        package var freeAgents = 0
        /// For each agent who has one of the campaign's calls, the seconds since it was connected.
        package var busyFor: [Double] = []
        /// The agents who take calls, free or not.
        package var staff = 0
        /// For each call that is not answered yet, the seconds since it was dialled.
        package var ringingFor: [Double] = []
        /// The answered calls that have no agent yet.
        package var answered = 0
        /// The day's answers by people, and the abandoned ones among them.
        package var liveAnswers = 0
        package var abandoned = 0

        package init() {}
    }

    package struct Decision: Equatable, Sendable {
        package let calls: Int
        package let fallback: Fallback?

    }

    /// The recent attempts below which there is no estimate.
    package static let minimumHistory = 50
    /// The rest of the cap is left for agents who leave, or take inbound work, while calls ring.
    private static let usedShareOfCap = 0.9
    private static let callsPerAgentLimit = 10
    /// The most calls that one decision starts.
    private static let stepLimit = 100
    /// The accepted risk for the newest call, in multiples of the cap, when the budget is ample.
    private static let highestRisk = 4.0

    package let mode: Mode
    /// The highest share of live answers that may be abandoned, from 0 to 1.
    package let abandonCap: Double
    package let minimumAgents: Int

    package init(_ mode: Mode, abandonCap: Double, minimumAgents: Int) {
        self.mode = mode
        self.abandonCap = abandonCap
        self.minimumAgents = minimumAgents
    }

    package func decide(_ now: Situation, _ history: CallHistory) -> Decision {
        let unassigned = now.ringingFor.count + now.answered
        let safe = max(0, now.freeAgents - unassigned)
        let budget = Int(abandonCap * Self.usedShareOfCap * Double(now.liveAnswers)) - now.abandoned
        let fallback: Fallback? =
            if now.staff < minimumAgents { .fewAgents } else if history.count < Self.minimumHistory {
                .littleHistory
            } else if budget < 1 { .abandonCap } else { nil }
        guard mode != .progressive, fallback == nil else {
            return Decision(calls: min(safe, Self.stepLimit), fallback: mode == .progressive ? nil : fallback)
        }

        var answers = Counts()
        for age in now.ringingFor { answers.add(history.chanceOfAnswer(after: age)) }
        var releases = Counts()
        if mode == .predictive { for age in now.busyFor { releases.add(history.chanceOfRelease(after: age)) } }
        let most = min(
            now.freeAgents + budget, (now.freeAgents + Int(releases.mean.rounded())) * Self.callsPerAgentLimit)
        // A budget that barely covers the calls in flight is saved up, because without it the campaign is progressive.
        let needed = Double(max(1, unassigned - now.freeAgents))
        let accepted = abandonCap * min(Self.highestRisk, Double(budget) / needed - 0.5)
        var calls = 0
        while calls < Self.stepLimit {
            let risk = answers.chance(ofAtLeast: now.freeAgents - now.answered, plus: releases)
            guard calls < safe || (unassigned + calls < most && risk <= accepted) else { break }
            answers.add(history.answerRate)
            calls += 1
        }

        return Decision(calls: calls, fallback: nil)
    }
}

/// The distribution of the number of independent events that occur.
private struct Counts {
    private var chances = [1.0]
    private(set) var mean = 0.0

    mutating func add(_ chance: Double) {
        guard chance > 0 else { return }
        mean += chance
        chances.append(0)
        for count in chances.indices.reversed() {
            chances[count] = chances[count] * (1 - chance) + (count == 0 ? 0 : chances[count - 1] * chance)
        }
    }

    /// Returns the chance that the number reaches `base` plus another such number.
    func chance(ofAtLeast base: Int, plus other: Counts) -> Double {
        var tails = chances + [0]
        for count in chances.indices.reversed() { tails[count] += tails[count + 1] }
        return other.chances.enumerated().reduce(0) {
            $0 + $1.element * tails[max(0, min(chances.count, base + $1.offset))]
        }
    }
}
