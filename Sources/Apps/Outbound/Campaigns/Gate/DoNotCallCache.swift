import AppCore
import Channels
import Database
import Foundation
import Synchronization

/// Keeps a ``DoNotCallCopy`` current on an instance that carries calls.
///
/// A signal brings each single addition. After a larger change or an outage, the copy counts as incomplete until it is
/// read again.
package final class DoNotCallCache: Sendable {
    private typealias Source = DoNotCallCopy.Source
    private typealias Entries = [DoNotCallCopy.Key: DoNotCallCopy.Entry]

    private enum Change: Sendable {
        case added(Source, DoNotCallCopy.Key, DoNotCallCopy.Entry)
        case imported(Source)
    }

    private struct State {
        var copy = DoNotCallCopy()
        /// Since the last successful read began.
        var changes: [Change] = []
        /// The changes of settings in that time, and those that exceeded the limit.
        var unknownChanges = 0
        var nextRead = ContinuousClock.now

        mutating func note(_ change: Change) {
            if changes.count < changeLimit { changes.append(change) } else { unknownChanges += 1 }
        }
    }

    /// Of all sources together. The smallest are copied first.
    private static let entryLimit = 500_000
    private static let changeLimit = 10_000
    private static let pageSize = 10_000
    /// A restore and the previous release send no signals.
    private static let lifetime = Duration.seconds(900)
    /// Signals arrive again this long after an outage.
    private static let reconnection = Duration.seconds(2)
    private static let interval = Duration.milliseconds(500)

    private let services: Services
    private let state = Mutex(State())

    package init(_ services: Services) { self.services = services }

    var copy: DoNotCallCopy {
        let known = state.withLock { $0 }
        var copy = known.copy
        if known.unknownChanges > 0 { copy.hasAllLists = false }
        for change in known.changes {
            switch change {
            case .added(let source, let key, let entry): copy.entries[source, default: [:]][key] = entry
            case .imported(let source): copy.incomplete.insert(source)
            }
        }
        return copy
    }

    /// Follows the changes until the task is cancelled.
    package func run() async {
        let subscriptions = [
            services.hub.subscribe(to: ConfigurationStore<DoNotContactList>.topic) { [self] update in
                state.withLock {
                    if case .signal = update { $0.unknownChanges += 1 }
                    $0.nextRead = .now
                }
            },
            services.hub.subscribe(to: DoNotContactStore.topic, receive),
            services.hub.subscribe(to: Consents.callTopic, receive),
            services.hub.subscribe(to: Hub.databaseTopic) { [self] update in
                if case .signal = update, services.hasDatabase { databaseDidReturn() }
            },
        ]
        defer { withExtendedLifetime(subscriptions) {} }
        var pause = RetryPause(first: .seconds(1), longest: .seconds(10))
        await services.scheduler.loop("do-not-call copy", every: Self.interval).run {
            guard services.database.isResponding, state.withLock({ $0.nextRead <= .now }) else { return }
            do {
                try await refresh()
                pause.reset()
            } catch {
                state.withLock { $0.nextRead = .now + pause.next() }
                if !Task.isCancelled { services.failures.report("the do-not-contact lists were not copied", error) }
            }
        }
    }

    /// Additions can precede the first signal, and a further outage the next read.
    private func databaseDidReturn() {
        state.withLock { state in
            for list in state.copy.lists { state.note(.imported(.list(list.id))) }
            if state.copy.entries[.optOuts] != nil { state.note(.imported(.optOuts)) }
            state.nextRead = .now + Self.reconnection
        }
    }

    @Sendable private func receive(_ update: Hub.Update) {
        guard case .signal(let signal) = update else { return }
        let source = signal.details["list"].map(Source.list) ?? .optOuts
        var change: Change? = signal.name == "imported" ? .imported(source) : nil
        if signal.name == "added", let id = signal.details["id"] {
            let expiry = signal.details["expiry"].flatMap(TimeInterval.init).map(Date.init(timeIntervalSince1970:))
            change = .added(source, .init(id), .init(time: services.now, expiry: expiry ?? .distantFuture))
        }
        state.withLock { state in
            if let change { state.note(change) }
            if signal.name != "added" || state.changes.count > Self.changeLimit / 2 { state.nextRead = .now }
        }
    }

    private func refresh() async throws {
        let before = state.withLock {
            $0.nextRead = .now + Self.lifetime
            return (changes: $0.changes.count, unknown: $0.unknownChanges)
        }
        let copy = try await read()
        state.withLock {
            $0.copy = copy
            $0.changes.removeFirst(before.changes)
            $0.unknownChanges -= before.unknown
        }
    }

    private func read() async throws -> DoNotCallCopy {
        let database = services.database
        let store = ConfigurationStore<DoNotContactList>(services)
        let lists = try await store.readableDocuments(in: database)
        var copy = DoNotCallCopy(lists: lists.filter { $0.document.appliesToAgents(of: ["*"]) })
        copy.hasAllLists = try await store.count(in: database) == lists.count
        var sizes: [(source: Source, count: Int)] = []
        for source in [Source.optOuts] + copy.lists.map({ .list($0.id) }) {
            let count: Int = try await database.query(
                "SELECT count(*) FROM (\(sql: query(source)) LIMIT \(Self.entryLimit + 1)) AS entries"
            )[0].get("count")
            if count > 0 { sizes.append((source, count)) }
        }
        var remaining = Self.entryLimit
        for (source, count) in sizes.sorted(by: { $0.count < $1.count }) {
            if count <= remaining, let entries = try await entries(of: source, limit: remaining) {
                copy.entries[source] = entries
                remaining -= entries.count
            } else {
                copy.incomplete.insert(source)
            }
        }
        return copy
    }

    /// Returns nil if the source has outgrown the limit.
    private func entries(of source: Source, limit: Int) async throws -> Entries? {
        var entries = Entries()
        var cursor = ""
        while entries.count <= limit {
            let rows = try await services.database.query(
                """
                SELECT * FROM (\(sql: query(source))) AS entries WHERE id > \(cursor)
                ORDER BY id LIMIT \(Self.pageSize)
                """)
            guard !rows.isEmpty else { return entries }
            for row in rows {
                cursor = try row.get("id")
                entries[.init(cursor)] = try .init(
                    time: row.get("time"), expiry: row.optional("expires_at") ?? .distantFuture)
            }
        }
        return nil
    }

    private func query(_ source: Source) -> SQL {
        switch source {
        case .optOuts:
            "SELECT id, time, NULL::timestamptz AS expires_at FROM (\(sql: Consents.callOptOuts)) AS opt_outs"
        case .list(let id): DoNotContactStore.entries(of: id)
        }
    }
}
