internal import Primitives

/// A shard's cached replies, in one ``RequestTable`` for each shard that its entities hash to.
///
/// Each table has its own limits, and takes a subset of the replies that its shard would take without placement groups.
/// So a group never shortens the life of a reply. The stored key names the table, because followers have no directory.
struct ReplyCache {
    /// Starts the stored keys of entities that are placed away from their hash. No caller's scope starts with it.
    private static let marker = "@"

    private var own = RequestTable()
    private var placed: [ShardID: RequestTable] = [:]

    /// The tables of the entities that hash to other shards, in the order of a snapshot.
    var placedTables: [RequestTable] { placed.sorted { $0.key < $1.key }.map(\.value) }

    /// An order-independent hash of the cached replies.
    var hash: UInt64 { placed.values.reduce(own.hash) { $0 &+ $1.hash } }

    /// Returns the key under which a shard stores an entity's reply.
    static func storedKey(_ key: RequestKey, of entity: EntityID, on shard: ShardID, in map: ShardMap) -> RequestKey {
        let hashed = entity.kind.isPlaceable ? map.shard(of: entity) : shard
        return hashed == shard ? key : RequestKey(scope: "\(marker)\(hashed) \(key.scope)", body: key.body)
    }

    private static func table(of scope: String) -> ShardID? {
        guard scope.utf8.starts(with: marker.utf8) else { return nil }
        return UInt32(scope.dropFirst().prefix { $0 != " " }).map { ShardID($0) }
    }

    subscript(scope: String) -> RequestTable.Kept? {
        if let shard = Self.table(of: scope) { placed[shard]?[scope] } else { own[scope] }
    }

    mutating func keep(_ reply: ShardRecord.CachedReply, at time: Instant) {
        guard let shard = Self.table(of: reply.key.scope) else { return own.keep(reply, at: time) }
        placed[shard, default: RequestTable()].keep(reply, at: time)
    }

    /// Drops the expired replies, also of tables that get no new ones.
    mutating func trim(at time: Instant) {
        own.trim(at: time)
        for shard in Array(placed.keys) { placed[shard]?.trim(at: time) }
    }

    /// Drops all cached replies of these entities.
    mutating func forget(_ owners: [UInt64], shardCount: UInt32) {
        own.forget(owners)
        for owner in owners { placed[Self.table(of: owner, shardCount)]?.forget([owner]) }
    }

    func replies(of owner: UInt64, shardCount: UInt32) -> [ShardRecord.CachedReply] {
        own.replies(of: owner) + (placed[Self.table(of: owner, shardCount)]?.replies(of: owner) ?? [])
    }

    /// For a queue or agent, the owner is the hash whose highest bits select a shard.
    private static func table(of owner: UInt64, _ shardCount: UInt32) -> ShardID {
        ShardID(UInt32(owner >> (UInt64.bitWidth - shardCount.trailingZeroBitCount)))
    }
}

/// A snapshot has the entries of all tables in one list.
extension ReplyCache {
    /// Writes the list up to the entries of ``placedTables``, which the caller must append.
    func encodeStart(into writer: inout ByteWriter) {
        writer.writeCount(placed.values.reduce(own.count) { $0 + $1.count })
        own.encodeEntries(into: &writer)
    }

    init(from reader: inout ByteReader) throws(WireError) {
        self.init()
        for _ in 0..<(try reader.readCount(each: 10)) {
            if let entry = try RequestTable.readEntry(from: &reader) { keep(entry.reply, at: entry.time) }
        }
    }
}
