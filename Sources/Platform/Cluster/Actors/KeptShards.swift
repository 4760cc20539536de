internal import Primitives

/// The shards that a node keeps.
struct KeptShards {
    private var byNumber: [Shard?]
    /// Kept ready, since every tick goes through them.
    private(set) var inOrder: [Shard] = []

    init(groupCount: Int) { byNumber = [Shard?](repeating: nil, count: groupCount) }

    /// Nil for a shard that is not kept, and for a number that no group has.
    subscript(id: ShardID) -> Shard? {
        get { id.number < byNumber.count ? byNumber[Int(id.number)] : nil }
        set {
            byNumber[Int(id.number)] = newValue
            inOrder = byNumber.compactMap(\.self)
        }
    }
}
