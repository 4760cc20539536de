import Foundation

/// The entries of a ``StandbyCopy``, and those that must be loaded again. A nil key stands for all keys.
///
/// Requests are numbered, and a load satisfies only those made before it began. Loads must not overlap.
package struct StandbyEntries<Value: Sendable>: Sendable {
    package struct Reading: Sendable {
        /// Nil if the database had no such entry.
        package let value: Value?
        /// The start of the load.
        package let readAt: Date
        /// False if the value is good only for an outage.
        package internal(set) var isCurrent = false
    }

    package struct Load: Sendable {
        package let keys: [String]?
        fileprivate let number: Int
        fileprivate let startedAt: Date
    }

    /// Bounds the effect of a lost signal.
    private static var lifetime: TimeInterval { 30 }

    private var values: [String: Value] = [:]
    private var readAt: [String?: Date] = [:]
    private var requested: [String?: Int] = [nil: 1]
    private var changed: [String?: Int] = [:]
    private var lastDoubt = 0
    private(set) var lastRequest = 1
    private(set) var lastSatisfied = 0
    /// The entries include all changes before this time; nil before the first load.
    ///
    /// It trails the loads, because other clocks date the changes. It starts at the first load, because this instance
    /// received no earlier signal, and would take them all for missed.
    package private(set) var horizon: Date?

    package init() {}

    /// Includes an entry in the next load. It stays usable.
    package mutating func request(_ key: String?) {
        lastRequest += 1
        requested[key] = lastRequest
    }

    /// Makes an entry unusable until it has been loaded again.
    package mutating func invalidate(_ key: String?) {
        request(key)
        changed[key] = lastRequest
    }

    /// Invalidates an entry that may have been loaded before a change whose signal was missed.
    package mutating func invalidate(_ key: String?, changedAt time: Date) {
        if let horizon, horizon <= time { invalidate(key) }
    }

    /// Records that signals may have been missed. Until the next load, the entries are good only for an outage.
    package mutating func doubt() {
        request(nil)
        lastDoubt = lastRequest
    }

    package func isInvalid(_ key: String) -> Bool { changed[key] != nil || changed[nil] != nil }

    /// Returns nil before the first load, and for an invalid entry.
    package func reading(_ key: String, now: Date) -> Reading? {
        guard !isInvalid(key), let time = readAt[key] ?? readAt[nil] else { return nil }
        let isCurrent = lastDoubt <= lastSatisfied && now < time + Self.lifetime
        return Reading(value: values[key], readAt: time, isCurrent: isCurrent)
    }

    package func nextLoad(now: Date) -> Load? {
        guard !requested.isEmpty else { return nil }
        let keys: [String]? = requested[nil] == nil ? requested.keys.compactMap { $0 } : nil
        return Load(keys: keys, number: lastRequest, startedAt: now)
    }

    package mutating func finish(_ load: Load, with found: [String: Value]) {
        if let keys = load.keys {
            for key in keys {
                values[key] = found[key]
                readAt[key] = load.startedAt
            }
        } else {
            values = found
            readAt = [nil: load.startedAt]
            horizon = max(horizon ?? load.startedAt, load.startedAt - RelayState.overlap)
        }
        requested = requested.filter { $0.value > load.number }
        changed = changed.filter { $0.value > load.number }
        lastSatisfied = load.number
    }

    /// Returns an entry to a caller that has waited for its load. A later change is concurrent with that caller.
    func justLoaded(_ key: String) -> Reading {
        Reading(value: values[key], readAt: readAt[key] ?? readAt[nil] ?? .distantPast, isCurrent: true)
    }
}
