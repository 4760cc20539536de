internal import Cluster
internal import Primitives
internal import Routing

extension TandemSystem {
    /// All that a conversation knows, as written and as read; nil where there is none.
    func copy(of id: ConversationID) async throws -> (bytes: [UInt8], state: ConversationState)? {
        guard let bytes = try await conversation(id).exportState() else { return nil }
        var reader = ByteReader(bytes)
        if id.isTypedWorkItem { return (bytes, try WorkItemState(key: id.key, decodingState: &reader).conversation) }
        return (bytes, try ConversationState(key: id.key, decodingState: &reader))
    }
}
