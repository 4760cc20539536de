internal import Primitives

/// The cached replies to requests with an idempotency key. They are retained for 24 h of shard time, up to ``limit``
/// replies and ``byteLimit`` bytes. The oldest are dropped first.
struct RequestTable {
    struct Kept {
        let body: UInt64
        let reply: [UInt8]
        let time: Instant
        let owner: UInt64
    }

    static let limit = 100_000
    static let byteLimit = 64 << 20
    static let lifetime = TimeSpan.seconds(24 * 3_600)

    private var kept: [String: Kept] = [:]
    private var order: ArraySlice<(scope: String, size: Int, time: Instant)> = []
    private var bytes = 0
    /// An order-independent hash of the cached replies.
    private(set) var hash: UInt64 = 0

    subscript(scope: String) -> Kept? { kept[scope] }

    /// Returns the hash that identifies an entity in this table.
    static func owner(_ entity: EntityID) -> UInt64 {
        StableHash.of(key: entity.compactKey, after: entity.kind.description + "/")
    }

    /// Returns an entity's replies, in an order that does not depend on hashing.
    func replies(of owner: UInt64) -> [ShardRecord.CachedReply] {
        kept.filter { $0.value.owner == owner }.sorted { $0.key < $1.key }.map { scope, cached in
            .init(key: RequestKey(scope: scope, body: cached.body), reply: cached.reply, owner: owner)
        }
    }

    /// Drops all cached replies of these entities. A repeated request then reaches the entity again.
    mutating func forget(_ owners: [UInt64]) {
        guard !owners.isEmpty else { return }
        let scopes = Set(kept.filter { owners.contains($0.value.owner) }.keys)
        for scope in scopes { if let gone = kept.removeValue(forKey: scope) { hash &-= Self.part(scope, gone) } }
        bytes -= order.reduce(0) { scopes.contains($1.scope) ? $0 + $1.size : $0 }
        order.removeAll { scopes.contains($0.scope) }
    }

    mutating func keep(_ reply: ShardRecord.CachedReply, at time: Instant) {
        let next = Kept(body: reply.key.body, reply: reply.reply, time: time, owner: reply.owner)
        if let before = kept.updateValue(next, forKey: reply.key.scope) { hash &-= Self.part(reply.key.scope, before) }
        hash &+= Self.part(reply.key.scope, next)
        let size = reply.reply.count + reply.key.scope.utf8.count
        order.append((reply.key.scope, size, time))
        bytes += size
        trim(at: time)
    }

    /// Drops the replies that are too old or beyond the limits.
    mutating func trim(at time: Instant) {
        while let oldest = order.first, isOver || time - oldest.time > Self.lifetime {
            order.removeFirst()
            bytes -= oldest.size
            guard let gone = kept[oldest.scope], gone.time == oldest.time else { continue }
            hash &-= Self.part(oldest.scope, gone)
            kept[oldest.scope] = nil
        }
    }

    /// The reply itself is not hashed: it comes from the log, which is the same on every replica.
    private static func part(_ scope: String, _ kept: Kept) -> UInt64 {
        let time = UInt64(bitPattern: kept.time.microseconds)
        return StableHash.combine(StableHash.combine(StableHash.of(scope), kept.body), time)
    }

    private var isOver: Bool { order.count > Self.limit || bytes > Self.byteLimit && order.count > 1 }
}

extension RequestTable {
    /// The number of entries in the encoding.
    var count: Int { order.count }

    func encodeEntries(into writer: inout ByteWriter) {
        for entry in order {
            // If a scope was cached again, its older entry has no reply and only its time is written.
            let known = kept[entry.scope].flatMap { $0.time == entry.time ? $0 : nil }
            writer.write(entry.scope)
            writer.write(entry.time)
            writer.write(known != nil)
            guard let known else { continue }
            writer.write(known.body)
            writer.write(bytes: known.reply)
            writer.write(known.owner)
        }
    }

    /// Returns nil for an entry without a reply.
    static func readEntry(
        from reader: inout ByteReader
    ) throws(WireError) -> (reply: ShardRecord.CachedReply, time: Instant)? {
        let scope = try reader.readString()
        let time = try reader.readInstant()
        guard try reader.readFlag() else { return nil }
        let key = RequestKey(scope: scope, body: try reader.read(UInt64.self))
        return (.init(key: key, reply: try reader.readBytes(), owner: try reader.read(UInt64.self)), time)
    }
}
