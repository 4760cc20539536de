import Cluster
import NodeLog
import Primitives
import Routing

/// The messages of a conversation, the newest first.
struct TranscriptReader {
    /// The remaining capacity of a response.
    struct Budget {
        var messages: Int
        /// Bytes of message text. The last message may exceed them.
        var bytes: Int
    }

    private let view: ConversationView
    private let node: ClusterNode

    init(_ view: ConversationView, _ node: ClusterNode) {
        self.view = view
        self.node = node
    }

    /// Reads a page, and reports missing messages to ``ArchiveGaps``.
    /// - Parameter seen: the number of the newest message that is not wanted.
    /// - Returns: the messages that fit the budget, and the cursor of the older ones, or nil if there are none.
    func page(
        from start: ArchiveList.Cursor, after seen: UInt64 = 0, in budget: inout Budget
    ) async throws -> (messages: [PostedMessage], next: ArchiveList.Cursor?) {
        guard let transcript = view.transcript, transcript.count > seen else { return ([], nil) }
        let (page, gaps) = try await ArchiveGaps.collect { try await read(transcript, start, seen, &budget) }
        // The numbers show exactly what is missing, even after a restore, except at a cursor and at the oldest end.
        let numbers = page.messages.map(\.number)
        let expected = (start == .start && !numbers.isEmpty ? [transcript.count + 1] : []) + numbers
        for (newer, older) in zip(expected, expected.dropFirst()) where newer > older + 1 {
            let name = "conversations/\(view.id.key)/messages/\(older + 1)-\(newer - 1)"
            ArchiveGaps.report([ArchiveGap(name: name, time: transcript.last)])
        }
        if start != .start || (page.next == nil && numbers.last != seen + 1) { ArchiveGaps.report(gaps) }
        return page
    }

    /// Returns nil if the message has expired or is lost.
    func message(_ number: UInt64) async throws -> PostedMessage? {
        var cursor: ArchiveList.Cursor? = .start
        while let start = cursor {
            var budget = Budget(messages: 200, bytes: 1 << 20)
            let page = try await page(from: start, after: number - 1, in: &budget)
            if let last = page.messages.last, last.number == number { return last }
            cursor = page.next
        }
        return nil
    }

    private func read(
        _ transcript: Transcript, _ start: ArchiveList.Cursor, _ seen: UInt64, _ budget: inout Budget
    ) async throws -> (messages: [PostedMessage], next: ArchiveList.Cursor?) {
        let wanted = min(Int(clamping: transcript.count - seen), budget.messages)
        let copies = min(transcript.redactions.count + 1, 20)
        var list = ArchiveList([view.id.entity], after: start, count: wanted * copies, upTo: transcript.last, node)
        if start == .start, wanted > 0 {
            // A replica holds only committed messages. If it has all wanted ones, no leader or file need be read.
            let local = await node.archivedInMemory(wanted, of: view.id.entity)
            let numbers = local.map { transcript.message(in: $0.content, by: node.world.sealer)?.number }
            if numbers == (0..<UInt64(wanted)).map({ transcript.count - $0 }) { list.take(local, of: 0) }
        }
        var (messages, cursor) = ([PostedMessage](), start)
        while budget.messages > 0, budget.bytes > 0 {
            // Retention has removed the older ones.
            guard let item = try await list.next(writtenSince: view.created) else { return (messages, nil) }
            guard let message = transcript.message(in: item.content, by: node.world.sealer) else {
                // It is a redaction's copy under another key, or belongs to an earlier conversation with this id.
                if item.cursor.place.time >= view.created.microseconds { continue }
                return (messages, nil)
            }
            guard message.number > seen else { return (messages, nil) }
            messages.append(message)
            cursor = item.cursor
            budget = Budget(messages: budget.messages - 1, bytes: budget.bytes - message.content.size)
            if message.number == seen + 1 { return (messages, nil) }
        }
        return (messages, cursor)
    }
}
