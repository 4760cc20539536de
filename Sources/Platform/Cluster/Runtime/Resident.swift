internal import Primitives

/// An entity in memory. It is either active and ready to decide, or passivated: held as its encoded state, which takes
/// far less memory.
enum Resident {
    case active(EntityCell)
    /// Passivated. The entity has no uncommitted events and no soft state.
    case passivated(EntityFunctions, [UInt8])

    var kind: EntityFunctions {
        switch self {
        case .active(let cell): cell.kind
        case .passivated(let kind, _): kind
        }
    }

    /// True once an event is committed.
    var isCommitted: Bool {
        switch self {
        case .active(let cell): cell.isCommitted
        case .passivated: true
        }
    }

    /// The encoding of the committed state.
    var encoded: [UInt8] {
        switch self {
        case .active(let cell): cell.encoded
        case .passivated(_, let bytes): bytes
        }
    }

    /// Returns a cell that can decide. For a passivated entity it is a temporary copy, until the caller stores it.
    func activated(_ key: @autoclosure () -> String) -> EntityCell {
        switch self {
        case .active(let cell): return cell
        case .passivated(let kind, let bytes):
            let key = key()
            let cell = kind.cell(key: key)
            do { try cell.restore(bytes, key: key) } catch {
                preconditionFailure("the state of \(key) at rest cannot be read: \(error)")
            }
            return cell
        }
    }
}

extension ShardCore {
    /// An entity is passivated after one to two periods of this many ticks without use.
    static let ticksBeforePassivation = 20

    /// Returns the entity's active cell, and creates one for an unknown entity. Returns nil for an unknown kind.
    func cell(_ id: EntityID) -> EntityCell? {
        if let packed = packed(id) {
            cells[id] = packed
            _ = packedKeys.remove(id.key)
        }
        let cell: EntityCell
        switch cells[id] {
        case .active(let found)?: cell = found
        case .passivated?:
            guard let woken = cells[id]?.activated(id.key) else { return nil }
            wake(id, as: woken)
            cell = woken
        case nil:
            guard let made = settings.table.cell(for: id) else { return nil }
            cells[id] = .active(made)
            cell = made
        }
        if cell.kind.passivates { warm.insert(id) }
        return cell
    }

    /// Makes this cell the active form of an entity that may have been passivated.
    func wake(_ id: EntityID, as cell: EntityCell) {
        if case .passivated(_, let bytes)? = cells[id], isChecked { stateHash.wakes(id, bytes) }
        cells[id] = .active(cell)
        if cell.kind.passivates { warm.insert(id) }
    }

    func passivate(_ id: EntityID, _ cell: EntityCell, as bytes: [UInt8]) {
        let isPacked = id.kind == .keys && cell.nextDue == nil && packedKeys.insert(bytes, for: id.key)
        cells[id] = isPacked ? nil : .passivated(cell.kind, bytes)
    }

    /// Returns an entity that is in memory, whether or not it is packed.
    func resident(_ id: EntityID) -> Resident? { cells[id] ?? packed(id) }

    var packedEntities: [EntityID] { packedKeys.keys().map { EntityID(.keys, $0) } }

    private func packed(_ id: EntityID) -> Resident? {
        guard id.kind == .keys, let bytes = packedKeys[id.key], let kind = settings.table.functions(of: id.kind) else {
            return nil
        }
        return .passivated(kind, bytes)
    }

    /// Returns an entity's committed state, without activating it.
    func committed(_ id: EntityID) -> (any Entity)? {
        resident(id).flatMap { $0.isCommitted ? $0.activated(id.key).committed : nil }
    }

    /// Returns the entity's cell if it is active. An entity with uncommitted events always is.
    func active(_ id: EntityID) -> EntityCell? {
        if case .active(let cell) = cells[id] { cell } else { nil }
    }

    /// Periodic work: retransmits stalled streams, expires old data, and passivates idle entities.
    func tick(at clock: Instant) {
        acknowledge()
        resendStalled(at: clock)
        registerResidents()
        repeatSoftMessages(at: clock)
        ticks += 1
        giveUpOldOrphans()
        resumeDetours(at: clock)
        resumeRecoveries(at: clock)
        publishBacklog(at: clock)
        expireFeed(at: clock)
        tickHistory(at: clock)
        state.history.stubs.repack()
        if isTurnToSweep { passivateIdleEntities() }
        guard ticks % Self.ticksBeforePassivation == 0 else { return }
        // The next record drops acknowledged messages and expired archive parts. If none is pending, append an empty
        // one.
        let isDue = !overlay.trims.isEmpty || state.archive.isDue(at: now(clock), automaticRetention)
        if isLeading, pending.isEmpty, isDue { append(ShardRecord(time: now(clock)), releases: []) }
    }

    /// Shards take turns, because all at once would block their loop and delay every offer on it.
    var isTurnToSweep: Bool { (ticks + Int(settings.id.number)) % Self.ticksBeforePassivation == 0 }

    private func passivateIdleEntities() {
        refreshIndexes()
        for id in cooling where !warm.contains(id) {
            guard let cell = active(id) else { continue }
            guard cell.isPassivatable else {
                warm.insert(id)
                continue
            }
            let bytes = cell.encoded.trimmed
            stateHash.passivates(id, bytes)
            passivate(id, cell, as: bytes)
        }
        cooling = warm
        warm = []
        // An empty slice retains its committed records.
        if pending.isEmpty { pending = [] }
        // A dictionary keeps its capacity when entities are evicted.
        if cells.capacity > 8 * (cells.count + 64) {
            cells = Dictionary(uniqueKeysWithValues: cells.map { ($0.key, $0.value) })
        }
    }
}

extension [UInt8] {
    /// A copy without spare capacity.
    var trimmed: [UInt8] { capacity > count + 16 ? withUnsafeBufferPointer { [UInt8]($0) } : self }
}
