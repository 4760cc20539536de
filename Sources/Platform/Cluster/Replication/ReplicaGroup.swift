internal import Consensus
internal import Primitives

/// The driver's state for one group: the Raft state machine, the callback to its shard, and the work that waits between
/// them. Confined to the driver's loop.
final class ReplicaGroup {
    /// The maximum number of records whose commit latency is being measured. Further ones are not measured.
    private static let measuredLimit = 4_096

    let shard: ShardID
    /// The voters' nodes. The first is the preferred leader.
    private(set) var nodes: [NodeID] = []
    /// All members with their nodes, including learners. There are too few to need a dictionary.
    private var names: [(node: NodeID, replica: ReplicaID)] = []
    /// The configuration revision and map epoch from which ``nodes`` and ``names`` were computed.
    private var known: (revision: UInt64, epoch: UInt64)?
    private let standings: ReplicaStandings
    /// The stage of a move that was last reported to the registry, and the tick from which it may be reported again.
    var reportedStage: MoveStage?
    var nextReportAt: UInt64 = 0
    var raft: RaftGroup
    /// Delivers events to the shard. It is set when the shard opens; no output is taken from the group before that.
    var onEvent: (@Sendable (ShardLogEvent) -> Void)?
    /// Whether the group is in the driver's list of groups with output.
    var isDirty = false
    /// Whether this node has stopped hosting the group, which then takes no inputs.
    private(set) var hasEnded = false
    /// The term for which the shard has received a `leading` event.
    var leadingTerm: UInt64?
    /// The records that Raft could not accept yet, in order, with their arrival times.
    var waiting: ArraySlice<(record: ReplicatedLog.Proposal, at: Instant)> = []
    /// The records appended here that are not known to be committed, with their arrival times.
    private var proposed: ArraySlice<(index: UInt64, at: Instant)> = []
    /// How often this replica became leader, and the last term that was counted.
    var changes = LeaderChanges()
    var countedTerm: UInt64 = 0
    /// The reason for its latest campaign.
    var campaignReason = LeaderChanges.Reason.timeout
    /// The last index delivered to the shard.
    var deliveredIndex: UInt64
    var snapshots: SnapshotProgress
    /// Confirmed reads that wait until their read index has been delivered.
    var reads: [ReadIndex] = []
    /// The reasons that other nodes have reported for being unable to lead this group.
    var unhealthyPeers: [NodeID: BeatPayload.Item.Health] = [:]
    /// Whether the local shard's state differs from its leader's.
    var differs = false
    /// The tick since which the group has had no known leader.
    var leaderlessSince: UInt64?
    /// The value of ``leadingTerm`` at the last leadership check.
    var seenLeading: UInt64?
    /// The earliest tick for the next leadership transfer, and the number of transfers attempted.
    var transferAt: UInt64 = 0
    var transfers = 0
    /// False while this node's log marks the group as damaged.
    private var isSettled: Bool

    init(
        shard: ShardID, map: ShardMap, standings: ReplicaStandings, raft: consuming RaftGroup, snapshot: GroupSnapshot?,
        isSettled: Bool
    ) {
        self.shard = shard
        self.standings = standings
        deliveredIndex = raft.applied
        self.raft = raft
        snapshots = SnapshotProgress(snapshot, of: shard)
        self.isSettled = isSettled
        refresh(map)
    }

    /// Returns the member on a node. If there are two, returns the newer one.
    func replica(on node: NodeID) -> ReplicaID? { names.last { $0.node == node }?.replica }

    /// Whether this replica is the only voter.
    var isAlone: Bool { raft.configuration.voters == [raft.id] && !raft.configuration.isJoint }

    /// Whether this replica is absent from its own configuration: it is about to join, or has been removed.
    private var isOutside: Bool { !raft.configuration.contains(raft.id) }

    /// Recomputes the members. The group's configuration is authoritative; the map supplies node names and their order.
    func refresh(_ map: ShardMap) {
        let revision = raft.configurationRevision
        if let known, known.epoch == map.epoch, known.revision == revision { return }
        known = (revision, map.epoch)
        let configuration = raft.configuration
        standings.set(shard, isAlone ? .alone : isOutside ? .outside : .member)
        let place = map.place(of: shard)
        let members = configuration == .nobody ? place.replicas.map(\.replica) : configuration.members
        names = members.compactMap { member in map.node(of: member).map { ($0, member) } }
        let voters = configuration == .nobody ? members : configuration.electors
        let ordered = (place.replicas + (place.target ?? [])).map(\.replica).filter { voters.contains($0) }
        nodes = []
        for name in ordered + voters {
            if let node = map.node(of: name), !nodes.contains(node) { nodes.append(node) }
        }
    }

    /// Ends the group on this node. The shard receives no events after this.
    func end() {
        follow()
        standings.set(shard, .member)
        hasEnded = true
        onEvent = nil
        waiting = []
        proposed = []
        reads = []
    }

