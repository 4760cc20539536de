internal import Primitives

/// Issues the tickets of a conversation.
extension ConversationTurn {
    /// Queues the conversation again after a withdrawal, and cancels consults and invitations, whose owner has left.
    mutating func requeue() {
        dismissAll(.callOff)
        if state.pending?.kind == .snooze { return beginSnooze() }
        // The participants who were to take over are gone. Clear the agent targets, so that the ticket does not wait
        // for them.
        if state.pending?.kind == .transfer, state.pending?.destination == nil, let work = state.work,
            work.routing != work.routing.served
        {
            log(.rerouted(work.routing.served))
        }
        issueTicket()
    }

    /// The tolerated difference between the clocks of two shards.
    private static let clockDifference = TimeSpan.milliseconds(500)

    /// Issues the next ticket, for the withdrawal's destination or else for the current queue.
    ///
    /// A typed work item is shelved instead, and then decides itself whether it needs a ticket.
    mutating func issueTicket() {
        guard state.id.isTypedWorkItem else { return enqueue(for: nil) }
        if state.isPassedOn { returnedTo = state.currentQueue }
        log(.shelved(state.pending?.destination?.queue ?? state.currentQueue))
    }

    /// Sends the next ticket to its queue. With an assignment, the ticket closes unless that agent connects.
    package mutating func enqueue(for assignment: Assignment?) {
        guard let work = state.work else { return }
        let destination = state.pending?.destination
        let isFirst = state.ticketNumber == 0
        let isForColleague = state.isPassedOn || returnedTo == work.queue
        log(.ticketIssued(state.lastTicket + 1, destination?.queue ?? work.queue))
        var routing = work.routing
        // A ticket that is passed on after closing time, or because of it, must not overflow for the same closing
        // again. Allow for clock skew.
        if !isFirst, let closing = routing.closing, closing <= context.now + Self.clockDifference {
            routing.closing = nil
        }
        let keepsAge = isFirst ? work.callback?.due != nil : destination?.keepsAge ?? true
        var entry = Enqueue(
            ticket: state.ticket, media: work.media, label: work.label, routing: routing,
            waitingSince: keepsAge ? state.waitingSince : nil,
            exclusions: state.exclusions(at: context.now),
            assignment: assignment ?? (isFirst ? work.outboundBy.map { Assignment($0, .own) } : nil),
            number: state.isToBeCalled ? work.callback?.number : nil)
        entry.isPassedOn = isForColleague && entry.isOffered && context.format >= .v26
        if entry.isOffered { entry.awaitsReply = beginEntry() }
        sendToQueue(.enqueue(entry))
        notice("conversation.waiting", [.init("ticket", .number(Double(state.lastTicket)))] + state.noticeFields)
    }
}

extension ConversationState {
    /// Whether it is leaving its owner for a colleague of the same queue: a chosen one, or any if the owner was lost or
    /// has had it taken back.
    fileprivate var isPassedOn: Bool {
        guard let pending, pending.kind == .transfer else { return false }
        return pending.destination.map { $0.queue == currentQueue && $0.keepsAge } ?? true
    }

    /// A conversation that reopened under a lease still has the number of its last, withdrawn ticket.
    func isLive(_ ticket: Ticket) -> Bool { ticket == self.ticket && hasTicket }

    /// Returns the agents that the next queue must skip: those that are always excluded, and those that recently
    /// declined, failed to connect or transferred it.
    fileprivate func exclusions(at now: Instant) -> Exclusions {
        var exclusions = Exclusions(never: work?.allExcluded ?? [])
        for segment in segments where segment.role == .owner && segment.offered >= began {
            let ended = segment.ended ?? segment.offered
            if segment.refused { exclusions.refused(at: ended) }
            let neverJoined = segment.state == .withdrawn && segment.connected != nil
            if segment.state == .declined || neverJoined {
                exclusions.exclude(segment.agent, until: ended + Exclusions.length)
            }
        }
        for leaver in leavers { exclusions.exclude(leaver.agent, until: leaver.since + Exclusions.length) }
        // An exclusion still applies at the instant at which it ends, as it does in the previous queue.
        exclusions.end(at: now + .microseconds(-1))
        return exclusions
    }
}
