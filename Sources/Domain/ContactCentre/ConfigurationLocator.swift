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
}
