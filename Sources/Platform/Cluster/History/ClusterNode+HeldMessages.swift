package import Primitives

/// Listing the messages that wait for entities on disk.
extension ClusterNode {
    /// Returns the commands of one type that a node's replicas hold. It needs format 25, and small commands.
    /// - Throws: ``CallError`` if the node does not reply, or holds too many for one reply.
    package func held<Command: EntityCommand>(
        _ type: Command.Type, on peer: NodeID
    ) async throws -> [(target: EntityID, command: Command)] {
        var reader = ByteReader(try await ask(.heldMessages(method: Command.method), of: peer))
        let messages = try reader.readList(StreamMessage.self)
        guard messages.count < HeldMessages.limit else { throw CallError.notExecuted(.overloaded) }
        return try messages.map { ($0.target, try Command(decoding: $0.payload)) }
    }

    func encodeHeldMessages(
        of method: UInt16, in shards: ArraySlice<Shard>, after found: [StreamMessage] = [],
        _ complete: @escaping @Sendable ([UInt8]) -> Void
    ) {
        guard let shard = shards.first, found.count < HeldMessages.limit else {
            var writer = ByteWriter()
            writer.write(Array(found.prefix(HeldMessages.limit)))
            return complete(writer.bytes)
        }
        shard.enter { [self] shard in
            let own = shard.history.held.messages.filter { $0.method == method }
            encodeHeldMessages(of: method, in: shards.dropFirst(), after: found + own, complete)
        }
    }
}
