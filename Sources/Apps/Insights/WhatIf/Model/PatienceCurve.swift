import Foundation

/// The Kaplan-Meier estimate of how long customers wait before they give up.
///
/// An abandon shows a customer's patience, and any other wait is a lower bound. Beyond the longest wait, customers give
/// up at the sample's average rate.
package struct PatienceCurve: Sendable {
    /// The share of customers who still wait after each abandon.
    private var steps: [(time: Double, share: Double)] = []
    private let longestWait: Double
    private let totalWait: Double

    package init(_ waits: [(seconds: Double, isAbandoned: Bool)]) {
        let sorted = waits.sorted {
            $0.seconds == $1.seconds ? $0.isAbandoned && !$1.isAbandoned : $0.seconds < $1.seconds
        }
        longestWait = sorted.last?.seconds ?? 0
        totalWait = sorted.reduce(0) { $0 + $1.seconds }
        var share = 1.0
        for (index, wait) in sorted.enumerated() where wait.isAbandoned {
            share *= 1 - 1 / Double(sorted.count - index)
            steps.append((wait.seconds, share))
        }
    }

    var abandons: Int { steps.count }

    /// Returns the patience of a customer who is known to wait longer than `waited`; nil if no customer gave up.
    /// - Parameter chance: a uniform random number between 0 and 1, both excluded.
    package func patience(beyond waited: Double, chance: Double) -> Double? {
        guard let last = steps.last else { return nil }
        let passed = firstStep { $0.time > waited }
        let share = passed > 0 ? steps[passed - 1].share : 1
        let index = firstStep { $0.share < share * chance }
        if index < steps.count { return steps[index].time }
        let rest = share > 0 ? share * chance / last.share : chance
        return max(longestWait, waited) - log(rest) * totalWait / Double(abandons)
    }

    private func firstStep(where isReached: ((time: Double, share: Double)) -> Bool) -> Int {
        var low = 0
        var high = steps.count
        while low < high {
            let middle = (low + high) / 2
            if isReached(steps[middle]) { high = middle } else { low = middle + 1 }
        }
        return low
    }
}
