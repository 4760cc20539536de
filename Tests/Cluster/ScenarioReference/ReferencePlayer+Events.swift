import PhoneNumbers
import Primitives
import Routing
import Scenarios

/// Section 5: what becomes of an interaction, from its arrival to its end.
extension ReferencePlayer {
    private static let exclusion = TimeSpan.seconds(30)

    // MARK: into the line

    mutating func arrive(_ item: Int) {
        if items[item].plan.repeatOf != nil { result.repeats.append(.init(now, items[item].plan.id)) }
        if let agent = items[item].plan.outboundBy.flatMap({ place(of: $0) }) {
            comeBack(agents[agent].plan.id)
            beginHandling(item, by: agent)
            (items[item].phase, items[item].hasBeenAnswered, items[item].since) = (.talking, true, now)
            (items[item].preferred, items[item].direct) = ([], nil)
            sequence += 1
            begin(work(of: item, .connected, isInbound: false), at: agent)
            return
        }
        if let at = items[item].plan.scheduledAt, at > now {
            items[item].phase = .scheduled(at)
        } else {
            enterLine(item)
            let told = items[item].phase == .waiting ? estimate(item) : nil
            result.estimates.updateValue(told, forKey: items[item].plan.id)
        }
    }

    /// A new interaction, or a callback whose time has come.
    mutating func enterLine(_ item: Int) {
        items[item].since = now
        // Called in vain, the same turn in the queue goes on.
        if items[item].isOffered { standInLine(item) } else { enter(item, items[item].queue) }
    }

    /// Into a queue, with the rank's beginning as it is.
    mutating func enter(_ item: Int, _ queue: QueueID, isPassedOn: Bool = false) {
        if items[item].isPastDirect { items[item].direct = nil }
        // Who was kept for it was so for its turn there.
        for agent in agents.indices where agents[agent].reservedFor == item { agents[agent].reservedFor = nil }
        items[item].queue = queue
        if items[item].media != .callback { items[item].number = nil }
        items[item].countedMedia = items[item].media
        items[item].basePriority = rules(of: item).rank.basePriority[items[item].media] ?? 0
        sequence += 1
        items[item].sequence = sequence
        items[item].isOffered = true
        ledger.offered(item, rules(of: item), items[item].media, at: now, isPassedOn: isPassedOn)
        standInLine(item)
    }

    private mutating func standInLine(_ item: Int) {
        items[item].phase = .waiting
        items[item].entered = now
        noteArrival(item)
        items[item].isFront = false
        items[item].isOneTooMany = false
        let queue = items[item].queue
        let line = items.indices.count { items[$0].phase == .waiting && items[$0].queue == queue && $0 != item }
        if let limit = rules(of: item).overflow?.maxWaiting, line >= limit {
            restartStages(item)
            // It may have gone on to the queue of another stage.
            let isHere = items[item].phase == .waiting && items[item].queue == queue
            if isHere, eligible(item).isEmpty, !isPromised(item) { items[item].isOneTooMany = true }
        } else {
            restartStages(item)
        }
    }

    /// Section 4, overflow. Whom the queues let go in one instant leaves before anybody of them comes in elsewhere.
    mutating func letGo() {
        while true {
            for item in items.indices where items[item].phase == .waiting { advance(item) }
            let leaving = items.indices.filter { items[$0].phase == .waiting && waitsInVain($0) }
            if leaving.isEmpty { return }
            for item in leaving.sorted(by: leavesBefore) { flowOut(item) }
        }
    }

    private func leavesBefore(_ one: Int, _ other: Int) -> Bool {
        let (left, right) = (items[one].queue, items[other].queue)
        return left == right ? isBefore(one, other) : left < right
    }

    /// One too many, too long, or nobody there.
    private func waitsInVain(_ item: Int) -> Bool {
        if items[item].isOneTooMany { return true }
        guard let overflow = rules(of: item).overflow, !isPromised(item) else { return false }
        let isTooLong = overflow.maxWait.map { items[item].entered + $0 <= ruleTime(of: item) } ?? false
        let aims = items[item].stages.first.map { targets(of: item, $0) } ?? []
        let awaited = aims + rules(of: item).members.compactMap { place(of: $0.agent) }
        let isAlone = !awaited.contains { agents[$0].isOnQueue && !agents[$0].isNotResponding }
        return isTooLong || (overflow.flowsOutWithoutAgents && isAlone)
    }

