public import Primitives

/// The permanent shard of a queue or agent. It outlives the entity's deletion, as the entity's state does.
public struct EntityPlacement: Sendable, Equatable, WireValue {
    public let shard: ShardID
    /// The division whose group the entity joined; nil if it joined none.
    public let group: String?

    public init(shard: ShardID, group: String?) {
        self.shard = shard
        self.group = group
    }

    public func encode(into writer: inout ByteWriter) {
        writer.write(shard.number)
        writer.write(group)
    }

    public init(from reader: inout ByteReader) throws(WireError) {
        shard = ShardID(try reader.read(UInt32.self))
        group = try reader.readOptional()
    }
}
