import Foundation

/// The position in a list that a network returns newest first, and in which an item can appear late.
package struct TimelineCursor: Codable, Equatable {
    /// The core recognizes a duplicate that is no longer listed here.
    private static let seenLimit = 1_000

    /// Older items are ignored.
    package private(set) var floor: Date
    /// The page at which an unfinished pass through the list continues.
    package var page: String?
    /// The time of the newest item when the last pass finished.
    private var reached: Date
    private var newest: Date
    private var seen: [String: Date] = [:]

    package init(start: Date) {
        floor = start
        reached = start
        newest = start
    }

    package func isNew(_ id: String, at time: Date) -> Bool { time >= floor && seen[id] == nil }

    /// Whether earlier passes cover the pages after this item.
    package func covers(_ id: String, at time: Date) -> Bool {
        time < reached || seen[id].map { $0 <= reached } == true
    }

    /// Records an item. A time in the future does not move the cursor there.
    package mutating func add(_ id: String, at time: Date, now: Date) {
        seen[id] = time
        newest = max(newest, min(time, now))
        if seen.count > Self.seenLimit, let oldest = seen.min(by: { $0.value < $1.value }) { seen[oldest.key] = nil }
    }

    /// - Parameter lateness: how much older than the newest item a later one can be.
    package mutating func finishPass(lateness: TimeInterval) {
        let limit = max(floor, newest - lateness)
        floor = limit
        reached = newest
        page = nil
        seen = seen.filter { $0.value >= limit }
    }
}
