import Database
import Foundation
import Synchronization
import TandemSDK

/// Runs one ``FeedConsumer`` while this instance holds its advisory lock, and stands by otherwise.
final class FeedRunner: Sendable {
    private enum State: String, CaseIterable {
        case standby, belowVersionFloor, resynchronizing, consuming, failing
    }

    private struct Statistics {
        var state = State.standby
        var events = 0
        var resynchronizations = 0
        var lagSeconds = 0
        var deferred = 0
    }

    private static let connections = 4
    /// One page wakes many consumers, whose transactions are short enough to take turns.
    private static let growthDelay = Duration.milliseconds(200)
    /// A change of the stored state by others, such as a restore, is noticed at the next commit or after about this.
    private static let refreshInterval = Duration.seconds(3)
    private static let idleInterval = Duration.seconds(2)
    /// Events that can wait share a transaction in this many batch intervals.
    private static let postponement = 3
    private static let claimInterval = Duration.seconds(1)
    private static let longestPause = Duration.seconds(8)

    private let consumer: any FeedConsumer
    private let deferred: DeferredEvents
    private let erasure: ErasureConsumer
    private let services: Services
    private let reader: FeedReader
    private let positions: FeedPositions
    private let loop: Loop
    /// The consumers' own pool, so that requests never wait for them.
    private let database: Database
    private let isPrepared = Atomic(false)
    /// The table from which `progress` was read.
    private let table = Mutex(0)
    /// Nil while no position is stored.
    private let progress = Mutex<FeedProgress?>(nil)
    /// A position that was read before this time is outdated.
    private let lastMove = Mutex(ContinuousClock.now)
    /// The stored state must be read again after this time.
    private let lastDoubt = Mutex(ContinuousClock.now)
    /// When the batch after this position first failed.
    private let firstFailure = Mutex<(position: String, time: Date)?>(nil)
    private let statistics = Mutex(Statistics())

    static func install(in registry: inout Registry, _ erasure: ErasureConsumer, _ services: Services) -> [FeedRunner] {
        let database = services.database.pool(connections: connections, growthDelay: growthDelay)
        let reader = FeedReader(services)
        let positions = FeedPositions(of: registry.feedConsumers.map(\.name), in: database)
        let runners = registry.feedConsumers.map { FeedRunner($0, erasure, services, database, reader, positions) }
        registry.backgroundTasks.append(reader.run)
        for runner in runners { registry.backgroundTasks.append(runner.run) }
        services.metrics.register { metrics(of: runners) + [reader.metric] }
        return runners
    }

    /// Returns the consumers on this instance that have not read all events that the cluster has now.
    static func behind(among runners: [FeedRunner]) async throws -> [String] {
        var names: [String] = []
        var isCurrent: [String: Bool] = [:]
        for runner in runners {
            let state = runner.statistics.withLock { $0.state }
            guard state != .standby, state != .belowVersionFloor else { continue }
            guard state == .consuming, let position = runner.progress.withLock({ $0?.cursor.text }) else {
                names.append(runner.consumer.name)
                continue
            }
            if isCurrent[position] == nil {
                let page = try await runner.reader.cluster.feed(after: position, limit: 1)
                isCurrent[position] = page.items.isEmpty && !page.hasUnavailableShards
            }
            if isCurrent[position] == false { names.append(runner.consumer.name) }
        }
        return names
    }

    /// The events that this instance has applied or skipped.
    var eventCount: Int { statistics.withLock { $0.events } }

    private init(
        _ consumer: any FeedConsumer, _ erasure: ErasureConsumer, _ services: Services, _ database: Database,
        _ reader: FeedReader, _ positions: FeedPositions
    ) {
        self.consumer = consumer
        self.erasure = erasure
        self.services = services
        deferred = DeferredEvents(consumer, services)
        self.database = database
        self.reader = reader
        self.positions = positions
        loop = services.scheduler.loop("feed \(consumer.name)", every: Self.idleInterval, followsClock: true)
    }

    private var lockName: String { FeedPositions.lockPrefix + consumer.name }

    /// As of the last refresh.
    private var hasDeferred: Bool { statistics.withLock { $0.deferred > 0 } }

    @Sendable func run() async {
        var pause = RetryPause(first: Self.claimInterval, longest: Self.longestPause)
        while await loop.next() {
            do {
                try await consume { pause.reset() }
                pause.reset()
                enter(.standby)
                loop.setNextInterval(Self.claimInterval)
            } catch TandemError.refused(let problem) where problem.isBelowVersionFloor {
                pause.reset()
                enter(.belowVersionFloor)
                loop.setNextInterval(Self.claimInterval)
            } catch {
                guard !Task.isCancelled else { return }
                enter(.failing)
                if database.isResponding {
                    services.failures.report("the feed consumer \(consumer.name) failed and will retry", error)
                } else {
                    // The monitor logs the outage and paces the reconnects. A retry costs nothing until it succeeds.
                    pause.reset()
                }
                // Another instance may be able to reach what this one cannot.
                await database.releaseLock(lockName)
                loop.retry(after: pause.next())
            }
        }
    }

