internal import Primitives
internal import Routing

/// The set-up of the centre, and the actions of customers and desktops.
extension Replay {
    /// The one code of a replay's queues.
    private static let code = "done"
    private static let division = "replay"
    /// Each agent has one.
    private static let session: UInt64 = 1

    // MARK: the beginning

    /// Configures the centre and lets the agents begin, each at its own time before 0.
    mutating func begin() {
        let earliest = scenario.agents.map(\.idleSince).min() ?? .zero
        now = time(min(earliest, .zero)) + TimeSpan.seconds(-1)
        for queue in scenario.queues { _ = give(queue.id, .configure(settings(queue))) }
        for queue in scenario.queues { if let table = queue.scores { publish(table, to: queue.id) } }
        for agent in scenario.agents {
            for place in agent.busyUntil.indices {
                let settings = QueueSettings(version: 1, division: Self.division)
                _ = give(queueBefore(agent.id, place), .configure(settings))
            }
            give(agent.id, .configure(settings(agent)))
        }
        settle()
        for agent in scenario.agents.sorted(by: { ($0.idleSince, $0.id) < ($1.idleSince, $1.id) }) {
            now = max(now, time(agent.idleSince))
            bringIn(agent)
        }
        now = time(.zero)
        let plans = scenario.interactions
        for (place, plan) in plans.enumerated() {
            if let first = plan.repeatOf?.interaction { repeats[first, default: []].append(place) }
        }
        arrivals = plans.indices.filter { plans[$0].repeatOf == nil }.sorted { (plans[$0].at, $0) > (plans[$1].at, $1) }
        scheduleNextArrival()
        for (place, control) in scenario.controls.enumerated() { agenda.add(.control(place), at: time(control.at)) }
        reportedStatuses = Dictionary(uniqueKeysWithValues: scenario.agents.map { ($0.id, status($0.id)) })
        isReporting = true
        for agent in scenario.agents {
            guard let state = self.agent(agent.id) else { continue }
            figures.changed(agent.id, to: .init(state), isBusy: state.isBusy, at: now)
        }
        figures.settle()
    }

    private mutating func bringIn(_ agent: Scenario.Agent) {
        give(agent.id, .here(session: Self.session))
        give(agent.id, .setPresence(.available, onQueue: true))
        settle()
        // Among the things that end in one instant, this work comes first, in the order of the agents.
        let order = scenario.agents.firstIndex { $0.id == agent.id } ?? 0
        for (place, busy) in agent.busyUntil.enumerated() {
            let id = "before \(agent.id.key) \(place)"
            let queue = queueBefore(agent.id, place)
            courses[id] = Course(place: order - scenario.agents.count, handle: time(busy.at) - now)
            _ = give(id, .create(NewConversation(queue: queue, media: busy.media)))
            settle()
            _ = give(queue, .assign(Ticket(ConversationID(id), 1), to: agent.id, .forced))
            settle()
        }
        guard agent.presence != .available || !agent.onQueue else { return }
        give(agent.id, .setPresence(agent.presence, onQueue: agent.onQueue))
        settle()
    }

    private func queueBefore(_ agent: AgentID, _ place: Int) -> QueueID { QueueID("before \(agent.key) \(place)") }

    private func settings(_ queue: Scenario.Queue) -> QueueSettings {
        var settings = QueueSettings(version: 1, name: queue.id.key, division: Self.division)
        settings.media = MediaType.allCases
        settings.rank = queue.rank
        settings.routing = queue.routing
        settings.offers = queue.offers
        settings.overflow = queue.overflow
        settings.callback = queue.callback
        settings.assumedHandle = queue.assumedHandle
        settings.serviceLevel = queue.serviceLevel.map { media, time in
            ServiceLevel(media: media, percent: 80, seconds: time.microseconds / 1_000_000)
        }
        settings.wrapUpCodes = [Self.code]
        settings.members = queue.members
        settings.groups = queue.routing.method.groups.map { AgentGroup($0, scenario.groups[$0] ?? []) }
        return settings
    }

