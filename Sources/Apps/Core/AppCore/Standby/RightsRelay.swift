import Database
import Foundation
import Synchronization
import TandemSDK

/// Carries the signals of the standby copies through the cluster, to instances that are cut off from PostgreSQL.
///
/// Every instance stores the signals that it receives, so they arrive even if their publisher dies or lacks the
/// cluster. Only an instance without the database reads them.
package final class RightsRelay: Sendable {
    /// Entries of the trail are encrypted for this owner. Any other entry counts as a change of every right.
    package static let owner = "rights changes"
    private static let interval = Duration.milliseconds(500)
    /// An entry holds 32,768 characters of Base64, and a signal at most 500 bytes.
    private static let signalsPerEntry = 40
    /// One read takes this many entries with changes, among this many in all. Any right counts as changed at the time
    /// of older ones.
    private static let changeLimit = 2_000
    private static let entryLimit = 200_000

    private let hub: Hub
    private let clock: AppClock
    private let cluster: TandemClient
    private let secrets: SecretBox
    private let failures: FailureLog
    private let state = Mutex(RelayState())
    private let subscriptions = Mutex<[String: Hub.Subscription]>([:])
    private let horizons = Mutex<[@Sendable () -> Date?]>([])
    private let sends = AsyncStream.makeStream(of: Void.self, bufferingPolicy: .bufferingNewest(1))
    private let reads = AsyncStream.makeStream(of: Void.self, bufferingPolicy: .bufferingNewest(1))

    init(hub: Hub, clock: AppClock, cluster: ClusterGateway, secrets: SecretBox, failures: FailureLog) {
        self.hub = hub
        self.clock = clock
        self.cluster = cluster.client(forChannel: "rights")
        self.secrets = secrets
        self.failures = failures
    }

    /// Relays the signals of a copy.
    /// - Parameter horizon: returns its ``StandbyEntries/horizon``.
    func add(topics: [String], horizon: @escaping @Sendable () -> Date?) {
        horizons.withLock { $0.append(horizon) }
        hub.stampSignals(on: topics)
        for topic in topics {
            let subscription = hub.subscribe(to: topic) { [weak self] in self?.receive($0) }
            subscriptions.withLock { $0[topic] = subscription }
        }
    }

    /// Call it before granting a right that the database has not confirmed.
    /// - Throws: `DatabaseError.unavailable` if this instance would not learn of a withdrawal.
    package func requireContact() throws {
        // A load can also fail without a known outage, such as when the server has no connection left.
        reads.continuation.yield()
        guard state.withLock({ $0.isOutOfTouch(now: clock.now) }) else { return }
        throw DatabaseError.unavailable("the cluster cannot confirm this instance's copy of the rights either")
    }

    /// Stores and reads signals until the task is cancelled.
    func run(on scheduler: Scheduler, hasDatabase: @Sendable () -> Bool) async {
        async let _: Void = send()
        let outages = hub.subscribe(to: Hub.databaseTopic) { [reads] in
            if case .signal = $0 { reads.continuation.yield() }
        }
        defer { withExtendedLifetime(outages) {} }
        if !hasDatabase() { reads.continuation.yield() }
        for await _ in reads.stream {
            let loop = scheduler.loop("rights relay", every: Self.interval, waitsFirst: true)
            repeat { await read() } while await loop.next() && !hasDatabase()
            state.withLock { $0.clearFailure() }
        }
    }

    private func receive(_ update: Hub.Update) {
        guard case .signal(let signal) = update, signal.stamp?.wasMissed != true else { return }
        state.withLock { $0.receive(signal, now: clock.now) }
        sends.continuation.yield()
    }

    private func send() async {
        for await _ in sends.stream {
            while let signals = state.withLock({ $0.takeUnsent(atMost: Self.signalsPerEntry) }) {
                var pause = RetryPause(first: Self.interval, longest: .seconds(4))
                while await !store(signals) { guard await pause.sleep() else { return } }
                if signals.count < Self.signalsPerEntry { try? await Task.sleep(for: Self.interval) }
            }
        }
    }

    private func store(_ signals: [Signal]) async -> Bool {
        do {
            try await cluster.recordRightsChange(sealed: secrets.seal(signals.jsonText(), for: Self.owner))
            return true
        } catch {
            if !Task.isCancelled, !Self.isFromEarlierRelease(error) {
                failures.report("a change of rights cannot be stored in the cluster yet", error)
            }
            return false
        }
    }

    private func read() async {
        let began = clock.now
        let horizons = horizons.withLock { $0 }.map { $0() }
        do {
            let signals = try await signals(from: state.withLock { $0.start(horizons: horizons) })
            for signal in state.withLock({ $0.missed(among: signals) }) {
                hub.deliver(.signal(signal), to: signal.topic)
            }
            state.withLock { $0.didRead(startedAt: began) }
        } catch {
            guard !Task.isCancelled else { return }
            state.withLock { $0.didFail(now: clock.now) }
            failures.report("the changes of rights cannot be read from the cluster", error)
        }
    }

    private func signals(from start: Date?) async throws -> [Signal] {
        var changes: [[Signal]] = []
        var count = 0
        var cursor: String?
        while true {
            let page = try await cluster.rightsChanges(from: start, after: cursor)
            changes += page.items.map(stampedSignals).filter { !$0.isEmpty }
            count += page.items.count
            cursor = page.nextCursor
            guard cursor != nil, let oldest = page.items.last else { return changes.flatMap(\.self) }
            guard changes.count < Self.changeLimit, count < Self.entryLimit else {
                return changes.flatMap(\.self) + [Self.anyChange(by: oldest)]
            }
            if count >= Self.changeLimit { state.withLock { $0.didFallBehind() } }
        }
    }

    /// Signals without a stamp, such as the traces of payments, change no rights.
    private func stampedSignals(of entry: RightsChange) -> [Signal] {
        let text = secrets.open(entry.sealed, for: Self.owner) ?? ""
        let signals = try? TandemJSON.decode([Signal].self, from: Array(text.utf8))
        return signals?.filter { $0.stamp != nil } ?? [Self.anyChange(by: entry)]
    }

    /// Stands for unknown changes up to the time of an entry.
    private static func anyChange(by entry: RightsChange) -> Signal {
        var signal = Restores.signal
        signal.stamp = Signal.Stamp(id: TandemJSON.text(of: entry.time), time: entry.time)
        return signal
    }

    private static func isFromEarlierRelease(_ error: any Error) -> Bool { (error as? TandemError)?.status == 404 }
}
