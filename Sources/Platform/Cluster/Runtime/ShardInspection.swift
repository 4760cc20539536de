public import Primitives

/// The committed state of one shard, for invariant checks.
public struct ShardInspection: Sendable {
    public let shard: ShardID
    public let epoch: UInt64
    public let committedIndex: UInt64
    fileprivate let committed: CommittedEntities
    /// Shards that have not acknowledged all that was sent to them.
    public let unsettled: Set<ShardID>
    /// The number of messages sent to each shard, and received from each shard, since that shard's last recovery.
    public let sent: [ShardID: UInt64]
    public let taken: [ShardID: UInt64]
    /// The targets of the messages that wait in the shard's stream to itself.
    public let waitingTargets: Set<EntityID>
    /// The recovery epochs of other shards, as far as this one knows them.
    public let epochs: [ShardID: UInt64]
    /// The completed parts of its archive that are retained.
    public let archiveParts: Range<UInt64>
    fileprivate let stubs: StubTable

    /// The resident entities.
    public var entities: [EntityID: any Entity] { committed.all }

    /// Returns the key with which an entity's state is sealed, if the entity is evicted.
    package func evictionKey(of entity: EntityID) -> [UInt8]? { stubs[entity]?.key }
}

private struct CommittedEntities: Sendable {
    var all: [EntityID: any Entity] = [:]
    /// The passivated entities with the bytes that they were decoded from, to avoid decoding the same bytes again.
    var passivated: [EntityID: (bytes: [UInt8], entity: any Entity)] = [:]
}

/// A hash of a replica's state after a record. If two replicas differ, one of them is wrong.
public struct ShardDigest: Sendable, Hashable {
    public let shard: ShardID
    /// The index of the last applied record.
    public let index: UInt64
    public let hash: UInt64
    public let hasCorrectIndexes: Bool
}

/// A replica whose state differs from its leader's after the same record.
public struct StateDivergence: Sendable, Equatable, CustomStringConvertible {
    public let node: NodeID
    public let shard: ShardID
    /// The index of that record.
    public let index: UInt64

    public var description: String {
        "\(node) holds another state of shard \(shard) after index \(index) than its leader did"
    }
}

extension ShardCore {
    /// - Parameter known: an earlier inspection. Its entities are reused if nothing has been committed since.
    func inspection(since known: ShardInspection?) -> ShardInspection {
        let entities = known.flatMap { $0.committedIndex == state.index && $0.epoch == epoch ? $0.committed : nil }
        return ShardInspection(
            shard: settings.id, epoch: epoch, committedIndex: state.index,
            committed: entities ?? committedEntities(after: known?.committed), unsettled: unsettled,
            sent: state.streams.outboxes.mapValues(\.last), taken: state.streams.marks,
            waitingTargets: Set(state.streams.unreceived(within: settings.id).map(\.target)),
            epochs: state.streams.epochs, archiveParts: state.archive.parts, stubs: state.history.stubs)
    }

    private func committedEntities(after known: CommittedEntities?) -> CommittedEntities {
        var found = CommittedEntities(passivated: known?.passivated ?? [:])
        found.all.reserveCapacity(cells.count)
        var passivated = 0
        for (id, resident) in cells where resident.isCommitted {
            guard case .passivated(_, let bytes) = resident else {
                found.all[id] = resident.activated(id.key).committed
                continue
            }
            passivated += 1
            if let read = found.passivated[id], read.bytes == bytes {
                found.all[id] = read.entity
            } else {
                let entity = resident.activated(id.key).committed
                found.all[id] = entity
                found.passivated[id] = (bytes, entity)
            }
        }
        for id in packedEntities { found.all[id] = committed(id) }
        if found.passivated.count > passivated {
            found.passivated = found.passivated.filter { cells[$0.key] != nil && active($0.key) == nil }
        }
        return found
    }

    /// Targets whose messages are not all acknowledged.
    private var unsettled: Set<ShardID> {
        var targets: Set<ShardID> = []
        for (target, outbox) in state.streams.outboxes
        where outbox.last > outbox.acknowledged && !outbox.messages.isEmpty {
            targets.insert(target)
        }
        return targets
    }
}
