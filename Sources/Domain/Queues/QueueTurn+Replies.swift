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
        guard isReplied else { return }
        outgoing.append(.logged(ConversationCommand.replyCounted(awaited, at: context.now), to: conversation.key))
    }

    mutating func correctReply(to entry: AwaitedReply, from old: WaitEnd?, to new: WaitEnd?) {
        // The conversation's next entry into this queue has ended the wait already.
        guard old != nil || state.awaitedReplies[entry.ticket.conversation] == entry else { return }
        log(.replyCorrected(entry, from: old, to: new))
        var fields = [Notice.Pair("outcome", .text(WaitEnd.outcome(of: new)))]
        if let wait = new?.wait { fields.append(.init("waitSeconds", .number(wait.seconds))) }
        publish("queue.replyCorrected", entry.ticket, fields)
    }

    /// Ends the waits of the conversations that a shard has lost.
    mutating func settleReplies(lostOn shard: ShardID) {
        for conversation in state.awaitedReplies.keys.sorted() where context.shard(of: conversation.entity) == shard {
            settleReply(in: conversation, isReplied: false)
        }
    }
}
