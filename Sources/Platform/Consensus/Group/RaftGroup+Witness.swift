/// Recovering a group's only voter from its learner, the witness.
///
/// A group on two nodes has one voter and one learner. If the voter restarts with a damaged log, the learner may have
/// the only copy of some committed entries. The voter therefore does not campaign, and asks the learner to lead for one
/// term. The learner sends it the missing entries as any leader would, and commits with the voter's acknowledgement
/// alone. Since it is not a voter, it then hands the leadership back (thesis, 4.2.2).
///
/// The two logs are compared only by their last positions. Every entry in such a group was created by its only voter,
/// or by the learner in a term for which it had the voter's vote. The later log therefore has all committed entries of
/// the earlier one.
extension RaftGroup {
    /// Asks the learner to lead, instead of campaigning with a damaged log.
    /// - Returns: false if there is no witness, or none is needed.
    mutating func askWitness() -> Bool {
        guard let witness, isWitness(witness), mayCampaign else { return false }
        resetElectionTimer()
        leader = nil
        // Term 0 is invalid in a message, so a replica that has lost its term starts again at 1.
        if term == 0 { becomeFollower(in: 1, of: nil) }
        send(to: witness, .timeoutNow)
        return true
    }

    /// Whether this replica's log is damaged and `replica` is its only other member, according to both the driver and
    /// the log's configuration.
    func isWitness(_ replica: ReplicaID) -> Bool {
        replica == witness && condition != .intact
            && configurations.current.configuration.members.allSatisfy { $0 == id || $0 == witness }
    }

    /// Handles the learner's vote request after ``askWitness()``. If the learner has at least this log's last entry, it
    /// gets the vote. Otherwise no replica knows more than this one, which continues with the log that it has. That
    /// does not apply to a log with a gap: as in a group without a learner, unreadable data needs an operator.
    mutating func takeVoteRequest(witness replica: ReplicaID, _ last: LogPosition) {
        guard last >= log.last, last.index > 0 else {
            if case .tailUncertain = condition { condition = .intact }
            send(to: replica, .voteAnswer(granted: false))
            return
        }
        guard role != .leader, vote == nil || vote == replica else { return }
        vote = replica
        // The entries that the learner restores are all from earlier terms, and a prefix of them does not complete the
        // repair. Only the entry of its own term, which comes last, does.
        restoredTerm = max(restoredTerm, term - 1)
        resetElectionTimer()
        promise(to: replica, .voteAnswer(granted: true))
    }

    /// Handles the voter's request to lead. The learner's entries count even if its own log is damaged.
    mutating func standIn(for voter: ReplicaID) {
        if role != .leader, mayCampaign, mayStandIn(for: voter) { beginElection(isForced: true, asking: [voter]) }
    }

    /// Whether `voter` is the only voter, as far as this learner knows. If this replica has no configuration yet,
    /// whether `voter` is its witness.
    func mayStandIn(for voter: ReplicaID) -> Bool {
        let configuration = configurations.current.configuration
        if configuration == .nobody { return witness == voter }
        return configuration.learners.contains(id) && configuration.electors == [voter]
    }
}
