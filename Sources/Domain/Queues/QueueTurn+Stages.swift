internal import Primitives

/// The stages before the queue's own: whom they wait for, and when they are left (routing-semantics 4).
extension QueueTurn {
    /// Leaves stages whose time is over or whose agents are all not there; who was not heard of is waited for.
    /// - Parameter isRefused: the agent of a direct stage has just refused, which ends it.
    mutating func advance(_ ticket: Ticket, isRefused: Bool = false) {
        advanceWithin(ticket, isRefused: isRefused)
        flowOutIfUnservable(ticket)
    }

    /// The same, but it does not leave the queue for having nobody to wait for.
    mutating func advanceWithin(_ ticket: Ticket, isRefused: Bool = false) {
        leaveStages(ticket, isRefused)
        askRules(of: ticket)
    }

    private mutating func leaveStages(_ ticket: Ticket, _ isRefused: Bool) {
        var isRefused = isRefused
        while let queued = state.tickets[ticket], queued.state == .waiting, queued.progress.stage < .own {
            listen(to: queued.aims)
            let isOver = queued.stageEnd(state.settings.routing).map { $0 <= queued.asOf } ?? false
            let isDirect = queued.progress.stage == .direct
            let isUnservable = !queued.waitsWhileAway && queued.aims.allSatisfy { view.isAway($0.agent) }
            guard isOver || isRefused && isDirect || isUnservable else { return }
            leaveStage(queued)
            isRefused = false
        }
    }

    private mutating func leaveStage(_ queued: QueuedTicket) {
        let rules = state.settings.routing
        let (ticket, stage) = (queued.ticket, queued.progress.stage)
        if stage == .direct, let backup = rules.direct.backupQueue, backup != state.id {
            log(.staged(ticket, StageProgress(.leaving, since: context.now)))
            return send(to: ticket.conversation, .leaveQueue(ticket, .queue(backup)))
        }
        let next = StageProgress.Stage(after: stage, for: queued.routing.targets, rules)
        log(.staged(ticket, StageProgress(next, since: context.now)))
    }

    /// An agent is not there any more: what waited for nobody else goes on, and takes its turn with what comes back.
    mutating func giveUp(on agent: AgentID, besides returned: Ticket? = nil) {
        let aiming = state.line.aiming(at: agent).prefix(QueueState.retriesPerDecision)
        var waiting = aiming.compactMap { state.tickets[$0]?.ticket }
        for ticket in waiting { advanceWithin(ticket) }
        if let returned, !waiting.contains(returned) { waiting.append(returned) }
        // Where everybody leaves, they do so in their order, and come in elsewhere as they stood here.
        flowOutIfUnstaffed()
        for ticket in waiting { flowOutIfUnservable(ticket) }
        for ticket in waiting.sorted(by: ranksHigher) { push(ticket) }
    }

    /// Whether the queue has something for this agent, now or later.
    func isRelevant(_ agent: AgentID) -> Bool { state.roster.agents.contains(agent) || state.line.aims(at: agent) }

    // MARK: who is no member

    /// Asks those who are aimed at without belonging to the queue how they are, as long as there are such.
    mutating func askOutsiders() {
        let outsiders = state.line.aimedAt.filter { !state.roster.agents.contains($0) }
        view.listen(to: Set(outsiders), besides: state.roster.agents)
        ask(outsiders)
        view.askAt = outsiders.isEmpty ? nil : context.nextAnnouncement
    }

    /// The first ticket that aims at an outsider: what it may have said before is out of date.
    private mutating func listen(to aims: [QueuedTicket.Aim]) {
        let new = aims.map(\.agent).filter { !state.roster.agents.contains($0) && !view.outsiders.contains($0) }
        guard !new.isEmpty else { return }
        view.listen(to: view.outsiders.union(new), besides: state.roster.agents)
        ask(new)
        if view.askAt == nil { view.askAt = context.nextAnnouncement }
    }
}
