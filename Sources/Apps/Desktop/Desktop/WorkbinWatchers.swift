import AppCore
import JSONDocuments
import Synchronization
import TandemSDK

/// Sends the connected agents their workbins with takeable items. It counts after a change, once for all agents who
/// have the same divisions.
final class WorkbinWatchers: Sendable {
    /// Receives frames for as long as it is retained.
    final class Watch: Sendable {
        private let owner: WorkbinWatchers
        private let number: Int

        fileprivate init(_ owner: WorkbinWatchers, _ number: Int) {
            self.owner = owner
            self.number = number
        }

        deinit { _ = owner.state.withLock { $0.watchers.removeValue(forKey: number) } }
    }

    private struct Watcher {
        let user: Principal
        let socket: WebSocket
        var sent: JSONValue?
    }

    private struct State {
        var watchers: [Int: Watcher] = [:]
        var lastNumber = 0
        var hasNewWatchers = false
        var haveItemsChanged = false
    }

    private static let interval = Duration.seconds(1)
    /// Counting a large backlog takes at most a fifth of the time, unless the pause would exceed this.
    private static let longestPause = Duration.seconds(10)
    /// A restore changes items without an event.
    private static let recheck = Duration.seconds(120)

    private let services: Services
    private let state = Mutex(State())

    init(_ services: Services) { self.services = services }

    /// The caller must also watch the agent's queues, which keeps the configuration's version current.
    func add(_ user: Principal, _ socket: WebSocket) -> Watch {
        let number = state.withLock { state in
            state.lastNumber += 1
            state.watchers[state.lastNumber] = Watcher(user: user, socket: socket)
            state.hasNewWatchers = true
            return state.lastNumber
        }
        return Watch(self, number)
    }

    @Sendable func run() async {
        let changes = services.hub.subscribe(to: Hub.workItemTopic) { [self] _ in
            state.withLock { $0.haveItemsChanged = true }
        }
        defer { withExtendedLifetime(changes) {} }
        var reading: WorkbinReading?
        let loop = services.scheduler.loop("workbins", every: Self.interval)
        await loop.run {
            let start = ContinuousClock.now
            defer { loop.setNextSpacing(min(start.duration(to: .now) * 4, Self.longestPause)) }
            let previous = reading.take()
            reading = try await serve(after: previous)
        }
    }

    private func serve(after previous: WorkbinReading?) async throws -> WorkbinReading? {
        let due = state.withLock { state in
            let due = state
            state.hasNewWatchers = false
            state.haveItemsChanged = false
            return due
        }
        guard !due.watchers.isEmpty, let version = services.activity.lastConfigurationVersion else { return nil }
        let usable = previous.flatMap { $0.version == version && $0.startedAt + Self.recheck > .now ? $0 : nil }
        var reading = if let usable { usable } else { try await WorkbinReading(version: version, services) }
        let isOutdated = usable == nil || due.haveItemsChanged && reading.hasWorkbins
        guard isOutdated || due.hasNewWatchers else { return reading }
        if isOutdated { reading.discardCounts() }
        for (number, watcher) in due.watchers where isOutdated || watcher.sent == nil {
            let items = try await reading.filledWorkbins(of: watcher.user)
            guard items != watcher.sent else { continue }
            state.withLock { $0.watchers[number]?.sent = items }
            watcher.socket.send(JSONValue.fields(["type": "workbins", "items": items.ifPushable]))
        }
        return reading
    }
}
