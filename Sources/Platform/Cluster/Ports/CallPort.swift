package import Primitives

/// The operations that ``TandemSystem`` suspends on. The simulator wraps them to interrupt a request at any step.
package protocol CallPort: Sendable {
    /// Sends a command once, and calls `complete` exactly once.
    func submit(
        _ command: any EntityCommand, to entity: EntityID, context: CallContext,
        complete: @escaping @Sendable (Result<CallReply, CallError>) -> Void)

    /// Queries the keys of one shard once, and calls `complete` exactly once.
    func submitList(
        _ kind: EntityKind, after: String, _ list: KeyList.Request, on shardID: ShardID, trace: TraceContext,
        complete: @escaping @Sendable (Result<CallReply, CallError>) -> Void
    )

    /// Runs `work` after at least `delay`.
    func schedule(after delay: TimeSpan, _ work: @escaping @Sendable () -> Void)
}

extension ClusterNode: CallPort {
    package func schedule(after delay: TimeSpan, _ work: @escaping @Sendable () -> Void) {
        world.loops[0].schedule(after: delay, work)
    }
}
