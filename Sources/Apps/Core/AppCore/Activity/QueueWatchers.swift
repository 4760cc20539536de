import Synchronization
import TandemSDK

/// Delivers the counts of their queues to the connected agents. Its task runs only while there are any.
package final class QueueWatchers: Sendable {
    /// Receives counts for as long as it is retained.
    package final class Watch: Sendable {
        private let end: @Sendable () -> Void

        fileprivate init(end: @escaping @Sendable () -> Void) { self.end = end }

        deinit { end() }
    }

    private struct Watcher {
        let agent: String
        let onSettings: @Sendable () -> Void
        let receive: @Sendable ([QueueCount]) -> Void
        var delivered: [QueueCount]?
        var readAt: ContinuousClock.Instant?
    }

    private struct State {
        var watchers: [Int: Watcher] = [:]
        /// The watchers that have not been served from the index yet.
        var new: Set<Int> = []
        var lastNumber = 0
        var isRunning = false
    }

    private static let interval = Duration.seconds(2)
    /// During an upgrade each watcher needs its own request: this often, and so many in one round.
    private static let upgradeInterval = Duration.seconds(10)
    private static let upgradeReadLimit = 100

    private let cluster: TandemClient
    private let scheduler: Scheduler
    private let readIndex: @Sendable () async throws -> ActivityIndex?
    private let state = Mutex(State())

    init(
        _ cluster: TandemClient, scheduler: Scheduler, readIndex: @escaping @Sendable () async throws -> ActivityIndex?
    ) {
        self.cluster = cluster
        self.scheduler = scheduler
        self.readIndex = readIndex
    }

    func add(
        _ agent: String, _ onSettings: @escaping @Sendable () -> Void,
        _ receive: @escaping @Sendable ([QueueCount]) -> Void
    ) -> Watch {
        let number = state.withLock { state in
            state.lastNumber += 1
            state.watchers[state.lastNumber] = Watcher(agent: agent, onSettings: onSettings, receive: receive)
            state.new.insert(state.lastNumber)
            if !state.isRunning { Task.detached { await self.run() } }
            state.isRunning = true
            return state.lastNumber
        }
        return Watch {
            let removed = self.state.withLock { state in
                state.new.remove(number)
                return state.watchers.removeValue(forKey: number)
            }
            // The receiver may own further watches, so it is released outside the lock.
            withExtendedLifetime(removed) {}
        }
    }

    private func run() async {
        var revision = 0
        var version: Int?
        let loop = scheduler.loop("queue counts", every: Self.interval)
        while await loop.next(), continuesRunning() {
            do {
                let index = try await readIndex()
                if let index { serve(from: index, after: revision) } else { try await readForEach() }
                if let index, index.configurationVersion != version { announceSettings(in: index, after: revision) }
                version = index?.configurationVersion
                revision = index?.revision ?? 0
            } catch {
                scheduler.failures.report("the counts of the queues cannot be read", error)
            }
        }
    }

    private func continuesRunning() -> Bool {
        state.withLock { state in
            state.isRunning = !state.watchers.isEmpty
            return state.isRunning
        }
    }

    private func serve(from index: ActivityIndex, after revision: Int) {
        let changed = index.agents(withCountsChangedAfter: revision)
        let due = state.withLock { state -> [Int: Watcher] in
            let new = exchange(&state.new, with: [])
            if changed == [], new.isEmpty { return [:] }
            return state.watchers.filter { new.contains($0.key) || changed?.contains($0.value.agent) ?? true }
        }
        for (number, watcher) in due { deliver(index.queues(of: watcher.agent), to: watcher, number) }
    }

    private func announceSettings(in index: ActivityIndex, after revision: Int) {
        let changed = index.agents(changedAfter: revision).map { Set($0) }
        let due = state.withLock { $0.watchers.values.filter { changed?.contains($0.agent) ?? true } }
        for watcher in due { watcher.onSettings() }
    }

    private func readForEach() async throws {
        let cutoff = ContinuousClock.now - Self.upgradeInterval
        let never = cutoff - .seconds(86_400)
        let due = state.withLock { $0.watchers.filter { $0.value.readAt ?? never < cutoff } }
            .sorted { $0.value.readAt ?? never < $1.value.readAt ?? never }
        for (number, watcher) in due.prefix(Self.upgradeReadLimit) {
            state.withLock { $0.watchers[number]?.readAt = .now }
            let queues = try await cluster.ifPresent { try await $0.queues(ofAgent: watcher.agent) }
            deliver((queues ?? []).map(QueueCount.init), to: watcher, number)
        }
    }

    private func deliver(_ queues: [QueueCount], to watcher: Watcher, _ number: Int) {
        guard queues != watcher.delivered else { return }
        state.withLock { $0.watchers[number]?.delivered = queues }
        watcher.receive(queues)
    }
}
