internal import Primitives

/// The numbers of the soft messages that have arrived from one peer, in any order.
struct SoftInbox {
    /// With more gaps than this, all earlier messages count as lost.
    private static let gapLimit = 1_024

    private var arrived = RangeSet<UInt64>()
    /// The number of the last message for each shard that this node did not lead.
    private var refused: [ShardID: UInt64] = [:]

    /// - Parameter shard: the message's shard, if this node does not lead it.
    mutating func record(_ number: UInt64, refusedFor shard: ShardID?) {
        guard number < .max else { return }
        if arrived.ranges.count > Self.gapLimit { arrived = RangeSet() }
        arrived.insert(contentsOf: number..<number + 1)
        if let shard { refused[shard] = number }
    }

    /// Reports on these numbers, and drops the earlier ones. The peer may ask again.
    mutating func receipt(for numbers: Range<UInt64>) -> SoftReceipt {
        arrived.remove(contentsOf: 0..<numbers.lowerBound)
        // A number far ahead is from before the peer's restart.
        refused = refused.filter { $0.value &- numbers.lowerBound <= UInt32.max }
        return SoftReceipt(hasGap: !RangeSet(numbers).subtracting(arrived).isEmpty, refused: Set(refused.keys))
    }
}

/// A node's report on a range of soft messages.
struct SoftReceipt: WireValue, Equatable {
    var hasGap: Bool
    /// The shards whose messages arrived but were dropped.
    var refused: Set<ShardID> = []
}

extension SoftReceipt {
    func encode(into writer: inout ByteWriter) {
        writer.write(hasGap)
        for shard in refused.sorted() { writer.write(shard.number) }
    }

    init(from reader: inout ByteReader) throws(WireError) {
        hasGap = try reader.readFlag()
        while reader.remaining > 0 { refused.insert(ShardID(try reader.read(UInt32.self))) }
    }
}
