extension RaftGroup {
    /// Transfers the leadership to another voter (thesis, 3.10).
    ///
    /// Proposals are refused meanwhile. Once the target has the whole log, it is asked to campaign at once, without a
    /// pre-vote. If it has not taken over after ``RaftSettings/transferTicks``, this replica continues to lead.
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

    /// Starts a new term, like a transfer to this same replica, for a repaired member that waits for one.
    /// - Parameter mayVote: whether another voter can be relied on to vote.
    /// - Returns: false, with nothing changed, unless this replica leads and a quorum of such voters is up to date.
    @discardableResult public mutating func renewTerm(countingOn mayVote: (ReplicaID) -> Bool) -> Bool {
        guard role == .leader, transfer == nil, condition == .intact, configuration.isVoter(id) else { return false }
        let wouldWin = configuration.isQuorum { voter in
            guard voter != id else { return true }
            guard let position = position(of: voter), mayVote(voter) else { return false }
            // On a full disk, a vote would wait behind the entries that could not be written.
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
