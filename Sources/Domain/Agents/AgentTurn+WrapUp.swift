internal import Primitives

/// After-contact work: the agent's own time (routing-semantics 5).
extension AgentTurn {
    func wrapUp(_ work: OfferedWork) -> AgentEvent.WrapUp? {
        switch work.afterContactWork {
        case .none, .optional, .agentRequested: nil
        // Nobody is there to give a code.
        case _ where state.connectionState.isGone: AgentEvent.WrapUp(until: context.now)
        case .mandatory: AgentEvent.WrapUp(until: nil)
        case .mandatoryTimed(let length, _): AgentEvent.WrapUp(until: context.now + length)
        }
    }

    /// The agent asks for it during the contact. Where that is over, nobody waits for a code.
    mutating func wrapUpRequested(_ ticket: Ticket, _ attempt: UInt32) {
        guard let (_, work) = state.slot(ticket, attempt: attempt) else {
            let tooLate = ConversationCommand.wrapUpTimedOut(ticket, attempt: attempt, code: nil)
            return outgoing.append(.logged(tooLate, to: ticket.conversation.key))
        }
        if work.afterContactWork != work.afterContactWork.requested { log(.wrapUpRequested(ticket, attempt: attempt)) }
    }

    /// The code is set, which also says that the contact is over: the queue's `free(end)` may come later.
    mutating func wrappedUp(_ ticket: Ticket, _ attempt: UInt32, _ code: String) {
        // So may its word that the offer was accepted, of which the desktop has to hear.
        connected(ticket, attempt)
        if let (slot, work) = state.slot(ticket, attempt: attempt) {
            guard let length = work.afterContactWork.fixedTime, !state.connectionState.isGone else {
                reportTimes(slot, work, code)
                return log(.freed(ticket, attempt: attempt, .end, wrapUp: nil))
            }
            log(.freed(ticket, attempt: attempt, .end, wrapUp: AgentEvent.WrapUp(until: context.now + length)))
        }
        for slot in state.slots {
            guard case .wrapUp(let work, let until) = slot.state, work.ticket == ticket, work.attempt == attempt,
                work.afterContactWork.owesCode
            else { continue }
            guard work.afterContactWork.fixedTime != nil, let until, until > context.now else {
                reportTimes(slot, work, code)
                log(.wrapUpEnded(ticket, attempt: attempt))
                continue
            }
            // The time goes on without a code to wait for.
            reportTimes(slot, work, code, at: until)
            log(.wrapUpWaived(ticket, attempt: attempt))
        }
    }

    /// Nobody gave a code in time: the queue's own is set.
    mutating func endWrapUp(_ work: OfferedWork) {
        defer { log(.wrapUpEnded(work.ticket, attempt: work.attempt)) }
        guard work.afterContactWork.owesCode else { return }
        for slot in state.slots where slot.isWrapUp && slot.ticket == work.ticket {
            reportTimes(slot, work, work.defaultWrapUpCode)
        }
        let timedOut = ConversationCommand.wrapUpTimedOut(
            work.ticket, attempt: work.attempt, code: work.defaultWrapUpCode)
        outgoing.append(.logged(timedOut, to: work.ticket.conversation.key))
    }

    /// Asks whether the conversations whose codes take long are still there. The agent has heard of them from their queues:
    /// if its shard never knew a conversation's log, it takes the next one for the first, and learns of no recovery.
    mutating func askForCodes() {
        let overdue = state.slots.filter { slot in soft.codeQueryDue(slot).map { $0 <= context.now } ?? false }
        if overdue.isEmpty { return }
        soft.askForCodesAt = context.hasInstantDelivery ? .distantFuture : context.now + AgentState.codeQueryInterval
        for slot in overdue where !context.hasInstantDelivery {
            outgoing.append(
                .soft(ConversationCommand.codeAwaited(slot.ticket, by: state.id), to: slot.ticket.conversation.key))
        }
    }

    /// The conversation is lost: its code will never come.
    mutating func dropWrapUp(_ slot: AgentSlot) {
        guard case .wrapUp(let work, _) = slot.state else { return }
        if work.afterContactWork.owesCode { reportTimes(slot, work) }
        log(.wrapUpEnded(work.ticket, attempt: work.attempt))
    }

    /// The agent is done with it, after-contact work included: what the queue counts. Who was connected for no time has none.
    ///
    /// - Parameters:
    ///   - code: what it is about. Where the queue asks for none, the conversation tells it.
    ///   - end: of the after-contact work; nil: now.
    mutating func reportTimes(_ slot: AgentSlot, _ work: OfferedWork, _ code: String? = nil, at end: Instant? = nil) {
        guard !work.isOwn else { return }
        let times = slot.times(at: end ?? context.now) ?? ContactTimes(talk: .zero)
        send(
            to: work.queue,
            .worked(
                HandledWork(
                    work.media, times, skills: work.skills.map(\.skill) + work.droppedSkills,
                    code: work.afterContactWork.owesCode ? code : nil), work.ticket, state.id))
    }
}
