internal import Synchronization
internal import Primitives

/// A gap in the archive of the cluster whose backup was restored here. That cluster may have had other shards.
public struct InheritedGap: Sendable, Hashable {
    public let gap: ArchiveGap
    public let shardCount: UInt32
    private let shard: ShardID

    /// Returns nil unless `name` is that of a gap in a cluster with this many shards.
    public init?(name: String, shardCount: UInt32) {
        let parts = name.split(separator: "/")
        guard parts.count == 4, parts[0] == "journeys", parts[1].hasPrefix("shard-"),
            let shard = UInt32(parts[1].dropFirst("shard-".count)), let seconds = UInt32(parts[3]),
            shard < shardCount, shardCount.nonzeroBitCount == 1
        else { return nil }
        // The name has the time rounded down.
        gap = ArchiveGap(name: name, time: Instant(microseconds: (Int64(seconds) + 1) * 1_000_000))
        self.shardCount = shardCount
        self.shard = ShardID(shard)
    }

    /// Backups have no audit entries, so those cannot be affected.
    func affects(_ entity: EntityID) -> Bool {
        [.customer, .conversation, .workItem].contains(entity.kind) && entity.shard(of: shardCount) == shard
    }
}

extension ClusterNode {
    /// From now on, reads of the archive report these gaps like the cluster's own.
    public func setInheritedGaps(_ gaps: [InheritedGap]) { inheritedGaps.withLock { $0 = gaps } }

    func reportInheritedGaps(of entity: EntityID) {
        ArchiveGaps.report(inheritedGaps.withLock { $0.filter { $0.affects(entity) }.map(\.gap) })
    }
}
