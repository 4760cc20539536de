internal import Primitives

/// What a ticket asks of its agents while it waits: derived from its stage, the queue's rules, and how much time has passed.
///
/// The time that counts is ``QueuedTicket/asOf``, which only events of the queue's log move, so that a line is the same for
/// whoever reads the log.
extension QueuedTicket {
    /// Its place in the line and what it asks, as the queue's rules have it at `asOf`.
    mutating func follow(_ settings: QueueSettings, _ roster: Roster) {
        rerank(by: settings.rank)
        let rules = settings.routing
        let left = ringsLeft(rules)
        aims = aims(rules, roster)
        let openings = progress.stage == .own ? Openings(rules, left: left, opened: progress.groups) : nil
        requirement = Requirement(media: media, label: label, skills: asked(rules, left), openings: openings)
        let isOpenLater = roster.delays.last.map { asOf - waitingSince < $0 } ?? false
        isPartlyClosed = openings != nil ? isOpenLater : aims.contains { !$0.isOpen }
        // A limit that was set when it had waited longer holds at once.
        let limit = settings.overflow.flatMap { mayFlowOut(by: $0) ? flowOutTime($0) : nil }
            .map { max($0, asOf + .microseconds(1)) }
        let others = [limit, followHours(settings.callableHours)].compactMap(\.self)
        nextRule = (ruleTimes(rules, roster) + others).filter { $0 > asOf }.min()
    }

    mutating func rerank(by rules: RankRules) {
        rank = Rank(routing, rankedMedia, waitingSince: waitingSince, rules, rank.queue, rank.sequence)
    }

    /// The ticket comes to a stage, perhaps before its time: what the rules say of its wait until now holds there.
    mutating func enter(_ stage: StageProgress, at time: Instant, _ settings: QueueSettings, _ roster: Roster) {
        progress = stage
        asOf = max(asOf, time + .microseconds(-1))
        follow(settings, roster)
    }

    /// It asks this from now on; its stages begin anew where it is for somebody else.
    mutating func ask(_ routing: RoutingRequest, at time: Instant, _ settings: QueueSettings, _ roster: Roster) {
        let isForOthers = routing.targets != self.routing.targets
        self.routing = routing
        if isForOthers {
            let first = StageProgress(
                StageProgress.Stage(after: nil, for: routing.targets, settings.routing), since: time)
            // The next queue looks for them.
            progress = progress.stage == .leaving ? StageProgress(leaving: first, at: progress.since) : first
        }
        follow(settings, roster)
    }

    /// What the rules say of the time before this moment holds. What they say of the moment itself does when its timer runs.
    mutating func pass(to time: Instant, _ settings: QueueSettings, _ roster: Roster) {
        asOf = max(asOf, time)
        follow(settings, roster)
    }

    /// When the current stage is over; nil for one that has no end.
    func stageEnd(_ rules: RoutingRules) -> Instant? {
        switch progress.stage {
        case .lastAgent:
            progress.since
                + (rules.lastAgent ?? (routing.targets.subscriber == nil ? .zero : TargetedAgents.subscriberWait))
        case .direct: progress.since + (routing.targets.patience ?? rules.direct.wait)
        case .preferred: rules.preferred.rules.reduce(progress.since) { $0 + $1.wait }
        case .own, .leaving: nil
        }
    }

    /// Whether it waits for one agent, there or not.
    var waitsWhileAway: Bool { progress.stage == .direct && routing.targets.patience != nil }

    /// Whether an offer that this agent declines or misses is parked with the agent.
    func isSubscribed(by agent: AgentID) -> Bool { role == .owner && routing.targets.subscriber == agent }

    /// Whether it waited in vain for the one agent whom it names.
    var triedDirect: Bool {
        !isConnected && routing.targets.direct != nil && progress.isPastDirect
    }

    /// Whether the present stage admits this agent now, its skills and its room aside.
    func admits(_ agent: AgentID, _ roster: Roster) -> Bool {
        if let openings = requirement.openings {
            return roster.admits(agent, to: openings, waited: asOf - waitingSince)
        }
        return aims.contains { $0.agent == agent && $0.isOpen }
    }

    /// Whom a stage before the queue's own aims at.
    private func aims(_ rules: RoutingRules, _ roster: Roster) -> [Aim] {
        switch progress.stage {
        case .own, .leaving: return []
        case .direct: return routing.targets.direct.map { [Aim(agent: $0)] } ?? []
        case .lastAgent:
            let agent = routing.targets.subscriber ?? routing.targets.lastAgent
            return agent.flatMap { roster.members[$0] == nil ? nil : [Aim(agent: $0)] } ?? []
        case .preferred:
            let lowest = lowestScore(rules.preferred)
            return routing.targets.preferred.filter { roster.members[$0.agent] != nil }.map {
                Aim(agent: $0.agent, score: $0.score, isOpen: $0.score >= lowest)
            }
        }
    }

