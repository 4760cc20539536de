extension RaftGroup {
    /// The number of heartbeat intervals in which a pre-vote request is repeated.
    private static let preVoteRepeats = 3

    /// Campaigns now, starting with a pre-vote (thesis, 9.6).
    ///
    /// Does nothing on a leader, or on a replica that cannot lead: it is not a voter, its log is damaged, or
    /// ``mayCampaign`` is false.
    public mutating func campaign() {
        guard role != .leader else { return }
        if askWitness() { return }
        guard mayLead else { return }
        role = .preCandidate
        leader = nil
        votes = [id: true]
        resetElectionTimer()
        for elector in electors where elector != id { send(to: elector, .preVote(last: log.last)) }
        countPreVotes()
    }

    /// Handles a hint that a replica is gone.
    ///
    /// If that replica was the leader, this one forgets it, so that it can vote for another at once, and campaigns. The
    /// driver decides which replica campaigns first and how often; with `campaigning` false, this one only forgets the
    /// leader. Safety depends on the votes alone. A leader abandons a transfer to the lost replica, and probes it
    /// again.
    public mutating func peerLost(_ replica: ReplicaID, campaigning: Bool = true) {
        if role == .leader {
            if transfer?.target == replica { transfer = nil }
            guard let position = position(of: replica), replica != id else { return }
            if progress[position].state == .replicate { progress[position].probe(from: 0) }
        } else if leader == replica {
            leader = nil
            if campaigning { campaign() }
        }
    }

    var electors: [ReplicaID] { configurations.current.configuration.electors }

    /// A replica that its newest configuration omits still campaigns while that configuration may be uncommitted,
    /// because its log may be the only one that the others can elect (thesis, 4.2.2).
    var mayLead: Bool { mayCampaign && condition == .intact && configurations.hasVoter(id, since: commit) }

    /// Whether this term's leader has been in contact within the minimum election timeout (thesis, 4.2.3). Always true
    /// on a leader, which steps down by itself when it loses its quorum.
    var hasLeaderContact: Bool { role == .leader || (leader != nil && electionElapsed < settings.electionTicks) }

    mutating func resetElectionTimer() {
        electionElapsed = 0
        let jitter = settings.electionJitterTicks
        electionTimeout = settings.electionTicks + (jitter == 0 ? 0 : Int.random(in: 0...jitter, using: &random))
    }

    mutating func becomeFollower(in newTerm: UInt64, of newLeader: ReplicaID?) {
        if newTerm > term {
            term = newTerm
            vote = nil
            // Drop the responses of an earlier term that wait for a write, because their entries may be truncated
            // first.
            promises.removeAll(keepingCapacity: true)
        }
        if role != .follower || newLeader != nil { resetElectionTimer() }
        endLeadership()
        role = .follower
        leader = newLeader
        votes = [:]
    }

    /// Steps down as leader, for example because the node's clock is off. The term does not change.
    public mutating func stepDown() {
        if role == .leader { becomeFollower(in: term, of: nil) }
    }

    private mutating func endLeadership() {
        guard role == .leader else { return }
        pending.failedReads += reads.drain()
        progress = []
        transfer = nil
        uncommittedBytes = 0
        mayHaveAppends = false
    }

    // MARK: Pre-vote

    mutating func answerPreVote(_ message: RaftMessage, _ last: LogPosition) {
        // The candidate's term may be later, but a pre-vote changes no replica's term.
        let granted = !hasLeaderContact && mayTrust(last)
        send(to: message.from, .preVoteAnswer(campaign: message.term + 1, granted: granted))
        // There is no leader, and the candidate lacks an entry that this replica has, so this replica should campaign.
        if leader == nil, role == .follower, last < log.last, mayLead { campaignSoon() }
        // If this replica leads, the pre-vote shows that the candidate has lost contact with it.
        peerFound(message.from)
    }

    /// Campaigns within two heartbeats. The delay is random, so that two replicas rarely campaign at once.
    private mutating func campaignSoon() {
        let rest = Int.random(in: 1...2 * settings.heartbeatTicks, using: &random)
        electionElapsed = max(electionElapsed, electionTimeout - rest)
    }

    /// Repeats the pre-vote request to the voters that have not granted it, at each of the campaign's first heartbeats.
    ///
    /// A replica that detects the leader's loss slightly before the others is refused by them, and would otherwise wait
    /// for a whole election timeout.
    mutating func repeatPreVote(since before: Int) {
        let beat = electionElapsed / settings.heartbeatTicks
        guard beat > before / settings.heartbeatTicks, beat <= Self.preVoteRepeats else { return }
        for elector in electors where elector != id && votes[elector] != true {
            send(to: elector, .preVote(last: log.last))
        }
    }

    mutating func takePreVoteAnswer(from replica: ReplicaID, campaign: UInt64, granted: Bool) {
        guard role == .preCandidate, campaign == term + 1 else { return }
        votes[replica] = granted
        countPreVotes()
    }

    private mutating func countPreVotes() {
        switch outcome() {
        case .won: beginElection(isForced: false)
        case .lost: becomeFollower(in: term, of: nil)
        case .open: break
        }
    }

    // MARK: Votes

    /// Starts an election (Raft paper, 5.2). The requests are sent only once this replica's own vote is durable. They
    /// describe its log, and a candidate that restarted with a shorter log could otherwise win the same term with the
    /// votes for the longer one.
    mutating func beginElection(isForced: Bool) { beginElection(isForced: isForced, asking: electors) }

    mutating func beginElection(isForced: Bool, asking electors: [ReplicaID]) {
        term += 1
        vote = id
        role = .candidate
        leader = nil
        votes = [:]
        promises.removeAll(keepingCapacity: true)
        resetElectionTimer()
        promises.append(.countOwnVote(term: term))
        for elector in electors where elector != id {
            promise(to: elector, .requestVote(last: log.last, isForced: isForced))
        }
    }

    mutating func answerVote(_ candidate: ReplicaID, _ last: LogPosition) {
        let isFree = vote == candidate || (vote == nil && leader == nil) || fault == .voteTwice
        guard isFree, role != .leader, mayTrust(last) else {
            send(to: candidate, .voteAnswer(granted: false))
            return
        }
        vote = candidate
        resetElectionTimer()
        promise(to: candidate, .voteAnswer(granted: true))
    }

    /// The election restriction (Raft paper, 5.4.1), extended for damaged logs: a candidate must have every entry that
    /// this replica has acknowledged, even if this replica has since lost it.
    private func mayTrust(_ candidate: LogPosition) -> Bool {
        guard candidate >= log.last else { return false }
        switch condition {
        case .intact: return true
        case .tailUncertain(let lost?): return candidate >= lost
        case .tailUncertain(nil): return candidate.term > restoredTerm
        case .repairing: return fault == .voteAfterLoss
        }
    }

    mutating func takeVoteAnswer(from replica: ReplicaID, granted: Bool) {
        guard role == .candidate, electors.contains(replica) else { return }
        votes[replica] = granted
        switch outcome() {
        case .won: becomeLeader()
        case .lost: becomeFollower(in: term, of: nil)
        case .open: break
        }
    }

    private enum Outcome { case won, lost, open }

    private func outcome() -> Outcome {
        let configuration = configurations.current.configuration
        if configuration.isQuorum({ votes[$0] == true }) { return .won }
        return configuration.isQuorum { votes[$0] != false } ? .open : .lost
    }
}