    /// Opens the shard. Its first event is the local snapshot, if there is one.
    func open(_ onEvent: @escaping @Sendable (ShardLogEvent) -> Void) {
        self.onEvent = onEvent
        guard let found = snapshots.restored else { return }
        snapshots.restored = nil
        onEvent(.restored(index: found.mark.index, state: found.state))
    }

    /// Resumes from a peer's snapshot, which has already been stored locally.
    /// - Returns: false if the snapshot is not newer than the local state.
    func install(_ snapshot: GroupSnapshot) -> Bool {
        guard let onEvent, raft.installSnapshot(snapshot.mark) else { return false }
        follow()
        deliveredIndex = snapshot.mark.index
        snapshots.index = snapshot.mark.index
        snapshots.size = snapshot.state.count
        snapshots.bytes = 0
        onEvent(.restored(index: snapshot.mark.index, state: snapshot.state))
        return true
    }

    /// Sends the shard a `following` event if it believes that it leads.
    private func follow() {
        guard leadingTerm != nil, let onEvent else { return }
        leadingTerm = nil
        waiting = []
        proposed = []
        onEvent(.following)
    }

    /// Whether the group has output for the driver.
    var wantsAttention: Bool {
        onEvent != nil && (raft.hasReady || !waiting.isEmpty || (leadingTerm == nil && raft.hasSettled))
    }

    /// The reasons why this replica cannot lead.
    var health: BeatPayload.Item.Health {
        var health: BeatPayload.Item.Health = differs ? .differs : []
        if raft.condition != .intact { health.insert(.awaitsTerm) }
        return health
    }

    /// The planted bug ``PlantedBug/leadOnGossip``.
    func leadUnasked() {
        guard leadingTerm == nil, raft.term > 0 else { return }
        onEvent?(.leading(term: raft.term))
    }

    /// Returns true once, when a damaged log has been repaired.
    func settles() -> Bool {
        guard !isSettled, raft.condition == .intact else { return false }
        isSettled = true
        return true
    }

    /// Campaigns without waiting for a time-out.
    func campaignAtOnce() {
        raft.campaign()
        if raft.role != .follower { campaignReason = .hint }
    }

    func receive(_ message: RaftMessage) {
        raft.receive(message)
        if case .timeoutNow = message.body, raft.role == .candidate { campaignReason = .transfer }
    }

    /// Appends a record for the leader of `term`. Does nothing if this replica no longer leads in that term.
    /// - Parameter now: when the record arrived.
    func propose(_ record: ReplicatedLog.Proposal, term: UInt64, at now: Instant) {
        guard leadingTerm == term, raft.role == .leader, raft.term == term else { return }
        if waiting.isEmpty, accept(record, at: now) { return }
        waiting.append((record, now))
    }

    /// Retries the records that Raft could not accept.
    func proposeWaiting() {
        while let next = waiting.first, accept(next.record, at: next.at) { waiting.removeFirst() }
    }

    /// Whether a record is in flight whose commit latency is being measured.
    var measures: Bool { !proposed.isEmpty }

    /// Records the commit latency of the records that have been delivered.
    func measureCommits(at now: Instant, into buckets: inout LatencyBuckets) {
        while let first = proposed.first, first.index <= deliveredIndex {
            buckets.add(microseconds: UInt64(clamping: (now - first.at).microseconds))
            proposed.removeFirst()
        }
    }

    /// Returns false if the record must wait.
    private func accept(_ record: ReplicatedLog.Proposal, at time: Instant) -> Bool {
        do {
            let index = try raft.propose(record.bytes)
            if record.isAwaited { raft.announceCommit(of: index) }
            if proposed.count < Self.measuredLimit { proposed.append((index, time)) }
            return true
        } catch {
            switch error {
            case .overloaded, .transferring: return false
            case .notLeader: return true
            case .tooLarge(let limit):
                preconditionFailure(
                    "a record of \(record.bytes.count) bytes exceeds \(limit): the shard lets none through")
            }
        }
    }

    /// Delivers the events of a ``Ready`` to the shard, in the order that the shard requires.
    func deliver(_ ready: Ready) {
        guard let onEvent else { return }
        if let term = leadingTerm, raft.role != .leader || raft.term != term { follow() }
        if let last = ready.committed.last {
            deliveredIndex = last.index
            var records: [CommittedRecord] = []
            records.reserveCapacity(ready.committed.count)
            for entry in ready.committed where entry.kind == .normal {
                records.append(CommittedRecord(index: entry.index, term: entry.term, record: entry.payload))
            }
            snapshots.bytes += ready.committed.reduce(0) { $0 + $1.size }
            if !records.isEmpty { onEvent(.committed(records)) }
            raft.applied(upTo: last.index)
        }
        if leadingTerm == nil, raft.hasSettled, deliveredIndex == raft.commit {
            leadingTerm = raft.term
            onEvent(.leading(term: raft.term))
        }
        if !ready.readIndexes.isEmpty { reads += ready.readIndexes }
        if !reads.isEmpty {
            for read in reads where read.index <= deliveredIndex { onEvent(.confirmed(round: read.id)) }
            reads.removeAll { $0.index <= deliveredIndex }
        }
    }
}