    /// Returns when another instance holds the lock.
    private func consume(didProgress: () -> Void) async throws {
        // In any other state, the lock's holder can be this instance.
        let isStandby = statistics.withLock { $0.state == .standby }
        if isStandby, try await refresh(maximumAge: Self.claimInterval / 2).isLocked { return }
        guard try await database.holdsLock(lockName) else { return }
        doubt()
        if !isPrepared.load(ordering: .relaxed) { try await consumer.prepare() }
        isPrepared.store(true, ordering: .relaxed)
        reader.subscribe(consumer, loop)
        defer { reader.unsubscribe(consumer) }
        var postponedUntil = ContinuousClock.now
        // A connection that was replaced has lost the lock, so each batch claims it again.
        while try await database.holdsLock(lockName) {
            try await refresh(maximumAge: Self.refreshInterval)
            let current = progress.withLock { $0 }
            guard let current, let batch = try await read(after: current.cursor) else {
                try await resynchronize(replacing: current?.stored)
                continue
            }
            let events = batch.events.filter(consumer.eventTypes.contains)
            let canWait = !events.isEmpty && !batch.hasMore && events.allSatisfy(consumer.canWait)
            if canWait, .now < postponedUntil, !loop.isHurried {
                loop.hurry(after: postponedUntil - .now)
            } else {
                try await process(events, of: batch, after: current)
                if !events.isEmpty { postponedUntil = .now + consumer.batchInterval * Self.postponement }
            }
            didProgress()
            let lag = batch.events.map(\.time).min().map { max(0, Int(services.now.timeIntervalSince($0))) }
            statistics.withLock {
                $0.state = .consuming
                $0.lagSeconds = lag ?? 0
            }
            guard !batch.hasMore else { continue }
            if !batch.isShared || !events.isEmpty || hasDeferred { loop.setNextSpacing(consumer.batchInterval) }
            // The batch can have met another stored position, and then is still to do.
            if progress.withLock({ $0?.cursor.text }) != batch.next.text { loop.wake() }
            if hasDeferred { loop.setNextInterval(Self.claimInterval) }
            guard await loop.next() else { return }
        }
    }

    private func doubt() { lastDoubt.withLock { $0 = .now } }

    /// Continues from the stored position if that is not the one that this runner knows.
    @discardableResult
    private func refresh(maximumAge: Duration) async throws -> FeedPositions.Entry {
        let oldest = max(lastDoubt.withLock { $0 }, ContinuousClock.now - maximumAge)
        let entry = try await positions.entry(of: consumer.name, readAfter: oldest)
        statistics.withLock { $0.deferred = entry.deferred }
        // Skipped events can concern the restored rows, even if the stored position is the same.
        let wasRestored = entry.table != table.withLock { $0 }
        let hasMoved = entry.position != progress.withLock { $0?.stored }
        if entry.readAt >= lastMove.withLock({ $0 }), wasRestored || hasMoved {
            table.withLock { $0 = entry.table }
            progress.withLock { $0 = entry.position.map { FeedProgress(stored: FeedCursor($0)) } }
        }
        return entry
    }

    private func process(_ events: [TandemEvent], of batch: FeedWindow.Batch, after current: FeedProgress) async throws
    {
        // Consumers also skip events, call the cluster and delete files, which a former primary must not allow.
        if hasDeferred || !events.isEmpty { try await database.fence() }
        if hasDeferred {
            try await deferred.retry(erasure: erasure, in: database)
            doubt()
        }
        if batch.hasUnavailableShards { firstFailure.withLock { $0 = nil } }
        if let idle = consumer.idleCondition, !events.isEmpty, !hasDeferred,
            try await move(from: current.stored, to: batch.next, if: idle, in: database)
        {
            didStore(batch.next)
        } else if await isAffected(by: events) {
            guard try await apply(events, from: current.stored, to: batch.next) else { return }
        } else {
            var next = current
            next.skip(batch, now: services.now)
            progress.withLock { $0 = next }
            if next.isDueForStoring(now: services.now) {
                try await store(next.cursor, replacing: next.stored)
            }
        }
        statistics.withLock { $0.events += batch.events.count }
    }

    /// The effect can depend on a deferred event. A failure is left to `apply`, which can set its cause aside.
    private func isAffected(by events: [TandemEvent]) async -> Bool {
        guard !events.isEmpty, !hasDeferred else { return !events.isEmpty }
        return (try? await consumer.isAffected(by: events, in: database)) ?? true
    }

