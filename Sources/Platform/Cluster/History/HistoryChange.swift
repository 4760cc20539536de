internal import Primitives

/// A change to a shard's history, as a log record carries it. A replica applies it without reading its disk.
enum HistoryChange: WireValue, Equatable {  // wire: since=24
    /// The entity leaves memory. An idle one that has a stub already gets this one instead.
    case evict(Stub, sealedState: [UInt8])  // wire: tag=1
    /// The entity returns to memory, and the key of its archive entry is dropped.
    case restore(EntityID, state: [UInt8])  // wire: tag=2
    /// The retention period of an evicted entity is over.
    case delete(EntityID)  // wire: tag=3
    /// A message was taken from its stream and waits for its target to be in memory.
    case hold(StreamMessage)  // wire: tag=4
    /// The same record has the effect of the entity's oldest held message.
    case deliver(EntityID)  // wire: tag=5
    /// Holds a copy of the message for each entity of its target's kind that has held messages, or is evicted and
    /// depends on the shard. Replicas find these entities themselves, so the record stays small however many there are.
    case holdForDependents(ShardID, StreamMessage, except: [EntityID])  // wire: tag=6 except.limit=1000000
}

extension HistoryChange {
    /// The entity that this change evicts, restores or deletes.
    var movedEntity: EntityID? {
        switch self {
        case .evict(let stub, _): stub.entity
        case .restore(let entity, _), .delete(let entity): entity
        case .hold, .holdForDependents, .deliver: nil
        }
    }

    /// The approximate size in a record.
    var size: Int {
        switch self {
        case .evict(_, let bytes), .restore(_, let bytes): bytes.count + 128
        case .hold(let message): message.payload.count + 64
        case .holdForDependents(_, _, let except): 64 * (except.count + 1)
        case .delete, .deliver: 32
        }
    }
}
