public import Cluster
public import Primitives

/// The counters of a log thread.
public struct LogCounters: Sendable, Equatable {
    public internal(set) var batches: UInt64 = 0
    public internal(set) var items: UInt64 = 0
    public internal(set) var bytes: UInt64 = 0
    public internal(set) var syncs: UInt64 = 0
    /// Submissions that were refused to protect the disk reserve.
    public internal(set) var refused: UInt64 = 0
    public internal(set) var syncTime = LatencyBuckets()

    /// The counters as a node reports them.
    public var figures: DiskFigures {
        var figures = DiskFigures()
        figures.batches = batches
        figures.items = items
        figures.bytes = bytes
        figures.refused = refused
        figures.syncTime = syncTime
        return figures
    }
}
