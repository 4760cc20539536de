extension RaftGroup {
    /// Requests the index that a linearizable read must wait for (thesis, 6.4, "ReadIndex").
    ///
    /// A later ``Ready`` has the result, as a ``ReadIndex`` or a failed read. Reads wait until an entry of the leader's
    /// term is committed. A numbered round of heartbeats then confirms that this replica still leads. One round serves
    /// all reads that arrived before it. A driver may put the heartbeats of many groups for one node into one frame.
    /// - Parameter id: the caller's id for the read. It is returned with the result, and never compared.
    public mutating func requestRead(id read: UInt64) {
        guard role == .leader, reads.count < settings.pendingReads else {
            pending.failedReads.append(read)
            return
        }
        reads.add(read)
    }

    mutating func beginReadRound() {
        guard reads.hasFresh, hasCommittedInTerm else { return }
        if electors.elementsEqual(CollectionOfOne(id)) || fault == .readWithoutReadIndex {
            pending.readIndexes += reads.takeFresh(at: commit)
            return
        }
        let round = reads.begin(at: commit)
        for position in progress.indices where progress[position].id != id {
            if progress[position].isVoter || progress[position].isOutgoing { sendHeartbeat(position, round: round) }
        }
    }

    mutating func finishReads() {
        guard reads.isAwaitingRound else { return }
        let confirmed = quorumValue { $0.id == id ? reads.round : $0.round }
        pending.readIndexes += reads.finish(through: confirmed)
    }
}
