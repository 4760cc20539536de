internal import Primitives

/// An action that a shard requests after an input. ``Shard`` performs it; the core never waits.
enum ShardEffect {
    case reply(ReplySlot, Result<CallReply, CallError>)
    case stream(to: ShardID, StreamPayload)
    case mark(to: ShardID, MarkPayload)
    /// Requests ``ShardCore/logAnnouncedEpochs(at:)`` after the work that is already queued.
    case logAnnouncedEpochs
    case soft(Outgoing)
    /// Find or pin this entity's shard, then call ``ShardCore/takeStreamed(at:)``.
    case locate(EntityID)
    /// These queues and agents have committed state on the shard.
    case register([EntityID])
    case notices(index: UInt64, NoticeList, retained: [UInt8])
    /// A part of the archive is complete. It must be written before the log is truncated.
    case archive(ArchivePart)
    /// Read the state of an evicted entity, then call ``ShardCore/loaded(_:from:_:at:)``.
    case load(EntityID, Stub.Location)
    /// No reachable replica can read this evicted entity. If it is flooded, further messages to it stop their streams.
    case unreadable(EntityID, isFlooded: Bool = false)
    /// The leader has given up data. The text is for the operator.
    case dataLost(String)
    /// An eviction, restore or deletion is committed, or a message is held: call
    /// ``ShardCore/serveWaiting(for:at:)``.
    case moved(EntityID)
    /// The shard has restored a snapshot, so the events up to this index will not be published.
    case restored(index: UInt64)
    /// Call ``ShardCore/continueSnapshot()`` after the work that is already queued on the loop.
    case continueSnapshot
    /// The same after a pause, in which the loop also serves its connections.
    case continueSnapshotLater
    /// Call ``ShardCore/seal()`` after the work that is already queued on the loop.
    case seal
    /// Call ``ShardCore/continueLocalMessages(at:)`` after the work that is already queued on the loop.
    case continueLocalMessages
    /// Call ``ShardCore/continueRepeats(at:)`` after a pause.
    case continueRepeats
    /// Set ``ShardCore/firstStoredPart`` for a snapshot with these parts.
    case findStoredParts(Range<UInt64>)
    /// The reconciliation with this recovered shard waits for format 25.
    case recoveryPostponed(ShardID)
    /// This replica's state after this index differs from its leader's, or matches it again.
    case compared(index: UInt64, differs: Bool)
}
