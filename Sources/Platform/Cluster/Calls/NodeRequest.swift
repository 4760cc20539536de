internal import NodeLog
internal import Primitives

/// A request that addresses a node rather than an entity. It is the payload of a `nodeCall` frame on the `calls` link,
/// and the response is a `reply` frame.
enum NodeRequest: WireValue, Equatable {
    /// The status of the node's replicas: a list of ``ShardReport``.
    case shards
    /// Transfers a shard's leadership. The reply is a flag: whether the transfer has started.
    case transfer(ShardID, to: NodeID)
    /// The node's shard map, if it is newer than this epoch: an optional ``ShardMap``.
    case map(since: UInt64)
    /// The node's metrics: ``NodeFigures``.
    case figures
    /// A page of an entity's archive: an optional list of ``ArchivedEntry``. Nil means that the caller should try
    /// another replica.
    case archived(ArchivePage)
    /// A piece of the archive file that holds a part: an optional ``ArchivePiece``.
    case archiveFile(ShardID, part: UInt64, offset: UInt64)
    /// Deletes everything on disk except the current state. The reply is a flag: whether the purge is complete.
    case purge(PurgeOrder)
    /// Whether all messages have arrived that were in flight between shards at the first request with this number: a
    /// flag.
    case settled(UInt64)
    /// The progress of a shard's streams: an optional ``StreamProgress``, nil unless the node is confirmed to lead it.
    case progress(ShardID)
    /// As `archived`, and nil unless the node is confirmed to lead the shard.
    case archivedByLeader(ArchivePage)
    /// The end of the feed in each of the node's replicas: an ``EventPosition``. Format 24.
    case feedHeads
    /// Records of one shard's feed: a ``FeedReply``. Format 24.
    case feed(FeedQuery)
    /// The sealed state of an evicted entity, or no bytes if the node cannot read it. Format 24, or 25 if it is idle.
    case historyEntry(ShardID, UInt32, isIdle: Bool)
    /// The messages of one method and case that the node's replicas hold: a list of ``StreamMessage``. Format 25.
    case heldMessages(method: UInt16, tag: UInt8)
    /// The readable states in a part that may be damaged: an optional list of ``ArchivedEntry``. Format 25.
    case salvage(ShardID, part: UInt64, entries: ClosedRange<UInt64>)
    /// Whether the node lacks a part of the journeys or the feed: one byte if it does. Format 25.
    case remains(ShardID, part: UInt64)
    /// The marks of the gaps in a shard's journeys: an optional list of ``ArchivedEntry``. Format 25.
    case gaps(ShardID)
    /// Whether the soft messages with these numbers have arrived: a ``SoftReceipt``. Format 25.
    case softReceipt(Range<UInt64>, sender: NodeID)
    /// The number of the entity's shard, or no bytes if the node's directory lacks it. Format 25.
    case directoryEntry(EntityID)
    /// Pins the queues and agents that a shard has used. The reply is a flag: whether that is complete. Format 25.
    case pinUsedIDs(ShardID)
    /// Stores these bytes beside the machine's backups. The reply is a flag: false if that has failed. Format 25.
    case backupNote([UInt8])
    /// The next page of a scan of a shard's archive: an optional list of ``ArchivedEntry``. Format 26.
    case archiveScan(ShardID, ArchiveScan)

    private var firstFormat: FormatVersion {
        switch self {
        case .shards, .transfer, .map, .figures, .archived, .archiveFile, .purge, .settled, .progress,
            .archivedByLeader:
            .v23
        case .feedHeads, .feed: .v24
        case .historyEntry(_, _, let isIdle): isIdle ? .v25 : .v24
        case .heldMessages, .salvage, .remains, .gaps, .softReceipt, .directoryEntry, .pinUsedIDs, .backupNote: .v25
        case .archiveScan: .v26
        }
    }

