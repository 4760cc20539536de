internal import NodeLog
public import Primitives

/// Moving ended entities to disk, and deleting them (decision 0041).
///
/// No decision is made about an entity while its move is uncommitted. The leader therefore applies a move exactly as a
/// follower does, and has nothing to undo when it is deposed.
extension ShardCore {
    /// The limit of evictions and deletions in one tick.
    static let batch = (entities: 128, bytes: 256 << 10)
    /// A larger state stays in memory, because it must fit a frame, and below format 25 a single log entry.
    private var largestEvictedState: Int { overlay.format >= .v25 ? Frame.maximumPayload - 128 << 10 : 768 << 10 }

    func tickHistory(at clock: Instant) {
        guard isLeading, overlay.format >= .v24 else { return }
        retryWaiting(at: clock)
        guard let history = settings.history, overlay.moving.count < Self.batch.entities else { return }
        if history.evictAfter < ClusterNode.tick * Int64(Self.ticksBeforePassivation) { refreshIndexes() }
        evict(endedBy: clock + history.evictAfter * -1, at: clock)
        tickIdle(period: history.evictAfter, at: clock)
        if !settings.needsRetentionPermit {
            deleteExpired(under: RetentionPermit(asOf: clock), at: clock)
        } else if let deletion = overlay.deletion, ticks <= deletion.until {
            deleteExpired(under: deletion.permit, at: clock)
        }
    }

    func deleteExpired(under permit: RetentionPermit, at clock: Instant) {
        guard unwrittenCount(of: .feed) < Self.unwrittenFeedLimit else { return }
        let expired = expiredEntities(under: permit, limit: Self.batch.entities)
        if expired.count < Self.batch.entities { overlay.deletion = nil }
        for entity in expired where !overlay.moving.contains(entity) { append(.delete(entity), at: clock) }
    }

    func append(_ change: HistoryChange, at clock: Instant) {
        var record = ShardRecord(time: now(clock))
        record.history = [change]
        if case .delete(let entity) = change {
            record.notices = NoticeList([Notice("\(entity.kind.subject).deleted", of: entity, at: record.time, [])])
        }
        append(record, releases: [])
        hurry()
    }

    /// Applies a committed change on any replica.
    func apply(_ change: HistoryChange) {
        switch change {
        case .evict(let stub, _):
            let entity = stub.entity
            // Compaction evicts an entity that is on disk already.
            guard cells[entity] != nil else { break }
            // The state hash and a snapshot in progress follow only entities that are not passivated.
            _ = cell(entity)
            willChange(entity)
            stateHash.forget(entity)
            forget(entity)
            overlay.idle.forget(entity)
        case .restore(let entity, let bytes):
            willChange(entity)
            guard let cell = settings.table.cell(for: entity, state: bytes) else {
                preconditionFailure("shard \(settings.id): the committed state of \(entity) cannot be read")
            }
            wake(entity, as: cell)
            arm(entity, cell)
        case .delete, .hold, .holdForDependents, .deliver: break
        }
        let partBytes = (settings.history ?? HistorySettings()).partBytes
        if let part = state.history.apply(change, partBytes: partBytes) { effects.append(.archive(part)) }
        if let entity = change.movedEntity, overlay.moving.remove(entity) != nil, hasWaitingInput(entity) {
            effects.append(.moved(entity))
        }
    }

    /// Returns the changes that announce a shard's forced recovery to the entities that cannot decide now.
    func recoveryHolds(about shard: ShardID) -> [HistoryChange] {
        // These are listed by name, because their stubs can change before replicas apply the record.
        let moving = overlay.moving.sorted()
        let query = IndexQuery(.dependency(on: shard))
        let others = EntityKind.allCases.compactMap { kind -> HistoryChange? in
            let start = EntityID(kind, "")
            guard
                overlay.held.byTarget.keys.contains(where: { $0.kind == kind })
                    || !state.history.stubs.entities(matching: query, after: start, limit: 1).isEmpty
            else { return nil }
            return settings.table.recoveryMessage(about: shard, to: start).map {
                .holdForDependents(shard, $0, except: moving)
            }
        }
        return others
            + moving.compactMap { settings.table.recoveryMessage(about: shard, to: $0).map(HistoryChange.hold) }
    }

    private func evict(endedBy cutoff: Instant, at clock: Instant) {
        guard unwrittenCount(of: .history) < Self.unwrittenLimit else { return }
        var candidates: [ShardIndexes.Ending] = []
        _ = indexes.endings.first { ending in
            guard ending.time <= cutoff else { return true }
            if indexes.stale[ending.entity] == nil, isAtRest(ending.entity) { candidates.append(ending) }
            return candidates.count == Self.batch.entities
        }
        var bytes = 0
        for ending in candidates where bytes < Self.batch.bytes {
            guard let cell = cells[ending.entity]?.activated(ending.entity.key),
                let change = eviction(of: ending.entity, cell)
            else {
                // It becomes a candidate again with its next change, or with the next format.
                indexes.endings.remove(ending)
                if overlay.format < .v25 { indexes.oversized.insert(ending.entity) }
                continue
            }
            bytes += change.size
            append(change, at: clock)
        }
    }

    /// Whether nothing about the entity is uncommitted or waiting.
    func isAtRest(_ entity: EntityID) -> Bool {
        !overlay.moving.contains(entity) && !hasWaitingInput(entity) && active(entity)?.isPassivatable != false
    }

    /// Returns nil if the entity must stay in memory.
    func eviction(of entity: EntityID, _ cell: EntityCell) -> HistoryChange? {
        let (value, bytes) = (cell.committed, cell.encoded)
        let lifetime = value.lifetime
        guard let dependencies = lifetime?.dependencies ?? value.idleDependencies,
            lifetime == nil || cell.nextDue == nil, bytes.count <= largestEvictedState
        else { return nil }
        let terms = value.indexTerms + dependencies.map { IndexTerm.dependency(on: settings.map.shard(of: $0)) }
        let key = settings.sealer.newShortKey()
        let stub: Stub? =
            if let lifetime {
                Stub(entity, lifetime: lifetime, terms: terms, values: value.sortValues, key: key)
            } else {
                Stub(idle: entity, due: cell.nextDue, terms: terms, key: key)
            }
        return stub.map { .evict($0, sealedState: settings.sealer.seal(bytes, with: key)) }
    }
}

extension IndexTerm {
    public static func dependency(on shard: ShardID) -> IndexTerm { IndexTerm("depends on shard", "\(shard.number)") }
}
