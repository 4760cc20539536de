internal import Consensus
internal import NodeLog
internal import Primitives

/// Placement. A node adopts the shard map, and each group's leader changes the group's members to match it.
///
/// Only the map creates and deletes replicas. It drops a replica only after the group's leader has confirmed a
/// committed configuration without it. Each configuration change names the decision that it carries out, and a group
/// refuses a decision older than its current one. A leader with an old map therefore cannot undo a newer decision.
extension RaftDriver {
    /// The ticks between two checks of the groups that do not match the map.
    static let placementTicks: UInt64 = 4
    /// The ticks before the same stage of a move is reported to the registry again.
    static let reportIntervalTicks: UInt64 = 40
    /// The number of entries by which a learner may lag when it is promoted to voter.
    static let learnerLag: UInt64 = 128

    // MARK: The map

    /// Adopts a newer map. It is stored durably before it has any effect.
    func follow(_ next: ShardMap) {
        guard next.epoch > map.epoch, next.epoch > awaitedMap?.epoch ?? 0, next.shardCount == map.shardCount else {
            return
        }
        let isFirst = awaitedMap == nil
        awaitedMap = next
        guard let snapshotStorage else { return kept(next) }
        if isFirst { keep(next, on: snapshotStorage) }
    }

    private func keep(_ next: ShardMap, on snapshotStorage: any SnapshotStorage) {
        let enqueue = enqueue
        snapshotStorage.run { files in
            // If the disk is full, the next poll of the registry retries.
            do {
                try files.keep(next)
                enqueue(.kept(next))
            } catch {
                enqueue(.kept(nil))
            }
        }
    }

    /// Applies a map that is now on stable storage. Nil means that it could not be written.
    func kept(_ next: ShardMap?) {
        let awaited = awaitedMap
        awaitedMap = nil
        guard let next, next.epoch > map.epoch else { return }
        map = next
        for case .some(let group) in groups where !isHosted(group) { retire(group) }
        for case .some(let group) in groups { group.refresh(map) }
        settle()
        if let awaited, awaited.epoch > next.epoch { follow(awaited) }
    }

    /// Whether the map still places this exact replica on this node.
    private func isHosted(_ group: ReplicaGroup) -> Bool {
        if settings.planted == .deleteTooEarly, let target = map.target(of: group.shard),
            !target.contains(settings.node)
        {
            return false
        }
        return map.replica(of: settings.node, in: group.shard)?.replica == group.raft.id
    }

    private func retire(_ group: ReplicaGroup) {
        group.end()
        retiring.insert(group.shard)
        dirty.removeAll { $0 == group.shard }
        for receiver in transfers.keys where receiver.shard == group.shard { transfers[receiver] = nil }
        switch group.snapshots.phase {
        case .queued:
            snapshotQueue.removeAll { $0 == group.shard }
            group.snapshots.phase = .idle
        case .held: endSnapshot(of: group)
        // These phases end by themselves.
        case .idle, .asked, .saving: break
        }
    }

    /// Deletes retired replicas that have no work in flight, and creates the missing replicas.
    func settle() {
        var opened: [ShardID] = []
        var closed: [ShardID] = []
        for shard in retiring.sorted() where hasNoWorkInFlight(shard) {
            // The deletion must be written before any vote of a later replica of this group on this node.
            if let old = groups[Int(shard.number)]?.raft.id { forget(shard, old) }
            groups[Int(shard.number)] = nil
            retiring.remove(shard)
            snapshotStorage?.run { files in files.forget(group: shard.number) }
            closed.append(shard)
        }
        for shard in map.groups(on: settings.node) where groups[Int(shard.number)] == nil {
            let raw = Restored(snapshot: .nothing, witness: partners(in: shard)?.first)
            guard map.replica(of: settings.node, in: shard)?.decision != 0, (try? add(shard, raw, nil, nil)) != nil
            else { continue }
            opened.append(shard)
        }
        guard !opened.isEmpty || !closed.isEmpty || map.epoch > reportedEpoch else { return }
        reportedEpoch = map.epoch
        placed(Placing(map: map, opened: opened, closed: closed))
    }

    private func forget(_ shard: ShardID, _ replica: ReplicaID) {
        writesInFlight[Int(shard.number)] += 1
        writes.add(.forget(group: shard.number))
        writes.tokens.append((shard, replica, .nothing))
    }

