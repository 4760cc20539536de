internal import Consensus
internal import Primitives

/// Leader balancing. A leader transfers to the group's preferred leader when that node is connected and healthy. An
/// unfit node (its clock is off, or its disk is full) transfers to a fit one. A node with a missing link still
/// campaigns and accepts transfers, but passes the leadership on to a node with all links (decision 0036).
///
/// A leader never steps down without a successor. An unfit node still campaigns if no other voter is connected and fit,
/// or if the group has long had no leader: a leader with a wrong clock is better than none.
extension RaftDriver {
    /// The ticks between two leadership checks.
    static let balanceTicks: UInt64 = 20
    /// The ticks between two checks on a node that is about to stop.
    static let drainTicks: UInt64 = 4
    /// The maximum number of transfers started in one check. Each delays proposals by a round trip.
    static let transfersPerCheck = 8
    /// The ticks for which a link must have been up before leadership is transferred over it.
    static let settlingTicks: UInt64 = 60
    /// The ticks for which a node leads a group before it transfers it to the preferred leader.
    static let stayTicks: UInt64 = 200
    /// The ticks before the same node tries again to transfer a group to its preferred leader.
    static let preferredRetryTicks: UInt64 = 600
    /// The ticks before an unfit node tries another successor.
    static let nextSuccessorTicks: UInt64 = 60
    /// The ticks for which the disk may be full before the node becomes unfit.
    static let fullTicks: UInt64 = 40
    /// The ticks without a refused write after which the disk no longer counts as full.
    static let diskRecoveryTicks: UInt64 = 600
    /// The ticks without a leader after which even unfit nodes campaign.
    static let leaderlessTicks: UInt64 = 100

    var fitness: BeatPayload.Fitness {
        switch duty {
        case .leads: .fit
        case .linkIsMissing: .partlyReached
        case .clockIsOff, .diskIsFull, .drains: .unfit
        }
    }

    /// Whether this node may lead.
    private var isOnDuty: Bool { fitness != .unfit }

    private var nextDuty: LeaderDuty {
        if isDraining { return .drains }
        if clockWatch.isOff { return .clockIsOff(by: clockWatch.distance) }
        if let since = fullSince { return ticks - since >= Self.fullTicks ? .diskIsFull : duty }
        // A disk that is nearly full would be full again in a moment.
        if duty == .diskIsFull, ticks - refusedAt < Self.diskRecoveryTicks { return .diskIsFull }
        return missingLink.map { .linkIsMissing(to: $0) } ?? .leads
    }

    /// Transfers this node's leaderships soon, and takes no new ones while another node can.
    func drain() {
        isDraining = true
        for case .some(let group) in groups { group.transferAt = ticks }
    }

    private func review() {
        let next = nextDuty
        if case (.clockIsOff, .clockIsOff) = (duty, next) { return }
        guard next != duty else { return }
        // Cut short the delays that protect a fit node's groups from flapping.
        for case .some(let group) in groups where fitness == .fit {
            group.transferAt = min(group.transferAt, ticks + Self.balanceTicks)
        }
        duty = next
        settings.dutyChanged(next)
    }

