/// Lets periodic tasks wake together. Waking the threads costs more than most of these tasks do.
package enum SharedTicks {
    private static let origin = ContinuousClock.now
    /// Longer intervals stay spread over the seconds, so that not all tasks run at once.
    private static let longestTick = Duration.seconds(1)

    /// Sleeps until the last tick within the interval. Returns false if the task is cancelled.
    package static func sleep(upTo interval: Duration) async -> Bool {
        (try? await Task.sleep(until: origin + end(of: interval, from: origin.duration(to: .now)))) != nil
    }

    package static func end(of interval: Duration, from now: Duration) -> Duration {
        let tick = min(interval, longestTick)
        return tick * Int((now + interval) / tick)
    }
}
