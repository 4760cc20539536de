public import Consensus
public import NodeLog
public import Primitives
internal import Synchronization

/// Why a node's log cannot continue.
public enum LogFailure: Sendable, CustomStringConvertible {
    /// A group has detected a violation of one of Raft's guarantees.
    case brokenPromise(String)
    /// The write-ahead log has refused an inconsistent write, which is a defect.
    case refused(LogError)
    /// The disk is full, and the reserve for terms and votes is used up.
    case noSpaceForVotes

    public var description: String {
        switch self {
        case .brokenPromise(let what): "a promise of the log is broken (\(what)); keep the data directory and report it"
        case .refused(let error): "the log refuses what its groups want written (\(error)); report it"
        case .noSpaceForVotes: "the disk is full, and no votes can be kept; free space and start the node again"
        }
    }
}

/// Whether a node should lead, and why not.
public enum LeaderDuty: Sendable, Equatable, CustomStringConvertible {
    case leads
    /// The median of the cluster's clocks is this far ahead of this node's clock (behind, if negative).
    case clockIsOff(by: TimeSpan)
    case diskIsFull
    /// Other nodes reach this peer, and this one does not.
    case linkIsMissing(to: NodeID)
    /// It is about to stop.
    case drains

    public var description: String {
        switch self {
        case .leads: "this node leads shards again"
        case .clockIsOff(let distance):
            "this node's clock is \(distance.milliseconds.magnitude) ms \(distance < .zero ? "ahead of" : "behind") the others'; "
                + "it hands its shards over; set the clock and start the node again"
        case .drains: "this node is about to stop; it hands its shards over"
        case .diskIsFull: "the disk has been full for a while; the node hands its shards over; free space"
        case .linkIsMissing(let peer):
            "this node has no link to \(peer), which others reach; it hands its shards over; mend the network between the two"
        }
    }
}

/// A node's replicated log: one Raft group for each shard that it hosts, over one write-ahead log.
///
/// The groups run on one loop that runs no entity code. Shards reach it through an inbox that is drained in batches.
public final class ReplicatedLog: ShardLog {
    /// The settings of a node's groups.
    public struct Settings: Sendable {
        public var node: NodeID
        public var map: ShardMap
        public var raft: RaftSettings
        public var tick: TimeSpan
        public var seed: UInt64
        /// A group takes a snapshot after this many bytes of records, or after the size of its last snapshot if that is
        /// larger. ``SnapshotPace`` can postpone it.
        public var snapshotBytes: Int
        public static let defaultSnapshotBytes = 1 << 20
        /// The size at which a submission to the writer is closed; one group's write can exceed it. It is far below the
        /// log's limit of half a segment.
        public var submissionBytes = 4 << 20
        /// How long a busy node collects proposals for one round of replication. Zero sends each at once.
        public var commitInterval = TimeSpan.zero
        /// Called when the log cannot continue. The log has already stopped, and the node must exit.
        public var die: @Sendable (LogFailure) -> Void
        /// Called when the node should stop leading, and when it may lead again.
        public var dutyChanged: @Sendable (LeaderDuty) -> Void = { _ in }
        /// Called when this node learns that a shard has a new leader, or none.
        public var leaderChanged: @Sendable (ShardID, NodeID?) -> Void = { _, _ in }
        /// Always nil outside the simulator.
        public var planted: PlantedBug?

        public init(
            node: NodeID, map: ShardMap, raft: RaftSettings = ReplicatedLog.defaultSettings,
            tick: TimeSpan = .milliseconds(50), seed: UInt64, snapshotBytes: Int = defaultSnapshotBytes,
            planted: PlantedBug? = nil,
            die: @escaping @Sendable (LogFailure) -> Void = { preconditionFailure("this node must end: \($0)") }
        ) {
            self.node = node
            self.map = map
            self.raft = raft
            self.tick = tick
            self.seed = seed
            self.snapshotBytes = snapshotBytes
            self.planted = planted
            self.die = die
        }
    }

