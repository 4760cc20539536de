internal import Cluster
internal import Primitives
internal import Routing

extension TandemSystem {
    /// Returns a conversation's complete state, both encoded and decoded, or nil if it does not exist.
    func copy(of id: ConversationID) async throws -> (bytes: [UInt8], state: ConversationState)? {
        guard let bytes = try await conversation(id).exportState() else { return nil }
        var reader = ByteReader(bytes)
        if id.isTypedWorkItem { return (bytes, try WorkItemState(key: id.key, decodingState: &reader).conversation) }
        return (bytes, try ConversationState(key: id.key, decodingState: &reader))
    }
}