    private func settings(_ agent: Scenario.Agent) -> AgentSettings {
        let queues = scenario.queues.filter { queue in
            let groups = queue.routing.method.groups.flatMap { scenario.groups[$0] ?? [] }
            return queue.members.contains { $0.agent == agent.id } || groups.contains(agent.id)
        }.map(\.id)
        return AgentSettings(
            version: 1, name: agent.id.key, division: Self.division, skills: agent.skills,
            utilization: UtilizationRules(agent.utilization), reconnect: agent.reconnect, queues: queues)
    }

    func time(_ scenario: Instant) -> Instant { Self.origin + (scenario - .zero) }
    /// The scenario's time.
    var clock: Instant { Instant.zero + (now - Self.origin) }

    // MARK: actions

    mutating func carryOut(_ action: Agenda.Action) {
        switch action {
        case .arrival(let place): arrive(place)
        case .park(let id, let length): park(id, for: length)
        case .unpark(let id): if conversation(id) != nil { _ = give(id, .handle(.unpark, by: nil)) }
        case .cancel(let id): if let talk = conversation(id), talk.owner == nil { _ = give(id, .end(by: nil)) }
        case .abandon(let id): _ = give(id, .abandon)
        case .answer(let work, let agent): answer(work, agent)
        case .end(let id, let agent): _ = give(id, .end(by: agent))
        case .wrapUp(let segment, let agent):
            guard conversation(segment.ticket.conversation.key) != nil else { return }
            _ = give(segment.ticket.conversation.key, .wrapUp(segment, code: Self.code, notes: "", by: agent))
        case .connectFailed(let id, let agent):
            _ = give(id, .connectFailed(by: agent))
            courses[id]?.fails = false
        case .dialled(let id, let agent, let outcome):
            courses[id]?.dial = nil
            _ = give(id, .dialled(outcome, callbackRules(id), by: agent))
        case .control(let place): carryOut(scenario.controls[place].action)
        }
    }

    private mutating func scheduleNextArrival() {
        if let place = arrivals.popLast() {
            agenda.add(.arrival(place), at: time(scenario.interactions[place].at), place: place)
        }
    }

    private mutating func arrive(_ place: Int) {
        let plan = scenario.interactions[place]
        courses[plan.id] = Course(place: place, handle: plan.handle)
        if plan.repeatOf == nil { scheduleNextArrival() } else { result.repeats.append(.init(clock, plan.id)) }
        var targets = TargetedAgents(lastAgent: plan.lastAgent, direct: plan.direct, preferred: plan.preferred)
        targets.patience = plan.ownerWait
        targets.subscriber = plan.subscriber
        if let agent = plan.outboundBy { give(agent, .here(session: Self.session)) }
        var routing = RoutingRequest(priority: plan.priority, skills: plan.skills, targets: targets)
        routing.contactClass = plan.contactClass
        routing.ageOffset = plan.ageOffset
        routing.isFollowUp = plan.continuation == .followUp
        if plan.continuation == .transfer { passedOn.insert(plan.id) }
        routing.opening = plan.opening.map(time)
        routing.closing = plan.closing.map(time)
        let work = NewConversation(
            queue: plan.queue, division: Self.division, media: plan.media, label: plan.label,
            routing: routing,
            customer: plan.number.map { [Attribute("phone", $0)] } ?? [],
            excluded: plan.excluded, outboundBy: plan.outboundBy,
            callback: plan.media == .callback
                ? Callback(number: plan.number ?? plan.id, due: plan.scheduledAt.map(time)) : nil)
        if let patience = plan.patience {
            courses[plan.id]?.abandon = agenda.add(.abandon(plan.id), at: now + patience, place: place)
        }
        if let end = plan.cancellation { agenda.add(.cancel(plan.id), at: max(now, time(end)), place: place) }
        create(work, as: plan)
        guard plan.outboundBy == nil else { return }
        settle()
        var shown: QueuedTicketView?
        if let talk = conversation(plan.id), case .ticket(let view) = give(talk.currentQueue, .ticket(talk.ticket)) {
            shown = view
        }
        if shown?.state == .scheduled { return }
        result.estimates.updateValue(shown?.expectedWait?.seconds, forKey: plan.id)
        result.estimateRanges[plan.id] = (shown?.expectedWait).map { $0.low...$0.high }
    }