    /// The default Raft settings. The driver's beats replace the heartbeats of idle groups.
    public static var defaultSettings: RaftSettings {
        var settings = RaftSettings()
        settings.heartbeatsByDriver = true
        settings.entryBytes = LogLimits.entryBytes
        // Proposals wait during a transfer, so that the successor catches up even in a busy group.
        settings.transferLag = 1_024
        return settings
    }

    /// Settings for a tick of 20 ms, with an election timeout of 10 to 15 ticks. The default is 20 to 30 ticks of 50
    /// ms.
    public static var quickSettings: RaftSettings {
        var settings = defaultSettings
        settings.heartbeatTicks = 1
        settings.electionTicks = 10
        settings.electionJitterTicks = 5
        // The same duration as by default, because this timeout waits for the successor and does not detect failures.
        settings.transferTicks = 50
        return settings
    }

    /// A record, and whether a client on another replica's node waits for its commit.
    struct Proposal: Sendable {
        let bytes: [UInt8]
        let isAwaited: Bool
    }

    /// Large, rare cases are `indirect`, so that they do not enlarge every input.
    enum Input: Sendable {
        case open(ShardID, @Sendable (ShardLogEvent) -> Void)
        case propose(ShardID, term: UInt64, Proposal)
        case confirm(ShardID, term: UInt64, round: UInt64)
        indirect case state(ShardID, through: UInt64, CommittedState)
        indirect case stored(ShardID, SnapshotMark, size: Int, Bool)
        case pinning([UInt32])
        case transfer(ShardID, to: NodeID, begun: @Sendable (Bool) -> Void)
        case purge(PurgeOrder, @Sendable (Bool) -> Void)
        case turnedOver(UInt64, UInt32?)
        case tidied(UInt64, ShardID, UInt64, Bool)
        case purged(UInt64, Bool)
        case drain
        case report(@Sendable ([ShardReport]) -> Void)
        case figures(@Sendable (LogFigures) -> Void)
        case compared(ShardID, differs: Bool)
        indirect case read(SnapshotTransfer.Receiver, StoredMark, SnapshotPiece?)
        indirect case received(ShardID, ReplicaID, StoredMark, SnapshotFiles.Taken?, from: NodeID)
        case frame(Frame, NodeID)
        case link(NodeID, isUp: Bool)
        case suspected(NodeID)
        case missesLink(NodeID?)
        indirect case follow(ShardMap)
        indirect case kept(ShardMap?)
        case durable(LogSubmission)
        case refused(LogSubmission)
        indirect case failed(LogError)
    }

    private let node: NodeID
    private let standings = ReplicaStandings()
    private let followed: Mutex<ShardMap>
    private let loop: any EntityLoop
    private let clock: any NodeClock
    private let inbox: Mutex<[Input]> = Mutex([])
    /// Proposals and reads, which wait here for their round.
    private let batch: Mutex<(inputs: [Input], pacer: CommitPacer)>
    private let leaders: Mutex<LeaderTable>
    private let driver: RaftDriver
    private let leaderChanged: @Sendable (ShardID, NodeID?) -> Void
    private let corrections = Mutex(Corrections())
    private let listener: Mutex<ShardLogListener> = Mutex(ShardLogListener())

    /// - Parameters:
    ///   - recovered: the content of the node's log at its start.
    ///   - snapshotStorage: stores the snapshots. Without it, the log grows for ever.
    ///   - loop: runs the groups, and no entity code.
    /// - Throws: ``RestoreError`` if the recovered data is not a valid Raft log; ``SnapshotError`` if a snapshot that
    ///   the log needs cannot be read.
    public init(
        _ settings: Settings, recovered: RecoveredLog, writer: any LogWriter, snapshotStorage: (any SnapshotStorage)?,
        loop: any EntityLoop, clock: any NodeClock
    ) throws {
        node = settings.node
        followed = Mutex(settings.map)
        batch = Mutex(([], CommitPacer(interval: settings.commitInterval)))
        leaderChanged = settings.leaderChanged
        self.loop = loop
        self.clock = clock
        let map = settings.map
        leaders = Mutex(LeaderTable(node: settings.node, groups: map.groupCount))
        driver = try RaftDriver(
            settings, recovered: recovered, writer: writer, snapshotStorage: snapshotStorage, standings: standings,
            loop: loop,
            clock: clock)
        guessLeaders(of: map.groups, by: map)
    }

