internal import Primitives

/// Deadlines, escalations and re-prioritisation (routing-semantics 14).
extension WorkItemTurn {
    private static let priorityLimit: Int64 = 25_000_000

    func hasPassed(_ time: Instant?) -> Bool { time.map { $0 <= context.now } ?? false }

    /// Records the deadlines that have passed. An item that an agent has meets its SLA and skips its due escalations.
    mutating func passDeadlines() {
        guard conversation.isActive else { return }
        if conversation.owner != nil {
            while progress.plan.takeEscalation(at: context.now) != nil {}
            if hasPassed(progress.breachTime) { progress.hasMetSLA = true }
        } else if hasPassed(progress.breachTime), isTimer || progress.breachTime != context.now {
            progress.breachedAt = context.now
            fired.append(Announcement("breached"))
        } else if hasPassed(progress.riskTime) {
            progress.isAtRisk = true
            fired.append(Announcement("atRisk"))
        }
        if hasPassed(progress.dueSoonTime) {
            progress.isDueSoon = true
            fired.append(Announcement("dueSoon"))
        }
        if hasPassed(progress.dueTime) {
            progress.isOverdue = true
            fired.append(Announcement("due"))
        }
    }

    /// Installs a new plan. A date that moves into the future fires again; a breach stays.
    mutating func adopt(_ plan: WorkPlan) {
        let old = progress.plan
        if context.planted == .escalateTwice { progress.plan = plan } else { progress.plan.adopt(plan) }
        if !hasPassed(plan.dueSoon) { progress.isDueSoon = false }
        if !hasPassed(plan.dueDate) { progress.isOverdue = false }
        if !hasPassed(plan.expirationDate) { progress.expiredAt = nil }
        // The node's clock can be ahead of the shard's, so a resume alone must not rearm these.
        guard plan.sla != old.sla else { return }
        if !hasPassed(plan.atRisk) { progress.isAtRisk = false }
        if !hasPassed(plan.slaDeadline) { progress.hasMetSLA = false }
    }

    /// Applies the due escalations in order. While the item has a ticket, it stops before the first move.
    mutating func escalate() {
        var (request, plan) = (routing, progress.plan)
        while let action = plan.takeEscalation(at: context.now), conversation.isShelved || !action.isMove {
            progress.plan = plan
            progress.escalations += 1
            var result: [Notice.Pair] = []
            switch action {
            case .setPriority(let priority): request.priority = priority
            case .addPriority(let points): request.priority = Self.priority(request.priority, adding: points)
            case .moveToQueue(let queue):
                progress.workbin = nil
                inner.shelve(for: queue)
                result = [.init("queue", .text(queue.key))]
            case .moveToWorkbin(let workbin):
                progress.workbin = workbin
                result = [.init("workbin", .text(workbin))]
            case .alert: break
            }
            if !action.isMove, action != .alert { result = [.number("priority", request.priority)] }
            let fields: [Notice.Pair] = [.init("action", .text(action.name)), .number("step", progress.escalations)]
            fired.append(Announcement("escalated", fields, result: result))
        }
        request.recall = nil
        inner.reroute(request)
    }

    /// Adds the points that are due and sets the ticket's recall, in one message to the queue.
    mutating func reprioritise(recalling recall: RoutingRequest.Recall?) {
        var request = routing
        let old = request.priority
        request.priority = max(old, Self.priority(old, adding: progress.plan.takeRaise(at: context.now)))
        request.recall = recall
        inner.reroute(request)
        guard request.priority != old else { return }
        fired.append(
            Announcement("reprioritised", [.number("from", old)], result: [.number("priority", request.priority)]))
    }

    private static func priority(_ priority: Int32, adding points: Int32) -> Int32 {
        Int32(max(-priorityLimit, min(priorityLimit, Int64(priority) + Int64(points))))
    }
}

/// The deadlines that have yet to fire.
extension WorkItemProgress {
    fileprivate var breachTime: Instant? { pausedAt == nil && breachedAt == nil && !hasMetSLA ? plan.slaDeadline : nil }
    fileprivate var riskTime: Instant? { breachTime == nil || isAtRisk ? nil : plan.atRisk }
    fileprivate var dueSoonTime: Instant? { isDueSoon ? nil : plan.dueSoon }
    fileprivate var dueTime: Instant? { isOverdue ? nil : plan.dueDate }

    /// Returns the next time at which a decision would change something without a reply from the queue.
    func nextTimer(in conversation: ConversationState) -> Instant? {
        guard conversation.isActive else { return nil }
        var next = Instant.earlier(dueSoonTime, dueTime)
        func include(_ time: Instant?) { next = Instant.earlier(next, time) }
        if !conversation.isLeaving, expiredAt == nil { include(plan.expirationDate) }
        guard conversation.owner == nil else { return next }
        include(riskTime)
        include(breachTime)
        guard !conversation.isLeaving else { return next }
        include(plan.nextRaise)
        guard claim == nil else { return next }
        switch conversation.work?.routing.recall {
        case nil: include(plan.nextEscalation)
        case .report: include(plan.nextMove)
        case .release: break
        }
        return next
    }
}

extension WorkPlan {
    /// The time of the first escalation that moves the item.
    var nextMove: Instant? {
        var rest = self
        while let time = rest.nextEscalation {
            if rest.takeEscalation(at: time)?.isMove == true { return time }
        }
        return nil
    }
}

extension EscalationAction {
    fileprivate var isMove: Bool {
        switch self {
        case .moveToQueue, .moveToWorkbin: true
        case .setPriority, .addPriority, .alert: false
        }
    }
}
