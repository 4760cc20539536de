/// The size of the history of a node's replicas.
public struct HistoryFigures: Sendable {
    /// The ended entities on disk.
    public var evicted = 0
    /// The idle entities on disk, and the size of their archive.
    public var idle = 0
    public var idleBytes = 0
    /// The memory that all stubs take.
    public var indexBytes = 0
    public var heldMessages = 0
    public var unreadable = 0

    public init() {}
}