    public func start(
        send: @escaping @Sendable (Frame, NodeID) -> Bool, notifying listener: ShardLogListener
    ) {
        self.listener.withLock { $0 = listener }
        let enqueue: @Sendable (Input) -> Void = { [weak self] in self?.enqueue($0) }
        let publish: @Sendable ([(ShardID, NodeID?)]) -> Void = { [weak self, leaderChanged] changes in
            self?.leaders.withLock { for (shard, leader) in changes { $0.record(leader, of: shard) } }
            if let self { guessLeaders(of: changes.map(\.0), by: map) }
            for (shard, leader) in changes { leaderChanged(shard, leader) }
            listener.leadersChanged(Set(changes.map(\.0)))
        }
        let take: @Sendable (Placing) -> Void = { [weak self] change in
            self?.followed.withLock { $0 = change.map }
            self?.guessLeaders(of: change.map.groups, by: change.map)
            listener.placed(change)
        }
        loop.execute { [driver] in
            driver.start(send: send, enqueue: enqueue, publish: publish, placed: take, reached: listener.reached)
        }
    }

    public func stop() { loop.execute { [driver] in driver.stop() } }

    // MARK: Inputs from shards and links

    public func open(_ shard: ShardID, onEvent: @escaping @Sendable (ShardLogEvent) -> Void) {
        enqueue(.open(shard, onEvent))
    }

    public func append(_ record: [UInt8], to shard: ShardID, term: UInt64, isAwaited: Bool) -> UInt64? {
        pace(.propose(shard, term: term, .init(bytes: record, isAwaited: isAwaited)))
        return nil
    }

    public func confirm(_ round: UInt64, of shard: ShardID, term: UInt64) -> Bool {
        // The only replica cannot have been deposed.
        if standings.isAlone(shard) { return true }
        pace(.confirm(shard, term: term, round: round))
        return false
    }

    public func snapshot(_ state: CommittedState, of shard: ShardID, through index: UInt64) {
        enqueue(.state(shard, through: index, state))
    }

    public func compared(_ shard: ShardID, differs: Bool) { enqueue(.compared(shard, differs: differs)) }

    public func purge(_ order: PurgeOrder, _ answer: @escaping @Sendable (Bool) -> Void) {
        enqueue(.purge(order, answer))
    }
    public func missesLink(to peer: NodeID?) { enqueue(.missesLink(peer)) }
    public func drain() { enqueueAfterBatch(.drain) }
    public func report(_ body: @escaping @Sendable ([ShardReport]) -> Void) { enqueueAfterBatch(.report(body)) }
    public func figures(_ body: @escaping @Sendable (LogFigures) -> Void) { enqueueAfterBatch(.figures(body)) }

    public func transfer(_ shard: ShardID, to successor: NodeID, begun: @escaping @Sendable (Bool) -> Void = { _ in }) {
        enqueueAfterBatch(.transfer(shard, to: successor, begun: begun))
    }

    public func leader(of shard: ShardID) -> NodeID? { leaders.withLock { $0[shard] } }

    public func denied(_ shard: ShardID, by peer: NodeID, leader hint: NodeID?) {
        let map = map
        guard leaders.withLock({ $0.deny(shard, by: peer, hint: hint, in: map) }) else { return }
        noteCorrected(shard)
        guard leaders.withLock({ $0.beginsToStray(shard, from: map) }) else { return }
        loop.schedule(after: LeaderTable.strayTime) { [weak self] in
            guard let self else { return }
            guessLeaders(of: [shard], by: self.map)
        }
    }

    /// Schedules a notification to the node, which retransmits what it may have sent to the previous presumed leader.
    private func noteCorrected(_ shard: ShardID) {
        let now = clock.now
        scheduleCorrections(corrections.withLock { $0.note(shard, at: now) }, now)
    }

