internal import Primitives

/// Requests and messages for entities that are on disk.
///
/// A request waits in the leader's memory and is decided on a temporary copy. Only if it would change the entity is the
/// entity restored, and the request decided again. A message waits in the replicated state, so its stream moves on.
extension ShardCore {
    /// Entities with held messages that one tick tries to load.
    private static let retriesPerTick = 64
    /// Held messages that an entity decides in one step. The next tick continues.
    private static let deliverySlice = 512
    /// Unreadable entities are loaded for their timers and for compaction only every 5 minutes.
    private static let unreadableTicks = 1_200

    /// Whether input for the entity has to wait.
    func isOffline(_ entity: EntityID) -> Bool {
        if overlay.moving.contains(entity) || overlay.held.byTarget[entity] != nil { return true }
        return state.history.stubs.count > 0 && cells[entity] == nil && state.history.stubs[entity] != nil
    }

    /// Whether the entity is unreadable and can hold no more messages. The next one waits in its sender's outbox.
    func isFlooded(_ entity: EntityID) -> Bool {
        guard overlay.unreadable.contains(entity), let history = settings.history else { return false }
        return !overlay.held.hasRoom(for: entity, within: history.heldBytes)
    }

    func hasWaitingInput(_ entity: EntityID) -> Bool {
        waiting.byEntity[entity] != nil || overlay.held.byTarget[entity] != nil
    }

    func wait(_ request: WaitingRequests.Request, _ entity: EntityID, _ clock: Instant) {
        guard max(waiting.count, loading.count) < WaitingRequests.limit else {
            return refuse(request.slot, .notExecuted(.overloaded))
        }
        waiting.add(request, for: entity)
        serveWaiting(for: entity, at: clock)
    }

    /// Starts to load an entity for which input waits, or decides that input if the entity is no longer on disk.
    func serveWaiting(for entity: EntityID, at clock: Instant) {
        guard isLeading, !overlay.moving.contains(entity), hasWaitingInput(entity) else { return }
        if let stub = state.history.stubs[entity] { return load(stub) }
        // A timer that came due on disk goes first, so that nobody reads expired data.
        if let due = active(entity)?.nextDue, due <= now(clock), !areTimersPaused { fireTimer(of: entity, at: clock) }
        let count = overlay.held.byTarget[entity]?.count ?? 0
        for message in Array(overlay.held.byTarget[entity, default: []].prefix(Self.deliverySlice)) {
            var record = ShardRecord(time: now(clock))
            record.history = [.deliver(entity)]
            deliver(message, in: record)
            // A list or an erasure may be waiting for it.
            hurry()
        }
        guard count <= Self.deliverySlice else { return }
        for next in waiting.take(for: entity) {
            request(entity, next.input, key: next.key, slot: next.slot, trace: next.trace, at: clock)
        }
    }

    func load(_ stub: Stub) {
        guard loading.count < WaitingRequests.limit, loading.insert(stub.entity).inserted else { return }
        effects.append(.load(stub.entity, stub.location))
    }

    /// Takes the result of a load: the entity's state, or nil if no replica could read it.
    func loaded(_ entity: EntityID, from location: Stub.Location, _ bytes: [UInt8]?, at clock: Instant) {
        loading.remove(entity)
        guard isLeading, !overlay.moving.contains(entity), let stub = state.history.stubs[entity],
            stub.location == location
        else {
            return serveWaiting(for: entity, at: clock)
        }
        guard let bytes, let copy = settings.table.cell(for: entity, state: bytes) else {
            for next in waiting.take(for: entity) { refuse(next.slot, .notExecuted(.unreadable)) }
            if overlay.unreadable.insert(entity).inserted { effects.append(.unreadable(entity)) }
            return
        }
        overlay.unreadable.remove(entity)
        guard overlay.held.byTarget[entity] == nil, stub.due > Stub.seconds(now(clock)) else {
            return append(.restore(entity, state: bytes), at: clock)
        }
        for next in waiting.take(for: entity) {
            // An earlier one of these requests may have restored the entity, or caused a message to it.
            let isCurrent =
                !overlay.moving.contains(entity) && cells[entity] == nil && overlay.held.byTarget[entity] == nil
            request(
                entity, next.input, key: next.key, slot: next.slot, copy: isCurrent ? copy : nil, trace: next.trace,
                at: clock)
        }
        guard cells[entity] == nil else { return }
        // A decision on the copy has set its timer, which the stub has already.
        timers.set(entity, due: nil, isPaced: copy.kind.hasPacedTimers)
        if !overlay.moving.contains(entity) { compact(stub, copy, at: clock) }
    }

    /// Fails the requests that have waited too long, and tries again to deliver held messages.
    func retryWaiting(at clock: Instant) {
        for next in waiting.take(waitingSince: ticks - WaitingRequests.timeoutTicks) {
            refuse(next.slot, .notExecuted(.expired))
        }
        if ticks % Self.unreadableTicks == 0 {
            overlay.unreadable = overlay.unreadable.filter { overlay.held.byTarget[$0] != nil }
        }
        if overlay.format >= .v25 {
            overlay.heldBacklog = overlay.held.byTarget.reduce(0) { sum, held in
                overlay.unreadable.contains(held.key) || cells[held.key] != nil ? sum + held.value.count : sum
            }
        }
        // Targets take turns, so that unreadable ones do not starve the others.
        let targets = overlay.held.byTarget.keys.sorted()
        for offset in 0..<min(targets.count, Self.retriesPerTick) {
            serveWaiting(for: targets[(ticks * Self.retriesPerTick + offset) % targets.count], at: clock)
        }
    }
}
