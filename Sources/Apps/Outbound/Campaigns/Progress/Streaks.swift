import Synchronization

/// Counts bad results in a row for each campaign, so that an outage does not use up a list.
package final class Streaks: Sendable {
    package let limit: Int
    private let counts = Mutex<[String: Int]>([:])

    package init(limit: Int) { self.limit = limit }

    /// Returns whether the limit is reached.
    package func add(isBad: Bool, to campaign: String) -> Bool {
        counts.withLock { counts in
            counts[campaign] = isBad ? counts[campaign, default: 0] + 1 : nil
            return counts[campaign] ?? 0 >= limit
        }
    }
}
