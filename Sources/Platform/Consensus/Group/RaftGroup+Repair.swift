/// Deciding when a damaged log is intact again.
extension RaftGroup {
    /// Marks a damaged log as intact once it has caught up with the entries that it lost.
    mutating func reviewCondition() {
        let lost: LogPosition?
        switch condition {
        case .intact: return
        case .tailUncertain(let place): lost = place
        case .repairing(let place): lost = place
        }
        let isWhole = lost.map { log.last >= $0 } ?? (log.last.term > restoredTerm)
        guard isWhole else { return }
        condition = .intact
        lostTerm = nil
    }

    /// Handles a later term on a replica that has lost its own term. The replica may have acknowledged entries in that
    /// term, so an entry of it proves nothing, unless the term began after the restart.
    ///
    /// A term is known to have begun after the restart if a candidate requests votes for it (so ``admits(_:)`` does not
    /// call this then), or if its leader has sent a message in an earlier term since the restart.
    mutating func mayHaveKnown(_ newTerm: UInt64, ledBy leader: ReplicaID?) {
        guard let lostTerm, leader.map({ !lostTerm.isEarlier($0, than: newTerm) }) ?? true else { return }
        restoredTerm = max(restoredTerm, newTerm)
    }
}

/// The terms that a replica has seen since it restarted without its own term, until it is intact again.
struct LostTerm: Sendable {
    /// The earliest term in which each replica has sent a message.
    private var earliest: [ReplicaID: UInt64] = [:]

    mutating func record(_ replica: ReplicaID, in term: UInt64) {
        earliest[replica] = min(earliest[replica] ?? term, term)
    }

    func isEarlier(_ replica: ReplicaID, than term: UInt64) -> Bool { earliest[replica].map { $0 < term } ?? false }
}
