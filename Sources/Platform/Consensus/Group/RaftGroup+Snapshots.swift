extension RaftGroup {
    /// Returns the metadata for a snapshot of the state after an entry. Returns `nil` if the entry is not in memory, or
    /// is not yet durable on this replica: a snapshot must never be ahead of the local log.
    public func mark(at index: UInt64) -> SnapshotMark? {
        guard index >= log.snapshot.index, index <= storage.durableIndex, let term = log.term(at: index) else {
            return nil
        }
        let item = configurations.item(at: index)
        return SnapshotMark(
            index: index, term: term, configuration: item.configuration, configurationIndex: item.index)
    }

    /// Drops the entries that a snapshot on stable storage covers, but for some that slow followers may still want.
    ///
    /// The mark comes from ``mark(at:)`` and covers applied entries only. One that is older than the last does nothing.
    public mutating func compact(upTo mark: SnapshotMark) {
        precondition(mark.index <= applied, "snapshot at \(mark.index) but only \(applied) entries are applied")
        guard mark.index > log.snapshot.index else { return }
        precondition(log.term(at: mark.index) == mark.term, "the snapshot's mark \(mark.position) is not of this log")
        log.compact(to: mark, trailing: settings.trailingEntries)
        configurations.compact(to: mark.index)
    }

    /// Drops the entries that the newest snapshot covers. A follower that still lacks one then needs the snapshot.
    public mutating func dropTrailingEntries() { log.compact(to: log.snapshot, trailing: 0) }

    /// Replaces the log up to a snapshot's mark with that snapshot (Raft paper, 7; thesis, 5.3).
    ///
    /// The driver must have stored the snapshot, and restores the application from it if this returns true. The
    /// snapshot covers any entries that were delivered but not yet applied. Later entries are retained if the log
    /// matches the snapshot. The snapshot's configuration replaces all those at or before its index, because a stale
    /// one could form a quorum of its own.
    /// - Returns: false if the snapshot has nothing new, or this replica leads; nothing has then changed.
    public mutating func installSnapshot(_ mark: SnapshotMark) -> Bool {
        guard role != .leader, mark.position.isPlausible else { return false }
        guard mark.index > commit else {
            acknowledgeSnapshot(commit)
            return false
        }
        if mark.term > term { mayHaveKnown(mark.term, ledBy: nil) }
        if mark.term > term || role != .follower { becomeFollower(in: max(term, mark.term), of: nil) }
        let keepsLater = log.term(at: mark.index) == mark.term
        log.restart(at: mark)
        if fault != .staleConfigurationOnSnapshot { configurations.restart(at: mark, keepingLater: keepsLater) }
        storage.restart(at: mark, keepingLater: keepsLater)
        commit = mark.index
        handedOut = mark.index
        applied = mark.index
        reviewCondition()
        acknowledgeSnapshot(mark.index)
        return true
    }

    private mutating func acknowledgeSnapshot(_ index: UInt64) {
        if let leader, leader != id { promise(to: leader, .appendAccepted(match: index)) }
    }
}
