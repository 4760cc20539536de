internal import Primitives

extension QueueTurn {
    /// Push: as long as an agent of the view may take this ticket, the best one is held the best ticket that it may take, which
    /// may stand above this one. Ends when it is held or nobody is left for it; agents who have just got free are only bid to, and
    /// pushed to once their bid window is over.
    mutating func push(_ ticket: Ticket) {
        while let queued = state.tickets[ticket], queued.state == .waiting {
            guard let agent = bestAgent(for: queued) else { return }
            let best = bestWaiting(for: agent, media: nil) ?? queued
            let receipt =
                best.ticket == ticket ? receipt(for: queued, to: agent) : receipt(for: best, takenBy: agent)
            // It may rather have to be kept for another medium, now that this is what its queue has for it.
            if context.hasInstantDelivery { sendProspect(to: agent.agent, again: false) }
            warnOtherQueues(of: agent, taking: best)
            send(to: agent.agent, .reserve(hold(best, for: agent.agent, receipt)))
        }
    }

    /// Where the agent will have room for no more of this medium, it would refuse what they push of it (``SharedAgents``).
    private mutating func warnOtherQueues(of agent: AgentSnapshot, taking queued: QueuedTicket) {
        let queues = view.shared.queues(of: agent.agent)
        guard !queues.isEmpty, agent.room.left(beside: queued.media, queued.label) == nil else { return }
        let warning = QueueCommand.spokenFor(agent.agent, queued.media, sequence: agent.sequence)
        for queue in queues where queue != state.id { outgoing.append(.soft(warning, to: queue.key)) }
    }

    /// The best of those who may, by the queue's method. Where only fresh ones may, it is noted who they are, and when they can
    /// be pushed to. Whom another queue has spoken for comes last: no ticket waits because of that.
    private mutating func bestAgent(for queued: QueuedTicket) -> AgentSnapshot? {
        guard !queued.isResting else { return nil }
        view.follow(state.settings.routing, for: queued.media)
        let (roster, now) = (state.roster, context.now)
        var (retryAt, fresh, reservedElsewhere) = (view.retryAt, [AgentID](), Set<AgentID>())
        var best = choose(for: queued) { snapshot in
            if queued.excludes(snapshot.agent) || !queued.admits(snapshot.agent, roster) { return false }
            if let window = view.bidWindow(of: snapshot.agent, at: now) {
                retryAt = min(window.ends, retryAt ?? window.ends)
                fresh.append(snapshot.agent)
                return false
            }
            guard view.shared.isTentativelyReserved(snapshot.agent, queued.media) else { return true }
            reservedElsewhere.insert(snapshot.agent)
            return false
        }
        if best == nil, !reservedElsewhere.isEmpty {
            best = choose(for: queued) { reservedElsewhere.contains($0.agent) }
        }
        if best == nil {
            view.retryAt = retryAt
            awaited.formUnion(fresh)
        }
        return best
    }

    /// What finds only fresh agents is bid to them, as if it had waited when they got free. The push at the end of their
    /// windows needs a clock that runs: without this an agent could choose among bids of any age (promise 4).
    ///
    /// Who has no bid of this queue yet gets a tentative one. Else each would award it, and all but one be fresh again
    /// afterwards: after a failover, when all are fresh, hundreds would keep each other so.
    mutating func bidToAwaited() {
        for agent in awaited.sorted() {
            guard let snapshot = view.free[agent], let window = view.bidWindow(of: agent, at: context.now) else {
                continue
            }
            let bids = bids(for: snapshot, awards: window.awards)
            guard !bids.allSatisfy(window.bids.contains) else { continue }
            if !window.bids.isEmpty {
                sendBids(bids, to: agent)
            } else if !covers(view.tentativeBids[agent] ?? [], bids) {
                view.tentativeBids[agent] = bids
                outgoing.append(.soft(AgentCommand.tentativeBids(state.id, bids), to: agent.key))
            }
        }
    }

