public import Distributed
internal import Primitives

/// An actor that does no work, for measuring the cost of a call.
public distributed actor Echo: EntityActor {
    public typealias ActorSystem = TandemSystem
    public typealias Command = EchoCommand

    public init(actorSystem: TandemSystem) { self.actorSystem = actorSystem }

    /// Makes one round trip to the shard's leader.
    public distributed func answer(_ command: EchoCommand) async throws -> EchoReply { try await send(command) }
}