    /// The preferred agents whom it has aimed at until now; once their stage is over, all whom its rules admit.
    func preferredSoFar(_ stage: PreferredStage, _ roster: Roster) -> [PreferredAgent] {
        let lowest =
            switch progress.stage {
            case .preferred: lowestScore(stage)
            case .own: stage.rules.map(\.minimumScore).min() ?? .max
            case .lastAgent, .direct, .leaving: Int.max
            }
        return routing.targets.preferred.filter { $0.score >= lowest && roster.members[$0.agent] != nil }
    }

    /// The pool of the preferred only grows: the first rule holds from the beginning, each other one after the waits before it.
    private func lowestScore(_ stage: PreferredStage) -> Int {
        var (opens, lowest) = (progress.since, Int.max)
        for (number, rule) in stage.rules.enumerated() {
            if number == 0 || opens <= asOf { lowest = min(lowest, rule.minimumScore) }
            opens = opens + rule.wait
        }
        return lowest
    }

    /// The rings that have been left.
    private func ringsLeft(_ rules: RoutingRules) -> [Ring] {
        guard progress.stage == .own, case .bullseye(let rings) = rules.method else { return [] }
        var end = progress.since
        return Array(
            rings.prefix { ring in
                end = end + ring.wait
                return end <= asOf
            })
    }

    /// When the ring opened that it is in; nil where the queue has none, or another stage is in force.
    func ringSince(_ rules: RoutingRules) -> Instant? {
        requirement.openings?.openRing == nil ? nil : ringsLeft(rules).reduce(progress.since) { $0 + $1.wait }
    }

    /// The skills that are given up for good: a stage for named agents only passes them over.
    var droppedSkills: [String] { progress.stage == .own ? unaskedSkills : [] }

    /// The skills that it came with and that are not asked now.
    var unaskedSkills: [String] {
        if routing.skills.count == requirement.skills.count { return [] }
        return routing.skills.map(\.skill).filter { name in !requirement.skills.contains { $0.skill == name } }
    }

    /// What is asked after relaxation; nothing where the stage or the queue does not ask.
    private func asked(_ rules: RoutingRules, _ left: [Ring]) -> [SkillRequest] {
        switch progress.stage {
        case .direct, .leaving: return []
        case .preferred where !rules.preferred.asksSkills: return []
        case .own where rules.evaluation == .disregardSkills: return []
        default: break
        }
        var asked = routing.skills
        for ring in left { asked.removeAll { ring.dropSkills.contains($0.skill) } }
        for step in rules.cascade where entered + step.after <= asOf { asked = step.relaxed(asked) }
        for place in asked.indices { asked[place].isSupplementary = false }
        asked.sort()
        // Equal lists share their storage.
        return asked == routing.skills ? routing.skills : asked
    }

    /// The times at which a rule changes something.
    private func ruleTimes(_ rules: RoutingRules, _ roster: Roster) -> [Instant] {
        var times = rules.cascade.map { entered + $0.after }
        var waits: [TimeSpan] = []
        switch progress.stage {
        case .lastAgent, .direct: times += [stageEnd(rules)].compactMap(\.self)
        case .preferred: waits = rules.preferred.rules.map(\.wait)
        case .own:
            times += roster.delays.map { waitingSince + $0 }
            switch rules.method {
            case .standard: break
            case .bullseye(let rings): waits = rings.map(\.wait)
            case .conditionalGroups(let rules): waits = rules.map(\.wait)
            }
        case .leaving: return []
        }
        var end = progress.since
        for wait in waits {
            end = end + wait
            times.append(end)
        }
        return times
    }
}

extension CascadeStep {
    /// What is still asked of these skills.
    fileprivate func relaxed(_ asked: [SkillRequest]) -> [SkillRequest] {
        asked.filter { !dropSkills.contains($0.skill) && !(dropSupplementary && $0.isSupplementary) }.map { request in
            var request = request
            request.minimum = request.minimum.map { $0 - min($0, lowerMinimumBy) }
            return request
        }
    }
}

extension Openings {
    fileprivate init(_ rules: RoutingRules, left: [Ring], opened: [String]) {
        if case .bullseye = rules.method { ring = left.count + 1 }
        // Rules that were replaced meanwhile open nothing any more.
        groups = Set(left.flatMap(\.addGroups) + Set(opened).intersection(rules.method.groups)).sorted()
    }
}

extension Rank {
    init(
        _ request: RoutingRequest, _ media: MediaType, waitingSince: Instant, _ rules: RankRules, _ queue: QueueID,
        _ sequence: UInt64
    ) {
        self.init(
            waitingSince: waitingSince, priority: request.priority, ageOffset: request.ageOffset, media: media,
            rules: rules, queue: queue, sequence: sequence)
    }
}
