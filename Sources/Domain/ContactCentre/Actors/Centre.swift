public import Cluster
public import Distributed
internal import Primitives
public import Routing

/// The configuration: queues, agents, skills and the other versioned documents.
public distributed actor Centre: EntityActor {
    public typealias ActorSystem = TandemSystem
    public typealias Command = CentreCommand

    public init(actorSystem: TandemSystem) { self.actorSystem = actorSystem }

    /// Sends a command and returns its reply.
    public distributed func perform(_ command: CentreCommand) async throws -> CentreReply {
        try await send(command)
    }
}

extension TandemSystem {
    /// The cluster's configuration.
    public var centre: Centre { activate(EntityID(.centre, CentreState.key)) }
}
