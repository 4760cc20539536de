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
        changeCurrentReply { $0.isCurrent = false }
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

    /// Reports an agent's message as the answer, or stores it in case the answer fails.
    mutating func noteReply(_ number: UInt64) {
        let attempt = FirstReply.Attempt(number: number, time: context.now)
        guard let queue = state.queueAwaitingReply else {
            guard let deliveries = state.transcript?.deliveries else { return }
            return changeCurrentReply { $0.add(attempt, deliveries) }
        }
        settleReply(isReplied: true)
        let reply = FirstReply(queue: queue, ticket: state.ticketNumber, attempts: [attempt])
        set(state.firstReplies.suffix(FirstReply.limit - 1) + [reply])
    }

    /// Stores how the queue has counted an answer, by the queue's clock.
    mutating func replyCounted(_ entry: AwaitedReply, at time: Instant) {
        var replies = state.firstReplies
        guard let index = replies.firstIndex(where: { $0.ticket >= entry.ticket.number }), replies[index].entry == nil,
            !replies[index].attempts.isEmpty
        else { return }
        replies[index].entry = entry
        replies[index].end = WaitEnd(at: time, repliedAfter: max(.zero, time - entry.entered))
        replies[index].attempts[0].time = time
        set(replies)
    }

    /// Corrects the entries whose outcome a delivery report, a later reply, an end or a reopening has changed.
    mutating func correctReplies() {
        let replies = state.firstReplies
        if !replies.isEmpty { set(replies.compactMap { corrected($0) }) }
    }

    /// Returns nil once the outcome is final, or can no longer be known.
    private mutating func corrected(_ stored: FirstReply) -> FirstReply? {
        guard let deliveries = state.transcript?.deliveries,
            stored.attempts.allSatisfy({ deliveries.state(of: $0.number) != nil })
        else { return nil }
        guard let entry = stored.entry else { return stored }
        var reply = stored
        reply.end = stored.rightEnd(of: entry, deliveries, isOpen: state.isOpen, now: context.now)
        if reply.end != stored.end {
            let correction = QueueCommand.correctReply(entry, from: stored.end, to: reply.end)
            outgoing.append(.logged(correction, to: reply.queue.key))
            notice(
                "conversation.replyCorrected",
                [
                    .init("ticket", .number(Double(entry.ticket.number))),
                    .init("outcome", .text(WaitEnd.outcome(of: reply.end))),
                ])
        }
        let progress = reply.answer(in: deliveries).flatMap { deliveries.state(of: $0.number) }
        return progress == .delivered || progress == .read ? nil : reply
    }

    private mutating func changeCurrentReply(_ change: (inout FirstReply) -> Void) {
        var replies = state.firstReplies
        guard replies.last?.isCurrent == true else { return }
        change(&replies[replies.count - 1])
        set(replies)
    }

    private mutating func set(_ replies: [FirstReply]) {
        if replies != state.firstReplies { log(.firstRepliesSet(replies)) }
    }
}
