public import Cluster
public import Primitives
internal import Routing

/// Locates queues and agents through the configuration entity. A node that uses it also needs a ``ConfigurationCache``.
public struct ConfigurationLocator: EntityLocator {
    public init() {}

    public func locate(
        _ entity: EntityID, pins: Bool, from node: ClusterNode, timeout: TimeSpan,
        complete: @escaping @Sendable (Result<ShardID?, CallError>) -> Void
    ) {
        let command = CentreCommand.locate(entity, pins: pins)
        node.submit(command, to: CentreState.id, context: CallContext(timeout: timeout)) { result in
            switch result.map({ ConfigurationCache.reply($0, as: CentreReply.self) }) {
            case .success(.located(let shard)?): complete(.success(shard))
            case .success(.unknown?): complete(.success(nil))
            case .success: complete(.failure(.unexpectedReply))
            case .failure(let error): complete(.failure(error))
            }
        }
    }

    public func pin(
        _ entities: [EntityID], to shard: ShardID, from node: ClusterNode, complete: @escaping @Sendable (Bool) -> Void
    ) {
        guard !entities.isEmpty else { return complete(true) }
        let placement = EntityPlacement(shard: shard, group: nil)
        let command = CentreCommand.place(entities.prefix(CentreState.batchLimit).map { .placement($0, placement) })
        node.submit(command, to: CentreState.id) { [weak node] result in
            guard let node, case .success = result else { return complete(false) }
            pin(Array(entities.dropFirst(CentreState.batchLimit)), to: shard, from: node, complete: complete)
        }
    }
}
