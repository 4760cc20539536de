internal import Primitives

/// How far the committed streams of one shard are.
struct StreamProgress: Sendable, WireValue {
    /// The last message to each shard.
    let ends: [ShardID: UInt64]
    /// The last message that was taken in from each shard.
    let marks: [ShardID: UInt64]

    init(_ streams: ShardStreams) { (ends, marks) = (streams.ends, streams.marks) }

    func encode(into writer: inout ByteWriter) {
        ShardStreams.write(ends, into: &writer)
        ShardStreams.write(marks, into: &writer)
    }

    init(from reader: inout ByteReader) throws(WireError) {
        ends = try ShardStreams.readTable(from: &reader)
        marks = try ShardStreams.readTable(from: &reader)
    }
}
