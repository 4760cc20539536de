package import Primitives

/// An incremental hash of a shard's committed entities. It is the sum of a hash for each entity, so only the entities
/// that have changed since the last query are encoded again.
///
/// A passivated entity's term in the sum can be recomputed from its bytes. An active entity's term is stored, so that
/// it can be subtracted later.
package struct StateHash {
    private var sum: UInt64 = 0
    /// The terms of the active entities.
    private var parts: [EntityID: UInt64] = [:]
    /// The entities that have changed since the last query.
    private var touched: Set<EntityID> = []

    package init() {}

    /// Call before a committed event changes an entity.
    package mutating func touch(_ entity: EntityID) { touched.insert(entity) }

    /// Call when a passivated entity is activated.
    package mutating func wakes(_ entity: EntityID, _ bytes: [UInt8]) { parts[entity] = Self.part(entity, bytes) }

    /// Call when an entity is passivated as these bytes.
    package mutating func passivates(_ entity: EntityID, _ bytes: [UInt8]) {
        let known = parts.removeValue(forKey: entity)
        guard touched.remove(entity) != nil else { return }
        sum = sum &+ Self.part(entity, bytes) &- (known ?? 0)
    }

    /// Adds an entity from a snapshot.
    package mutating func add(_ entity: EntityID, _ bytes: [UInt8], isPassivatable: Bool) {
        let part = Self.part(entity, bytes)
        sum = sum &+ part
        if !isPassivatable { parts[entity] = part }
    }

    /// Removes an entity.
    package mutating func forget(_ entity: EntityID) {
        touched.remove(entity)
        sum = sum &- (parts.removeValue(forKey: entity) ?? 0)
    }

    /// The hash at this moment.
    /// - Parameter encoded: the committed state of an entity; nil when nothing of it is committed.
    package mutating func value(_ encoded: (EntityID) -> [UInt8]?) -> UInt64 {
        for entity in touched {
            guard let bytes = encoded(entity) else { continue }
            let part = Self.part(entity, bytes)
            sum = sum &+ part &- (parts.updateValue(part, forKey: entity) ?? 0)
        }
        touched.removeAll(keepingCapacity: true)
        return sum
    }

    private static func part(_ entity: EntityID, _ bytes: [UInt8]) -> UInt64 {
        StableHash.combine(
            StableHash.combine(StableHash.of(key: entity.compactKey), UInt64(entity.kind.rawValue)),
            StableHash.of(bytes))
    }
}

/// The leader's state hash after an earlier record, which followers compare with their own.
struct StateCheck: WireValue, Equatable {
    let index: UInt64
    let hash: UInt64

    init(index: UInt64, hash: UInt64) {
        self.index = index
        self.hash = hash
    }

    func encode(into writer: inout ByteWriter) {
        writer.write(index)
        writer.write(hash)
    }

    init(from reader: inout ByteReader) throws(WireError) {
        index = try reader.read(UInt64.self)
        hash = try reader.read(UInt64.self)
    }
}

/// Comparing the replicas of a shard. Each replica hashes its state at a fixed interval of entries, and the leader puts
/// its hash in its next record. A follower with a different hash alerts the operator, and avoids leading while another
/// replica can, until a later check matches.
extension ShardCore {
    /// The number of hashes retained until the leader's hash arrives.
    private static let checksKept = 4

    var isChecked: Bool { settings.map.replicationFactor > 1 }

    /// Hashes the state if the record just applied has crossed an interval.
    func checkState(since before: UInt64) {
        guard isChecked, before / settings.checkEvery != state.index / settings.checkEvery else { return }
        let check = StateCheck(index: state.index, hash: currentHash())
        checks.append(check)
        if checks.count > Self.checksKept { checks.removeFirst() }
        unsentCheck = isLeading ? check : nil
    }

    /// Compares the leader's hash with this replica's.
    func compare(_ check: StateCheck?) {
        guard let check, let mine = checks.first(where: { $0.index == check.index }), mine == check || !differs else {
            return
        }
        let wasDifferent = differs
        differs = mine != check
        if differs != wasDifferent { effects.append(.compared(index: check.index, differs: differs)) }
    }

    /// Drops the cached hashes of large states, which depend on the shard's format.
    func rehashLargeStates() {
        guard isChecked else { return }
        for case (let id, .active(let cell)) in cells where cell.largeState != nil { stateHash.touch(id) }
    }

    /// The hash of the whole committed state.
    func currentHash() -> UInt64 {
        var writer = ByteWriter(reserving: 1 << 10)
        writer.write(state.time)
        writer.write(state.epoch)
        writer.write(state.streams)
        if state.format >= .v24 { writer.write(state.history.hash(in: state.format)) }
        let rest = StableHash.combine(StableHash.of(writer.bytes), state.requests.hash)
        let entities = stateHash.value { id in
            guard let resident = cells[id], resident.isCommitted else { return nil }
            if state.format >= .v24, let large = active(id)?.largeState { return large.sample() }
            return resident.encoded
        }
        return StableHash.combine(rest, entities)
    }
}
