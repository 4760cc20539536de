internal import Consensus
internal import Primitives

/// The driver's counters since it started, in addition to those of each group.
struct RaftCounts {
    /// How often this node became leader of a group.
    var changes = LeaderChanges()
    var commitTime = LatencyBuckets()
    var tickLateness = LatencyBuckets()
    var latestTick = TimeSpan.zero

    /// Records the delay of a tick.
    mutating func note(late: TimeSpan) {
        tickLateness.add(microseconds: UInt64(clamping: late.microseconds))
        latestTick = max(latestTick, late)
    }
}

/// The groups' metrics, including why this node became their leader.
extension RaftDriver {
    /// Handles a change of a group's role. Each new leadership is counted once, with the reason for its campaign.
    func note(_ state: SoftState, of group: ReplicaGroup) {
        switch state.role {
        case .leader:
            if group.countedTerm != state.term {
                group.countedTerm = state.term
                group.changes.count(group.campaignReason)
                counts.changes.count(group.campaignReason)
            }
            group.campaignReason = .timeout
        case .follower: group.campaignReason = .timeout
        case .preCandidate, .candidate: break
        }
    }

    var figures: LogFigures {
        var metrics = LogFigures()
        metrics.groups = groups.compactMap { group in group.map(groupFigures) }
        metrics.changes = counts.changes
        metrics.commitTime = counts.commitTime
        metrics.tickLateness = counts.tickLateness
        metrics.latestTick = counts.latestTick
        metrics.clockDistance = clockWatch.distance
        metrics.duty = duty
        metrics.isDiskFull = fullSince != nil || duty == .diskIsFull
        return metrics
    }

    private func groupFigures(_ group: ReplicaGroup) -> GroupFigures {
        let last = group.raft.last.index
        return GroupFigures(
            shard: group.shard, role: .init(group.raft.role), condition: .init(group.raft.condition),
            term: group.raft.term,
            hasLeader: group.raft.leader != nil, commitLag: last - min(last, group.raft.commit),
            applyLag: group.raft.commit - min(group.raft.commit, group.raft.applied),
            waiting: UInt64(group.waiting.count),
            changes: group.changes)
    }
}
