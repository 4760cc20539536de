public import Distributed
internal import Primitives

/// The cluster's registry: members, shard placement and operations in progress.
public distributed actor Registry {
    public typealias ActorSystem = TandemSystem

    public distributed func perform(_ command: ClusterCommand) async throws -> ClusterReply {
        try await actorSystem.perform(command, on: id, returning: ClusterReply.self)
    }
}

extension TandemSystem {
    public var registry: Registry {
        get throws { try Registry.resolve(id: ClusterNode.registryEntity, using: self) }
    }
}
