internal import Primitives

/// Handles accepts, declines and assignments.
extension QueueTurn {
    mutating func accept(_ offer: OfferID, _ agent: AgentID) -> QueueReply {
        guard offer.queue == state.id, let queued = state.tickets[offer.ticket], let attempt = queued.attempt,
            attempt.agent == agent,
            attempt.number == offer.attempt, attempt.nonce == offer.nonce || context.planted == .unseen
        else { return .gone }
        if queued.offered != nil {
            connect(offer.ticket, attempt)
        }
        return .accepted(offer.ticket)
    }

    /// `held | alerting → connected`: the agent accepted, or the queue accepts on the agent's behalf.
    mutating func connect(_ ticket: Ticket, _ attempt: QueuedTicket.Attempt, parked: Bool = false) {
        let attempts = state.tickets[ticket]?.finished ?? []
        log(.connected(ticket))
        send(to: attempt.agent, .connected(ticket, attempt: attempt.number))
        var connection = Connection(
            agent: attempt.agent, attempt: attempt.number, offered: attempt.offered,
            owesCode: state.settings.offers.afterContactWork.owesCode,
            isOwn: attempt.approach == .own && state.tickets[ticket]?.isFollowUp != true, receipt: attempt.receipt)
        connection.isParked = parked
        send(to: ticket.conversation, .connected(ticket, connection, attempts: attempts))
        publish(
            "queue.connected", ticket, agent: attempt.agent, attempt: attempt.number, approach: attempt.approach,
            Self.fields(of: attempt))
        publishAwaitedReply(to: ticket)
    }

    /// Gives a ticket to a chosen agent. An earlier assignment or connection wins; an ordinary offer is withdrawn.
    mutating func assign(_ ticket: Ticket, to agent: AgentID, _ approach: Approach) -> QueueReply {
        guard let queued = state.tickets[ticket], queued.assignment == nil, queued.role == .owner,
            queued.state != .scheduled, queued.progress.stage != .leaving, !queued.isOutOfHours
        else { return .gone }
        if let attempt = queued.attempt {
            let isChosen = queued.isConnected || attempt.approach != .offered
            if isChosen { return attempt.agent == agent ? .done : .gone }
            if attempt.agent == agent, case .alerting = queued.state {
                connect(ticket, attempt)
                return .done
            }
            send(to: attempt.agent, .free(ticket, attempt: attempt.number, .off))
            log(.returned(ticket, .withdrawn, excludedUntil: nil))
            publishReturned(ticket, attempt, .withdrawn)
        }
        guard let waiting = state.tickets[ticket] else { return .gone }
        let cause: Receipt.Cause = approach == .taken ? .taken : .forced
        send(to: agent, .reserve(hold(waiting, for: agent, receipt(cause, for: waiting), approach)))
        return .done
    }

    /// Lets a work item escalate if its ticket is waiting. Returns whether that closed the ticket.
    mutating func answerRecall(of ticket: Ticket) -> Bool {
        guard let queued = state.tickets[ticket], queued.isInLine, let recall = queued.routing.recall else {
            return false
        }
        switch recall {
        case .report: outgoing.append(.logged(WorkItemCommand.waiting(ticket), to: ticket.conversation.key))
        case .release: close(queued)
        }
        return recall == .release
    }

    mutating func decline(_ offer: OfferID, _ agent: AgentID) -> QueueReply {
        guard offer.queue == state.id, let queued = state.tickets[offer.ticket], let attempt = queued.offered,
            attempt.agent == agent,
            attempt.number == offer.attempt, attempt.nonce == offer.nonce
        else { return .gone }
        if queued.isSubscribed(by: agent) {
            connect(offer.ticket, attempt, parked: true)
        } else {
            decline(offer.ticket, attempt.number, agent, .declined)
        }
        return .done
    }

    mutating func decline(_ ticket: Ticket, _ attempt: UInt32, _ agent: AgentID, _ why: DeclineReason) {
        switch why {
        case .declined:
            if state.tickets[ticket].map(declineAction) == .notResponding { view.lose(agent) }
            send(to: agent, .free(ticket, attempt: attempt, .declined))
            putBack(ticket, .declined, excludedUntil: context.now + Exclusions.length)
        case .offQueue, .disconnected, .unskilled:
            // The queue's snapshot of the agent is stale. The agent sends a new one when it is free.
            if why == .offQueue { view.lose(agent) } else { view.drop(agent) }
            send(to: agent, .free(ticket, attempt: attempt, .off))
            putBack(ticket, .withdrawn)
        }
    }
}
