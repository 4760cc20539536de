internal import Primitives

/// What a queue lets go of unserved, and rules that open it further by how it stands (routing-semantics 4).
extension QueueTurn {
    /// What has waited too long, or waits for nobody, leaves.
    mutating func flowOutIfUnservable(_ ticket: Ticket) {
        guard let overflow = state.settings.overflow, let queued = state.tickets[ticket],
            isUnservable(queued, overflow, isUnstaffed)
        else { return }
        flowOut(queued, overflow)
    }

    private func isUnservable(_ queued: QueuedTicket, _ overflow: Overflow, _ isUnstaffed: Bool) -> Bool {
        guard queued.mayFlowOut(by: overflow) else { return false }
        let isTooLong = queued.flowOutTime(overflow).map { $0 <= queued.asOf } ?? false
        // Somebody whom it names is waited for.
        let isNamed = queued.waitsWhileAway || queued.aims.contains { !view.isAway($0.agent) }
        return isTooLong || !isNamed && isUnstaffed
    }

    /// One that has just come, and cannot be offered at once, leaves where as many wait as may. Somebody who has just got
    /// free, or of whom nothing was heard, is waited for, so the line may be longer for a moment.
    /// - Parameter others: so many are leaving, and stand in the line until their conversations have heard of it.
    /// - Returns: whether it leaves.
    @discardableResult
    mutating func flowOutIfTooMany(_ ticket: Ticket, besides others: Int = 0) -> Bool {
        guard let overflow = state.settings.overflow, let limit = overflow.maxWaiting,
            state.waitingCount - state.line.outOfHours - others > limit, let queued = state.tickets[ticket],
            queued.mayFlowOut(by: overflow)
        else { return false }
        // A new leader hears of its members within moments.
        let graceEnd =
            context.hasInstantDelivery
            ? nil : view.askedAt.map { $0 + Self.pause }.flatMap { $0 > context.now ? $0 : nil }
        if let graceEnd { view.retryAt = min(view.retryAt ?? graceEnd, graceEnd) }
        if graceEnd != nil || isAwaited(queued) || queued.aims.contains(where: { !view.hasSnapshot(of: $0.agent) }) {
            view.newcomers.append(ticket)
            return false
        }
        flowOut(queued, overflow)
        return true
    }

    /// Now more is known of agents: the last who came are the first to leave.
    mutating func reconsiderNewcomers() {
        let newcomers = view.newcomers
        view.newcomers = []
        var leaving = 0
        for ticket in newcomers.reversed() where flowOutIfTooMany(ticket, besides: leaving) { leaving += 1 }
        view.newcomers.reverse()
    }

    private mutating func flowOut(_ queued: QueuedTicket, _ overflow: Overflow) {
        log(.flowedOut(queued.ticket))
        deferExit(of: queued)
        publish("queue.flowedOut", queued.ticket)
        let action: OverflowAction =
            switch overflow.action {
            case .queue(let queue): .queue(queue)
            case .callback: .callback(boost: state.settings.callback.priorityBoost)
            case .message: .message
            case .end: .end
            }
        send(to: queued.ticket.conversation, .leaveQueue(queued.ticket, action))
    }

    /// Before the next of more decisions than one may hold.
    static let pause = TimeSpan.milliseconds(50)

    /// Whether everything is to leave because no member is on queue and responds. Who was not heard of may be.
    private var isUnstaffed: Bool {
        guard state.settings.overflow?.flowsOutWithoutAgents ?? false else { return false }
        return state.roster.members.keys.allSatisfy { view.isAway($0) }
    }

    /// The last agent is gone: whoever waits leaves, as many as one decision may look at; the others with the next.
    mutating func flowOutIfUnstaffed() {
        guard let overflow = state.settings.overflow, isUnstaffed else { return }
        // A backlog of work items that all stay needs no scan.
        guard overflow.isMove || state.tickets.typedItemCount < state.tickets.count else { return }
        var leaving: [QueuedTicket] = []
        state.line.all.forEach { _, ticket in
            if let queued = state.tickets[ticket], isUnservable(queued, overflow, true) { leaving.append(queued) }
            return leaving.count < QueueState.retriesPerDecision
        }
        for queued in leaving { flowOut(queued, overflow) }
        if leaving.count == QueueState.retriesPerDecision { view.retryAt = context.now + Self.pause }
    }

    // MARK: conditional groups

