/// Decides when a ``Loop``'s next round begins. Times count from the start of its ``Scheduler``.
package struct LoopTiming: Sendable {
    /// Loops with a longer interval are spread over the seconds, so that not all run at once.
    private static let longestTick = Duration.seconds(5)

    private let interval: Duration
    private let spacing: Duration
    /// These replace the interval and the spacing once, after the current round.
    package var nextInterval: Duration?
    package var nextSpacing: Duration?
    private var periodic = Duration.zero
    private var earliest = Duration.zero
    private var requested: Duration?
    private var hurried: Duration?

    package init(interval: Duration, spacing: Duration) {
        self.interval = interval
        self.spacing = spacing
    }

    package var due: Duration {
        let spaced = max(earliest, min(periodic, requested ?? periodic))
        return min(spaced, hurried ?? spaced)
    }

    /// Requests a round by this time, or as soon after it as the spacing allows.
    package mutating func wake(at time: Duration) { requested = min(time, requested ?? time) }

    /// Requests a round by this time, whatever the spacing.
    package mutating func hurry(at time: Duration) { hurried = min(time, hurried ?? time) }

    /// Begins a round, which satisfies all requests so far. Returns whether it is a hurried one.
    package mutating func begin(now: Duration) -> Bool {
        defer {
            requested = nil
            hurried = nil
        }
        return hurried.map { $0 <= now } ?? false
    }

    /// Ends a round. The next periodic one is on the nearest tick that other loops share, because waking the threads
    /// costs more than most rounds do.
    package mutating func end(now: Duration) {
        let interval = nextInterval.take() ?? interval
        let tick = interval <= Self.longestTick ? interval : .seconds(1)
        periodic = tick * Int(((now + interval) / tick).rounded())
        earliest = now + (nextSpacing.take() ?? spacing)
    }
}