    private func hasNoWorkInFlight(_ shard: ShardID) -> Bool {
        guard let group = groups[Int(shard.number)] else { return true }
        return writesInFlight[Int(shard.number)] == 0 && group.snapshots.isIdle
    }

    func add(
        _ shard: ShardID, _ restored: Restored, _ found: RecoveredGroup?, _ snapshot: GroupSnapshot?
    ) throws {
        guard let name = map.replica(of: settings.node, in: shard) else { return }
        let raft = try RaftGroup(
            id: name.replica, settings: settings.raft, restored: restored, seed: random.next(),
            planting: settings.planted.flatMap { PlantedFault(rawValue: $0.rawValue) })
        groups[Int(shard.number)] = ReplicaGroup(
            shard: shard, map: map, standings: standings, raft: raft, snapshot: snapshot,
            isSettled: (found?.condition ?? .intact) == .intact && restored.condition == .intact)
        // Otherwise a restart during the repair would mistake the partial log for a complete one. The marker uses the
        // reserved space, so that it is written before compaction removes the damaged data.
        if found == nil, restored.condition != .intact { promises.add(.damaged(group: shard.number)) }
    }

    // MARK: Members

    /// Advances the moves of the groups that this node leads.
    func place() {
        if !retiring.isEmpty { settle() }
        guard ticks % Self.placementTicks == 0 else { return }
        for case .some(let group) in groups where group.leadingTerm != nil { place(group) }
    }

    private func place(_ group: ReplicaGroup) {
        let place = map.place(of: group.shard)
        guard place.decision > 0 else { return }
        let current = group.raft.configuration
        let wanted = Members(voters: place.voters.map(\.replica), learners: place.learners.map(\.replica))
        guard place.decision >= current.decision || settings.planted == .forgetDecision,
            !current.isJoint, group.raft.configurationIndex <= group.raft.commit
        else { return }
        if current.decision == place.decision, wanted.are(current) {
            guard place.target != nil else { return }
            // A new replica that remains a learner must also have caught up before the move is complete.
            let known = place.replicas.map(\.replica)
            let hasLog = wanted.learners.allSatisfy { known.contains($0) || isCaughtUp($0, group.raft.status) }
            return reportStage(hasLog ? .settled : .learning, of: group, place)
        }
        guard let steps = steps(from: current, to: wanted, of: group) else {
            // The earlier report may have been lost.
            if current.decision == place.decision, current.learners.contains(where: { wanted.all.contains($0) }) {
                reportStage(.learning, of: group, place)
            }
            return
        }
        let change = ConfigurationChange(steps, decision: place.decision)
        var isProposed = false
        touch(group) { group in
            // The proposal fails if this replica no longer leads, or has only just been elected.
            isProposed = (try? group.raft.propose(change, replacing: group.raft.configurationIndex)) != nil
            group.refresh(map)
        }
        guard isProposed else { return }
        reportStage(wanted.all.contains { !current.contains($0) } ? .learning : .exchanging, of: group, place)
    }

    /// Reports a group's progress to the registry, and repeats it periodically until the map reflects it.
    private func reportStage(_ stage: MoveStage, of group: ReplicaGroup, _ place: ShardPlace) {
        guard place.target != nil, stage != group.reportedStage || ticks >= group.nextReportAt else { return }
        group.reportedStage = stage
        group.nextReportAt = ticks + Self.reportIntervalTicks
        reached(group.shard, stage, place.decision)
    }

    /// The desired members of a group.
    private struct Members {
        let voters: [ReplicaID]
        let learners: [ReplicaID]
        var all: [ReplicaID] { voters + learners }

        func are(_ configuration: GroupConfiguration) -> Bool {
            configuration.voters == voters.sorted() && configuration.learners == learners.sorted()
        }
    }

    private func isSilent(_ member: RaftStatus.Member) -> Bool { member.silence >= settings.raft.electionTicks }

    /// Whether a learner has nearly all of the log and is still receiving it.
    private func isCaughtUp(_ learner: ReplicaID, _ status: RaftStatus) -> Bool {
        status.members.contains { member in
            member.id == learner && member.state == .replicate && !isSilent(member)
                && member.match + Self.learnerLag >= status.last.index
        }
    }

