public import Primitives

/// The committed state of one shard, for invariant checks.
public struct ShardInspection: Sendable {
    public let shard: ShardID
    public let epoch: UInt64
    public let committedIndex: UInt64
    fileprivate let committed: CommittedEntities
    /// Shards that have not acknowledged all that was sent to them.
    public let unsettled: Set<ShardID>
    /// How many messages were ever sent to each shard, and how many of each are taken in; since its recovery, if it had one.
    public let sent: [ShardID: UInt64]
    public let taken: [ShardID: UInt64]
    /// The recovery epochs of other shards, as far as this one knows them.
    public let epochs: [ShardID: UInt64]
    /// Parts of its archive that have ended and are kept.
    public let archiveParts: Range<UInt64>
    fileprivate let stubs: StubTable

    /// The resident entities.
    public var entities: [EntityID: any Entity] { committed.all }

    /// Returns the key with which an entity's state is sealed, if the entity is evicted.
    package func evictionKey(of entity: EntityID) -> [UInt8]? { stubs[entity]?.key }
}

private struct CommittedEntities: Sendable {
    var all: [EntityID: any Entity] = [:]
    /// Those at rest, with the bytes that they were read from: the same bytes are not read again.
    var resting: [EntityID: (bytes: [UInt8], entity: any Entity)] = [:]
}

/// What a replica of a shard holds after a record: the same for all replicas, or one of them is wrong.
public struct ShardDigest: Sendable, Hashable {
    public let shard: ShardID
    /// The last record taken in.
    public let index: UInt64
    public let hash: UInt64
    public let hasCorrectIndexes: Bool
}

/// A replica that holds something else than its leader did after the same record.
public struct StateDivergence: Sendable, Equatable, CustomStringConvertible {
    public let node: NodeID
    public let shard: ShardID
    /// The record.
    public let index: UInt64

    public var description: String {
        "\(node) holds another state of shard \(shard) after index \(index) than its leader did"
    }
}

extension ShardCore {
    /// - Parameter known: an earlier one; what it says of entities holds as long as nothing was committed since.
    func inspection(since known: ShardInspection?) -> ShardInspection {
        let entities = known.flatMap { $0.committedIndex == state.index && $0.epoch == epoch ? $0.committed : nil }
        return ShardInspection(
            shard: settings.id, epoch: epoch, committedIndex: state.index,
            committed: entities ?? committedEntities(after: known?.committed), unsettled: unsettled,
            sent: state.streams.outboxes.mapValues(\.last), taken: state.streams.marks,
            epochs: state.streams.epochs, archiveParts: state.archive.parts, stubs: state.history.stubs)
    }

    private func committedEntities(after known: CommittedEntities?) -> CommittedEntities {
        var found = CommittedEntities(resting: known?.resting ?? [:])
        found.all.reserveCapacity(cells.count)
        var resting = 0
        for (id, resident) in cells where resident.isCommitted {
            guard case .resting(_, let bytes) = resident else {
                found.all[id] = resident.awakened(id.key).committed
                continue
            }
            resting += 1
            if let read = found.resting[id], read.bytes == bytes {
                found.all[id] = read.entity
            } else {
                let entity = resident.awakened(id.key).committed
                found.all[id] = entity
                found.resting[id] = (bytes, entity)
            }
        }
        if found.resting.count > resting {
            found.resting = found.resting.filter { cells[$0.key] != nil && awake($0.key) == nil }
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
