/// The state of a replica's log after recovery.
///
/// The term and the vote are intact, unless ``Restored/isTermLost`` is set.
public enum ReplicaCondition: Hashable, Sendable {
    /// If the stored commit index is beyond the end of the log, the tail is treated as uncertain instead.
    case intact
    /// The tail is damaged: entries that this replica may have acknowledged are gone.
    ///
    /// The replica does not campaign. It votes only for a log that reaches the last lost record, if that record's
    /// header was readable. If the position is unknown, it votes only for a log with an entry of a later term than its
    /// own at the restart, because that term's leader had everything committed before. It is intact again once its own
    /// log gets that far. Three or more voters can do without its vote. Two cannot if the position is unknown: the
    /// other voter's agreement proves nothing, because the lost entries may have added a third.
    ///
    /// The remaining log may predate the current configuration, so this core never concludes that a replica is the only
    /// voter. If that is known from elsewhere (replication factor 1), recovery truncates the log, lowers the stored
    /// commit index to its end, reports that, and treats the result as intact.
    case tailUncertain(lost: LogPosition?)
    /// The log has a gap. The restored entries end before it, and the log once reached `through`.
    ///
    /// The replica does not vote, campaign or acknowledge anything beyond the gap until its log reaches `through`
    /// again. If that is unknown, it needs an entry of a later term than its own at the restart.
    case repairing(through: LogPosition?)
}

/// The state from which a replica starts.
public struct Restored: Sendable {
    public var hardState: HardState
    public var snapshot: SnapshotMark
    /// The consecutive entries after the snapshot.
    public var entries: [LogEntry]
    /// The last index that the application has applied, which is at least the snapshot's. Entries up to it are not
    /// delivered again.
    public var applied: UInt64
    public var condition: ReplicaCondition
    /// Whether the term and vote may have been later than those in ``hardState``. Used with
    /// ``ReplicaCondition/repairing(through:)``.
    public var isTermLost: Bool
    /// The group's only other replica, if the driver knows that the two share one vote. If this log is damaged, that
    /// replica may have the lost entries.
    public var witness: ReplicaID?

    public init(
        hardState: HardState = .initial, snapshot: SnapshotMark, entries: [LogEntry] = [], applied: UInt64 = 0,
        condition: ReplicaCondition = .intact, isTermLost: Bool = false, witness: ReplicaID? = nil
    ) {
        self.hardState = hardState
        self.snapshot = snapshot
        self.entries = entries
        self.applied = applied
        self.condition = condition
        self.isTermLost = isTermLost
        self.witness = witness
    }

    /// The hard state, with the snapshot's term if that is later. A peer's snapshot may have been stored before its
    /// term was, and no vote can have been cast in a term that was never stored.
    var effectiveHardState: HardState {
        hardState.term >= snapshot.term
            ? hardState : HardState(term: snapshot.term, vote: nil, commit: hardState.commit)
    }

    /// Throws unless a replica could have written this log.
    func validate() throws(RestoreError) {
        var previous = snapshot.position
        guard previous.isPlausible, hardState.term <= LogPosition.largestNumber else {
            throw .log("a term or an index is too large")
        }
        for entry in entries {
            guard entry.index == previous.index + 1 else {
                throw .log("entry \(entry.index) follows \(previous.index)")
            }
            guard entry.term >= previous.term else { throw .log("the term falls at entry \(entry.index)") }
            previous = entry.position
        }
        guard previous.term <= max(hardState.term, snapshot.term) else {
            throw .log("the log has term \(previous.term), the replica only \(hardState.term)")
        }
        guard applied <= previous.index else { throw .log("applied \(applied) lies behind the end of the log") }
    }
}

/// Why a replica cannot start. Nothing has been changed; an operator must inspect the data directory.
public enum RestoreError: Error, Hashable, Sendable {
    /// A setting is invalid.
    case settings(String)
    /// The restored data is not a valid log.
    case log(String)
    /// The payload of the configuration entry at this index cannot be decoded.
    case configuration(index: UInt64)
}
