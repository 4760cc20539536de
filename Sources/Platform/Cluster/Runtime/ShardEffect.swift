internal import Primitives

/// An action that a shard requests after an input. The shell performs it; the core never waits.
enum ShardEffect {
    case reply(ReplySlot, Result<CallAnswer, CallError>)
    case stream(to: ShardID, StreamPayload)
    case mark(to: ShardID, MarkPayload)
    case soft(Outgoing)
    case notices(index: UInt64, [Notice], retained: [UInt8])
    /// A part of the archive has ended: it is to be written before the log is cut.
    case archive(ArchivePart)
    /// Read the state of an evicted entity, then call ``ShardCore/loaded(_:entry:_:at:)``.
    case load(EntityID, entry: UInt32, key: [UInt8])
    /// An eviction, restore or deletion is committed: call ``ShardCore/serveWaiting(for:at:)``.
    case moved(EntityID)
    /// The notices up to this index will not come any more.
    case restored(index: UInt64)
    /// Come back for ``ShardCore/goOn()`` after what waits already.
    case goOn
    /// The same after a pause, in which the loop also serves its connections.
    case goOnLater
    /// The same for ``ShardCore/seal()``.
    case seal
    /// This replica holds something else after this index than its leader did, or the same again.
    case compared(index: UInt64, differs: Bool)
}