    /// Returns nil if the cluster can no longer continue from this position.
    private func read(after cursor: FeedCursor) async throws -> FeedWindow.Batch? {
        do {
            return try await reader.read(after: cursor, for: consumer)
        } catch let error as TandemError where error.status == 410 {
            services.failures.report("the feed consumer \(consumer.name) missed events and resynchronizes", error)
            return nil
        }
    }

    private func resynchronize(replacing stored: String?) async throws {
        defer { doubt() }
        let position = try await reader.cluster.feedPosition()
        enter(.resynchronizing)
        if hasDeferred { try await database.transaction { try await deferred.discardOutdated(in: $0) } }
        try await database.fence()
        let isComplete = try await withThrowingTaskGroup(of: Bool.self) { group in
            group.addTask { [self] in
                try await consumer.resynchronize(in: database)
                return true
            }
            group.addTask { [self] in
                let checks = services.scheduler.loop("feed lock", every: Self.claimInterval)
                while await checks.next(), (try? await database.holdsLock(lockName)) ?? true {}
                return false
            }
            defer { group.cancelAll() }
            return try await group.next() ?? false
        }
        guard isComplete else { return }
        try await store(FeedCursor(position), replacing: stored)
        statistics.withLock {
            $0.resynchronizations += 1
            $0.state = .consuming
        }
    }

    /// The first attempt saves the queries that deferring needs, unless events are deferred already.
    private func apply(_ events: [TandemEvent], from old: String, to new: FeedCursor) async throws -> Bool {
        let failingSince = firstFailure.withLock { $0?.position == old ? $0?.time : nil } ?? services.now
        var deferred = deferred
        deferred.defersAnyFailure = services.now.timeIntervalSince(failingSince) >= FeedRetryPolicy.stallLimit
        do {
            do {
                return try await commit(events, from: old, to: new, deferring: hasDeferred ? deferred : nil)
            } catch  where !hasDeferred && deferred.defers(error) {
                return try await commit(events, from: old, to: new, deferring: deferred)
            }
        } catch {
            firstFailure.withLock { $0 = (old, failingSince) }
            throw error
        }
    }

    /// Returns false, and applies nothing, if the stored position is no longer `old`.
    private func commit(
        _ events: [TandemEvent], from old: String, to new: FeedCursor, deferring deferred: DeferredEvents?
    ) async throws -> Bool {
        let hasMoved = try await database.transaction { transaction in
            guard try await move(from: old, to: new, in: transaction) else { return false }
            if let deferred {
                try await deferred.applyOrDefer(events, in: transaction)
            } else {
                try await consumer.apply(events, in: transaction)
            }
            return true
        }
        if hasMoved { didStore(new) }
        if !hasMoved || deferred != nil { doubt() }
        return hasMoved
    }

    private func store(_ cursor: FeedCursor, replacing old: String?) async throws {
        let hasMoved = try await move(from: old, to: cursor, in: database)
        if hasMoved { didStore(cursor) } else { doubt() }
    }

    private func move(
        from old: String?, to new: FeedCursor, if condition: SQL? = nil, in database: some SQLExecutor
    ) async throws -> Bool {
        try await FeedPositions.move(
            consumer.name, from: old, to: new.text, table: table.withLock { $0 }, if: condition, in: database)
    }

    private func didStore(_ cursor: FeedCursor) {
        progress.withLock { $0 = FeedProgress(stored: cursor) }
        lastMove.withLock { $0 = .now }
    }

    private func enter(_ state: State) { statistics.withLock { $0.state = state } }

    static func metrics(of runners: [FeedRunner]) -> [MetricFamily] {
        var states = MetricFamily("tandem_apps_feed_state", "1 for the state of each consumer on this instance.")
        var events = MetricFamily("tandem_apps_feed_events_total", "Events that this instance has applied or skipped.")
        var starts = MetricFamily("tandem_apps_feed_resynchronizations_total", "Starts without a usable position.")
        var lag = MetricFamily("tandem_apps_feed_lag_seconds", "The age of the oldest event in the last batch.")
        var deferred = MetricFamily("tandem_apps_feed_deferred_events", "Events that are set aside for a retry.")
        for runner in runners {
            let name = runner.consumer.name
            let current = runner.statistics.withLock { $0 }
            for state in State.allCases {
                states.add(state == current.state ? 1 : 0, ["consumer": name, "state": state.rawValue])
            }
            events.add(current.events, ["consumer": name])
            starts.add(current.resynchronizations, ["consumer": name])
            deferred.add(current.deferred, ["consumer": name])
            if current.state == .consuming { lag.add(current.lagSeconds, ["consumer": name]) }
        }
        return [states, events, starts, lag, deferred]
    }
}

extension APIProblem {
    /// A node of a release without the feed does not know its routes at all.
    package var isBelowVersionFloor: Bool { type.hasSuffix("version-floor-too-low") || status == 404 }
}