    private mutating func answer(_ work: OfferedWork, _ agent: AgentID) {
        let pair = Scenario.Answers.Pair(agent, work.ticket.conversation.key)
        if let count = answers.declined[pair], count > 0 {
            guard give(work.queue, .declineOffer(work.offer, agent)) == .done else { return }
            if count < .max { answers.declined[pair] = count - 1 }
        } else {
            _ = give(work.queue, .acceptOffer(work.offer, agent))
        }
    }

    private mutating func carryOut(_ action: Scenario.Control.Action) {
        switch action {
        case .presence(let id, let presence, let onQueue):
            guard let agent = agent(id) else { return }
            let presence = presence ?? agent.presence
            let isOn = onQueue ?? (presence == .available && agent.onQueue)
            if isOn, presence == .available { give(id, .here(session: Self.session)) }
            give(id, .setPresence(presence, onQueue: isOn && presence == .available))
        case .connection(let id, let isLost):
            give(id, isLost ? .left(session: Self.session) : .here(session: Self.session))
        case .utilization(let id, let utilization):
            configure(id) { $0.utilization = UtilizationRules(utilization) }
        case .agentSkills(let id, let skills): configure(id) { $0.skills = skills }
        case .scores(let queue, let table?): publish(table, to: queue)
        case .scores(let queue, nil): _ = give(queue, .removeScores)
        case .act(let id, .end):
            guard let owner = conversation(id)?.owner else { return refuse(id) }
            _ = give(id, .end(by: owner.agent))
        case .act(let id, .completeConsult):
            if give(id, .changeConsult(.complete, by: nil)) != .done { refuse(id) }
        case .act(let id, .cancelConsult):
            if give(id, .changeConsult(.cancel, by: nil)) != .done { refuse(id) }
        case .act(let id, let act):
            guard let change = HandlingChange(rawValue: act.rawValue) else { return }
            if give(id, .handle(change, by: nil)) != .done { refuse(id) }
        case .edit(let id, let edit):
            let change = ConversationChange(
                priority: edit.priority, skills: edit.skills, ageOffset: edit.routingAgeOffset, queue: edit.queue,
                agent: edit.direct)
            if give(id, .change(change)) != .done { refuse(id) }
        case .transfer(let id, let transfer): self.transfer(id, transfer)
        case .consult(let id, let agent):
            // A connected callback counts as a call by now.
            let work = conversation(id)?.work
            let isFree = work.map { self.agent(agent)?.room.free($0.media, $0.label) ?? 0 > 0 } ?? false
            if give(id, .consult(Transfer(to: .agent(agent, isOnQueue: isFree)))) != .done { refuse(id) }
        case .callback(let id):
            let rules = callbackRules(id)
            let reply = rules.isEnabled ? give(id, .callBack(Callback(number: id), boost: rules.priorityBoost)) : .done
            if !rules.isEnabled || reply != .done { refuse(id) }
        }
    }

    private mutating func publish(_ table: ScoreTable, to queue: QueueID) {
        var shifted = table
        shifted.expiresAt = time(table.expiresAt)
        shifted.predictiveHours = table.predictiveHours.map(time)
        if case .otherScores = give(queue, .publishScores(shifted)) { refuse(queue.key) }
    }

    private func callbackRules(_ id: String) -> CallbackRules {
        conversation(id).flatMap { queue($0.currentQueue)?.settings.callback } ?? CallbackRules()
    }

    private mutating func configure(_ id: AgentID, _ change: (inout AgentSettings) -> Void) {
        guard var settings = agent(id)?.settings else { return }
        settings.version += 1
        change(&settings)
        give(id, .configure(settings))
    }

    /// Records an action that the API would refuse with 409.
    private mutating func refuse(_ id: String) { result.refused.append(.init(clock, id, 409)) }

    private mutating func transfer(_ id: String, _ transfer: Scenario.Transfer) {
        let target: Transfer.Target =
            switch transfer.target {
            case .queue(let queue): .queue(queue)
            case .agent(let agent): .agent(agent, isOnQueue: self.agent(agent)?.onQueue ?? false)
            }
        let asked = Transfer(
            to: target, keepsAge: transfer.keepsAge, priority: transfer.priority, skills: transfer.skills)
        guard give(id, .transfer(asked)) == .done else { return refuse(id) }
        stopClock(id)
        if let handle = transfer.handle { courses[id]?.handle = handle }
    }
}
