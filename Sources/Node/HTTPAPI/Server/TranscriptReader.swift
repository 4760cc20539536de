import Cluster
import Primitives
import Routing

/// The messages of a conversation, the newest first.
struct TranscriptReader {
    /// How much more an answer may take.
    struct Budget {
        var messages: Int
        /// Of their texts; the last message may have more than is left.
        var bytes: Int
    }

    private let view: ConversationView
    private let node: ClusterNode

    init(_ view: ConversationView, _ node: ClusterNode) { (self.view, self.node) = (view, node) }

    /// - Parameter seen: the number of the newest message that is not wanted.
    /// - Returns: as many as there is room for, and where older ones are; nil where there are none.
    func page(
        from start: ArchiveList.Cursor, after seen: UInt64 = 0, in budget: inout Budget
    ) async throws -> (messages: [PostedMessage], next: ArchiveList.Cursor?) {
        guard let transcript = view.transcript, transcript.count > seen else { return ([], nil) }
        let wanted = min(Int(clamping: transcript.count - seen), budget.messages)
        var list = ArchiveList([view.id.entity], after: start, count: wanted, upTo: transcript.last, node)
        var (messages, cursor) = ([PostedMessage](), start)
        while budget.messages > 0, budget.bytes > 0 {
            // The older ones have gone with their days.
            guard let item = try await list.next(),
                let message = transcript.message(in: item.content, by: node.world.sealer), message.number > seen
            else { return (messages, nil) }
            messages.append(message)
            cursor = item.cursor
            budget = Budget(messages: budget.messages - 1, bytes: budget.bytes - message.content.size)
            if message.number == seen + 1 { return (messages, nil) }
        }
        return (messages, cursor)
    }
}
