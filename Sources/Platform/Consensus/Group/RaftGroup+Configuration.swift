import Primitives

extension RaftGroup {
    /// Proposes a change of the group's members.
    ///
    /// The new configuration takes effect on each replica as soon as its entry is appended, and is rolled back if that
    /// entry is truncated (Raft paper, 6). Only one change can be in progress.
    /// - Parameter replaced: the ``configurationIndex`` on which the caller based the change.
    /// - Returns: the index of the entry.
    /// - Throws: ``ConfigurationError``; nothing has then changed.
    public mutating func propose(
        _ change: ConfigurationChange, replacing replaced: UInt64
    ) throws(ConfigurationError) -> UInt64 {
        guard role == .leader else { throw .notLeader(leaderHint: leader) }
        if let transfer { throw .transferring(to: transfer.target) }
        guard hasCommittedInTerm else { throw .notReady }
        let current = configurations.current
        guard current.index <= commit, !current.configuration.isJoint else { throw .pending(index: current.index) }
        guard current.index == replaced else { throw .stale(current: current.index) }
        guard current.configuration.decision <= change.decision || fault == .forgetDecision else {
            throw .outdated(current: current.configuration.decision)
        }
        let next = try current.configuration.applying(change)
        let index = fault == .twoChangesAtOnce ? appendAtOnce(next.left) : appendConfiguration(next)
        advanceCommit()
        return index
    }

    /// The planted fault: appends a change of several voters as single changes, without waiting for each to commit.
    private mutating func appendAtOnce(_ next: GroupConfiguration) -> UInt64 {
        var voters = configuration.voters
        for voter in next.voters where !voters.contains(voter) {
            voters.append(voter)
            _ = appendConfiguration(GroupConfiguration(voters: voters, decision: next.decision))
        }
        for voter in voters where !next.voters.contains(voter) {
            voters.removeAll { $0 == voter }
            _ = appendConfiguration(GroupConfiguration(voters: voters, decision: next.decision))
        }
        return appendConfiguration(next)
    }

    /// The configuration in force.
    public var configuration: GroupConfiguration { configurations.current.configuration }

    /// The index of the entry that introduced the current configuration; 0 for the founding one.
    @inlinable public var configurationIndex: UInt64 { configurations.currentIndex }

    /// The decision that the configuration in force carries out.
    @inlinable public var configurationDecision: UInt64 { configurations.currentDecision }

    /// A number that changes whenever ``configuration`` may have changed.
    @inlinable public var configurationRevision: UInt64 { configurations.revision }

    private mutating func appendConfiguration(_ configuration: GroupConfiguration) -> UInt64 {
        let index = appendOwn(.configuration, configuration.encoded)
        configurations.append(configuration, at: index)
        rebuildProgress()
        return index
    }

    /// Leaves a committed joint configuration (thesis, 4.3). Steps down if a committed configuration does not have this
    /// replica as a voter (thesis, 4.2.2).
    mutating func afterCommit() {
        let current = configurations.current
        guard role == .leader, hasCommittedInTerm, current.index <= commit else { return }
        if current.configuration.isJoint {
            guard current.configuration.autoLeave else { return }
            _ = appendConfiguration(current.configuration.left)
            advanceCommit()
        } else if !current.configuration.isVoter(id) {
            // A voter with the whole log need not wait for its election timeout.
            let successor = progress.first { $0.isVoter && $0.id != id && $0.match == log.lastIndex }
            if let successor { send(to: successor.id, .timeoutNow) }
            becomeFollower(in: term, of: nil)
        }
    }
}