    /// Whether the former keep away all that the latter would: then a line that moves up costs no word.
    private func covers(_ former: [Bid], _ latter: [Bid]) -> Bool {
        former.count >= latter.count
            && zip(former, latter).allSatisfy { $0.media == $1.media && $0.label == $1.label && $0.rank <= $1.rank }
    }

    /// Firm bids take the place of tentative ones; where there are none, these are taken back.
    mutating func sendBids(_ bids: [Bid], to agent: AgentID) {
        view.note(bids, for: agent)
        let hadTentative = !view.tentativeBids.isEmpty && view.tentativeBids.removeValue(forKey: agent) != nil
        if !bids.isEmpty {
            outgoing.append(.soft(AgentCommand.bids(bids), to: agent.key))
        } else if hadTentative {
            outgoing.append(.soft(AgentCommand.tentativeBids(state.id, []), to: agent.key))
        }
    }

    private func choose(for queued: QueuedTicket, where isEligible: (AgentSnapshot) -> Bool) -> AgentSnapshot? {
        queued.requirement.openings == nil
            ? view.pool.best(of: queued.aims, for: queued.requirement, where: isEligible)
            : view.pool.best(for: queued.requirement, by: state.settings.routing, where: isEligible)
    }

    /// Whether somebody may take it who has just got free, and is only bid to.
    mutating func isAwaited(_ queued: QueuedTicket) -> Bool {
        view.follow(state.settings.routing, for: queued.media)
        return choose(for: queued) { !queued.excludes($0.agent) && queued.admits($0.agent, state.roster) } != nil
    }

    /// The highest-ranked waiting ticket that this agent may take; of one medium, where it has kept room for that.
    func bestWaiting(for snapshot: AgentSnapshot, media: MediaType?) -> QueuedTicket? {
        guard state.waitingCount > 0 else { return nil }
        let found = state.line.first(for: snapshot) { requirement in
            let isMeant = media.map { $0 == requirement.media } ?? true
            return isMeant && snapshot.room.free(requirement.media, requirement.label) > 0
                && isOpen(requirement, to: snapshot)
        } unless: { ticket in
            excludes(snapshot.agent, ticket)
        }
        return found.flatMap { state.tickets[$0] }
    }

    /// Whether this agent has the skills, and some time the queue opens to it what asks this; its room aside.
    private func isOpen(_ requirement: Requirement, to snapshot: AgentSnapshot) -> Bool {
        let mayAdmit = requirement.openings.map { state.roster.mayAdmit(snapshot.agent, to: $0) } ?? true
        return mayAdmit && snapshot.skills.satisfies(requirement.skills)
    }

    private func excludes(_ agent: AgentID, _ ticket: TicketKey) -> Bool {
        guard let queued = state.tickets[ticket] else { return true }
        return queued.excludes(agent) || !queued.admits(agent, state.roster)
    }

    /// What this agent is bid: as many of the best as it has room for, so that its bids in hand tell what each of its slots
    /// could be for. What it takes keeps every other medium away, so all are of the medium of the best. Its awards that did
    /// not come here yet may be for the best ones, and take no room beside them.
    func bids(for snapshot: AgentSnapshot, awards: Int) -> [Bid] {
        guard let best = bestWaiting(for: snapshot, media: nil) else { return [] }
        let room = max(1, snapshot.room.media[best.media])
        if room + awards == 1 { return [bid(best, for: snapshot.agent)] }
        let found = state.line.first(min(room + awards, Bid.limit), for: snapshot) { requirement in
            requirement.media == best.media && snapshot.room.free(requirement.media, requirement.label) > 0
                && isOpen(requirement, to: snapshot)
        } unless: { ticket in
            excludes(snapshot.agent, ticket)
        }
        // What was put in front is taken first: nothing behind it ranks higher than it, for agents of several queues.
        var bids: [Bid] = []
        for queued in found.compactMap({ state.tickets[$0] }) {
            var bid = bid(queued, for: snapshot.agent)
            if let last = bids.last?.rank, bid.rank < last { bid.rank = last }
            bids.append(bid)
        }
        return bids
    }

