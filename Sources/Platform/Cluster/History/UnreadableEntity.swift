public import Primitives

/// The failure of a call to an entity that no replica can read, with advice for the operator.
public struct UnreadableEntity: Error, CustomStringConvertible {
    public let entity: EntityID
    let shard: ShardID
    /// Whether the entity can hold no more messages.
    public internal(set) var isFlooded = false

    public var description: String {
        // An identifier's key is an address, which no erasure would remove from the node's output.
        let name = entity.kind == .identifier ? "an identifier" : entity.description
        return "no reachable replica can read \(name) in the archive of shard \(shard.number). "
            + (isFlooded ? "Too many messages wait for it, so messages to the whole shard may now wait too. " : "")
            + "Start that shard's stopped replicas, put a copy of the file back, or restore a backup into a new cluster"
    }
}

extension TandemSystem {
    /// Makes a call to an entity, and names the entity in the error if it is unreadable.
    @discardableResult public func reading<Reply>(
        _ entity: EntityID, _ call: () async throws -> Reply
    ) async throws -> Reply {
        do { return try await call() } catch CallError.notExecuted(.unreadable) {
            throw UnreadableEntity(entity: entity, shard: node.map.shard(of: entity))
        }
    }
}
