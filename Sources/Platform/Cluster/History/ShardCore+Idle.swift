internal import NodeLog
internal import Primitives

/// Moving idle entities to disk, and loading them for their timers or to compact their archive (decision 0074).
extension ShardCore {
    /// An entity stays in memory if its timer is this close.
    private static let timerMargin = TimeSpan.seconds(2)
    /// These two limits are for one tick of the whole cluster.
    private static let evictionsPerTick = 4_096
    private static let loadsPerTick = 256
    /// Eviction stops here, so that uncommitted entries cannot overflow the numbers.
    private static let lastIdleEntry = UInt32.max - 1 << 20

    func tickIdle(period: TimeSpan, at clock: Instant) {
        guard overlay.format >= .v25, settings.id.number < settings.map.shardCount else { return }
        let (time, kinds) = (now(clock), settings.table.idleKinds)
        overlay.idle.start(at: time, period: period)
        if isTurnToSweep || period < ClusterNode.tick * Int64(Self.ticksBeforePassivation) {
            overlay.idle.sweep(cells.keys.filter { kinds.contains($0.kind) }, at: time, period: period)
        }
        if canEvictIdle { evictCandidates(at: clock) }
        loadForMaintenance(at: time)
    }

    /// Call before a committed change of an entity.
    func noteChange(of entity: EntityID) {
        guard isLeading, settings.table.idleKinds.contains(entity.kind) else { return }
        overlay.idle.noteChange(of: entity, at: overlay.time)
    }

    /// Evicts a loaded entity again if its part is being compacted.
    func compact(_ stub: Stub, _ copy: EntityCell, at clock: Instant) {
        guard stub.isIdle, canEvictIdle, let last = state.history.lastEntryToCompact, stub.entry <= last else { return }
        append(eviction(of: stub.entity, copy) ?? .restore(stub.entity, state: copy.encoded), at: clock)
    }

    /// Returns true if the timer must wait for the outcome of the entity's eviction. Its stub then has the timer.
    func postponesTimer(of entity: EntityID, at clock: Instant) -> Bool {
        guard overlay.moving.contains(entity), let kind = cells[entity]?.kind else { return false }
        timers.set(entity, due: now(clock) + ClusterNode.tick, isPaced: kind.hasPacedTimers)
        return true
    }

    private var canEvictIdle: Bool {
        unwrittenCount(of: .idle) < Self.unwrittenLimit && state.history.idle.current.lastEntry < Self.lastIdleEntry
    }

    private func share(of total: Int) -> Int { min(Self.batch.entities, max(1, total / Int(settings.map.shardCount))) }

    private func evictCandidates(at clock: Instant) {
        var bytes = 0
        for _ in 0..<share(of: Self.evictionsPerTick) where bytes < Self.batch.bytes {
            guard let entity = overlay.idle.next() else { return }
            guard isAtRest(entity), let cell = cells[entity]?.activated(entity.key),
                cell.committed.lifetime == nil, cell.nextDue ?? .distantFuture > now(clock) + Self.timerMargin,
                let change = eviction(of: entity, cell)
            else { continue }
            bytes += change.size
            append(change, at: clock)
        }
    }

    private func loadForMaintenance(at time: Instant) {
        guard loading.count < Self.batch.entities, state.history.stubs.idleCount > 0 else { return }
        let (limit, skipped) = (share(of: Self.loadsPerTick), overlay.unreadable.union(overlay.moving))
        var entities = state.history.stubs.entities(dueBy: time, limit: limit, except: skipped)
        if canEvictIdle, let last = state.history.lastEntryToCompact {
            entities += state.history.stubs.idleEntities(throughEntry: last, limit: limit, except: skipped)
        }
        for stub in entities.compactMap({ state.history.stubs[$0] }) { load(stub) }
    }
}