    /// Whoever was promised a call is not let go.
    private func isPromised(_ item: Int) -> Bool {
        if case .queue = rules(of: item).overflow?.action { return false }
        return items[item].media == .callback
    }

    private mutating func flowOut(_ item: Int) {
        guard let overflow = rules(of: item).overflow else { return }
        ledger.counts.flowOuts += 1
        switch overflow.action {
        case .queue(let queue): enter(item, queue)
        case .callback: callBackInstead(item)
        case .message, .end: end(item, .flowOut)
        }
    }

    /// It keeps its place, if it has a number at which the queue calls nobody else.
    private mutating func callBackInstead(_ item: Int) {
        guard let number = items[item].plan.number.flatMap({ try? PhoneNumber($0).e164 }) else {
            return end(item, .flowOut)
        }
        let isTaken = items.contains {
            $0.number == number && $0.queue == items[item].queue && $0.phase != .coming && $0.phase != .ended
        }
        guard !isTaken, turnIntoCallback(item) else { return end(item, .flowOut) }
        (items[item].number, items[item].isOneTooMany) = (number, false)
        restartStages(item)
    }

    mutating func end(_ item: Int, _ reason: ScenarioResult.EndReason) {
        items[item].phase = .ended
        ledger.left(item, at: now)
        result.ended[items[item].plan.id] = .init(now, reason)
    }

    mutating func abandon(_ item: Int) {
        withdraw(item)
        result.abandoned.append(.init(now, items[item].plan.id))
        ledger.abandoned(item, rules(of: item), items[item].countedMedia, after: now - items[item].entered, at: now)
        end(item, .abandoned)
    }

    // MARK: offers

    func work(of item: Int, _ state: Work.State, isInbound: Bool = true) -> Work {
        Work(
            number: sequence, item: item, media: items[item].media, label: items[item].plan.label, state: state,
            isInbound: isInbound, begun: now, queue: items[item].queue)
    }

    mutating func offer(_ item: Int, to agent: Int, as role: Work.Role = .owner) {
        sequence += 1
        var work = work(of: item, .alerting)
        work.role = role
        let pair = Scenario.Answers.Pair(agents[agent].plan.id, items[item].plan.id)
        let delay = answers.delay[pair] ?? .zero
        let offers = rules(of: item).offers
        let isAutomatic = offers.autoAnswer && role == .owner
        work.isAutomatic = isAutomatic
        // Whoever is asked by name is asked for no skills.
        if role == .owner { work.asked = asked(item) }
        work.ringsUntil = now + (offers.alert[work.media] ?? work.media.defaultAlert)
        if isAutomatic || answers.unanswered[pair, default: 0] == 0 { work.answersAt = isAutomatic ? now : now + delay }
        agents[agent].works.append(work)
        if role == .owner { items[item].phase = .alerting }
        result.offers.append(.init(now, items[item].plan.id, agents[agent].plan.id))
    }

    /// Takes the offers of an interaction back; nobody is to blame.
    mutating func withdraw(_ item: Int) {
        for agent in agents.indices {
            agents[agent].works.removeAll { $0.item == item && $0.state == .alerting && $0.role == .owner }
        }
        if items[item].phase == .alerting { items[item].phase = .waiting }
    }

    mutating func answer(_ agent: Int, _ work: Int) {
        guard let item = agents[agent].works[work].item else { return }
        let offer = agents[agent].works.remove(at: work)
        let pair = Scenario.Answers.Pair(agents[agent].plan.id, items[item].plan.id)
        if !offer.isAutomatic, let count = answers.declined[pair], count > 0 {
            if count < .max { answers.declined[pair] = count - 1 }
            result.declined.append(.init(now, items[item].plan.id, agents[agent].plan.id))
            guard offer.role == .owner else { return resumeOwner(of: item) }
            items[item].phase = .waiting
            items[item].excludedUntil[agents[agent].plan.id] = now + Self.exclusion
            let offers = rules(of: item).offers
            if offers.declineAction == .notResponding { agents[agent].isNotResponding = true }
            if offers.declineReturn == .front { items[item].isFront = true }
            refused(item, by: agent)
        } else if offer.role == .owner, items[item].media != .callback, let count = answers.connectFailed[pair],
            count > 0
        {
            if count < .max { answers.connectFailed[pair] = count - 1 }
            ledger.neverJoined(item, after: now - items[item].entered)
            items[item].phase = .waiting
            items[item].excludedUntil[agents[agent].plan.id] = now + Self.exclusion
        } else {
            accept(item, offer, agent)
        }
    }

