internal import Primitives

/// One activated entity of any kind: its storage and the functions of its kind. Confined to its shard's loop.
struct EntityCell {
    let kind: EntityFunctions
    let storage: AnyObject

    /// Decides a command against the newest state, committed or not.
    /// - Parameters:
    ///   - term: the current leader's term. Soft state from an earlier term is discarded.
    ///   - isFinal: whether the caller will log the events in any case, so that they may be applied at once. Otherwise
    ///     only the soft state changes.
    func decide(
        _ input: CommandInput, leadingIn term: UInt64, isFinal: Bool, in context: inout DecisionContext
    ) throws(WireError) -> CellDecision {
        try kind.decide(storage, input, term, isFinal, &context)
    }

    /// Decides the command for a due timer. The caller must log the events.
    func decideDue(leadingIn term: UInt64, in context: inout DecisionContext) -> CellDecision {
        kind.decideDue(storage, term, &context)
    }

    /// Decides the command for another shard's forced recovery.
    func decideRecovered(
        _ shard: ShardID, leadingIn term: UInt64, in context: inout DecisionContext
    ) -> CellDecision {
        kind.decideRecovered(storage, shard, term, &context)
    }

    /// Marks the staged events as appended in the record with this number. Later decisions see them, and they survive a
    /// failover once committed.
    func logged(as number: UInt64, time: Instant) { kind.logged(storage, number, time) }

    /// Marks the records up to this number as committed.
    func commit(upTo number: UInt64) { kind.commit(storage, number) }

    /// Rolls back the uncommitted events, and discards the soft state.
    func discard() { kind.discard(storage) }

    /// Applies the events of a committed record that another leader decided.
    func replay(_ events: [UInt8], at time: Instant) throws(WireError) { try kind.replay(storage, events, time) }

    /// Rewrites an encoded reply for the state after the last decision. It returns nil for one that must be dropped.
    var replyRevision: (([UInt8]) -> [UInt8]?)? { kind.replyRevision(storage) }

    var nextDue: Instant? { kind.nextDue(storage) }

    /// The encoding of the committed state.
    var encoded: [UInt8] { kind.encode(storage) }

    /// The committed state, if it is large.
    var largeState: LargeState? { kind.passivates ? nil : committed.largeState }

    /// Replaces the state with a committed one.
    func restore(_ bytes: [UInt8], key: String) throws(WireError) { try kind.restore(storage, key, bytes) }

    /// True once an event is committed.
    var isCommitted: Bool { kind.isBorn(storage) }

    /// False while no event was ever logged.
    var hasHistory: Bool { kind.hasHistory(storage) }

    /// Whether the entity can be passivated without loss: it has no uncommitted events and no soft state. Its timer
    /// stays with the shard.
    var isPassivatable: Bool { kind.passivates && isCommitted && !kind.isInProgress(storage) }

    /// The committed value, for invariant checks.
    var committed: any Entity { kind.committed(storage) }
}
