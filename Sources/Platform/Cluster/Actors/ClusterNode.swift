public import Membership
public import Primitives
internal import Synchronization

/// One node of the cluster: its shards, its outgoing calls and its links.
///
/// It owns no socket or file. All I/O is injected (``NodeWorld``), so that the simulator can run whole nodes on one
/// thread.
public final class ClusterNode: Sendable {
    /// The settings with which a node starts.
    public struct Settings: Sendable {
        public var cluster: String
        public var node: NodeID
        public var map: ShardMap
        public var table: MethodTable
        /// The recovery epoch of shards that start without a log; not 0, and never the same twice.
        public var incarnation: UInt64
        /// The node's incarnation in gossip. It must be higher at each start than ever before.
        public var life: UInt64
        /// The metadata that the node gossips about itself.
        public var metadata = MemberMetadata()
        /// The number of its data directory (``NodeProfile/disk``).
        public var disk: UInt64 = 0
        /// The version floors that the node supports. The simulator narrows them to act as an older release.
        public var formats = FormatRange.ours
        /// The format that the data directory names.
        public var storedFormat = FormatVersion.oldest
        /// Durably records a newer format in the data directory. If it fails, it returns false and must end the node.
        public var storeFormat: @Sendable (FormatVersion) -> Bool = { _ in true }
        /// Durably stores a note beside the machine's backups, without blocking, and reports whether that succeeded.
        public var storeBackupNote: @Sendable ([UInt8], @escaping @Sendable (Bool) -> Void) -> Void = { $1(true) }
        /// The format at which this node founds a cluster, if it is newer than that of `map` and the founders support
        /// it.
        public var foundingFormat = FormatVersion.oldest
        public var swim = SwimSettings()
        /// Called when this node learns that another node has joined, is suspected, has died or has left.
        public var memberChanged: @Sendable (MemberChange) -> Void = { _ in }
        /// How long a node may be absent before its replicas are moved to other nodes. Zero means never.
        public var replaceAfter = TimeSpan.zero
        /// Called when this node has started such a replacement.
        public var replacing: @Sendable (NodeID) -> Void = { _ in }
        /// Called each time the registry refuses this node's profile.
        public var announceRefused: @Sendable (ClusterRefusal) -> Void = { _ in }
        /// The number of log entries between two comparisons of a shard's replicas.
        public var checkEvery: UInt64 = 4_096
        /// The most messages between a shard's own entities that follow one input without a commit. With 0, they travel
        /// like those for other shards. Nodes may differ in it.
        public var localMessages = 256
        /// Nil if all entities are placed by hash. It must be the same on all nodes.
        public var locator: (any EntityLocator)?
        /// The most agents in a placement group. With 0, new entities are placed by hash. Nodes may differ in it.
        public var groupAgents = 1_000
        /// A larger record is logged in fragments. It must be the same on all nodes.
        public var recordBytes = 1 << 20
        /// The size at which a part of a shard's archive is complete. It must be the same on all nodes.
        public var archivePartBytes = 256 << 10
        public var retention = ArchiveRetention()
        /// Whether data expires only under a ``RetentionPermit``. It must be the same on all nodes.
        public var needsRetentionPermit = false
        /// The size at which a part of a shard's event feed is complete. It must be the same on all nodes.
        public var feedPartBytes = 256 << 10
        /// How long the shards that this node leads retain their feed events.
        public var feedRetention = TimeSpan.seconds(7 * 86_400)
        public var history = HistorySettings()
        /// Called when the state of a replica on this node differs from its leader's, so one of the two is wrong. The
        /// replica then avoids leading while another one can.
        public var diverged: @Sendable (StateDivergence) -> Void = { _ in }
        /// Called when a shard cannot log the consequences of another's forced recovery below format 25.
        public var recoveryPostponed: @Sendable (_ shard: ShardID, _ lost: ShardID) -> Void = { _, _ in }
        /// Called when a shard that this node leads cannot load an entity, at most every five minutes for each.
        public var unreadable: @Sendable (UnreadableEntity) -> Void = { _ in }
        /// Called with a text for the operator whenever this node gives up data because of a lost archive file.
        public var dataLost: @Sendable (String) -> Void = { _ in }
        /// Called for each traced call that this node serves, before the reply is sent and as far as ``TraceLimit``
        /// allows.
        public var traced: @Sendable (TracedCall) -> Void = { _ in }
        /// Always nil outside the simulator.
        public var planted: PlantedBug?

        public init(
            cluster: String, node: NodeID, map: ShardMap, table: MethodTable, incarnation: UInt64,
            planted: PlantedBug? = nil
        ) {
            self.cluster = cluster
            self.node = node
            self.map = map
            self.table = table
            self.incarnation = incarnation
            life = incarnation
            self.planted = planted
        }
    }

