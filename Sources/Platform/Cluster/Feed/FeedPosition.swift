public import Primitives

/// A consumer's position in the event feed. The consumer stores it; the cluster holds nothing for a consumer.
public struct FeedPosition: Sendable, Equatable {
    /// The maximum length of ``text``.
    public static let textLimit = 32_768
    private static let version: UInt8 = 1

    /// A hash of the cluster's name and founding members.
    public let cluster: UInt32
    /// When the consumer started. A shard that it has not read yet starts with the oldest event retained at that time.
    public let started: Instant
    /// The last log record of each shard that has been read completely.
    public var read = EventPosition()
    /// The number of events already read from the following record, where a page ended inside a record.
    public var offsets: [ShardID: Int] = [:]
    /// The shard that the next page starts with, so that shards take turns.
    public var turn = ShardID(0)

    public init(cluster: UInt32, started: Instant) {
        self.cluster = cluster
        self.started = started
    }

    /// The position as URL-safe text. It has a checksum, because a damaged position could skip events.
    public var text: String {
        var writer = ByteWriter()
        writer.write(Self.version)
        writer.write(cluster)
        writer.write(started)
        writer.writeVariable(UInt64(turn.number))
        read.encodeCompact(into: &writer)
        writer.writeCount(offsets.count)
        for (shard, offset) in offsets.sorted(by: { $0.key < $1.key }) {
            writer.writeVariable(UInt64(shard.number))
            writer.writeCount(offset)
        }
        writer.write(Self.checksum(writer.bytes))
        return Base64URL.encode(writer.bytes)
    }

    /// Parses ``text``. Returns nil if it is malformed or damaged.
    public init?(text: String) {
        guard text.utf8.count <= Self.textLimit, let bytes = Base64URL.decode(text) else { return nil }
        var reader = ByteReader(bytes)
        do throws(WireError) {
            guard try reader.read(UInt8.self) == Self.version else { return nil }
            cluster = try reader.read(UInt32.self)
            started = try reader.readInstant()
            turn = try readShard(from: &reader)
            read = try EventPosition(compact: &reader)
            for _ in 0..<(try reader.readCount(each: 2, limit: ShardMap.groupLimit)) {
                let shard = try readShard(from: &reader)
                offsets[shard] = try reader.readCount(each: 0, limit: EventBatch.noticeLimit)
            }
            guard try reader.read(UInt32.self) == Self.checksum(bytes.dropLast(4)) else { return nil }
            try reader.finish()
        } catch { return nil }
    }

    private static func checksum(_ bytes: [UInt8]) -> UInt32 { UInt32(truncatingIfNeeded: StableHash.of(bytes)) }
}
