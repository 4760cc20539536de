import Database
import Synchronization
import TandemSDK

/// Reads the feed once for all consumers of an instance, into a ``FeedWindow``. It never waits for a consumer.
///
/// A consumer outside the window reads from the cluster. An error closes the window, so each consumer meets and
/// handles that error itself, and the first to reach the feed's end opens a new one.
final class FeedReader: Sendable {
    private struct Subscriber {
        let loop: Loop
        let types: EventSelection
        /// The events since its last read.
        var passed = 0
    }

    private struct State {
        var window: FeedWindow?
        var lastUse = ContinuousClock.now
        var subscribers: [String: Subscriber] = [:]
        var sharedReads = 0
        var ownReads = 0
    }

    static let batchLimit = 500
    private static let windowCapacity = 3_000
    /// The events of one step collect during this pause, and share a page.
    private static let pause = Duration.milliseconds(150)
    /// An instance whose consumers all stand by stops reading after this long.
    private static let unusedLimit = Duration.seconds(30)

    let cluster: TandemClient
    private let state = Mutex(State())
    private let loop: Loop

    init(_ services: Services) {
        cluster = services.cluster.client(forChannel: "feed").onReservedConnections()
        loop = services.scheduler.loop("feed reader", every: Self.unusedLimit)
    }

    @Sendable func run() async {
        await loop.run {
            guard let position = state.withLock({ $0.window?.end.text }) else { return }
            let page = try? await cluster.feed(
                after: position, waitSeconds: TandemClient.longestFeedWait, limit: Self.batchLimit)
            guard !Task.isCancelled else { return }
            store(page)
            loop.retry(after: page?.items.count == Self.batchLimit ? .zero : Self.pause)
        }
    }

    /// Wakes the loop for the consumer's events, and after many that it skips.
    func subscribe(_ consumer: any FeedConsumer, _ loop: Loop) {
        state.withLock { $0.subscribers[consumer.name] = Subscriber(loop: loop, types: consumer.eventTypes) }
    }

    func unsubscribe(_ consumer: any FeedConsumer) { state.withLock { $0.subscribers[consumer.name] = nil } }

    /// Returns the next events, without waiting for any.
    func read(after cursor: FeedCursor, for consumer: any FeedConsumer) async throws -> FeedWindow.Batch {
        state.withLock { $0.subscribers[consumer.name]?.passed = 0 }
        if let batch = state.withLock({ $0.window })?.batch(after: cursor, limit: Self.batchLimit) {
            state.withLock { $0.lastUse = .now }
            return batch
        }
        let page = try await cluster.feed(after: cursor.text, limit: Self.batchLimit)
        let batch = FeedWindow.Batch(
            events: page.items, next: cursor.advanced(over: page.items, to: page.next),
            hasUnavailableShards: page.hasUnavailableShards, hasMore: page.items.count == Self.batchLimit,
            isShared: false)
        let hasOpened = state.withLock { state in
            state.ownReads += 1
            guard state.window == nil, !batch.hasMore else { return false }
            state.window = FeedWindow(from: batch.next, capacity: Self.windowCapacity)
            state.window?.hasUnavailableShards = page.hasUnavailableShards
            state.lastUse = .now
            return true
        }
        if hasOpened {
            loop.wake()
            // The window lacks the events before its start, which another consumer may not have read.
            wake { _ in true }
        }
        return batch
    }

    private func wake(where isDue: (Subscriber) -> Bool) {
        for subscriber in state.withLock({ $0.subscribers }).values where isDue(subscriber) { subscriber.loop.wake() }
    }

    private func store(_ page: FeedPage?) {
        let events = page?.items ?? []
        let isClosed = state.withLock { state in
            state.sharedReads += 1
            if let page, state.lastUse + Self.unusedLimit > .now {
                state.window?.append(page.items, next: page.next)
                state.window?.hasUnavailableShards = page.hasUnavailableShards
            } else {
                state.window = nil
            }
            for name in Array(state.subscribers.keys) { state.subscribers[name]?.passed += events.count }
            return state.window == nil
        }
        wake { isClosed || $0.passed >= FeedProgress.eventLimit || events.contains(where: $0.types.contains) }
    }

    var metric: MetricFamily {
        var reads = MetricFamily("tandem_apps_feed_reads_total", "Pages read for all consumers, or by one that lags.")
        reads.add(state.withLock { $0.sharedReads }, ["reader": "shared"])
        reads.add(state.withLock { $0.ownReads }, ["reader": "consumer"])
        return reads
    }
}
