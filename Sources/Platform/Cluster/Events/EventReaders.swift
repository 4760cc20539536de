internal import Primitives

/// The readers of a hub, indexed by shard. Most readers want only a few shards, and every commit looks up its readers.
struct EventReaders {
    struct Reader {
        /// Nil means all shards.
        let shards: Set<ShardID>?
        var position: EventPosition
        let deliver: @Sendable (EventHub.Item) -> Bool

        func wants(_ shard: ShardID) -> Bool { shards?.contains(shard) ?? true }
    }

    private var readers: [UInt64: Reader] = [:]
    /// Reader ids, in ascending order.
    private var ofShard: [ShardID: [UInt64]] = [:]
    private var ofAll: [UInt64] = []
    private var next: UInt64 = 1

    mutating func add(_ reader: Reader) -> UInt64 {
        let id = next
        next += 1
        readers[id] = reader
        guard let shards = reader.shards else {
            ofAll.append(id)
            return id
        }
        for shard in shards { ofShard[shard, default: []].append(id) }
        return id
    }

    mutating func remove(_ id: UInt64) -> Reader? {
        guard let reader = readers.removeValue(forKey: id) else { return nil }
        guard let shards = reader.shards else {
            ofAll.removeAll { $0 == id }
            return reader
        }
        for shard in shards {
            ofShard[shard]?.removeAll { $0 == id }
            if ofShard[shard]?.isEmpty ?? false { ofShard[shard] = nil }
        }
        return reader
    }

    /// All readers, in ascending order of id.
    var all: [(id: UInt64, reader: Reader)] { readers.sorted { $0.key < $1.key }.map { ($0.key, $0.value) } }

    /// Visits the readers of a shard, in a deterministic order.
    mutating func visit(_ shard: ShardID, _ body: (_ id: UInt64, inout Reader) -> Void) {
        for id in ofShard[shard] ?? [] { change(id, body) }
        for id in ofAll { change(id, body) }
    }

    private mutating func change(_ id: UInt64, _ body: (UInt64, inout Reader) -> Void) {
        guard let index = readers.index(forKey: id) else { preconditionFailure("reader \(id) is listed and not there") }
        body(id, &readers.values[index])
    }
}