    /// Each rule is asked when it becomes current; one whose time comes while it rings, when the offer is over.
    mutating func askRules(of ticket: Ticket) {
        if !view.asking.isEmpty { view.asking.remove(ticket) }
        while let queued = state.tickets[ticket], queued.state == .waiting, queued.progress.stage == .own,
            case .conditionalGroups(let rules) = state.settings.routing.method,
            let current = queued.progress.nextRule(of: rules)
        {
            let number = queued.progress.rulesAsked
            guard number == 0 || current <= queued.asOf else { return }
            guard let metrics = metrics(of: rules[number].queue) else {
                view.asking.insert(ticket)
                return
            }
            log(.ruleAsked(ticket, holds: rules[number].holds(metrics, for: queued.media)))
        }
    }

    /// How a queue stands; nil while another one is being asked. Who does not answer in time is unknown.
    private mutating func metrics(of queue: QueueID) -> QueueMetrics? {
        if queue == state.id { return metrics() }
        if let known = view.others.metrics(of: queue, in: context) { return known }
        if view.others.beginRequest(queue, at: context.now) {
            outgoing.append(.soft(QueueCommand.measure(for: state.id), to: queue.key))
            let end = context.now + OtherQueues.timeout
            view.retryAt = min(view.retryAt ?? end, end)
        }
        return nil
    }

    /// Whoever stands further behind hears the answers, too, once there are no more questions.
    mutating func askAgain() {
        guard !view.asking.isEmpty, !view.others.hasPendingRequests(at: context.now) else { return }
        let asking = view.asking.filter { state.tickets[$0] != nil }.sorted(by: ranksHigher)
        view.asking = Set(asking.dropFirst(QueueState.retriesPerDecision))
        if !view.asking.isEmpty { view.retryAt = min(view.retryAt ?? .distantFuture, context.now + Self.pause) }
        for ticket in asking.prefix(QueueState.retriesPerDecision) {
            advance(ticket)
            push(ticket)
        }
    }

    mutating func metrics() -> QueueMetrics {
        let (now, shares) = (context.now, present())
        let waiting = UInt64(state.waitingCount)
        let counts = (state.figures.halfHours.current(at: now)?.media ?? [:]).filter {
            state.settings.answerTime(of: $0.key) != nil
        }.values
        var waits: [MediaType: Double] = [:]
        for media in MediaType.allCases {
            waits[media] =
                state.expectedWait(media, position: Double(waiting + 1), shares: shares, at: now)?.seconds
        }
        return QueueMetrics(
            waiting: waiting, serviceLevel: counts.reduce(ContactCounts(), +).serviceLevel, expectedWait: waits)
    }
}

extension Overflow {
    fileprivate var isMove: Bool { if case .queue = action { true } else { false } }
}

extension QueuedTicket {
    /// A callback or a work item with a worktype can move to another queue, but an overflow never ends it.
    func mayFlowOut(by overflow: Overflow) -> Bool {
        let isKept = !overflow.isMove && (media == .callback || ticket.conversation.isTypedWorkItem)
        return isInLine && role == .owner && progress.stage != .leaving && !isKept && !awaitsOpening
    }

    /// When it has waited too long; nil: never. A call that was promised may be for the day after closing.
    func flowOutTime(_ overflow: Overflow) -> Instant? {
        // A closing may move written messages to another queue, but never ends them.
        let isKept = !overflow.isMove && routing.line != nil && media.waitsForOpening
        let closing = overflow.flowsOutAtClosing && media != .callback && !isKept ? routing.closing : nil
        let start = routing.opening.map { max(entered, min($0, asOf)) } ?? entered
        return [overflow.maxWait.map { start + $0 }, closing].compactMap(\.self).min()
    }

    mutating func ask(_ rules: [ConditionalRule], holds: Bool, _ settings: QueueSettings, _ roster: Roster) {
        progress.ask(rules, holds: holds)
        follow(settings, roster)
    }
}

extension ConditionalRule {
    /// An unknown metric is false.
    fileprivate func holds(_ metrics: QueueMetrics, for media: MediaType) -> Bool {
        let found: Double? =
            switch metric {
            case .waiting: metrics.waiting.map { Double($0) }
            case .serviceLevel: metrics.serviceLevel.map { $0 * 100 }
            case .ewt: metrics.expectedWait[media]
            }
        guard let found else { return false }
        return switch comparison {
        case .lessThan: found < value
        case .lessThanOrEqual: found <= value
        case .greaterThan: found > value
        case .greaterThanOrEqual: found >= value
        }
    }
}
