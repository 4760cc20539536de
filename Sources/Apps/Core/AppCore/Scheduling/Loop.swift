import Synchronization

/// Periodic work, in rounds that the ``Scheduler`` starts. One task runs them, so a round that hangs delays no other
/// loop. All wake-ups during a round or its spacing lead to one further round.
package final class Loop: Sendable {
    /// The interval of a loop that expects no work before a signal, and so the longest delay that a lost one causes.
    package static let restInterval = Duration.seconds(15)

    private let name: String
    private let number: Int
    private let scheduler: Scheduler
    private let starts: AsyncStream<Void>
    private let subscriptions = Mutex<[Hub.Subscription]>([])

    init(_ name: String, number: Int, starts: AsyncStream<Void>, of scheduler: Scheduler) {
        self.name = name
        self.number = number
        self.starts = starts
        self.scheduler = scheduler
    }

    deinit { scheduler.remove(number) }

    /// Makes the topic's signals, and the possible loss of any, wake this loop.
    package func woken(by topic: String, on hub: Hub) -> Loop {
        let subscription = hub.subscribe(to: topic) { [weak self] _ in self?.wake() }
        subscriptions.withLock { $0.append(subscription) }
        return self
    }

    /// Runs rounds until the task is cancelled. An error is logged, and ends only its round.
    package func run(isolation: isolated (any Actor)? = #isolation, _ round: () async throws -> Void) async {
        while await next() {
            do { try await round() } catch {
                if !Task.isCancelled { scheduler.failures.report("the loop \(name) failed, and continues", error) }
            }
        }
    }

    /// Ends the current round and waits for the next. Returns false once the task is cancelled.
    package func next() async -> Bool {
        scheduler.endRound(of: number)
        for await _ in starts where !Task.isCancelled { return true }
        scheduler.remove(number)
        return false
    }

    /// Whether ``hurry(after:)`` has started the current round, which should then postpone nothing.
    package var isHurried: Bool { scheduler.isHurried(number) }

    /// Starts a round after this delay, or as soon after it as the spacing allows. Any earlier round replaces it.
    package func wake(after delay: Duration = .zero) { scheduler.change(number) { $0.wake(at: $1 + delay) } }

    /// Works like ``wake(after:)``, but disregards the spacing.
    package func hurry(after delay: Duration = .zero) { scheduler.change(number) { $0.hurry(at: $1 + delay) } }

    /// Replaces the interval once, after the current round.
    package func setNextInterval(_ interval: Duration) {
        scheduler.change(number) { timing, _ in timing.nextInterval = interval }
    }

    /// Replaces the spacing once, after the current round.
    package func setNextSpacing(_ spacing: Duration) {
        scheduler.change(number) { timing, _ in timing.nextSpacing = spacing }
    }

    /// Starts the next round this long after the current one, and lets no wake-up shorten that.
    package func retry(after pause: Duration) {
        setNextSpacing(pause)
        wake()
    }
}
