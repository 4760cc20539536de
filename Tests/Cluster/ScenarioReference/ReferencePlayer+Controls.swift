import Primitives
import Routing
import Scenarios

/// What somebody does: agents to themselves, and everybody to interactions (sections 5, 7 and 8).
extension ReferencePlayer {
    mutating func carryOut(_ action: Scenario.Control.Action) {
        switch action {
        case .presence(let agent, let presence, let onQueue): setPresence(agent, presence, onQueue)
        case .connection(let agent, let isLost): isLost ? lose(agent) : comeBack(agent)
        case .utilization(let agent, let utilization):
            if let place = place(of: agent) { agents[place].utilization = utilization }
        case .agentSkills(let agent, let skills): setSkills(agent, skills)
        case .scores(let queue, let table): setScores(table, of: queue)
        case .edit(let name, let edit): on(name) { $0.change($1, edit) }
        case .transfer(let name, let transfer): on(name) { $0.transfer($1, transfer) }
        case .consult(let name, let agent): on(name) { $0.consult($1, agent) }
        case .act(let name, let act): on(name) { $0.act($1, act) }
        case .callback(let name): on(name) { $0.turnIntoCallback($1) }
        }
    }

    /// - Parameter body: false where the API refuses with 409.
    private mutating func on(_ name: String, _ body: (inout ReferencePlayer, Int) -> Bool) {
        guard let item = items.firstIndex(where: { $0.plan.id == name }) else { return }
        if !body(&self, item) { result.refused.append(.init(now, name, 409)) }
    }

    // MARK: agents

    private mutating func setPresence(_ agent: AgentID, _ presence: Presence?, _ onQueue: Bool?) {
        guard let place = place(of: agent) else { return }
        if let presence { agents[place].presence = presence }
        let wanted = onQueue ?? (agents[place].presence == .available ? agents[place].isOnQueue : false)
        if wanted, agents[place].presence == .available {
            if !agents[place].isOnQueue || (onQueue == true && agents[place].isNotResponding) {
                agents[place].wentOnQueue = now
            }
            agents[place].isOnQueue = true
            comeBack(agent)
            if onQueue == true { agents[place].isNotResponding = false }
        } else {
            goOffQueue(place)
        }
    }

    /// What rings is withdrawn, what is talked about goes on.
    mutating func goOffQueue(_ agent: Int) {
        agents[agent].isOnQueue = false
        agents[agent].isNotResponding = false
        withdrawOffers(of: agent) { _ in true }
    }

    private mutating func withdrawOffers(of agent: Int, where isMeant: (Work) -> Bool) {
        for work in agents[agent].works where work.state == .alerting {
            guard let item = work.item, isMeant(work) else { continue }
            agents[agent].works.removeAll { $0.number == work.number }
            if work.role == .owner { items[item].phase = .waiting } else { resumeOwner(of: item) }
        }
    }

    private mutating func setSkills(_ agent: AgentID, _ skills: [HeldSkill]) {
        guard let place = place(of: agent) else { return }
        let before = agents[place].skills
        agents[place].skills = skills
        withdrawOffers(of: place) { Self.holds($0.asked, before) && !Self.holds($0.asked, skills) }
    }

    private mutating func lose(_ agent: AgentID) {
        guard let place = place(of: agent), !agents[place].isLost else { return }
        agents[place].isLost = true
        agents[place].leavesAt = now + .seconds(20)
        agents[place].losesWorkAt = now + agents[place].plan.reconnect
        withdrawOffers(of: place) { _ in true }
    }

    mutating func comeBack(_ agent: AgentID) {
        guard let place = place(of: agent) else { return }
        agents[place].isLost = false
        (agents[place].leavesAt, agents[place].losesWorkAt) = (nil, nil)
    }

    /// It did not come back in time: its customers wait again, as long as they have, one after the other.
    mutating func loseWork(_ agent: Int) {
        guard let work = agents[agent].works.firstIndex(where: { $0.item != nil }) else {
            agents[agent].losesWorkAt = nil
            return
        }
        let it = agents[agent].works[work]
        stopClock(agent, work)
        leave(agent, work)
        guard let item = it.item, !it.isAfterContact else { return }
        // Its part is over like any other.
        if it.isInbound { ledger.handled(it.queue ?? items[item].queue, it.media, now - it.begun, by: agent, at: now) }
        if it.role == .owner { goOn(item) } else { resumeOwner(of: item) }
    }

    /// Without its owner: with whom it is consulted, or else in the line again.
    private mutating func goOn(_ item: Int) {
        if let (other, place) = consulted(item) {
            if agents[other].works[place].state == .connected { return handOver(other, place) }
            leave(other, place)
        }
        (items[item].preferred, items[item].direct) = ([], nil)
        enter(item, items[item].queue, isPassedOn: true)
    }