    /// Where nobody repeats a word, whoever may be kept for something hears of each change.
    mutating func sendProspects() {
        if view.reserving.isEmpty && view.prospects.isEmpty { return }
        for agent in Set(view.reserving.keys).union(view.prospects.keys).sorted() {
            sendProspect(to: agent, again: false)
        }
    }

    /// What this agent would be given were it free of other media (``MediumReservation``).
    /// - Parameter again: also what it was told before.
    mutating func sendProspect(to agent: AgentID, again: Bool) {
        if view.reserving.isEmpty && view.prospects.isEmpty { return }
        let previous = view.prospects[agent]
        let best = view.reserving[agent].flatMap { keptWaiting(for: $0) ?? bestWaiting(for: $0, media: nil) }
        let prospect = best.map { Prospect(bid($0, for: agent), waitingSince: $0.waitingSince) }
        guard prospect != previous || again && prospect != nil else { return }
        view.prospects[agent] = prospect
        outgoing.append(.soft(AgentCommand.prospect(state.id, prospect), to: agent.key))
    }

    /// What the agent is kept for, while that waits here and could be the agent's.
    private func keptWaiting(for snapshot: AgentSnapshot) -> QueuedTicket? {
        guard let kept = snapshot.keptFor, let queued = state.tickets[kept], queued.isInLine else { return nil }
        let requirement = queued.requirement
        let isFit = snapshot.room.free(requirement.media, requirement.label) > 0 && isOpen(requirement, to: snapshot)
        return isFit && !excludes(snapshot.agent, queued.key) ? queued : nil
    }

    /// `waiting → held(agent, k+1)`: draws the nonce and starts the answer timer.
    /// - Parameter approach: nil: as it was enqueued.
    mutating func hold(
        _ queued: QueuedTicket, for agent: AgentID, _ receipt: Receipt, _ approach: Approach? = nil
    ) -> OfferedWork {
        let approach = approach ?? queued.assignment?.approach ?? .offered
        let number = queued.lastAttempt + 1
        let nonce = context.random.next()
        // Elsewhere the agent may refuse it a moment later, and would have to be given the best of any medium then.
        if context.hasInstantDelivery { view.give(queued, to: agent) } else { view.drop(agent) }
        // Somebody was there for it: it is none too many when it comes back.
        if !view.newcomers.isEmpty { view.newcomers.removeAll { $0 == queued.ticket } }
        log(
            .held(
                queued.ticket, agent, attempt: number, nonce: nonce,
                answerBy: context.now + QueueState.answerTime, receipt: Shared(receipt), approach: approach))
        publish("queue.offered", queued.ticket, agent: agent, attempt: number)
        let isChosen = queued.assignment != nil || approach != .offered
        let asked = isChosen ? [] : queued.requirement.skills
        let dropped = isChosen ? queued.routing.skills.map(\.skill) : queued.unaskedSkills
        var work = OfferedWork(
            ticket: queued.ticket, queue: state.id, attempt: number,
            rank: isChosen ? .first(in: state.id, queued.rank.sequence) : state.rank(queued, for: agent), nonce: nonce,
            media: queued.media, label: queued.label, customer: queued.routing.customer,
            agentMessage: queued.routing.agentMessage, isDegraded: queued.routing.isDegraded, role: queued.role,
            approach: approach,
            skills: asked, droppedSkills: dropped,
            afterContactWork: state.settings.offers.afterContactWork,
            defaultWrapUpCode: state.settings.defaultWrapUpCode, alert: state.settings.offers.alert(queued.media),
            declineAction: declineAction(queued), onAgentLost: state.settings.offers.onAgentLost)
        work.isPulled = queued.assignment != nil && queued.ticket.conversation.isTypedWorkItem
        work.isSubscribed = queued.isSubscribed(by: agent)
        return work
    }

