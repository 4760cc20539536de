package import Primitives

/// Listing the messages that wait for entities on disk.
extension ClusterNode {
    /// Returns the commands of the sample's case that a node's replicas hold. It needs format 25, and small commands
    /// whose first byte is their case.
    /// - Throws: ``CallError`` if the node does not reply, or holds too many for one reply.
    package func held<Command: EntityCommand>(
        like sample: Command, on peer: NodeID
    ) async throws -> [(target: EntityID, command: Command)] {
        let request = NodeRequest.heldMessages(method: Command.method, tag: sample.encoded.first ?? 0)
        var reader = ByteReader(try await ask(request, of: peer))
        let messages = try reader.readList(StreamMessage.self)
        guard messages.count < HeldMessages.limit else { throw CallError.notExecuted(.overloaded) }
        return try messages.map { ($0.target, try Command(decoding: $0.payload)) }
    }

    func encodeHeldMessages(
        of method: UInt16, tag: UInt8, in shards: ArraySlice<Shard>, after found: [StreamMessage] = [],
        _ complete: @escaping @Sendable ([UInt8]) -> Void
    ) {
        guard let shard = shards.first, found.count < HeldMessages.limit else {
            var writer = ByteWriter()
            writer.write(Array(found.prefix(HeldMessages.limit)))
            return complete(writer.bytes)
        }
        shard.enter { [self] shard in
            let own = shard.history.held.messages.filter { $0.method == method && $0.payload.first == tag }
            encodeHeldMessages(of: method, tag: tag, in: shards.dropFirst(), after: found + own, complete)
        }
    }
}
