internal import Primitives

/// Derives a waiting ticket's requirement from its stage, the queue's rules and the elapsed time.
///
/// Rules are evaluated at ``QueuedTicket/asOf``, which only logged events advance. Every replica therefore builds the
/// same waiting list.
extension QueuedTicket {
    /// Recomputes the rank, the requirement and the next rule time from the queue's rules at `asOf`.
    mutating func follow(_ settings: QueueSettings, _ roster: Roster) {
        rerank(by: settings.rank)
        let rules = settings.routing
        let left = ringsLeft(rules)
        aims = aims(rules, roster)
        let openings = progress.stage == .own ? Openings(rules, left: left, opened: progress.groups) : nil
        requirement = Requirement(media: media, label: label, skills: asked(rules, left), openings: openings)
        let isOpenLater = roster.delays.last.map { asOf - waitingSince < $0 } ?? false
        isPartlyClosed = openings != nil ? isOpenLater : aims.contains { !$0.isOpen }
        // A new limit that the ticket has already exceeded applies at once.
        let limit = settings.overflow.flatMap { mayFlowOut(by: $0) ? flowOutTime($0) : nil }
            .map { max($0, asOf + .microseconds(1)) }
        let others = [limit, followHours(settings.callableHours)].compactMap(\.self)
        nextRule = (ruleTimes(rules, roster) + others).filter { $0 > asOf }.min()
    }

    mutating func rerank(by rules: RankRules) {
        rank = Rank(routing, rankedMedia, waitingSince: waitingSince, rules, rank.queue, rank.sequence)
    }

    /// Enters a stage, possibly ahead of schedule. Rules that are due by the wait so far apply in the new stage.
    mutating func enter(_ stage: StageProgress, at time: Instant, _ settings: QueueSettings, _ roster: Roster) {
        progress = stage
        asOf = max(asOf, time + .microseconds(-1))
        follow(settings, roster)
    }

    /// Replaces the routing request. The stages restart if it targets different agents.
    mutating func ask(_ routing: RoutingRequest, at time: Instant, _ settings: QueueSettings, _ roster: Roster) {
        let isForOthers = routing.targets != self.routing.targets
        self.routing = routing
        if isForOthers {
            let first = StageProgress(
                StageProgress.Stage(after: nil, for: routing.targets, settings.routing), since: time)
            // A leaving ticket keeps leaving: the next queue looks for the new targets.
            progress = progress.stage == .leaving ? StageProgress(leaving: first, at: progress.since) : first
        }
        follow(settings, roster)
    }

    /// Applies the rules that are due up to `time`. Callers pass the moment before now unless the ticket's timer fired,
    /// because a rule that is due exactly now belongs to the timer.
    mutating func pass(to time: Instant, _ settings: QueueSettings, _ roster: Roster) {
        asOf = max(asOf, time)
        follow(settings, roster)
    }

    /// Returns when the current stage ends, or nil if it has no end.
    func stageEnd(_ rules: RoutingRules) -> Instant? {
        switch progress.stage {
        case .lastAgent:
            progress.since
                + (rules.lastAgent ?? (routing.targets.subscriber == nil ? .zero : TargetedAgents.subscriberWait))
        case .direct:
            progress.since + (routing.targets.patience ?? (isFollowUp ? rules.direct.followUpWait : rules.direct.wait))
        case .preferred: rules.preferred.rules.reduce(progress.since) { $0 + $1.wait }
        case .own, .leaving: nil
        }
    }

    /// Whether the ticket waits for its direct agent even while that agent is away.
    var waitsWhileAway: Bool { progress.stage == .direct && routing.targets.patience != nil }

    /// A participant's ticket copies its conversation's routing request, but is no follow-up itself.
    var isFollowUp: Bool { role == .owner && routing.isFollowUp }

    /// Whether an offer that this agent declines or misses is parked with the agent.
    func isSubscribed(by agent: AgentID) -> Bool { role == .owner && routing.targets.subscriber == agent }

    /// Whether the ticket waited for its direct agent without being connected.
    var triedDirect: Bool {
        !isConnected && routing.targets.direct != nil && progress.isPastDirect
    }

    /// Returns whether the current stage admits this agent now. Ignores skills and capacity.
    func admits(_ agent: AgentID, _ roster: Roster) -> Bool {
        if let openings = requirement.openings {
            return roster.admits(agent, to: openings, waited: asOf - waitingSince)
        }
        return aims.contains { $0.agent == agent && $0.isOpen }
    }

    /// Returns the agents that the current stage targets. The queue's own stage has none.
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

    /// Returns the preferred agents targeted so far. After their stage, these are all that its rules admit.
    func preferredSoFar(_ stage: PreferredStage, _ roster: Roster) -> [PreferredAgent] {
        let lowest =
            switch progress.stage {
            case .preferred: lowestScore(stage)
            case .own: stage.rules.map(\.minimumScore).min() ?? .max
            case .lastAgent, .direct, .leaving: Int.max
            }
        return routing.targets.preferred.filter { $0.score >= lowest && roster.members[$0.agent] != nil }
    }

    /// Returns the lowest score admitted so far. The pool only grows: the first rule applies from the start, and each
    /// later one after the waits of those before it.
    private func lowestScore(_ stage: PreferredStage) -> Int {
        var (opens, lowest) = (progress.since, Int.max)
        for (number, rule) in stage.rules.enumerated() {
            if number == 0 || opens <= asOf { lowest = min(lowest, rule.minimumScore) }
            opens = opens + rule.wait
        }
        return lowest
    }

    /// Returns the rings whose wait has elapsed.
    private func ringsLeft(_ rules: RoutingRules) -> [Ring] {
        guard progress.stage == .own, case .bullseye(let rings) = rules.method else { return [] }
        var end = progress.since
        return Array(
            rings.prefix { ring in
                end = end + ring.wait
                return end <= asOf
            })
    }

    /// Returns when the current ring opened, or nil if the queue has no rings or the ticket is in another stage.
    func ringSince(_ rules: RoutingRules) -> Instant? {
        requirement.openings?.openRing == nil ? nil : ringsLeft(rules).reduce(progress.since) { $0 + $1.wait }
    }

    /// The skills that are dropped permanently. A stage for named agents only ignores them while it lasts.
    var droppedSkills: [String] { progress.stage == .own ? unaskedSkills : [] }

    /// The skills of the routing request that are not currently required.
    var unaskedSkills: [String] {
        if routing.skills.count == requirement.skills.count { return [] }
        return routing.skills.map(\.skill).filter { name in !requirement.skills.contains { $0.skill == name } }
    }

    /// Returns the required skills after relaxation. Empty if the stage or the queue ignores skills.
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

    /// Returns the times at which a rule takes effect.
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

extension Openings {
    fileprivate init(_ rules: RoutingRules, left: [Ring], opened: [String]) {
        if case .bullseye = rules.method { ring = left.count + 1 }
        // Groups that were opened by since-replaced rules are no longer open.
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