    /// The interval at which deadlines and stalled streams are checked.
    static let tick = TimeSpan.milliseconds(250)

    public let settings: Settings
    public let world: NodeWorld
    public let events: EventHub
    /// This node's view of which members are alive.
    public let membership: GossipDriver
    let calls: PendingCalls
    let shards: Mutex<HostedShards>
    /// The newest shard map that this node knows.
    let currentMap: Mutex<ShardMap>
    let registry = MapQueryState()
    let sharedDirectory = SharedDirectory()
    let missing: Mutex<MissingNodes> = Mutex(MissingNodes())
    let port: TransportPort
    let founding: Mutex<FoundingFormat>
    /// Counts the calls that are not simply executed.
    let counts = CallCounts()
    package let workCounters = WorkCounters()
    /// The rate limit for reports of traced calls.
    public let traces = TraceLimit()
    /// The number of span ids that this node has generated.
    let spans = Atomic<UInt64>(0)
    /// Finds and fetches missing archive files, one shard at a time.
    let archiveRepair = ArchiveRepair()
    let settling = Settling()
    let softLinks = Mutex(SoftLinks())
    let cachedFeedHeads = Mutex<(heads: EventPosition, time: Instant)?>(nil)
    let inheritedGaps = Mutex<[InheritedGap]>([])
    private let links: Mutex<[NodeID: Set<LinkClass>]> = Mutex([:])
    let isStopped = Atomic<Bool>(false)
    private let isDraining = Atomic<Bool>(false)

    public init(_ settings: Settings, world: NodeWorld) {
        self.settings = settings
        self.world = world
        calls = PendingCalls(from: StableHash.combine(world.seed, StableHash.of("calls")))
        shards = Mutex(HostedShards(groupCount: settings.map.groupCount))
        currentMap = Mutex(settings.map)
        port = TransportPort(format: ActiveFormat(settings.storedFormat, store: settings.storeFormat))
        let others = settings.map.nodes.filter { $0 != settings.node }
        founding = Mutex(FoundingFormat(preferred: settings.foundingFormat, otherFounders: others))
        events = EventHub(node: settings.node, map: settings.map)
        membership = Self.gossip(settings, world) { [port] frame, peer in _ = port.send(frame, to: peer, on: .control) }
    }

    public var id: NodeID { settings.node }

    /// The node that leads a shard, as far as this one knows.
    public func leader(of shard: ShardID) -> NodeID? { world.log.leader(of: shard) }
    public func leader(of entity: EntityID) -> NodeID? { knownShard(of: entity).flatMap { leader(of: $0) } }

    /// How many shards a node leads, as far as this one knows.
    public func shardsLed(by node: NodeID) -> Int {
        (0..<settings.map.shardCount).count { leader(of: ShardID($0)) == node }
    }

    /// Returns this node's handshake message for a class of link.
    public func hello(_ linkClass: LinkClass) -> Hello {
        Hello(
            cluster: settings.cluster, node: id, linkClass: linkClass, incarnation: settings.incarnation,
            methodTable: StableHash.combine(settings.table.hash, settings.map.founding),
            shardCount: settings.map.shardCount, disk: settings.disk, formats: formats)
    }

    /// Opens the shards that this node hosts. Call it once, before the transport delivers frames.
    public func start(transport: any Transport) {
        adopt(floor: settings.map.floor)
        if settings.map.epoch == 1, settings.map.floor >= FormatVersion.v25.floor { allowGroups() }
        updateDirectory()
        port.open(transport)
        open(settings.map.groups(on: id))
        world.log.start(
            send: { [weak self] frame, peer in
                let isBulk = frame.type == .snapshot || frame.type == .snapshotAnswer
                return self?.send(frame, to: peer, on: isBulk ? .bulk : .control) ?? false
            },
            notifying: ShardLogListener(
                leadersChanged: { [weak self] shards in
                    self?.resumeStreams(to: shards.sorted())
                    self?.checkFounding()
                },
                placed: { [weak self] in self?.placed($0) }, reached: { [weak self] in self?.reached($0, $1, $2) }))
        port.follow(map.members)
        membership.start()
        follow()
        scheduleTick()
    }

    /// Prepares to stop: transfers the leadership of this node's shards, and continues to serve meanwhile. Stopping
    /// earlier loses nothing, because the other nodes then hold elections.
    public func drain() {
        isDraining.store(true, ordering: .relaxed)
        world.log.drain()
    }

    /// Whether ``drain()`` has been called.
    public var drains: Bool { isDraining.load(ordering: .relaxed) }

    /// Stops all sending, and fails the calls in flight.
    public func stop() {
        isStopped.store(true, ordering: .relaxed)
        world.log.stop()
        membership.stop()
        port.close()
        for peer in map.nodes { calls.fail(peer: peer) }
    }