    private mutating func accept(_ item: Int, _ offer: Work, _ agent: Int) {
        var work = offer
        (work.answersAt, work.ringsUntil) = (nil, nil)
        work.begun = now
        work.state = .connected
        guard work.role == .owner else { return begin(work, at: agent) }
        items[item].phase = .talking
        items[item].isFront = false
        ledger.answered(item, rules(of: item), items[item].countedMedia, after: now - items[item].entered, at: now)
        let dial = items[item].plan.dial.dropFirst(items[item].dialled).first
        let isCalled = items[item].media == .callback && !items[item].hasBeenAnswered
        // Called in vain, it comes back to its owner, if that one called.
        if items[item].direct != agents[agent].plan.id { (items[item].preferred, items[item].direct) = ([], nil) }
        if isCalled, let dial {
            work.state = .dialing(until: now + dial.after, dial.outcome)
        } else {
            connected(item, agent)
        }
        begin(work, at: agent)
    }

    private mutating func connected(_ item: Int, _ agent: Int) {
        beginHandling(item, by: agent)
        items[item].hasBeenAnswered = true
        (items[item].preferred, items[item].direct) = ([], nil)
        if items[item].media == .callback { items[item].media = .voice }
        result.starts.append(.init(now, items[item].plan.id, agents[agent].plan.id))
    }

    mutating func timeOut(_ agent: Int, _ work: Int) {
        guard let item = agents[agent].works[work].item else { return }
        let offer = agents[agent].works.remove(at: work)
        let pair = Scenario.Answers.Pair(agents[agent].plan.id, items[item].plan.id)
        if let count = answers.unanswered[pair], count > 0, count < .max { answers.unanswered[pair] = count - 1 }
        result.unanswered.append(.init(now, items[item].plan.id, agents[agent].plan.id))
        agents[agent].isNotResponding = true
        guard offer.role == .owner else { return resumeOwner(of: item) }
        items[item].phase = .waiting
        refused(item, by: agent)
    }

    /// After five refusals the gap until the next offer doubles, up to 300 s. A direct offer that was refused is over.
    private mutating func refused(_ item: Int, by agent: Int) {
        items[item].refusals += 1
        if items[item].refusals >= 5 {
            let doubled = Int64(30) << Int64(min(10, items[item].refusals - 4))
            items[item].retryAt = now + .seconds(min(300, doubled))
        }
        if items[item].stages.first == .direct(agents[agent].plan.id) { leaveStage(item, at: now) }
    }

    // MARK: work

    /// Work begins: what it interrupts is held.
    mutating func begin(_ work: Work, at agent: Int) {
        var work = work
        interrupt(agent, for: work)
        if work.state == .connected { work.runsSince = now }
        agents[agent].works.append(work)
    }

    mutating func interrupt(_ agent: Int, for work: Work) {
        for place in agents[agent].works.indices {
            let other = agents[agent].works[place]
            let isOpen = agents[agent].utilization[other.media].mayBeInterruptedBy.contains(work.media)
            let isBegun = other.state == .connected || other.state == .held || other.isDialing
            guard isOpen, other.media != work.media, isBegun else { continue }
            stopClock(agent, place)
            agents[agent].works[place].interruptedBy.insert(work.number)
        }
    }

    mutating func resume(_ agent: Int, after number: Int) {
        for place in agents[agent].works.indices {
            agents[agent].works[place].interruptedBy.remove(number)
            startClock(agent, place)
        }
    }

