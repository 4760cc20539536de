import Cluster
import Primitives
import Routing

/// The messages of a conversation, the newest first.
struct TranscriptReader {
    /// How much more an answer may take.
    struct Room {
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
        from start: ArchiveList.Cursor, after seen: UInt64 = 0, in room: inout Room
    ) async throws -> (messages: [PostedMessage], next: ArchiveList.Cursor?) {
        guard let transcript = view.transcript, transcript.count > seen else { return ([], nil) }
        let wanted = min(Int(clamping: transcript.count - seen), room.messages)
        var list = ArchiveList([view.id.entity], after: start, count: wanted, upTo: transcript.last, node)
        var (messages, cursor) = ([PostedMessage](), start)
        while room.messages > 0, room.bytes > 0 {
            // The older ones have gone with their days.
            guard let item = try await list.next(),
                let message = transcript.message(in: item.content, by: node.world.sealer), message.number > seen
            else { return (messages, nil) }
            messages.append(message)
            cursor = item.cursor
            room = Room(messages: room.messages - 1, bytes: room.bytes - message.content.size)
            if message.number == seen + 1 { return (messages, nil) }
        }
        return (messages, cursor)
    }
}
