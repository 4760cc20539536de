import Database
import Synchronization
import TandemSDK

/// Reads the feed once for all consumers of an instance, into a ``FeedWindow``. It never waits for a consumer.
///
/// A consumer outside the window reads from the cluster. An error closes the window, so each consumer meets and
/// handles that error itself, and the first to reach the feed's end opens a new one.
final class FeedReader: Sendable {
    private struct Waiter {
        let wakeUp: AsyncStream<Never>.Continuation
        let types: EventSelection
        let seconds: Int
        var passed = 0
    }

    private struct State {
        var window: FeedWindow?
        var lastUse = ContinuousClock.now
        var waiting: [String: Waiter] = [:]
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
    private let openings = AsyncStream.makeStream(of: Void.self, bufferingPolicy: .bufferingNewest(1))

    init(_ services: Services) { cluster = services.cluster.client(forChannel: "feed").onReservedConnections() }

    @Sendable func run() async {
        async let _: Void = endWaits()
        for await _ in openings.stream {
            while let position = state.withLock({ $0.window?.end.text }) {
                let page = try? await cluster.feed(
                    after: position, waitSeconds: TandemClient.longestFeedWait, limit: Self.batchLimit)
                guard !Task.isCancelled else { return }
                store(page)
                if page?.items.count != Self.batchLimit { try? await Task.sleep(for: Self.pause) }
            }
        }
    }

    /// Returns the next events, or none after the wait. A few events that the consumer skips do not end the wait.
    func read(
        after cursor: FeedCursor, for consumer: any FeedConsumer, waitSeconds: Int
    ) async throws -> FeedWindow.Batch {
        let (change, wakeUp) = AsyncStream.makeStream(of: Never.self)
        let waits = state.withLock { state in
            guard waitSeconds > 0, state.window?.end.text == cursor.text else { return false }
            state.waiting[consumer.name] = Waiter(wakeUp: wakeUp, types: consumer.eventTypes, seconds: waitSeconds)
            return true
        }
        if waits { for await _ in change {} }
        try Task.checkCancellation()
        if let batch = state.withLock({ $0.window })?.batch(after: cursor, limit: Self.batchLimit) {
            state.withLock { $0.lastUse = .now }
            return batch
        }
        let page = try await cluster.feed(after: cursor.text, waitSeconds: waitSeconds, limit: Self.batchLimit)
        let batch = FeedWindow.Batch(
            events: page.items, next: cursor.advanced(over: page.items, to: page.next),
            hasUnavailableShards: page.hasUnavailableShards, hasMore: page.items.count == Self.batchLimit,
            isShared: false)
        state.withLock { state in
            state.ownReads += 1
            guard state.window == nil, !batch.hasMore else { return }
            state.window = FeedWindow(from: batch.next, capacity: Self.windowCapacity)
            state.window?.hasUnavailableShards = page.hasUnavailableShards
            state.lastUse = .now
            openings.continuation.yield()
        }
        return batch
    }

    private func endWaits() async {
        var second = 0
        while await SharedTicks.sleep(upTo: .seconds(1)) {
            second += 1
            wake { second.isMultiple(of: $0.seconds) }
        }
    }

    private func wake(where isDue: (Waiter) -> Bool) {
        let due = state.withLock { state in
            let due = state.waiting.filter { isDue($0.value) }
            for name in due.keys { state.waiting[name] = nil }
            return due
        }
        for waiter in due.values { waiter.wakeUp.finish() }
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
            for name in Array(state.waiting.keys) { state.waiting[name]?.passed += events.count }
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
