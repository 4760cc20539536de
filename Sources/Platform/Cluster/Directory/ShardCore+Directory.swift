internal import Primitives

/// Chooses the stream of each logged message. Only the leader does so: the record carries its choice.
///
/// A message leaves the shard only for its target's permanent shard. While that is unknown, the message takes a detour
/// through the shard's stream to itself, and later messages to the same entity follow it there. The record that takes
/// it from that stream also sends it on, so it still arrives exactly once and in order.
extension ShardCore {
    private var usesDirectory: Bool { settings.hasLocator && overlay.format >= .v25 }
    private var hasDetours: Bool { local.streamedTargets.keys.contains { knownShard(of: $0) != settings.id } }

    var hasCommittedDetours: Bool {
        state.streams.unreceived(within: settings.id).contains { knownShard(of: $0.target) != settings.id }
    }

    /// Whether another shard's recovery can be handled. Entities must know which of their peers it hosted, and all
    /// messages for it must be in the outbox that the recovery discards.
    var canReconcile: Bool { !usesDirectory || directory.isLoaded && !hasDetours }

    func knownShard(of entity: EntityID) -> ShardID? {
        entity.kind.isPlaceable && usesDirectory ? directory[entity] : settings.map.shard(of: entity)
    }

    /// Addresses a new logged message.
    func routed(_ message: Outgoing) -> StreamMessage {
        let shard = local.streamedTargets[message.target] == nil ? shardOrLocate(message.target) : nil
        return StreamMessage(message).routed(to: shard ?? settings.id, in: settings.map)
    }

    /// Returns whether the next message of the shard's stream to itself can be decided, held or sent on.
    func canTakeStreamed(for entity: EntityID) -> Bool { shardOrLocate(entity) != nil && canReceive(for: entity) }

    /// Takes the first message of the shard's stream to itself. Returns false if there is none, or it must wait.
    func takeFirstStreamed(at clock: Instant) -> Bool {
        guard let message = local.streamed.first, canTakeStreamed(for: message.target) else { return false }
        takeInOrder(message, .init(shard: settings.id, sequence: (overlay.marks[settings.id] ?? 0) + 1), at: clock)
        return true
    }

    /// Continues the shard's stream to itself, after a target has been located.
    func takeStreamed(at clock: Instant) {
        for _ in 0..<min(local.streamed.count, ShardStreams.windowLimit) {
            guard takeFirstStreamed(at: clock) else { return }
            unmarked[settings.id, default: 0] += 1
        }
    }

    /// Call at every tick.
    func resumeDetours(at clock: Instant) {
        guard !local.locating.isEmpty || hasDetours else { return }
        local.locating = []
        moveUnlocatedBack(at: clock)
        takeStreamed(at: clock)
    }

    /// Reports the shard's queues and agents, once in each leadership and after a forced recovery. The node can then
    /// address them without the configuration, and an id with state but no document never joins a group elsewhere.
    func registerResidents() {
        guard isLeading, usesDirectory, local.registration == .due || local.registration == .failed && isTurnToSweep
        else { return }
        local.registration = .sent
        let entities = placeableResidents
        if !entities.isEmpty { effects.append(.register(entities)) }
    }

    /// The queues and agents that have state here, and the unlocated ones to which messages have left, by shard. It is
    /// nil while the log can still get records that address them by hash.
    var usedIDs: [ShardID: [EntityID]]? {
        guard state.format >= .v25 else { return nil }
        var used = state.streams.outboxes.mapValues { outbox in
            Set(outbox.messages.map(\.target)).filter { $0.kind.isPlaceable && directory[$0] == nil }.sorted()
        }
        // The stream to this shard locates each target before it delivers.
        used[settings.id] = placeableResidents
        return used.filter { !$0.value.isEmpty }
    }

    private var placeableResidents: [EntityID] {
        cells.compactMap { $0.key.kind.isPlaceable && $0.value.isCommitted ? $0.key : nil }.sorted()
    }

    /// Keeps a target that cannot be located from blocking the others. One record takes the whole stream and adds it
    /// again, so the messages for each target stay in order.
    private func moveUnlocatedBack(at clock: Instant) {
        guard let first = local.streamed.first, knownShard(of: first.target) == nil else { return }
        let located = local.streamed.filter { knownShard(of: $0.target) != nil }
        guard local.streamed.count - located.count <= ShardStreams.windowLimit else { return }
        let unlocated = local.streamed.filter { shardOrLocate($0.target) == nil }
        guard !located.isEmpty else { return }
        var record = ShardRecord(time: now(clock))
        record.outgoing = (located + unlocated).map { $0.routed(to: settings.id, in: settings.map) }
        let mark = (overlay.marks[settings.id] ?? 0) + UInt64(record.outgoing.count)
        overlay.marks[settings.id] = mark
        record.marks = [.init(shard: settings.id, sequence: mark)]
        for _ in record.outgoing { local.dropFirstStreamed() }
        append(record, releases: [])
    }

    private func shardOrLocate(_ entity: EntityID) -> ShardID? {
        if let shard = knownShard(of: entity) { return shard }
        if local.locating.insert(entity).inserted { effects.append(.locate(entity)) }
        return nil
    }
}
