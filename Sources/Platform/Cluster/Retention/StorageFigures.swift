public import Primitives

/// The amount of data in a node's replicas. Sizes are estimates before compression, in which a part counts as full.
public struct StorageFigures: Sendable {
    /// The entities in memory. Only the passivated ones count for the size.
    public private(set) var resident: [EntityKind: (count: Int, bytes: Int)] = [:]
    public private(set) var evicted = 0
    public private(set) var evictedBytes = 0
    /// The idle entities on disk.
    public private(set) var idle: [EntityKind: Int] = [:]
    public private(set) var idleBytes = 0
    public private(set) var archiveBytes = 0
    public private(set) var feedBytes = 0
    public private(set) var preservedBytes = 0

    func adding(_ core: ShardCore) -> StorageFigures {
        var sum = self
        for (id, resident) in core.cells {
            sum.resident[id.kind, default: (0, 0)].count += 1
            if case .passivated(_, let bytes) = resident { sum.resident[id.kind]?.bytes += bytes.count }
        }
        sum.resident[.keys, default: (0, 0)].bytes += core.packedKeys.allocatedBytes
        let (state, settings) = (core.state, core.settings)
        let partBytes = settings.history?.partBytes ?? 0
        sum.evicted += state.history.stubs.endedCount
        sum.evictedBytes += state.history.ended.estimatedBytes(partBytes: partBytes)
        sum.idle.merge(state.history.stubs.idleCounts, uniquingKeysWith: +)
        sum.idleBytes += state.history.idle.estimatedBytes(partBytes: partBytes)
        sum.archiveBytes += state.archive.parts.count * settings.archivePartBytes + state.archive.bytes
        sum.feedBytes += state.feed.parts.count * settings.feedPartBytes + Int(state.feed.openBytes)
        sum.preservedBytes += state.preserved.bytes
        return sum
    }
}
