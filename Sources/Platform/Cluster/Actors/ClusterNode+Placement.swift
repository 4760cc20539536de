internal import Membership
public import Primitives
internal import Synchronization

/// Allows one query for the shard map at a time, and remembers whether another was requested meanwhile.
final class MapQueryState: Sendable {
    private let state = Mutex((isInFlight: false, isRequestedAgain: false))
    private let turn = Atomic<Int>(0)

    /// A counter that increases at each read.
    var next: Int { turn.wrappingAdd(1, ordering: .relaxed).oldValue }

    /// Returns false if a query is in flight. In that case another query follows it.
    func begin() -> Bool {
        state.withLock { state in
            if state.isInFlight { state.isRequestedAgain = true }
            defer { state.isInFlight = true }
            return !state.isInFlight
        }
    }

    /// Returns true if another query was requested meanwhile.
    func end() -> Bool {
        state.withLock { state in
            defer { state = (isInFlight: false, isRequestedAgain: false) }
            return state.isRequestedAgain
        }
    }
}

/// Tracking the registry's shard map, and opening and closing this node's shards to match it.
extension ClusterNode {
    /// The interval at which the registry is polled.
    static let pollInterval = TimeSpan.seconds(2)
    static let registryEntity = EntityID(.cluster, ClusterState.key)

    /// The newest shard map that this node knows.
    public var map: ShardMap { currentMap.withLock { $0 } }

    /// Sends a command to the cluster's registry, on whichever node leads it.
    public func ask(
        _ command: ClusterCommand, timeout: TimeSpan = .seconds(2),
        complete: @escaping @Sendable (Result<ClusterReply, CallError>) -> Void
    ) {
        submit(command, to: Self.registryEntity, context: CallContext(timeout: timeout)) { result in
            complete(
                result.flatMap { answer in
                    switch answer {
                    case .typed(let message):
                        (message as? ClusterReply).map { .success($0) }
                            ?? .failure(.malformed("no reply of a registry"))
                    case .bytes(let bytes):
                        Result { try ClusterReply(decoding: bytes) }.mapError { _ in
                            .malformed("no reply of a registry")
                        }
                    }
                })
        }
    }

    /// Starts tracking the registry: subscribes to its committed changes, and also polls it.
    func follow() {
        let meta = settings.map.meta
        _ = events.read([meta], after: nil) { [weak self] _ in
            guard let self, !isStopped.load(ordering: .relaxed) else { return false }
            askForMap()
            return true
        }
        poll()
    }

    private func poll() {
        guard !isStopped.load(ordering: .relaxed) else { return }
        askForMap()
        replaceMissingNodes()
        world.control.schedule(after: Self.pollInterval) { [weak self] in self?.poll() }
    }

    /// On the registry's leader, requests the replacement of nodes that have been absent for too long.
    private func replaceMissingNodes() {
        guard settings.replaceAfter > .zero else { return }
        let map = map
        let present = Set(membership.members.filter(\.status.takesPart).map(\.id) + connected)
        let lost = missing.withLock {
            $0.look(map, present: present, timeout: settings.replaceAfter, at: world.clock.now)
        }
        guard let lost, leader(of: map.meta) == id else { return }
        ask(ClusterCommand.replace(lost).attributed(to: id.asAuthor, in: map, at: format)) { [settings] result in
            if case .success(.operation) = result { settings.replacing(lost) }
        }
    }

    func askForMap() {
        guard registry.begin() else { return }
        ask(.map(since: map.epoch)) { [weak self] result in self?.receiveMap(result) }
    }

    private func receiveMap(_ result: Result<ClusterReply, CallError>) {
        let isRequestedAgain = registry.end()
        guard !isStopped.load(ordering: .relaxed) else { return }
        switch result {
        case .success(.map(let newer)):
            if let newer, newer.founding == settings.map.founding { world.log.follow(newer) }
            announce()
        case .success(.refused(.notFounded)) where map.epoch == 1: found()
        case .failure: queryPeerForMap()
        default: break
        }
        if isRequestedAgain { askForMap() }
    }

    /// Queries another node for a newer map, because the registry has moved or has no leader. Any node's map is
    /// committed, so it is safe to use.
    private func queryPeerForMap() {
        let others = map.nodes.filter { $0 != id }
        guard !others.isEmpty else { return }
        ask(.map(since: map.epoch), of: others[registry.next % others.count]) { [weak self] result in
            guard let self, case .success(let bytes) = result else { return }
            var reader = ByteReader(bytes)
            guard case .some(.some(let newer)) = try? reader.readOptional(ShardMap.self),
                newer.founding == settings.map.founding
            else { return }
            world.log.follow(newer)
        }
    }

