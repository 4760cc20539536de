internal import Primitives

/// The shards that a node hosts.
struct HostedShards {
    private var byNumber: [Shard?]
    /// Cached, because every tick iterates over them.
    private(set) var inOrder: [Shard] = []

    init(groupCount: Int) { byNumber = [Shard?](repeating: nil, count: groupCount) }

    /// Nil for a shard that is not hosted here, and for an unknown group number.
    subscript(id: ShardID) -> Shard? {
        get { id.number < byNumber.count ? byNumber[Int(id.number)] : nil }
        set {
            byNumber[Int(id.number)] = newValue
            inOrder = byNumber.compactMap(\.self)
        }
    }
}