    /// Returns the next change: first add the new replicas as learners, then exchange all members at once.
    private func steps(
        from current: GroupConfiguration, to wanted: Members, of group: ReplicaGroup
    ) -> [ConfigurationChange.Step]? {
        let status = group.raft.status
        let silent = status.members.filter(isSilent).map(\.id)
        let unwanted = current.members.filter { !wanted.all.contains($0) }
        let missing = wanted.all.filter { !current.contains($0) }
        // Do not change the voters while one that remains is unreachable. Removing learners or only recording a
        // decision is always safe.
        let isExchange = wanted.voters.sorted() != current.voters
        guard !isExchange || !wanted.voters.contains(where: { current.isVoter($0) && silent.contains($0) }) else {
            return nil
        }
        guard missing.isEmpty else {
            return missing.map { .addLearner($0) }
                + unwanted.filter { current.learners.contains($0) }.map { .remove($0) }
        }
        let promoted = wanted.voters.filter { !current.isVoter($0) }
        // A repaired replica that still waits for a later term could not lead.
        let isWaiting = promoted.contains { learner in
            map.node(of: learner).flatMap { group.unhealthyPeers[$0] }?.contains(.awaitsTerm) ?? false
        }
        guard !isWaiting, promoted.allSatisfy({ isCaughtUp($0, status) }) else { return nil }
        return promoted.map { .addVoter($0) }
            + wanted.learners.filter { current.isVoter($0) }.map { .addLearner($0) } + unwanted.map { .remove($0) }
    }

    // MARK: Recovery

    /// See ``ShardPlace/partners(of:)``.
    private func partners(in shard: ShardID) -> [ReplicaID]? {
        map.replica(of: settings.node, in: shard).flatMap { map.place(of: shard).partners(of: $0) }?.map(\.replica)
    }

    func restored(
        _ shard: ShardID, _ found: RecoveredGroup?, _ snapshot: GroupSnapshot?, mayBeHidden: Bool
    ) -> Restored {
        let place = map.place(of: shard)
        let isFounder = map.replica(of: settings.node, in: shard)?.decision == 0
        // A replica that joined later learns the configuration from its leader.
        let origin =
            isFounder
            ? SnapshotMark(founding: GroupConfiguration(voters: place.founders.map(\.replica))) : SnapshotMark.nothing
        // The local map is reliable here: no replica is added or promoted before this node has stored a map that
        // requires it.
        let partners = partners(in: shard)
        let alone = partners?.isEmpty ?? false
        let witness = partners?.first
        guard let found else {
            // The group may have existed here, with votes or acknowledgements of which no trace is left.
            let isHidden = mayBeHidden && !alone
            return Restored(
                snapshot: origin, condition: isHidden ? .repairing(through: nil) : .intact, isTermLost: isHidden,
                witness: witness)
        }
        var entries = found.entries
        let condition: ReplicaCondition
        var isTermLost = false
        switch alone ? found.condition.inGroupOfOne : found.condition {
        case .intact: condition = .intact
        case .tailUncertain: condition = .tailUncertain(lost: nil)
        case .repairing(let from):
            // The entries after the gap may have been overwritten by entries that are lost.
            entries.removeAll { $0.index >= from }
            condition = .repairing(through: nil)
        case .mustRejoin:
            condition = .repairing(through: nil)
            isTermLost = true
        }
        // A torn write kept entries of a term but lost the hard state after them. No peer was sent that state, so the
        // replica has cast no vote in the term.
        let isTorn = entries.last.map { $0.term > found.hardState.term } ?? false
        return Restored(
            hardState: HardState(
                term: isTorn ? entries.last?.term ?? 0 : found.hardState.term,
                vote: isTorn ? nil : found.hardState.vote.map { ReplicaID($0) }, commit: found.hardState.commit),
            snapshot: snapshot?.mark ?? origin,
            entries: entries.map { entry in
                LogEntry(
                    index: entry.index, term: entry.term, kind: LogEntry.Kind(rawValue: entry.kind) ?? .normal,
                    payload: entry.payload)
            },
            applied: snapshot?.mark.index ?? 0, condition: condition, isTermLost: isTermLost, witness: witness)
    }
}

extension ReplicaName {
    var replica: ReplicaID { ReplicaID(raw) }
}

extension ShardMap {
    /// The node of a replica, by its name.
    func node(of replica: ReplicaID) -> NodeID? { position(of: replica).map { members[$0].node } }

    /// Returns the index of a replica's node in ``members``.
    func position(of replica: ReplicaID) -> Int? {
        let number = ReplicaName(raw: replica.raw).number
        return members.indices.first { members[$0].number == number }
    }
}
