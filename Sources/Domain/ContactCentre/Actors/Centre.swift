public import Cluster
public import Distributed
public import Primitives
public import Routing

/// The configuration: queues, agents, skills and the other versioned documents.
public distributed actor Centre: EntityActor {
    public typealias ActorSystem = TandemSystem
    public typealias Command = CentreCommand

    public init(actorSystem: TandemSystem) { self.actorSystem = actorSystem }

    /// Writes or removes a document, if its version is `expected` or that is nil. The audit names `author`.
    public distributed func put(
        _ document: CentreChange.What, expected: UInt64?, by author: ChangeAuthor
    ) async throws -> CentreReply {
        try await send(.put(document, expected: expected, by: author, in: actorSystem.node.format))
    }

    /// Writes all documents or none, if each has the version that its change names. Needs format 24.
    public distributed func batch(_ changes: [CentreChange], by author: ChangeAuthor) async throws -> CentreReply {
        try await send(.batch(changes, author))
    }

    /// Adds a document of a backup, unless there is one with its id. Below format 26 its references must exist.
    public distributed func restore(_ document: CentreChange.What, by author: ChangeAuthor) async throws -> CentreReply
    {
        let format = actorSystem.node.format
        return try await send(
            format >= .v26 ? .restore(document, author) : .put(document, expected: 0, by: author, in: format))
    }

    /// Stores the placements of those ids that have no shard yet. Needs format 25.
    public distributed func place(_ placements: [CentreChange.What]) async throws {
        guard try await send(.place(placements)) == .done else { throw CallError.unexpectedReply }
    }

    /// Returns a page of the changes after a version. `origin` changes if the configuration's log was lost.
    public distributed func changes(
        since version: UInt64
    ) async throws -> (changes: [CentreChange], upTo: UInt64, origin: UInt64) {
        guard case .changes(let changes, let last, let origin) = try await send(.changes(since: version)) else {
            throw CallError.unexpectedReply
        }; return (changes, last, origin)
    }
}

extension TandemSystem {
    /// The cluster's configuration.
    public var centre: Centre { activate(EntityID(.centre, CentreState.key)) }
}