    /// The nodes to which every class of link is up, this node included.
    public var connected: [NodeID] {
        let up = links.withLock { $0.filter { $0.value.count == LinkClass.allCases.count }.map(\.key) }
        return (up + [id]).sorted()
    }

    func noteLink(_ peer: NodeID, _ linkClass: LinkClass, isUp: Bool) {
        links.withLock { links in
            if isUp { links[peer, default: []].insert(linkClass) } else { links[peer]?.remove(linkClass) }
        }
    }

    private func scheduleTick() {
        world.loops[0].schedule(after: Self.tick) { [weak self] in
            guard let self, !isStopped.load(ordering: .relaxed) else { return }
            calls.expire(at: world.clock.now)
            for shard in shardsInOrder { shard.enter { $0.input { $0.tick(at: $1) } } }
            checkSoftMessages()
            repairArchives()
            pinEarlierIDs()
            if format >= .v25, world.snapshotStorage != nil { events.shrinkQuietHistories() }
            checkFounding()
            scheduleTick()
        }
    }

    var shardsInOrder: [Shard] { shards.withLock { $0.inOrder } }

    func shard(_ id: ShardID) -> Shard? { shards.withLock { $0[id] } }

    /// Returns the executor that tasks should prefer to call an entity, or nil if this node does not host it.
    public func executor(of entity: EntityID) -> CallerExecutor? {
        knownShard(of: entity).flatMap(shard)?.executor.callers
    }

    func send(_ frame: Frame, to peer: NodeID, on linkClass: LinkClass) -> Bool {
        port.send(frame, to: peer, on: linkClass)
    }

    /// Computes a hash of each replica's state, for comparison with other nodes. Each takes as long as a full snapshot.
    public func digests(_ body: @escaping @Sendable (ShardDigest) -> Void) {
        for shard in shardsInOrder { shard.enter { if let digest = $0.digest() { body(digest) } } }
    }

    /// Yields a shard's committed state for invariant checks, if this node leads it. With a single loop, as in the
    /// simulator, `body` runs at once.
    /// - Parameter known: an earlier inspection, whose unchanged parts are reused.
    public func inspect(
        _ id: ShardID, since known: ShardInspection?, _ body: @escaping @Sendable (ShardInspection) -> Void
    ) {
        shard(id)?.enter { if let inspection = $0.inspect(since: known) { body(inspection) } }
    }

    /// Inspects all shards that this node leads.
    public func inspect(_ body: @escaping @Sendable (ShardInspection) -> Void) {
        for shard in shardsInOrder { inspect(shard.id, since: nil, body) }
    }
}

// MARK: Calls
extension ClusterNode {
    func submit(
        _ command: any EntityCommand, to entity: EntityID, on shardID: ShardID, _ context: CallContext,
        _ complete: @escaping @Sendable (Result<CallReply, CallError>) -> Void
    ) {
        guard let leader = leader(of: shardID) else { return complete(.failure(.notExecuted(.notConnected))) }
        if leader == id, let shard = shard(shardID) {
            let key = context.key
            let trace = context.trace
            let isCurrent = shard.executor.loop.isCurrent
            let traced = traced(context.trace, .typed(command), to: entity, on: shardID, complete)
            let complete = isCurrent ? shard.executor.callers.counted(traced) : traced
            // A call can expire while it waits for the shard's loop. One that runs at once needs no deadline.
            let deadline = isCurrent ? nil : world.clock.now + context.timeout
            return shard.enter { [clock = world.clock] shard in
                shard.input { core, now in
                    if let deadline, clock.now > deadline {
                        return core.refuse(.local(complete), .notExecuted(.expired))
                    }
                    core.request(entity, .typed(command), key: key, slot: .local(complete), trace: trace, at: now)
                }
            }
        }
        guard leader != id else { return complete(.failure(.notExecuted(.notHere))) }
        let deadline = world.clock.now + context.timeout
        guard let request = calls.begin(.init(peer: leader, deadline: deadline, complete: complete)) else {
            return complete(.failure(.notExecuted(.overloaded)))
        }
        let key = command.isRead ? nil : context.key
        let frame = Frame(
            .call, method: type(of: command).method, request: request, shard: shardID,
            remainingMilliseconds: UInt32(clamping: max(1, context.timeout.milliseconds)), trace: context.trace,
            payload: CallPayload.encode(entity: entity, key: key, command: command))
        if !send(frame, to: leader, on: .calls) {
            world.log.denied(shardID, by: leader, leader: nil)
            calls.end(request, .failure(.notExecuted(.notConnected)))
        }
    }

    /// Sends a frame whose loss is harmless, because it is either retransmitted or optional.
    func sendBestEffort(_ frame: Frame, to leader: NodeID) {
        if !send(frame, to: leader, on: .calls) { world.log.denied(frame.shard, by: leader, leader: nil) }
    }

