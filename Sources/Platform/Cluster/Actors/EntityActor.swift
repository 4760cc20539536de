public import Distributed
public import Primitives

/// A distributed actor whose methods are the operations of one sharded entity.
///
/// The entity's state is in its shard's replicated log, so the actor has none and is activated on the calling node.
/// Each method builds one command and sends it to the shard's current leader. A reference therefore stays valid through
/// failovers and shard moves, and method names and signatures are not part of the wire format.
///
/// Methods take their idempotency key, timeout and trace from ``CallContext/current``, and throw ``CallError``.
public protocol EntityActor: DistributedActor where ActorSystem == TandemSystem, ID == EntityID {
    associatedtype Command: EntityCommand

    /// Called only by ``TandemSystem/activate(_:as:)``, which supplies the id.
    init(actorSystem: TandemSystem)
}

extension EntityActor {
    /// Runs the methods on the caller's thread (``InlineExecutor``).
    ///
    /// The shard serializes commands; this executor does not serialize methods. **An entity actor must therefore have
    /// no mutable property.**
    public nonisolated var unownedExecutor: UnownedSerialExecutor { actorSystem.executor.asUnownedSerialExecutor() }

    /// Sends a command to the entity and returns the reply once the decision is committed.
    public nonisolated func send(_ command: Command) async throws -> Command.Reply {
        try await actorSystem.perform(command, on: id, returning: Command.Reply.self)
    }
}

extension CallError {
    /// The entity's reply does not belong to the command.
    public static var unexpectedReply: CallError { .malformed("the reply does not match the command") }
}