    /// Periodically checks the leadership of all groups.
    func checkLeaders(_ now: Instant) {
        guard ticks % (isDraining ? Self.drainTicks : Self.balanceTicks) == 0 else { return }
        clockWatch.judge(nodes: map.members.count, at: now)
        review()
        var begun = 0
        for case .some(let group) in groups where group.onEvent != nil {
            let hasLeader = group.raft.leader != nil
            group.leaderlessSince = hasLeader ? nil : group.leaderlessSince ?? ticks
            let isLongLeaderless = group.leaderlessSince.map { ticks - $0 >= Self.leaderlessTicks } ?? false
            let mayCampaign = ((isOnDuty || !hasFitPeer(group)) && !group.differs) || isLongLeaderless
            if group.raft.mayCampaign != mayCampaign { group.raft.mayCampaign = mayCampaign }
            if group.leadingTerm != group.seenLeading {
                group.seenLeading = group.leadingTerm
                group.unhealthyPeers = [:]
                // A fit leader stays for a while, to prevent flapping. Any new leader first waits to learn its peers'
                // health.
                group.transferAt = max(group.transferAt, ticks + (fitness == .fit ? Self.stayTicks : Self.balanceTicks))
            }
            guard begun < Self.transfersPerCheck, group.leadingTerm != nil, ticks >= group.transferAt else { continue }
            guard let successor = successor(of: group) else {
                if isAwaited(group), renewTerm(of: group) { begun += 1 }
                continue
            }
            group.transfers += 1
            group.transferAt = ticks + (fitness == .fit ? Self.preferredRetryTicks : Self.nextSuccessorTicks)
            if transfer(group.shard, to: successor) { begun += 1 }
        }
    }

    /// Starts a new term under the same leader. This serves as well as a transfer if there is no other voter that is
    /// fit to lead.
    /// - Returns: false if this replica might not be re-elected.
    private func renewTerm(of group: ReplicaGroup) -> Bool {
        let voters = group.nodes.filter { isSteadilyLinked($0) && group.unhealthyPeers[$0] == nil }.compactMap(
            group.replica)
        var isBegun = false
        touch(group) { isBegun = $0.raft.renewTerm(countingOn: voters.contains) }
        guard isBegun else { return false }
        group.campaignReason = .transfer
        group.transferAt = ticks + Self.preferredRetryTicks
        return true
    }

    /// Whether another voter is connected and does not report itself as unfit.
    private func hasFitPeer(_ group: ReplicaGroup) -> Bool {
        group.nodes.contains { $0 != settings.node && links.contains($0) && peerFitness[$0] != .unfit }
    }

    /// Returns the node that should lead instead of this one, if any.
    private func successor(of group: ReplicaGroup) -> NodeID? {
        let successors = group.nodes.filter {
            isSteadilyLinked($0) && peerFitness[$0] != .unfit && group.unhealthyPeers[$0] == nil
        }
        guard !successors.isEmpty else { return nil }
        // Rotate through the candidates, because one that did not take over may be hung.
        guard isOnDuty else { return successors[group.transfers % successors.count] }
        let reached = successors.filter { peerFitness[$0] != .partlyReached }
        if fitness == .partlyReached, !reached.isEmpty { return reached[group.transfers % reached.count] }
        if isAwaited(group) { return successors.last }
        return reached.first == group.nodes.first ? reached.first : nil
    }

    /// Whether a repaired replica has caught up and now waits for a new term. Once it has written an entry of a later
    /// term, it is intact and counts in elections again.
    private func isAwaited(_ group: ReplicaGroup) -> Bool {
        group.unhealthyPeers.contains { peer, health in
            health.contains(.awaitsTerm) && (group.replica(on: peer).map { group.raft.isCaughtUp($0) } ?? false)
        }
    }

    private func isSteadilyLinked(_ peer: NodeID) -> Bool {
        guard peer != settings.node, links.contains(peer), let since = linkedSince[peer] else { return false }
        return ticks - since >= Self.settlingTicks
    }

    /// Starts a leadership transfer.
    /// - Returns: false if this node does not lead the group, or the successor is not ready.
    @discardableResult func transfer(_ shard: ShardID, to successor: NodeID) -> Bool {
        guard successor != settings.node else { return false }
        var isBegun = false
        touch(shard) { group in
            // An unfit node ignores the transfer while another node is fit, and proposals would wait until it times
            // out.
            let wouldIgnore = peerFitness[successor] == .unfit && (isOnDuty || hasFitPeer(group))
            guard !wouldIgnore, let target = group.replica(on: successor) else { return }
            isBegun = (try? group.raft.transferLeadership(to: target)) != nil
        }
        return isBegun
    }
}
