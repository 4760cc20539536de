internal import Primitives

/// Runs a queue's timers.
extension QueueTurn {
    mutating func due() {
        let expired = state.expired(at: context.now).sorted(by: ranksHigher)
        // Expire offers first, so that an agent who did not respond is not offered the tickets that become available
        // now.
        for ticket in expired where state.tickets[ticket]?.attempt != nil { runTimer(of: ticket) }
        // Push only after all due timers have run, so that the highest-ranked ticket is served first.
        let isAll = expired.count < QueueState.timersPerDecision
        for state in [QueuedTicket.State.scheduled, .waiting] {
            passTime(for: expired, in: state)
            if isAll { pushOverdue() }
        }
        if let askAt = view.askAt, askAt <= context.now { askOutsiders() }
        if isAll, let retryAt = view.retryAt, retryAt <= context.now { pushAgain() }
        if !isAll || !view.overdue.isEmpty { view.retryAt = context.now }
        rerankIfDue()
        if let reviewAt = view.reviewAt, reviewAt <= context.now { review() }
    }

    private mutating func passTime(for expired: [Ticket], in present: QueuedTicket.State) {
        // A push in this turn may have offered a ticket, which replaces its timer.
        let concerned = expired.filter { ticket in
            state.tickets[ticket].map { $0.state == present && $0.timer ?? .distantFuture <= context.now } ?? false
        }
        for ticket in concerned {
            log(.timePassed(ticket))
            guard present == .scheduled else { continue }
            publishWaiting(ticket)
            noteArrival(ticket)
            view.newcomers.append(ticket)
        }
        for ticket in concerned { advance(ticket) }
        view.overdue += concerned
    }

    private mutating func pushOverdue() {
        if view.overdue.isEmpty { return }
        let overdue = view.overdue.sorted(by: ranksHigher)
        view.overdue = Array(overdue.dropFirst(QueueState.retriesPerDecision))
        for ticket in overdue.prefix(QueueState.retriesPerDecision) { push(ticket) }
        if !view.newcomers.isEmpty { reconsiderNewcomers() }
    }

    private mutating func runTimer(of ticket: Ticket) {
        // A push in this turn may have offered the ticket, which replaces its timer.
        guard let queued = state.tickets[ticket], let due = queued.timer, due <= context.now else { return }
        switch queued.state {
        case .held(let attempt, _):
            view.drop(attempt.agent)
            send(to: attempt.agent, .free(ticket, attempt: attempt.number, .off))
            putBack(ticket, .withdrawn)
        case .alerting(let attempt, _) where queued.isSubscribed(by: attempt.agent):
            connect(ticket, attempt, parked: true)
        case .alerting(let attempt, _):
            view.lose(attempt.agent)
            send(to: attempt.agent, .free(ticket, attempt: attempt.number, .rona))
            putBack(ticket, .unanswered)
        case .scheduled, .waiting, .connected: break
        }
    }

    /// Retries the waiting tickets in order, for example because bid windows have ended.
    mutating func pushAgain() {
        view.retryAt = nil
        for queued in state.firstWaiting(QueueState.retriesPerDecision) {
            advance(queued.ticket)
            push(queued.ticket)
        }
        askAgain()
        reconsiderNewcomers()
        flowOutIfUnstaffed()
    }
}
