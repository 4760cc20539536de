internal import Primitives
internal import Synchronization

/// Reporting the traced calls that this node serves. An untraced call costs one comparison.
extension ClusterNode {
    /// Returns `complete`, wrapped so that it also reports the call if the call is traced.
    /// - Parameter caller: the caller's span.
    func traced(
        _ caller: TraceContext, _ input: CommandInput, to entity: EntityID, on shard: ShardID,
        _ complete: @escaping @Sendable (Result<CallReply, CallError>) -> Void
    ) -> @Sendable (Result<CallReply, CallError>) -> Void {
        guard caller.isTraced else { return complete }
        let arrived = world.clock.now
        return { [self] result in
            let now = world.clock.now
            if let leftOut = traces.admit(at: now) {
                var call = TracedCall(caller: caller, span: nextSpan(), entity: entity, shard: shard)
                call.command = settings.table.name(of: input, to: entity)
                call.taken = max(.zero, now - arrived)
                call.leftOut = leftOut
                if case .failure(let error) = result { call.error = error }
                settings.traced(call)
            }
            complete(result)
        }
    }

    /// Returns the destination of the reply to another node's call.
    func slot(for frame: Frame, _ input: CommandInput, to entity: EntityID, from peer: NodeID) -> ReplySlot {
        let (request, shard) = (frame.request, frame.shard)
        guard frame.trace.isTraced else { return .remote(peer, request: request) }
        return .local(
            traced(frame.trace, input, to: entity, on: shard) { [self] result in
                reply(result, to: peer, request: request, of: shard)
            })
    }

    /// Returns a new span id, which is never zero and is unlikely to collide with another node's.
    private func nextSpan() -> UInt64 {
        let own = StableHash.combine(world.seed, StableHash.of(id.name))
        return max(1, StableHash.combine(own, spans.wrappingAdd(1, ordering: .relaxed).newValue))
    }
}
