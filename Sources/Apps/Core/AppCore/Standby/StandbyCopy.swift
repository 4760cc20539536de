import Database
import Foundation
import Synchronization

/// A copy of some rows in memory, by key, for checks of access that must continue while PostgreSQL is unavailable.
///
/// A signal invalidates its entry on the publisher's task, and so before the change is acknowledged. An outage that
/// prevents the reload leaves that entry unknown, never outdated. All callers share one load at a time. Signals that
/// PostgreSQL cannot deliver arrive through the ``RightsRelay``.
package final class StandbyCopy<Value: Sendable>: Sendable {
    package typealias Reading = StandbyEntries<Value>.Reading

    /// Shorter than an entry's lifetime, so that requests need not wait for a load.
    private static var renewalInterval: Duration { .seconds(25) }
    private static var unknown: DatabaseError { .unavailable("this instance has no current copy of the entry") }

    /// Tells an instance that restarts in an outage, and so has no entries, which credentials are outdated.
    package let changes: ChangeJournal
    private let entries = Mutex(StandbyEntries<Value>())
    private let loading = SharedWork<Int, Void>()
    private let wakeUps = AsyncStream.makeStream(of: Void.self, bufferingPolicy: .bufferingNewest(1))
    private let subscriptions = Mutex<[Hub.Subscription]>([])
    private let services: Services
    private let didInvalidate: @Sendable (String?) -> Void
    private let load: @Sendable ([String]?) async throws -> [String: Value]

    /// Add ``run()`` to the background tasks.
    /// - Parameters:
    ///   - detail: the detail of a signal that holds the key. A signal without any details invalidates all entries.
    ///   - didInvalidate: called with the key, or with nil for all.
    ///   - load: reads the entries of these keys, or all for nil, without any cache.
    package init(
        _ name: String, _ services: Services, topics: [String], detail: String = "id",
        didInvalidate: @escaping @Sendable (String?) -> Void,
        load: @escaping @Sendable ([String]?) async throws -> [String: Value]
    ) {
        self.services = services
        self.didInvalidate = didInvalidate
        self.load = load
        changes = ChangeJournal("changed-\(name)", services)
        let all = (topics + [Hub.databaseTopic, Restores.signal.topic]).map { topic in
            services.hub.subscribe(to: topic) { [weak self] in self?.receive($0, detail: detail) }
        }
        subscriptions.withLock { $0 = all }
        services.rightsRelay.add(topics: topics + [Restores.signal.topic]) { [weak self] in self?.horizon }
    }

    /// Whether this instance has ever read the rows.
    package var isLoaded: Bool { entries.withLock { $0.lastSatisfied > 0 } }

    private var horizon: Date? { entries.withLock { $0.horizon } }

    /// Returns a current entry, or in an outage the last one that no signal has invalidated.
    /// - Parameter isSufficient: returns false to load even a current entry again, because it may lack something new.
    /// - Throws: `DatabaseError.unavailable` if the entry is unknown.
    package func read(_ key: String, accepting isSufficient: (Reading) -> Bool = { _ in true }) async throws -> Reading
    {
        let cached = entries.withLock { $0.reading(key, now: services.now) }
        if let cached, cached.isCurrent, isSufficient(cached) { return cached }
        do {
            guard services.hasDatabase else { throw Self.unknown }
            entries.withLock { $0.request(key) }
            try await catchUp()
            return entries.withLock { $0.justLoaded(key) }
        } catch DatabaseError.unavailable {
            guard let known = try lastKnown(key) else { throw Self.unknown }
            return known
        }
    }

    /// Returns an entry for use in an outage, or nil if this instance has never read the rows.
    /// - Throws: `DatabaseError.unavailable` if the entry may have changed since it was read.
    package func lastKnown(_ key: String) throws -> Reading? {
        try services.rightsRelay.requireContact()
        return try entries.withLock { entries in
            guard !entries.isInvalid(key) else { throw Self.unknown }
            var reading = entries.reading(key, now: services.now)
            reading?.isCurrent = false
            return reading
        }
    }

    /// Loads invalid entries at once, and all at intervals, until the task is cancelled.
    @Sendable package func run() async {
        async let _: Void = requestRenewals()
        var pause = RetryPause()
        for await _ in wakeUps.stream where !Task.isCancelled {
            do {
                // Unlike the load, this wait ends with the task.
                try await services.failingFast { try await self.catchUp() }
                pause.reset()
            } catch DatabaseError.unavailable {
                wakeUps.continuation.yield()
                await pause.sleep()
            } catch {
                if !Task.isCancelled { services.failures.report("a copy for outages cannot be renewed", error) }
            }
        }
    }

    private func requestRenewals() async {
        await services.scheduler.loop("standby copy", every: Self.renewalInterval).run {
            entries.withLock { $0.request(nil) }
            wakeUps.continuation.yield()
        }
    }

    private func receive(_ update: Hub.Update, detail: String) {
        if case .signal(let signal) = update, signal.topic != Hub.databaseTopic {
            PendingReloads.current?.add(signal)
            let key = signal.details[detail]
            guard key != nil || signal.details.isEmpty else { return }
            if let stamp = signal.stamp, stamp.wasMissed {
                entries.withLock { $0.invalidate(key, changedAt: stamp.time) }
                changes.record(key, at: stamp.time)
            } else {
                entries.withLock { $0.invalidate(key) }
                changes.record(key)
            }
            PendingReloads.current?.add(for: self) { try await self.catchUp() }
            didInvalidate(key)
        } else {
            entries.withLock { $0.doubt() }
        }
        wakeUps.continuation.yield()
    }

    /// Returns when all requests so far are satisfied: after the load in progress, and at most one more.
    private func catchUp() async throws {
        let target = entries.withLock { $0.lastRequest }
        while entries.withLock({ $0.lastSatisfied < target }) {
            try await loading.value(for: 0) { [self] in
                guard let next = entries.withLock({ $0.nextLoad(now: services.now) }) else { return }
                let found = try await services.failingFast {
                    try await Revocations(self.services).awaitLost()
                    return try await self.load(next.keys)
                }
                entries.withLock { $0.finish(next, with: found) }
            }
        }
    }
}
