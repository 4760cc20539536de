internal import Primitives

/// What a queue goes by, written down with each offer (routing-semantics 12).
extension QueueTurn {
    /// For what is meant for one agent alone, and where work was sought for an agent.
    func receipt(_ cause: Receipt.Cause, for queued: QueuedTicket, to agent: AgentSnapshot? = nil) -> Receipt {
        state.receipt(cause, queued, agent.map { [candidate($0, for: queued)] } ?? [])
    }

    /// Where an agent was sought for this ticket, and this one was chosen.
    func receipt(for queued: QueuedTicket, to chosen: AgentSnapshot) -> Receipt {
        let (now, roster) = (context.now, state.roster)
        let others = others(than: chosen, for: queued) { snapshot in
            !queued.excludes(snapshot.agent) && queued.admits(snapshot.agent, roster)
                && view.freshUntil(snapshot.agent, at: now) == nil
        }
        var receipt = state.receipt(.interaction, queued, ([chosen] + others).map { candidate($0, for: queued) })
        var crew = Receipt.Crew(
            agents: roster.agents.count, onQueue: view.crew.count, free: view.free.count)
        for request in receipt.skills {
            crew.lacking[request.skill] = UInt32(clamping: view.pool.lack(request.skill, for: queued.media))
        }
        receipt.crew = crew
        return receipt
    }

    private func others(
        than chosen: AgentSnapshot, for queued: QueuedTicket, where isAsked: (AgentSnapshot) -> Bool
    ) -> [AgentSnapshot] {
        let requirement = queued.requirement
        guard requirement.openings != nil else {
            let aimedAt = queued.aims.compactMap { $0.agent == chosen.agent ? nil : view.pool[$0.agent] }
            return Array(aimedAt.filter { requirement.isFulfilled(by: $0) && isAsked($0) }.prefix(Receipt.othersListed))
        }
        // Beyond its window the queue did not look.
        let limit = min(Receipt.othersListed, (state.settings.routing.candidateWindow ?? .max) - 1)
        return view.pool.candidates(limit, for: requirement) { $0.agent != chosen.agent && isAsked($0) }
    }

    private func candidate(_ snapshot: AgentSnapshot, for queued: QueuedTicket) -> Receipt.Candidate {
        let rules = state.settings.routing
        let merit: Double =
            switch (queued.progress.stage, rules.evaluation) {
            case (.preferred, _): Double(queued.aims.first { $0.agent == snapshot.agent }?.score ?? 0)
            case (.own, .bestAvailableSkills): Double(snapshot.skills.levels(of: queued.requirement.skills))
            case (.own, .leastLoaded): snapshot.share(of: queued.media)
            default: 0
            }
        return Receipt.Candidate(snapshot.agent, merit: merit, idleSince: snapshot.idleSince(by: rules.idleClock))
    }
}