    /// Performs an effect that a shard's core has returned.
    func perform(_ effect: ShardEffect, of source: ShardID, epoch: UInt64) {
        switch effect {
        case .reply(.nobody, _): break
        case .reply(.local(let complete), let result): complete(result)
        case .reply(.remote(let peer, let request), let result): reply(result, to: peer, request: request, of: source)
        case .stream(let target, let payload): deliver(payload, to: target)
        case .mark(let target, let payload): deliver(payload, to: target)
        case .logAnnouncedEpochs: if let shard = shard(source) { logAnnouncedEpochs(of: [shard]) }
        case .soft(let message): deliver(message, from: source)
        case .notices(let index, let notices, let retained):
            let batch = EncodedBatch(shard: source, epoch: epoch, index: index, notices: notices)
            events.publish(batch, retained: retained) { peer, frame in _ = self.send(frame, to: peer, on: .bulk) }
        case .register(let entities): register(entities, on: source)
        case .locate(let entity): locate(entity, for: source)
        case .archive(let part): keep(part, of: source)
        case .load(let entity, let location): load(entity, at: location, for: source)
        case .unreadable(let entity, let isFlooded):
            settings.unreadable(UnreadableEntity(entity: entity, shard: source, isFlooded: isFlooded))
        case .dataLost(let text): settings.dataLost(text)
        case .moved(let entity): shard(source)?.enter { $0.input { $0.serveWaiting(for: entity, at: $1) } }
        case .continueSnapshot: reenter(to: source) { $0.continueSnapshot() }
        case .continueSnapshotLater: reenterAfterPause(to: source) { core, _ in core.continueSnapshot() }
        case .continueRepeats: reenterAfterPause(to: source) { $0.continueRepeats(at: $1) }
        case .recoveryPostponed(let lost): settings.recoveryPostponed(source, lost)
        case .findStoredParts(let parts): findStoredParts(among: parts, of: source)
        case .seal: reenter(to: source) { $0.seal() }
        case .continueLocalMessages:
            guard let shard = shard(source) else { return }
            shard.executor.loop.execute { shard.enter { $0.input { $0.continueLocalMessages(at: $1) } } }
        case .restored(let index): events.restored(source, epoch: epoch, index: index)
        case .compared(let index, let differs):
            world.log.compared(source, differs: differs)
            if differs { settings.diverged(StateDivergence(node: id, shard: source, index: index)) }
        }
    }

    private func reenter(to source: ShardID, _ body: @escaping @Sendable (ShardCore) -> Void) {
        guard let shard = shard(source) else { return }
        shard.executor.loop.execute { shard.enter { $0.input { core, _ in body(core) } } }
    }

    /// Gives a shard an input once its loop has also served its connections.
    private func reenterAfterPause(to id: ShardID, _ work: @escaping @Sendable (ShardCore, Instant) -> Void) {
        guard let shard = shard(id) else { return }
        shard.executor.loop.schedule(after: .milliseconds(1)) { shard.enter { $0.input(work) } }
    }

    /// Replies to another node's call.
    func reply(_ result: Result<CallReply, CallError>, to peer: NodeID, request: UInt64, of source: ShardID) {
        var payload = ReplyPayload.encode(result)
        if payload.count > Frame.maximumPayload {
            payload = ReplyPayload.encode(
                .failure(.malformed("the reply of \(payload.count) bytes exceeds a frame")))
        }
        var frame = Frame(.reply, request: request, shard: source, payload: payload)
        if case .failure(.notExecuted(.notHere)) = result { frame.method = leaderNumber(of: source) }
        _ = send(frame, to: peer, on: .calls)
    }

    /// Drops the messages if the target has no known leader. The stream is retransmitted once it has one.
    private func deliver(_ payload: StreamPayload, to target: ShardID) {
        guard let leader = leader(of: target) else { return }
        if leader == id, let shard = shard(target) {
            return shard.executor.loop.execute { shard.enter { $0.input { $0.receive(payload, at: $1) } } }
        }
        sendBestEffort(Frame(.stream, shard: target, payload: payload.encoded), to: leader)
    }

    private func deliver(_ payload: MarkPayload, to target: ShardID) {
        guard let leader = leader(of: target) else { return }
        if leader == id, let shard = shard(target) {
            return shard.executor.loop.execute { shard.enter { $0.input { $0.acknowledged(payload, at: $1) } } }
        }
        sendBestEffort(Frame(.streamMark, shard: target, payload: payload.encoded), to: leader)
    }

    /// Retransmits the unacknowledged messages to these shards, after their leader has changed or its link is back.
    func resumeStreams(to shards: [ShardID]) {
        for shard in shardsInOrder { shard.enter { $0.input { $0.resume(shards, at: $1) } } }
    }
}
