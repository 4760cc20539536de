import Primitives
import TandemSDK

/// A position in the feed that can be compared with others. Two readers reach the same point with different texts.
///
/// It decodes version 1 of the cluster's positions, and never encodes one. Any other text compares with nothing.
package struct FeedCursor: Sendable {
    private struct Log: Hashable {
        let shard: UInt64
        let epoch: UInt64
    }

    /// An event's log record, and its number in that record.
    private typealias Offset = (index: UInt64, number: UInt64)

    package let text: String
    private var cluster: UInt32?
    /// Events from here on are unread.
    private var unread: [Log: Offset] = [:]
    /// All events that were read lie before these. They can be lower than `unread`: records without events move that.
    private var bounds: [Log: Offset] = [:]

    package init(_ text: String) {
        self.text = text
        try? decode()
        bounds = unread
    }

    /// Returns the cursor after a page that was read from this one.
    package func advanced(over events: [TandemEvent], to text: String) -> FeedCursor {
        var next = FeedCursor(text)
        next.bounds.merge(bounds) { _, earlier in earlier }
        for event in events {
            guard let (log, offset) = Self.locate(event) else { return FeedCursor(text) }
            next.bounds[log] = (offset.index, offset.number &+ 1)
        }
        return next
    }

    /// Whether every event before `other` is certainly also before this cursor.
    func hasReached(_ other: FeedCursor) -> Bool {
        guard cluster != nil, cluster == other.cluster else { return false }
        return other.bounds.allSatisfy { log, bound in unread[log].map { bound <= $0 } ?? false }
    }

    /// Returns the events that come after this cursor, or nil if that is unknown for any of them.
    func unread(among events: [TandemEvent]) -> [TandemEvent]? {
        var later: [TandemEvent] = []
        for event in events {
            guard let (log, offset) = Self.locate(event), let first = unread[log] else { return nil }
            if offset >= first { later.append(event) }
        }
        return later
    }

    /// An id is `shard-epoch-index-number`.
    private static func locate(_ event: TandemEvent) -> (Log, Offset)? {
        let parts = event.id.split { !$0.isNumber }.compactMap { UInt64($0) }
        guard parts.count == 4 else { return nil }
        return (Log(shard: parts[0], epoch: parts[1]), (index: parts[2], number: parts[3]))
    }

    private mutating func decode() throws {
        let bytes = Base64URL.decode(text) ?? []
        var reader = ByteReader(bytes)
        guard try reader.read(UInt8.self) == 1 else { return }
        let origin = try reader.read(UInt32.self)
        // The reader's start and the shard of its next turn.
        _ = try (reader.readInstant(), reader.readVariable())
        var index: UInt64 = 0
        for _ in 0..<(try reader.readCount()) {
            let epoch = try reader.readVariable()
            let bitmap = try reader.readBytes()
            for shard in 0..<bitmap.count * 8 where bitmap[shard / 8] & (1 << (shard % 8)) != 0 {
                index &+= UInt64(bitPattern: try reader.readSigned())
                unread[Log(shard: UInt64(shard), epoch: epoch)] = (index &+ 1, 0)
            }
        }
        for _ in 0..<(try reader.readCount()) {
            let shard = try reader.readVariable()
            let number = try reader.readVariable()
            for log in unread.keys where log.shard == shard { unread[log]?.number = number }
        }
        let checksum = UInt32(truncatingIfNeeded: StableHash.of(Array(bytes.dropLast(4))))
        if try reader.read(UInt32.self) == checksum { cluster = origin }
    }
}
