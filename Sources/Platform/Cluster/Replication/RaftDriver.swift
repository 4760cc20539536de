internal import Consensus
internal import NodeLog
internal import Primitives

/// Drives all Raft groups of a node. It passes inputs to them, carries out their output, and batches messages for each
/// peer and writes for the disk.
///
/// Proof for `@unchecked Sendable`: it is created before its loop can access it, and is then used only on that loop
/// (``ReplicatedLog`` enters by `loop.execute`, and the driver's timers by `loop.schedule`).
final class RaftDriver: @unchecked Sendable {
    /// Bytes of messages in one frame; one message may exceed it.
    static let frameBytes = 512 << 10
    /// Elections that this node begins in one tick.
    static let campaignsPerTick = 16
    /// How long a link may be down before its node counts as lost.
    static let grace = TimeSpan.milliseconds(100)
    /// The minimum ticks between two accepted hints about the same node.
    static let hintTicks: UInt64 = 40
    /// How long to wait for the preferred leader after a link to another node has come up.
    static let settling = TimeSpan.milliseconds(300)
    /// The largest input buffer that is reused.
    static let spareInputLimit = 4_096

    let settings: ReplicatedLog.Settings
    /// The newest shard map that this node has stored.
    var map: ShardMap
    /// A newer map, until it is on stable storage.
    var awaitedMap: ShardMap?
    /// The groups that this node no longer hosts, until their work in flight has finished.
    var retiring: Set<ShardID> = []
    /// The map epoch that was last reported to the node.
    var reportedEpoch: UInt64
    let standings: ReplicaStandings
    let writer: any LogWriter
    let snapshotStorage: (any SnapshotStorage)?
    let loop: any EntityLoop
    let clock: any NodeClock
    var groups: [ReplicaGroup?]
    /// The groups that have had an input since their output was last taken.
    var dirty: [ShardID] = []
    /// Outgoing messages, indexed like the map's members. Empty outside ``flush()``.
    var outbox: [[RaftPayload.Item]] = []
    /// The open submissions. `promises` has terms and votes, which may use the log's reserved space; `writes` has
    /// everything else.
    var promises = LogSubmission()
    var writes = LogSubmission()
    /// The submissions that the writer has refused or not yet accepted, in order.
    var unwritten: [LogSubmission] = []
    var submitted: UInt64 = 0
    /// Set when the disk is full. Nothing is retried until the next tick, and then a single submission goes first as a
    /// probe.
    var isRefused = false
    var mustProbe = false
    /// The submissions at the writer that need space. Retries wait until there are none, or a refused one could be
    /// overtaken.
    var spaceWritesInFlight = 0
    /// Counts the refusals.
    var writeRound: UInt64 = 1
    /// For each group, the writes with entries that are not yet durable. No other write of that group may overtake
    /// them.
    var writesInFlight: [Int]
    var leaderChanges: [(ShardID, NodeID?)] = []
    var links: Set<NodeID> = []
    /// The tick at which each link came up.
    var linkedSince: [NodeID: UInt64] = [:]
    /// The tick from which the next hint about each node is accepted.
    var hintedAt: [NodeID: UInt64] = [:]
    /// The fitness that each peer last reported.
    var peerFitness: [NodeID: BeatPayload.Fitness] = [:]
    /// A peer that others reach, and this node does not.
    var missingLink: NodeID?
    var clockWatch = ClockWatch()
    /// The tick since which the disk has been full.
    var fullSince: UInt64?
    /// The tick of the last refusal.
    var refusedAt: UInt64 = 0
    var duty = LeaderDuty.leads
    var isDraining = false
    /// The groups that must campaign, a limited number in each tick.
    var campaigns: [ShardID] = []
    /// The groups that wait to be asked for a snapshot, and the number of snapshots in progress.
    var snapshotQueue: [ShardID] = []
    var snapshotsInProgress = 0
    var transfers: [SnapshotTransfer.Receiver: SnapshotTransfer] = [:]
    var snapshotCounters = SnapshotCounters()
    /// The current purge.
    var purge: Purge?
    var counts = RaftCounts()
    /// When the current batch of inputs was taken.
    private var takenAt = Instant.zero
    /// An empty buffer that retains the capacity of the previous batch.
    private var spareInputs: [ReplicatedLog.Input] = []
    var compactedAt = Instant.zero
    var ticks: UInt64 = 0
    var lastTick = Instant.zero
    /// Ticks that the groups have not counted yet.
    var owed = 0
    var isStopped = false
    var random: SeededRandom
    var send: (Frame, NodeID) -> Bool = { _, _ in false }
    var enqueue: @Sendable (ReplicatedLog.Input) -> Void = { _ in }
    var publish: ([(ShardID, NodeID?)]) -> Void = { _ in }
    var placed: (Placing) -> Void = { _ in }
    var reached: (ShardID, MoveStage, _ decision: UInt64) -> Void = { _, _, _ in }

