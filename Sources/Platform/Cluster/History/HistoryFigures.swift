/// The size of the history of a node's replicas.
public struct HistoryFigures: Sendable {
    public var evicted = 0
    /// The memory that their stubs take.
    public var indexBytes = 0
    public var heldMessages = 0

    public init() {}
}