    private mutating func handOver(_ agent: Int, _ work: Int) {
        agents[agent].works[work].role = .owner
        // Its handling begins, unless something keeps the agent from it.
        agents[agent].works[work].runsSince = nil
        startClock(agent, work)
    }

    // MARK: interactions

    private mutating func change(_ item: Int, _ edit: Scenario.Edit) -> Bool {
        let isScheduled = if case .scheduled = items[item].phase { true } else { false }
        guard isScheduled || items[item].phase == .waiting || items[item].phase == .alerting else { return false }
        if let priority = edit.priority { items[item].priority = priority }
        if let skills = edit.skills { items[item].skills = skills }
        if let offset = edit.routingAgeOffset { items[item].ageOffset = offset }
        if let queue = edit.queue, queue != items[item].queue {
            withdraw(item)
            if isScheduled {
                ledger.left(item, at: now)
                (items[item].queue, items[item].isOffered) = (queue, false)
            } else {
                enter(item, queue)
            }
        }
        return true
    }

    private mutating func transfer(_ item: Int, _ transfer: Scenario.Transfer) -> Bool {
        guard let (agent, work) = owner(of: item), items[item].phase == .talking, consulted(item) == nil,
            !agents[agent].works[work].isDialing
        else { return false }
        if case .agent(let target) = transfer.target {
            guard let place = place(of: target), place != agent, agents[place].isOnQueue else { return false }
        }
        segmentEnds(agent, work)
        if let handle = transfer.handle { items[item].left = handle }
        if let priority = transfer.priority { items[item].priority = priority }
        if let skills = transfer.skills { items[item].skills = skills }
        (items[item].preferred, items[item].lastAgent, items[item].direct) = ([], nil, nil)
        switch transfer.target {
        case .queue(let queue):
            items[item].excludedUntil[agents[agent].plan.id] = now + .seconds(30)
            if !transfer.keepsAge { items[item].since = now }
            enter(item, queue, isPassedOn: transfer.keepsAge && queue == items[item].queue)
        case .agent(let target):
            (items[item].direct, items[item].isPastDirect) = (target, false)
            enter(item, items[item].queue, isPassedOn: true)
        }
        return true
    }

    private mutating func consult(_ item: Int, _ target: AgentID) -> Bool {
        guard let (agent, work) = owner(of: item), agents[agent].works[work].state == .connected,
            let place = place(of: target), place != agent, agents[place].isOnQueue, !agents[place].isNotResponding,
            !agents[place].isLost, hasRoom(place, for: item)
        else { return false }
        // Who is kept for another medium takes none of this, so that nothing comes of it.
        if let kept = reservations()[place], items[kept].media != items[item].media { return true }
        stopClock(agent, work)
        agents[agent].works[work].state = .held
        offer(item, to: place, as: .consult)
        return true
    }

    private func consulted(_ item: Int) -> (agent: Int, work: Int)? {
        for agent in agents.indices {
            let work = agents[agent].works.firstIndex { $0.item == item && $0.role == .consult }
            if let work { return (agent, work) }
        }
        return nil
    }

    private mutating func act(_ item: Int, _ act: Scenario.Act) -> Bool {
        guard let (agent, work) = owner(of: item), items[item].phase == .talking else { return false }
        let state = agents[agent].works[work].state
        switch act {
        case .end: complete(item)
        case .hold, .park:
            guard state == .connected || (act == .park && state == .held), consulted(item) == nil else { return false }
            stopClock(agent, work)
            agents[agent].works[work].state = act == .hold ? .held : .parked
            // What is put aside interrupts nothing.
            if act == .park { resume(agent, after: agents[agent].works[work].number) }
        case .resume, .unpark:
            guard state == (act == .resume ? .held : .parked), consulted(item) == nil else { return false }
            agents[agent].works[work].state = .connected
            if act == .unpark { interrupt(agent, for: agents[agent].works[work]) }
            startClock(agent, work)
        case .completeConsult:
            guard let (other, place) = consulted(item), agents[other].works[place].state == .connected else {
                return false
            }
            handOver(other, place)
            segmentEnds(agent, work)
        case .cancelConsult:
            guard let (other, place) = consulted(item) else { return false }
            leave(other, place)
            resumeOwner(of: item)
        }
        return true
    }

    mutating func turnIntoCallback(_ item: Int) -> Bool {
        let callback = rules(of: item).callback
        guard items[item].phase == .waiting || items[item].phase == .alerting, items[item].media != .callback,
            callback.isEnabled
        else { return false }
        // Also who was talked with before, and waits after a transfer, has to be reached anew.
        (items[item].media, items[item].hasBeenAnswered, items[item].dialled) = (.callback, false, 0)
        items[item].priority += callback.priorityBoost
        return true
    }
}
