public import Primitives

/// When entities move to disk, and when ended ones are deleted. The times of a shard's leader apply.
public struct HistorySettings: Sendable, Equatable {
    /// How long an entity stays in memory after it has ended, or has become idle.
    public var evictAfter = TimeSpan.seconds(600)
    /// How long after its end an entity is deleted. Nil keeps it for ever.
    public var retention: TimeSpan?
    /// The size at which an archive part is complete. It must be the same on all nodes.
    public var partBytes = 32 << 10
    /// The size of a shard's held messages from which a stream stops at a further one for an unreadable entity.
    public var heldBytes = 64 << 20

    public init() {}
}
