/// Tracks what has been submitted to stable storage, and what is durable.
///
/// Several writes can be in flight, and they become durable in order. A truncation removes its entries from every write
/// in flight. The completion of an old write therefore says nothing about entries appended at the same indexes since,
/// even if they are identical.
struct WriteTracker: Sendable {
    private struct InFlight: Sendable {
        let number: UInt64
        /// The write's entries up to this one are still in the log.
        var lastIndex: UInt64
    }

    private var inFlight: [InFlight] = []
    private(set) var lastNumber: UInt64 = 0
    private(set) var persistedNumber: UInt64 = 0
    /// The log up to here is on stable storage, and no write in flight will remove any of it.
    private(set) var durableIndex: UInt64
    /// The log up to here has been submitted.
    private(set) var handedIndex: UInt64
    private var truncateFrom: UInt64?
    private var snapshot: SnapshotMark?
    private var term: UInt64
    private var vote: ReplicaID?

    init(lastIndex: UInt64, hardState: HardState) {
        durableIndex = lastIndex
        handedIndex = lastIndex
        term = hardState.term
        vote = hardState.vote
    }

    /// Writes that are not durable yet.
    var inFlightCount: Int { inFlight.count }

    @inline(__always) func isDue(term: UInt64, vote: ReplicaID?, lastIndex: UInt64) -> Bool {
        // `!= nil` would copy the mark to compare it.
        if case .some = snapshot { return true }
        return truncateFrom != nil || lastIndex > handedIndex || term != self.term || vote != self.vote
    }

    /// Records that the entries from `index` on have been truncated.
    mutating func truncate(from index: UInt64) {
        if handedIndex >= index {
            handedIndex = index - 1
            truncateFrom = min(truncateFrom ?? index, index)
        }
        limit(to: index - 1)
    }

    private mutating func limit(to index: UInt64) {
        durableIndex = min(durableIndex, index)
        for position in inFlight.indices where inFlight[position].lastIndex > index {
            inFlight[position].lastIndex = index
        }
    }

    /// Records that the log restarts after a snapshot.
    mutating func restart(at mark: SnapshotMark, keepingLater: Bool) {
        snapshot = mark
        if keepingLater {
            handedIndex = max(handedIndex, mark.index)
            // The log now starts after the mark, so nothing before it can be truncated.
            if let from = truncateFrom, from <= mark.index { truncateFrom = mark.index + 1 }
        } else {
            limit(to: 0)
            handedIndex = mark.index
            truncateFrom = mark.index + 1
        }
    }

    /// The next write, if there is anything to write.
    mutating func next(log: RaftLog, hardState: HardState) -> StorageWrite? {
        guard isDue(term: hardState.term, vote: hardState.vote, lastIndex: log.lastIndex) else { return nil }
        lastNumber += 1
        let write = StorageWrite(
            token: WriteToken(number: lastNumber), hardState: hardState, snapshot: snapshot, truncateFrom: truncateFrom,
            entries: log.entries(from: handedIndex + 1))
        inFlight.append(InFlight(number: lastNumber, lastIndex: log.lastIndex))
        handedIndex = log.lastIndex
        truncateFrom = nil
        snapshot = nil
        term = hardState.term
        vote = hardState.vote
        return write
    }

    /// Records that all writes up to a token are durable. Returns false for a stale or unknown token.
    mutating func complete(_ token: WriteToken) -> Bool {
        guard token.number > persistedNumber, token.number <= lastNumber else { return false }
        persistedNumber = token.number
        var done = 0
        while done < inFlight.count, inFlight[done].number <= token.number {
            durableIndex = max(durableIndex, inFlight[done].lastIndex)
            done += 1
        }
        inFlight.removeSubrange(..<done)
        return true
    }
}
