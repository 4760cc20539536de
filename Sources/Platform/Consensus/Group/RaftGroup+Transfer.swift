extension RaftGroup {
    /// Hands leadership over to another voter (thesis, 3.10).
    ///
    /// Proposals are refused meanwhile. When the target holds the whole log it is told to campaign at once, without the
    /// question whether it could win. After ``RaftSettings/transferTicks`` without success this replica goes on
    /// leading.
    /// - Throws: ``TransferError``; nothing has then changed.
    public mutating func transferLeadership(to target: ReplicaID) throws(TransferError) {
        guard role == .leader else { throw .notLeader(leaderHint: leader) }
        if let transfer { throw .transferring(to: transfer.target) }
        guard target != id, let position = position(of: target), progress[position].isVoter else { throw .notVoter }
        let lag = log.lastIndex - progress[position].match
        let isSilent = ticks - progress[position].heardAt >= settings.electionTicks
        guard lag <= settings.transferLag, !isSilent else { throw .lagging(entries: lag) }
        transfer = Transfer(target: target)
        mayHaveAppends = true
        offerLeadership(to: position)
    }

    /// Begins a new term, as a transfer to this very replica would: for a repaired one that waits for it.
    /// - Parameter mayVote: whether another voter can be counted on to vote.
    /// - Returns: false, and nothing has changed, unless this replica leads and a quorum of such voters follows it closely.
    @discardableResult public mutating func renewTerm(countingOn mayVote: (ReplicaID) -> Bool) -> Bool {
        guard role == .leader, transfer == nil, condition == .intact, configuration.isVoter(id) else { return false }
        let wouldWin = configuration.isQuorum { voter in
            guard voter != id else { return true }
            guard let position = position(of: voter), mayVote(voter) else { return false }
            // A vote waits behind the entries that a full disk has not taken.
            return progress[position].match >= commit && ticks - progress[position].heardAt < settings.electionTicks
        }
        guard wouldWin else { return false }
        stepDown()
        beginElection(isForced: true)
        return true
    }

    mutating func offerLeadership(to position: Int) {
        guard progress[position].id == transfer?.target, progress[position].match == log.lastIndex else { return }
        send(to: progress[position].id, .timeoutNow)
    }
}