    /// `held | alerting → waiting` at its old rank; then the next agent is sought. What was for one agent alone is over.
    mutating func putBack(_ ticket: Ticket, _ outcome: FinishedAttempt.Outcome, excludedUntil: Instant? = nil) {
        guard let queued = state.tickets[ticket] else { return }
        log(.returned(ticket, outcome, excludedUntil: excludedUntil))
        publishReturned(ticket, queued.attempt, outcome)
        if outcome.isRefusal, queued.exclusions.refusals + 1 == Exclusions.refusalLimit {
            publish("queue.refusedOften", ticket)
        }
        // Who was consulted and then given the customer is no consult any more.
        let isForOne = queued.assignment != nil || queued.role != .owner && queued.isConnected
        if isForOne, let over = state.tickets[ticket] { return close(over) }
        if queued.routing.recall != nil, answerRecall(of: ticket) { return }
        let isAimedAt = queued.attempt?.agent == queued.routing.targets.direct
        advanceWithin(ticket, isRefused: outcome != .withdrawn && isAimedAt)
        if let agent = queued.attempt?.agent, view.isAway(agent) {
            giveUp(on: agent, besides: ticket)
        } else {
            flowOutIfUnservable(ticket)
            push(ticket)
        }
    }

    /// What declining does to an agent. Nobody has to take part in somebody else's contact.
    func declineAction(_ queued: QueuedTicket) -> DeclineAction {
        queued.role == .owner ? state.settings.offers.declineAction : .stayAvailable
    }

    func bid(_ queued: QueuedTicket, for agent: AgentID) -> Bid {
        Bid(
            queue: state.id, ticket: queued.ticket, rank: state.rank(queued, for: agent), media: queued.media,
            label: queued.label)
    }
}

// MARK: questions
extension QueueTurn {
    func waiting(_ limit: UInt32) -> QueueReply {
        .waiting(
            total: UInt32(clamping: state.waitingCount),
            state.firstWaiting(Int(min(limit, 500))).enumerated().map { view($0.element, position: $0.offset + 1) })
    }

    /// In the order of its table; a page ends with the last ticket of a conversation. Consults and listeners are none.
    func interactions(after conversation: ConversationID?, _ limit: UInt32) -> QueueReply {
        let limit = max(1, min(limit, 500))
        var (tickets, visited): ([QueuedTicketView], UInt32) = ([], 0)
        var (last, next): (ConversationID?, ConversationID?)
        state.tickets.forEach(after: conversation) { queued in
            if visited >= limit, queued.ticket.conversation != last {
                next = last
                return false
            }
            (visited, last) = (visited + 1, queued.ticket.conversation)
            if queued.role == .owner { tickets.append(view(queued, position: 0)) }
            return true
        }
        return .interactions(tickets, next: next)
    }

    func alertingWorkItems() -> QueueReply {
        let offered = state.offered().filter { $0.media == .workitem }.map { view($0, position: 0) }
        return .interactions(Array(offered.filter { $0.state == .alerting }.prefix(1_000)), next: nil)
    }

    mutating func view(of ticket: Ticket) -> QueuedTicketView? {
        guard let queued = state.tickets[ticket] else { return nil }
        var shown = view(queued, position: state.position(of: ticket) ?? 0)
        (shown.finished, shown.receipt) = (queued.finished, queued.attempt?.receipt)
        shown.expectedWait = expectedWait(of: ticket)
        return shown
    }

    private func view(_ queued: QueuedTicket, position: Int) -> QueuedTicketView {
        let shown: (QueuedTicketView.State, Instant) =
            switch queued.state {
            case .waiting: (.waiting, queued.waitingSince)
            case .held(let attempt, _): (.held, attempt.offered)
            case .alerting(let attempt, _): (.alerting, attempt.offered)
            case .connected(_, let since): (.connected, since)
            case .scheduled: (.scheduled, queued.waitingSince)
            }
        return QueuedTicketView(
            ticket: queued.ticket, state: shown.0, media: queued.media, priority: queued.routing.priority,
            waitingSince: queued.waitingSince, position: UInt32(clamping: position),
            agent: queued.attempt?.agent, attempt: queued.attempt?.number ?? 0, since: shown.1,
            finished: [])
    }
}
