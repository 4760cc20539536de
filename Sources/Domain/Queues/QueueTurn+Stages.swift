internal import Primitives

/// The stages before the queue's own: the agents that they wait for, and when they end (routing-semantics 4).
extension QueueTurn {
    /// Leaves each stage that has timed out or whose agents are all away, and then checks for overflow. An agent
    /// without a snapshot is waited for.
    /// - Parameter isRefused: the agent of a direct stage has just refused, which ends that stage.
    mutating func advance(_ ticket: Ticket, isRefused: Bool = false) {
        advanceWithin(ticket, isRefused: isRefused)
        flowOutIfUnservable(ticket)
    }

    /// Like ``advance(_:isRefused:)``, but without the overflow check.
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

    /// Handles an agent who is now away. Tickets that waited only for this agent move to their next stage, and are
    /// pushed in rank order together with `returned`.
    mutating func giveUp(on agent: AgentID, besides returned: Ticket? = nil) {
        let aiming = state.line.aiming(at: agent).prefix(QueueState.retriesPerDecision)
        var waiting = aiming.compactMap { state.tickets[$0]?.ticket }
        for ticket in waiting { advanceWithin(ticket) }
        if let returned, !waiting.contains(returned) { waiting.append(returned) }
        // If all tickets flow out, they leave in waiting order, so that the next queue receives them in that order.
        flowOutIfUnstaffed()
        for ticket in waiting { flowOutIfUnservable(ticket) }
        for ticket in waiting.sorted(by: ranksHigher) { push(ticket) }
    }

    /// Returns whether the queue may have work for this agent, now or later.
    func isRelevant(_ agent: AgentID) -> Bool { state.roster.agents.contains(agent) || state.line.aims(at: agent) }

    // MARK: targeted agents who are not members

    /// Asks the targeted agents outside the roster to announce themselves, and repeats that while there are any.
    mutating func askOutsiders() {
        let outsiders = state.line.aimedAt.filter { !state.roster.agents.contains($0) }
        view.listen(to: Set(outsiders), besides: state.roster.agents)
        ask(outsiders)
        view.askAt = outsiders.isEmpty ? nil : context.nextAnnouncement
    }

    /// Starts tracking newly targeted outsiders. Any earlier snapshots of them are stale.
    private mutating func listen(to aims: [QueuedTicket.Aim]) {
        let new = aims.map(\.agent).filter { !state.roster.agents.contains($0) && !view.outsiders.contains($0) }
        guard !new.isEmpty else { return }
        view.listen(to: view.outsiders.union(new), besides: state.roster.agents)
        ask(new)
        if view.askAt == nil { view.askAt = context.nextAnnouncement }
    }
}