    /// What was worked until now is no longer left.
    mutating func stopClock(_ agent: Int, _ work: Int) {
        guard let since = agents[agent].works[work].runsSince else { return }
        agents[agent].works[work].runsSince = nil
        if let item = agents[agent].works[work].item {
            guard agents[agent].works[work].role == .owner else { return }
            items[item].left = items[item].left.map {
                TimeSpan(microseconds: $0.microseconds - (now - since).microseconds)
            }
        } else if let until = agents[agent].works[work].busyUntil {
            agents[agent].works[work].busyUntil = now + (until - now)
        }
    }

    mutating func startClock(_ agent: Int, _ work: Int) {
        let it = agents[agent].works[work]
        if it.state == .connected, it.interruptedBy.isEmpty, it.runsSince == nil {
            agents[agent].works[work].runsSince = now
        }
    }

    mutating func workEnds(_ agent: Int, _ work: Int) {
        let it = agents[agent].works[work]
        switch it.state {
        case .afterContact: leave(agent, work)
        case .dialing(_, let outcome):
            guard let item = it.item else { return }
            items[item].dialled += 1
            if outcome == .connected {
                agents[agent].works[work].state = .connected
                startClock(agent, work)
                connected(item, agent)
            } else {
                leave(agent, work)
                ledger.notReached(
                    item, rules(of: item), items[item].countedMedia, after: it.begun - items[item].entered, at: it.begun
                )
                let callback = rules(of: item).callback
                if items[item].dialled >= callback.attempts { return end(item, .exhausted) }
                items[item].phase = .scheduled(now + callback.gap)
            }
        default:
            if let item = it.item {
                complete(item)
            } else {
                leave(agent, work)
            }
        }
    }

    /// Its handling is over: everybody's part in it ends.
    mutating func complete(_ item: Int) {
        // Who was being called has not been talked with.
        let isDialing = owner(of: item).map { agents[$0.agent].works[$0.work].isDialing } ?? false
        if !isDialing {
            result.completed[items[item].plan.id] = now
            scheduleRepeats(of: item)
        }
        end(item, isDialing ? .cancelled : .completed)
        for agent in agents.indices {
            while let work = agents[agent].works.firstIndex(where: { $0.item == item && !$0.isAfterContact }) {
                segmentEnds(agent, work)
            }
        }
    }

    /// An agent's part is over, but for the work after it.
    mutating func segmentEnds(_ agent: Int, _ work: Int) {
        stopClock(agent, work)
        guard let item = agents[agent].works[work].item, agents[agent].works[work].state != .alerting else {
            return leave(agent, work)
        }
        let wanted = items[item].plan.afterContact
        let length: TimeSpan
        var isCutOff = false
        switch rules(of: item).offers.afterContactWork {
        case .none, .optional, .agentRequested: length = .zero
        case .mandatory: length = wanted
        case .mandatoryTimed(let limit, let isFixed):
            isCutOff = isFixed || limit <= wanted
            length = isCutOff ? limit : wanted
        }
        agents[agent].works[work].state = .afterContact(until: now + length)
        agents[agent].works[work].isCutOff = isCutOff
        agents[agent].works[work].interruptedBy = []
        if length == .zero { leave(agent, work) }
    }

    /// The agent has it no longer; its idle clock begins.
    mutating func leave(_ agent: Int, _ work: Int) {
        let it = agents[agent].works.remove(at: work)
        if it.state != .alerting {
            agents[agent].lastEnd = now
            if it.isInbound { agents[agent].lastInboundEnd = now }
            if let item = it.item, it.isInbound, it.isAfterContact {
                ledger.handled(it.queue ?? items[item].queue, it.media, now - it.begun, by: agent, at: now)
            }
        }
        resume(agent, after: it.number)
    }

    func owner(of item: Int) -> (agent: Int, work: Int)? {
        for agent in agents.indices {
            let work = agents[agent].works.firstIndex { $0.item == item && $0.role == .owner && !$0.isAfterContact }
            if let work { return (agent, work) }
        }
        return nil
    }

    /// After a consult that came to nothing.
    mutating func resumeOwner(of item: Int) {
        guard let (agent, work) = owner(of: item), agents[agent].works[work].state == .held else { return }
        agents[agent].works[work].state = .connected
        startClock(agent, work)
    }
}