    /// Sends this node's profile to the registry if the map shows a different one.
    private func announce() {
        let profile = profile
        guard let known = map.member(id), known.profile != profile else { return }
        ask(.announce(id, profile)) { [settings] result in
            if case .success(.refused(let reason)) = result { settings.announceRefused(reason) }
        }
    }

    /// The profile that this node announces.
    private var profile: NodeProfile {
        NodeProfile(
            zone: settings.metadata.zone, address: settings.metadata.address, disk: settings.disk,
            formats: settings.formats)
    }

    /// Admits a new node, if the registry accepts it.
    public func join(_ request: JoinRequest, digest: [UInt8], answer: @escaping @Sendable (JoinAnswer) -> Void) {
        guard request.methodTable == settings.table.hash else {
            return answer(.refused("it runs another application than this cluster: the method tables are not the same"))
        }
        // The local map settles the case of a known member, even if the registry is unreachable. Only an unknown node
        // may be listed in a newer map.
        if let known = map.member(request.node), known.profile.disk != 0 {
            let isSame = known.profile.disk == request.profile.disk
            return answer(isSame ? .accepted(map) : .refused("\(ClusterRefusal.nameTaken)"))
        }
        ask(.join(request.node, request.profile, digest: digest)) { result in
            switch result {
            case .success(.map(.some(let map))): answer(.accepted(map))
            case .success(.refused(.notFounded)): answer(.notNow("\(ClusterRefusal.notFounded)"))
            case .success(.refused(let reason)): answer(.refused("\(reason)"))
            case .success: answer(.notNow("the registry gave an answer of another kind"))
            case .failure(let error): answer(.notNow("the registry of the cluster does not answer: \(error)"))
            }
        }
    }

    /// Reports to the registry that a group led by this node has reached a stage of its move.
    func reached(_ shard: ShardID, _ stage: MoveStage, _ decision: UInt64) {
        let report: @Sendable () -> Void = { [weak self] in
            self?.ask(.reached(shard, stage, decision: decision)) { _ in }
        }
        let map = map
        guard stage == .settled, map.target(of: shard) == [id], map.replicas(of: shard) != [id] else { return report() }
        // The report makes all other replicas delete their files, so verify this copy first. The log repeats the report
        // until the map reflects it.
        verifyArchive(of: shard, whole: report)
    }

    /// Applies the new map that the log has adopted.
    func placed(_ change: Placing) {
        adopt(floor: change.map.floor)
        let wasFounding = awaitsFounding
        if wasFounding, change.map.floor >= FormatVersion.v25.floor { allowGroups() }
        currentMap.withLock { $0 = change.map }
        updateDirectory()
        if wasFounding { logAnnouncedEpochs(of: shardsInOrder) }
        for group in change.closed {
            shard(group)?.enter { $0.close() }
            shards.withLock { $0[group] = nil }
        }
        open(change.opened)
        membership.follow(change.map)
        port.follow(change.map.members)
        let feeders = events.follow(change.map)
        guard !feeders.isEmpty else { return }
        subscribe(to: feeders)
        // Subscribe again later, because the peers may not have the new map yet.
        world.control.schedule(after: Self.pollInterval) { [weak self] in self?.subscribe(to: feeders) }
    }

    private func subscribe(to peers: [NodeID]) {
        for peer in peers {
            guard send(events.subscription(to: peer), to: peer, on: .bulk) else { continue }
            events.relinked(peer)
        }
    }

    /// Opens groups that this node hosts.
    func open(_ groups: [ShardID]) {
        for group in groups {
            let executor = ShardExecutor(loop: world.loops[Int(group.number) % world.loops.count])
            let shard = Shard(group, executor: executor, node: self, clock: world.entityClock)
            shards.withLock { $0[group] = shard }
            let core = ShardCore.Settings(
                id: group, map: settings.map, table: settings.table, newEpoch: settings.incarnation,
                planted: settings.planted, recordBytes: settings.recordBytes,
                archivePartBytes: settings.archivePartBytes,
                retention: settings.retention, needsRetentionPermit: settings.needsRetentionPermit,
                feedPartBytes: settings.feedPartBytes,
                feedRetention: settings.feedRetention, history: world.snapshotStorage == nil ? nil : settings.history,
                checkEvery: settings.checkEvery, sealer: world.sealer, counts: counts, work: workCounters,
                localMessages: settings.localMessages, hasLocator: settings.locator != nil)
            let log = world.log
            let seed = StableHash.combine(world.seed, UInt64(group.number))
            shard.enter { $0.open(core, log: log, seed: seed) }
        }
    }
}