    private func scheduleCorrections(_ moment: Instant?, _ now: Instant) {
        guard let moment else { return }
        loop.schedule(after: moment - now) { [weak self] in
            guard let self else { return }
            let (shards, next) = corrections.withLock { $0.take(at: moment) }
            if !shards.isEmpty { listener.withLock { $0 }.leadersChanged(shards) }
            scheduleCorrections(next, clock.now)
        }
    }

    /// The current shard map.
    public var map: ShardMap { followed.withLock { $0 } }

    public func follow(_ map: ShardMap) { enqueue(.follow(map)) }

    /// Guesses the leaders of the groups in which this node has no member, because no leader of theirs contacts it.
    private func guessLeaders(of groups: [ShardID], by next: ShardMap) {
        for group in groups {
            let counts = next.hosts(node, group) && !standings.isOutside(group)
            if leaders.withLock({ $0.review(group, in: next, counts: counts) }) { noteCorrected(group) }
        }
    }

    public func received(_ frame: Frame, from peer: NodeID) { enqueue(.frame(frame, peer)) }
    public func linkChanged(_ peer: NodeID, isUp: Bool) {
        if !isUp { skipGuesses(peer) }
        enqueue(.link(peer, isUp: isUp))
    }

    public func suspected(_ peer: NodeID) {
        skipGuesses(peer)
        enqueue(.suspected(peer))
    }

    /// Moves the guesses away from a peer that does not respond, since other nodes may now lead its groups.
    private func skipGuesses(_ peer: NodeID) {
        let map = map
        for group in map.groups where leader(of: group) == peer {
            denied(group, by: peer, leader: nil)
        }
    }

    private func enqueue(_ input: Input) {
        let isFirst = inbox.withLock { inbox in
            inbox.append(input)
            return inbox.count == 1
        }
        if isFirst { loop.execute { [weak self] in self?.empty() } }
    }

    private func pace(_ input: Input) {
        let action = batch.withLock { batch in
            batch.inputs.append(input)
            return batch.pacer.added(count: batch.inputs.count, at: clock.now)
        }
        switch action {
        case .sendNow: loop.execute { [weak self] in self?.empty(withBatch: true) }
        case .sendAfter(let delay): loop.schedule(after: delay) { [weak self] in self?.empty(withBatch: true) }
        case .none: break
        }
    }

    /// Sends the open batch at once, followed by an input that must not overtake it.
    private func enqueueAfterBatch(_ input: Input) {
        batch.withLock { $0.inputs.append(input) }
        loop.execute { [weak self] in self?.empty(withBatch: true) }
    }

    private func empty(withBatch: Bool = false) {
        let overlaps = withBatch && driver.hasUncommittedProposals
        driver.take { inputs in
            inbox.withLock { swap(&$0, &inputs) }
            guard withBatch else { return }
            batch.withLock { batch in
                batch.pacer.sent(count: batch.inputs.count, overlaps: overlaps, at: clock.now)
                inputs.append(contentsOf: batch.inputs)
                batch.inputs.removeAll(keepingCapacity: batch.inputs.count <= RaftDriver.spareInputLimit)
            }
        }
    }

    /// Reports the status of each group, for operators and tests. `body` runs on the log's loop.
    public func status(_ body: @escaping @Sendable ([ShardID: RaftStatus]) -> Void) {
        loop.execute { [driver] in body(driver.status) }
    }

    /// Reports the snapshot counters. `body` runs on the log's loop, at once if the caller is on it.
    public func snapshotCounters(_ body: @escaping @Sendable (SnapshotCounters) -> Void) {
        if loop.isCurrent { return body(driver.snapshotCounters) }
        loop.execute { [driver] in body(driver.snapshotCounters) }
    }

    /// Reports the configuration of each group that this node leads, for invariant checks. `body` runs on the log's
    /// loop, at once if the caller is on it.
    public func configurations(_ body: @escaping @Sendable ([LedConfiguration]) -> Void) {
        if loop.isCurrent { return body(driver.configurations) }
        loop.execute { [driver] in body(driver.configurations) }
    }
}
