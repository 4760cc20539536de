import Foundation
import Synchronization

/// The time of the latest change of each key. It outlasts a restart if there is a `health.stateDirectory`.
package final class ChangeJournal: Sendable {
    private struct Change: Codable {
        /// Nil stands for all keys.
        let key: String?
        let time: Date
    }

    /// At twice as many lines, all but this many of the newest changes are merged into one change of all keys.
    private static let keyLimit = 10_000

    private let file: StateLog<Change>
    private let clock: AppClock
    private let state: Mutex<(times: [String?: Date], lines: Int)>

    package init(_ name: String, _ services: Services) {
        file = StateLog(name, services)
        clock = services.clock
        let stored = file.read()
        state = Mutex((Self.times(of: stored), stored.count))
    }

    /// - Parameters:
    ///   - key: nil for a change that may concern any key.
    ///   - time: nil for now.
    package func record(_ key: String?, at time: Date? = nil) {
        state.withLock { state in
            let change = Change(key: key, time: time ?? clock.now)
            if let known = state.times[key], known >= change.time { return }
            state.times[key] = change.time
            state.lines += 1
            guard state.lines >= 2 * Self.keyLimit else { return file.append(change) }
            let all = state.times.map { Change(key: $0.key, time: $0.value) }.sorted { $0.time > $1.time }
            var kept = Array(all.prefix(Self.keyLimit))
            if all.count > kept.count { kept.append(Change(key: nil, time: all[kept.count].time)) }
            state = (Self.times(of: kept), kept.count)
            file.replace(with: kept)
        }
    }

    /// Whether one of the retained changes names this key.
    package func names(_ key: String) -> Bool { state.withLock { $0.times[key] != nil } }

    package func mayHaveChanged(_ key: String, since time: Date) -> Bool {
        state.withLock { max($0.times[key] ?? .distantPast, $0.times[nil] ?? .distantPast) >= time }
    }

    package func hasChanges(since time: Date) -> Bool { state.withLock { $0.times.values.contains { $0 >= time } } }

    private static func times(of changes: [Change]) -> [String?: Date] {
        Dictionary(changes.map { ($0.key, $0.time) }) { max($0, $1) }
    }
}
