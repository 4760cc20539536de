internal import Primitives

/// The compact encoding of a position. For each epoch it has a bitmap of the shards, then each shard's index as the
/// difference from the previous one. A cluster has few epochs, and its logs grow at similar rates.
extension EventPosition {
    /// Starts a compact text. In the long encoding it is a count of zero, which nothing may follow.
    private static let compactMarker: UInt8 = 0

    /// The position as text that nodes of format 24 and later can parse.
    public var shortText: String {
        // A bitmap does not pay for so few shards.
        guard places.count > 2 else { return text }
        var writer = ByteWriter()
        writer.write(Self.compactMarker)
        encodeCompact(into: &writer)
        return Base64URL.encode(writer.bytes)
    }

    /// Parses ``text`` or ``shortText``. Returns nil for anything else.
    public init?(text: String) {
        guard text.utf8.count <= 65_536, let bytes = Base64URL.decode(text) else { return nil }
        let isCompact = bytes.count > 1 && bytes[0] == Self.compactMarker
        var reader = ByteReader(bytes, in: (isCompact ? 1 : 0)..<bytes.count)
        guard let position = try? isCompact ? EventPosition(compact: &reader) : EventPosition(from: &reader),
            reader.remaining == 0
        else { return nil }
        self = position
    }

    func encodeCompact(into writer: inout ByteWriter) {
        // The long encoding can name shards that no cluster has.
        let sorted = places.filter { $0.key.number < ShardMap.groupLimit }.sorted { $0.key < $1.key }
        let epochs = Dictionary(grouping: sorted) { $0.value.epoch }.sorted { $0.key < $1.key }
        writer.writeCount(epochs.count)
        var previous: UInt64 = 0
        for (epoch, members) in epochs {
            writer.writeVariable(epoch)
            var bitmap = [UInt8](repeating: 0, count: Int(members[members.count - 1].key.number / 8) + 1)
            for (shard, _) in members { bitmap[Int(shard.number / 8)] |= 1 << (shard.number % 8) }
            writer.write(bytes: bitmap)
            for (_, place) in members {
                let difference = Int64(bitPattern: place.index &- previous)
                // Zigzag encoding: a small negative number is short, too.
                writer.writeVariable(UInt64(bitPattern: (difference << 1) ^ (difference >> 63)))
                previous = place.index
            }
        }
    }

    init(compact reader: inout ByteReader) throws(WireError) {
        self.init()
        var index: UInt64 = 0
        for _ in 0..<(try reader.readCount(each: 3, limit: ShardMap.groupLimit)) {
            let epoch = try reader.readVariable()
            let bitmap = try reader.readBytes()
            for number in 0..<bitmap.count * 8 where bitmap[number / 8] & (1 << (number % 8)) != 0 {
                guard number < ShardMap.groupLimit else { throw .tooLong(number) }
                let zigzag = try reader.readVariable()
                index &+= (zigzag >> 1) ^ (0 &- (zigzag & 1))
                places[ShardID(UInt32(number))] = Place(epoch: epoch, index: index)
            }
        }
    }
}
