public import Cluster
public import Distributed
internal import Primitives
public import Routing

/// The list of erasure requests, which ``ErasureDriver`` works through.
public distributed actor Erasures: EntityActor {
    public typealias ActorSystem = TandemSystem
    public typealias Command = ErasureCommand

    public init(actorSystem: TandemSystem) { self.actorSystem = actorSystem }

    /// Sends a command and returns its reply.
    public distributed func perform(_ command: ErasureCommand) async throws -> ErasureReply {
        try await send(command)
    }
}

extension TandemSystem {
    /// The cluster's list of erasure requests.
    public var erasures: Erasures { activate(ErasureState.id) }
}