    func encode(into writer: inout ByteWriter) {
        writer.require(firstFormat)
        switch self {
        case .shards: writer.write(UInt8(1))
        case .transfer(let shard, let successor):
            writer.write(UInt8(2))
            writer.write(shard.number)
            writer.write(successor.name)
        case .map(let epoch):
            writer.write(UInt8(3))
            writer.write(epoch)
        case .figures: writer.write(UInt8(10))
        case .archived(let page):
            writer.write(UInt8(11))
            writer.write(page)
        case .archiveFile(let shard, let part, let offset):
            writer.write(UInt8(12))
            writer.write(shard.number)
            writer.writeVariable(part)
            writer.writeVariable(offset)
        case .purge(let order):
            writer.write(UInt8(13))
            writer.write(order)
        case .settled(let number):
            writer.write(UInt8(14))
            writer.writeVariable(number)
        case .progress(let shard):
            writer.write(UInt8(15))
            writer.write(shard.number)
        case .archivedByLeader(let page):
            writer.write(UInt8(16))
            writer.write(page)
        case .feedHeads: writer.write(UInt8(30))
        case .feed(let query):
            writer.write(UInt8(31))
            writer.write(query)
        case .historyEntry(let shard, let entry, let isIdle):
            writer.write(UInt8(isIdle ? 33 : 32))
            writer.write(shard.number)
            writer.write(entry)
        case .heldMessages(let method, let tag):
            writer.write(UInt8(34))
            writer.write(method)
            writer.write(tag)
        case .salvage(let shard, let part, let entries):
            writer.write(UInt8(35))
            writer.write(shard.number)
            for number in [part, entries.lowerBound, entries.upperBound] { writer.write(number) }
        case .remains(let shard, let part):
            writer.write(UInt8(36))
            writer.write(shard.number)
            writer.write(part)
        case .gaps(let shard):
            writer.write(UInt8(37))
            writer.write(shard.number)
        case .softReceipt(let numbers, let sender):
            writer.write(UInt8(40))
            writer.write(numbers.lowerBound)
            writer.write(numbers.upperBound)
            writer.write(sender.name)
        case .directoryEntry(let entity):
            writer.write(UInt8(41))
            writer.write(entity)
        case .pinUsedIDs(let shard):
            writer.write(UInt8(42))
            writer.write(shard.number)
        case .backupNote(let note):
            writer.write(UInt8(43))
            writer.write(bytes: note)
        case .archiveScan(let shard, let scan):
            writer.write(UInt8(44))
            writer.write(shard.number)
            writer.write(scan.prefix)
            writer.write(scan.owner)
            scan.place.encode(into: &writer)
        }
    }

    init(from reader: inout ByteReader) throws(WireError) {
        switch try reader.read(UInt8.self) {
        case 1: self = .shards
        case 2: self = .transfer(ShardID(try reader.read(UInt32.self)), to: NodeID(try reader.readString()))
        case 3: self = .map(since: try reader.read(UInt64.self))
        case 10: self = .figures
        case 11: self = .archived(try reader.read())
        case 12:
            self = .archiveFile(
                ShardID(try reader.read(UInt32.self)), part: try reader.readVariable(),
                offset: try reader.readVariable())
        case 13: self = .purge(try reader.read())
        case 14: self = .settled(try reader.readVariable())
        case 15: self = .progress(ShardID(try reader.read(UInt32.self)))
        case 16: self = .archivedByLeader(try reader.read())
        case 30: self = .feedHeads
        case 31: self = .feed(try reader.read())
        case let tag where tag == 32 || tag == 33:
            self = .historyEntry(ShardID(try reader.read(UInt32.self)), try reader.read(UInt32.self), isIdle: tag == 33)
        case 34: self = .heldMessages(method: try reader.read(UInt16.self), tag: try reader.read(UInt8.self))
        case 35:
            let (shard, part) = (ShardID(try reader.read(UInt32.self)), try reader.read(UInt64.self))
            let (first, last) = (try reader.read(UInt64.self), try reader.read(UInt64.self))
            self = .salvage(shard, part: part, entries: first...max(first, last))
        case 36: self = .remains(ShardID(try reader.read(UInt32.self)), part: try reader.read(UInt64.self))
        case 37: self = .gaps(ShardID(try reader.read(UInt32.self)))
        case 40:
            let (first, end) = (try reader.read(UInt64.self), try reader.read(UInt64.self))
            self = .softReceipt(first..<max(first, end), sender: NodeID(try reader.readString()))
        case 41: self = .directoryEntry(try reader.read())
        case 42: self = .pinUsedIDs(ShardID(try reader.read(UInt32.self)))
        case 43: self = .backupNote(try reader.readBytes())
        case 44:
            let shard = ShardID(try reader.read(UInt32.self))
            let (prefix, owner) = (try reader.readString(), try reader.readString())
            self = .archiveScan(shard, ArchiveScan(prefix: prefix, after: owner, try ArchivePlace(from: &reader)))
        case let tag: throw .unknownTag("question to a node", Int(tag))
        }
    }
}
