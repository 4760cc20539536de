internal import Primitives

/// Reports the first reply to the queue, which counts written work as answered by it (routing-semantics 10).
///
/// A conversation without a transcript is written in another system. Its replies are unknown, so it counts as answered
/// when an agent accepts it.
extension ConversationTurn {
    private var canAwaitReply: Bool {
        context.format >= .v26 && state.transcript != nil && state.work?.media.isWritten == true
    }

    /// Ends the wait of the previous entry, and returns whether the new one waits for a reply.
    mutating func beginEntry() -> Bool {
        settleReply(isReplied: false)
        if canAwaitReply { log(.replyAwaited(by: state.currentQueue)) }
        return canAwaitReply
    }

    /// Makes a ticket that was issued before the first message wait for a reply.
    mutating func awaitReplyToLiveTicket() {
        guard canAwaitReply, state.hasTicket else { return }
        log(.replyAwaited(by: state.currentQueue))
        sendToQueue(.awaitReply(state.ticket))
    }

    mutating func settleReply(isReplied: Bool) {
        guard let queue = state.queueAwaitingReply else { return }
        log(.replyAwaited(by: nil))
        outgoing.append(.logged(QueueCommand.settleReply(state.id, isReplied: isReplied), to: queue.key))
    }
}
