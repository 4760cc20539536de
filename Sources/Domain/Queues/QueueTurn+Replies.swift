internal import Primitives

/// Counts written work as answered at its first reply (routing-semantics 10).
extension QueueTurn {
    mutating func awaitReply(to ticket: Ticket) {
        guard let queued = state.tickets[ticket], queued.isCounted, queued.media.isWritten, !queued.awaitsReply else {
            return
        }
        log(.replyAwaited(ticket))
        publishAwaitedReply(to: ticket)
    }

    mutating func publishAwaitedReply(to ticket: Ticket) {
        if state.awaitedReplies[ticket.conversation]?.ticket == ticket { publish("queue.replyAwaited", ticket) }
    }

    /// Does nothing for an entry that no agent has accepted, because its wait ends with its ticket.
    mutating func settleReply(in conversation: ConversationID, isReplied: Bool) {
        guard let awaited = state.awaitedReplies[conversation] else { return }
        log(.replySettled(conversation, isReplied: isReplied))
        publish(isReplied ? "queue.replied" : "queue.notReplied", awaited.ticket)
    }

    /// Ends the waits of the conversations that a shard has lost.
    mutating func settleReplies(lostOn shard: ShardID) {
        for conversation in state.awaitedReplies.keys.sorted() where context.shard(of: conversation.entity) == shard {
            settleReply(in: conversation, isReplied: false)
        }
    }
}