    init(
        _ settings: ReplicatedLog.Settings, recovered: RecoveredLog, writer: any LogWriter,
        snapshotStorage: (any SnapshotStorage)?, standings: ReplicaStandings, loop: any EntityLoop, clock: any NodeClock
    ) throws {
        self.settings = settings
        self.writer = writer
        self.snapshotStorage = snapshotStorage
        self.loop = loop
        self.clock = clock
        map = settings.map
        reportedEpoch = settings.map.epoch
        self.standings = standings
        groups = [ReplicaGroup?](repeating: nil, count: settings.map.groupCount)
        writesInFlight = [Int](repeating: 0, count: settings.map.groupCount)
        random = SeededRandom(seed: settings.seed)
        for shard in settings.map.groups(on: settings.node) {
            let found = recovered.groups.first { $0.group == shard.number }
            let snapshot = try found?.snapshot.flatMap { try snapshotStorage?.load(group: shard.number, mark: $0) }
            try add(shard, restored(shard, found, snapshot, mayBeHidden: recovered.mayHideGroups), found, snapshot)
        }
        // Delete groups that were being removed when this node stopped.
        for found in recovered.groups
        where found.group >= groups.count || groups[Int(found.group)] == nil {
            promises.add(.forget(group: found.group))
        }
    }

    func start(
        send: @escaping (Frame, NodeID) -> Bool, enqueue: @escaping @Sendable (ReplicatedLog.Input) -> Void,
        publish: @escaping ([(ShardID, NodeID?)]) -> Void, placed: @escaping (Placing) -> Void,
        reached: @escaping (ShardID, MoveStage, UInt64) -> Void
    ) {
        self.send = send
        self.enqueue = enqueue
        self.publish = publish
        self.placed = placed
        self.reached = reached
        lastTick = clock.now
        compactedAt = clock.now
        campaigns = groups.compactMap { $0.flatMap { $0.isAlone ? $0.shard : nil } }
        loop.schedule(after: settings.tick) { [weak self] in self?.tick() }
    }

    func stop() {
        isStopped = true
        for group in groups { group?.onEvent = nil }
    }

    var status: [ShardID: RaftStatus] {
        var all: [ShardID: RaftStatus] = [:]
        for case .some(let group) in groups { all[group.shard] = group.raft.status }
        return all
    }

    var hasUncommittedProposals: Bool { groups.contains { $0?.measures == true } }

    // MARK: Inputs

    /// Handles the inputs that `fetch` swaps into an empty buffer.
    func take(fetching fetch: (inout [ReplicatedLog.Input]) -> Void) {
        var inputs = exchange(&spareInputs, with: [])
        fetch(&inputs)
        take(inputs)
        inputs.removeAll(keepingCapacity: inputs.count <= Self.spareInputLimit)
        spareInputs = inputs
    }

    private func take(_ inputs: [ReplicatedLog.Input]) {
        guard !isStopped else { return inputs.forEach(refuse) }
        takenAt = clock.now
        for input in inputs { take(input) }
        flush()
    }

