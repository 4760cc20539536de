/// The entries that a replica holds in memory: everything since the last compaction and some more.
package struct RaftLog: Sendable {
    private var slots: [LogEntry]
    /// The position before the first entry in memory.
    package private(set) var base: LogPosition
    /// The newest snapshot that the driver can send; not before `base`.
    package private(set) var snapshot: SnapshotMark

    /// The most bytes of entries that stay although a snapshot covers them. A bulk load writes very large entries.
    private static let trailingBytes = 1 << 20

    package init(snapshot: SnapshotMark, entries: [LogEntry]) {
        self.snapshot = snapshot
        base = snapshot.position
        slots = entries
    }

    package var lastIndex: UInt64 { base.index + UInt64(slots.count) }

    package var last: LogPosition { slots.last?.position ?? base }

    private func slot(_ index: UInt64) -> Int { Int(index - base.index) - 1 }

    /// The term at an index, or `nil` where nothing is held.
    package func term(at index: UInt64) -> UInt64? {
        if index == base.index { return base.term }
        return index > base.index && index <= lastIndex ? slots[slot(index)].term : nil
    }

    package func entry(at index: UInt64) -> LogEntry? {
        index > base.index && index <= lastIndex ? slots[slot(index)] : nil
    }

    /// Entries from `first` to `last` at most, stopping before `bytes` is exceeded, but at least one if there is one.
    package func entries(
        from first: UInt64, through last: UInt64 = .max, bytes: Int = .max, count limit: Int = .max
    ) -> [LogEntry] {
        let end = min(last, lastIndex)
        guard first > base.index, first <= end else { return [] }
        let start = slot(first)
        let bound = slot(end) + 1
        var stop = start
        var size = 0
        while stop < bound, stop - start < limit {
            size += slots[stop].size
            if size > bytes && stop > start { break }
            stop += 1
        }
        return Array(slots[start..<stop])
    }

    package mutating func append(_ entry: LogEntry) {
        precondition(entry.index == lastIndex + 1, "entry \(entry.index) does not follow \(lastIndex)")
        slots.append(entry)
    }

    /// Removes the entries from `index` on.
    package mutating func truncate(from index: UInt64) {
        precondition(index > base.index, "entry \(index) is compacted; the log begins behind \(base)")
        guard index <= lastIndex else { return }
        slots.removeSubrange(slot(index)...)
    }

    /// Records a snapshot and drops the entries that it covers, except for at most `trailing` of them.
    package mutating func compact(to mark: SnapshotMark, trailing: UInt64) {
        precondition(mark.index <= lastIndex && mark.index >= snapshot.index, "no entry \(mark.index) to compact to")
        snapshot = mark
        var (index, bytes) = (mark.index, 0)
        while mark.index - index < trailing, let entry = entry(at: index), bytes + entry.size <= Self.trailingBytes {
            index = index - 1
            bytes = bytes + entry.size
        }
        guard index > base.index, let term = term(at: index) else { return }
        // A new array, because the old one has the capacity of the longest log.
        slots = Array(slots[(slot(index) + 1)...])
        base = LogPosition(index: index, term: term)
    }

    /// Restarts from a snapshot. The entries after it are retained if the log matches it.
    package mutating func restart(at mark: SnapshotMark) {
        let keeps = term(at: mark.index) == mark.term
        slots = keeps ? entries(from: mark.index + 1) : []
        snapshot = mark
        base = mark.position
    }

    /// Returns the last position at or before `index` whose term is at most `term`. A log that has that term at `index`
    /// can match this one only up to there (Raft paper, end of 5.3).
    ///
    /// Terms never decrease along a log, so this is a binary search. For compacted entries it returns the base.
    package func lastAgreeing(atOrBefore index: UInt64, term: UInt64) -> LogPosition {
        var low = base.index
        var high = max(min(index, lastIndex), base.index)
        while low < high {
            let middle = low + (high - low + 1) / 2
            if let found = self.term(at: middle), found <= term { low = middle } else { high = middle - 1 }
        }
        return LogPosition(index: low, term: self.term(at: low) ?? 0)
    }
}
