internal import Primitives

/// Explains on request why a ticket waits. This examines every agent.
extension QueueTurn {
    /// Returns nil unless the ticket is waiting or is a scheduled callback.
    func whyWaiting(_ ticket: Ticket) -> WhyWaiting? {
        guard let queued = state.tickets[ticket], queued.isInLine || queued.state == .scheduled else { return nil }
        let (openings, position) = (queued.requirement.openings, state.position(of: ticket) ?? 0)
        var why = WhyWaiting(
            stage: queued.progress.stage, stageSince: queued.progress.since,
            ring: openings?.openRing.map { UInt32(clamping: $0) }, ringSince: queued.ringSince(state.settings.routing),
            groups: openings?.groups ?? [], skills: queued.requirement.skills, dropped: queued.droppedSkills,
            position: UInt32(clamping: position), firstSince: position == 1 ? state.firstSince : nil,
            waiting: UInt32(clamping: state.waitingCount), nextChange: queued.timer,
            changes: queued.timer.map { state.changes(of: queued, at: $0) } ?? [])
        guard queued.isInLine else { return why }
        for agent in openings == nil ? Set(queued.aims.map(\.agent)) : state.roster.agents {
            let obstacle = obstacle(of: agent, for: queued)
            why.obstacles[obstacle, default: 0] += 1
            guard obstacle == .unskilled, let held = view.onQueue[agent] else { continue }
            for request in queued.requirement.skills where !held.satisfies([request]) {
                why.lacking[request.skill, default: 0] += 1
            }
        }
        return why
    }

    private func obstacle(of agent: AgentID, for queued: QueuedTicket) -> WhyWaiting.Obstacle {
        if view.isAway(agent) { return .away }
        guard let held = view.onQueue[agent] else { return .unheard }
        if queued.excludes(agent) || queued.isResting { return .excluded }
        if !queued.admits(agent, state.roster) { return .notYetOpen }
        if !held.satisfies(queued.requirement.skills) { return .unskilled }
        guard let snapshot = view.pool[agent], queued.requirement.isFulfilled(by: snapshot) else { return .busy }
        return .beingAsked
    }
}

extension QueueState {
    /// Returns the changes that a ticket's timer will bring, by running it on a copy.
    fileprivate func changes(of queued: QueuedTicket, at time: Instant) -> [WhyWaiting.Change] {
        if queued.state == .scheduled { return [.entersLine] }
        var after = queued
        after.exclusions.end(at: time)
        after.pass(to: time, settings, roster)
        let (old, new) = (queued.requirement, after.requirement)
        var changes: [WhyWaiting.Change] = []
        if queued.stageEnd(settings.routing) == time { changes.append(.stageEnds) }
        if old.openings?.ring != new.openings?.ring { changes.append(.ringOpens) }
        if old.openings?.groups != new.openings?.groups { changes.append(.groupsOpen) }
        if case .conditionalGroups(let rules) = settings.routing.method, queued.progress.stage == .own,
            queued.progress.nextRule(of: rules) == time
        {
            changes.append(.ruleIsAsked)
        }
        if old.skills != new.skills { changes.append(.asksLess) }
        if queued.exclusions != after.exclusions { changes.append(.exclusionEnds) }
        if queued.isOutOfHours != after.isOutOfHours { changes.append(.callableHours) }
        if let overflow = settings.overflow, queued.mayFlowOut(by: overflow), let end = queued.flowOutTime(overflow),
            end <= time
        {
            changes.append(.flowsOut)
        }
        return changes.isEmpty ? [.agentsJoin] : changes
    }
}