    private func take(_ input: ReplicatedLog.Input) {
        switch input {
        case .open(let shard, let onEvent):
            touch(shard) { group in
                group.open(onEvent)
                if group.isAlone { group.campaignAtOnce() }
            }
        case .propose(let shard, let term, let record): touch(shard) { $0.propose(record, term: term, at: takenAt) }
        case .confirm(let shard, let term, let round):
            touch(shard) { if $0.leadingTerm == term, $0.raft.term == term { $0.raft.requestRead(id: round) } }
        case .durable(let submission): durable(submission)
        case .refused(let submission): refused(submission)
        case .failed(let error):
            stop()
            settings.die(.refused(error))
        case .state(let shard, let index, let state): take(state, of: shard, through: index)
        case .stored(let shard, let mark, let size, let isStored): stored(shard, mark, size: size, isStored)
        case .pinning(let groups): makeRoom(groups)
        case .transfer(let shard, let successor, let begun): begun(transfer(shard, to: successor))
        case .purge(let order, let answer): purge(order, answer)
        case .turnedOver(let order, let segment): turnedOver(order, segment)
        case .tidied(let order, let shard, let index, let isTidy): tidied(order, shard, index, isTidy)
        case .purged(let order, let isClean): purged(order, isClean)
        case .drain: drain()
        case .report(let body): body(reports)
        case .figures(let body): body(figures)
        case .compared(let shard, let differs): touch(shard) { $0.differs = differs }
        case .read(let receiver, let mark, let piece): read(piece, for: receiver, mark)
        case .received(let shard, let replica, let mark, let taken, let peer):
            received(shard, replica, mark, taken, from: peer)
        case .frame(let frame, let peer): receive(frame, from: peer)
        case .link(let peer, let isUp): linkChanged(peer, isUp: isUp)
        case .suspected(let peer): suspected(peer)
        case .missesLink(let peer): missingLink = peer
        case .follow(let map): follow(map)
        case .kept(let map): kept(map)
        }
    }

    /// Changes a group, and marks it so that ``flush()`` takes its output.
    func touch(_ shard: ShardID, _ body: (ReplicaGroup) -> Void) {
        guard shard.number < groups.count, let group = groups[Int(shard.number)] else { return }
        touch(group, body)
    }

    func touch(_ group: ReplicaGroup, _ body: (ReplicaGroup) -> Void) {
        guard !group.hasEnded else { return }
        body(group)
        guard !group.isDirty, group.wantsAttention else { return }
        group.isDirty = true
        dirty.append(group.shard)
    }

    // MARK: Outputs

    /// Carries out the output of the changed groups, until none has any left.
    func flush() {
        while !dirty.isEmpty {
            // Groups that change meanwhile are appended after these.
            let count = dirty.count
            if count > 1 { dirty.sort() }
            for place in 0..<count { carryOut(dirty[place]) }
            dirty.removeFirst(count)
        }
        sendOutbox()
        submit()
        if !leaderChanges.isEmpty {
            let changes = leaderChanges
            leaderChanges = []
            publish(changes)
        }
    }

    private func carryOut(_ shard: ShardID) {
        guard let group = groups[Int(shard.number)] else { return }
        group.isDirty = false
        guard group.onEvent != nil, !group.hasEnded else { return }
        var rounds = 0
        while rounds == 0 || group.raft.hasReady {
            rounds += 1
            let ready = group.raft.takeReady()
            group.refresh(map)
            guard ready.violations.isEmpty else {
                stop()
                return settings.die(.brokenPromise("shard \(shard): \(ready.violations)"))
            }
            for message in ready.messages { post(message, of: shard) }
            if let write = ready.write { add(write, of: group) }
            if group.settles() { add(.settled(group: shard.number)) }
            if let state = ready.softState {
                note(state, of: group)
                leaderChanges.append((shard, state.leader.flatMap { map.node(of: $0) }))
            }
            group.deliver(ready)
            if group.measures, !ready.committed.isEmpty {
                group.measureCommits(at: clock.now, into: &counts.commitTime)
            }
            for order in ready.snapshotsToSend { send(order, of: shard) }
            noteCommitted(group)
            group.proposeWaiting()
        }
    }
}
