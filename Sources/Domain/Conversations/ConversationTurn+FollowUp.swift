public import Primitives

/// Snoozes a conversation, and brings a snoozed or ended one back (docs/design/routing-semantics.md, section 5).
///
/// A snoozed conversation is open and has no ticket, so no queue or agent holds any state for it.
extension ConversationTurn {
    mutating func followUp(_ action: FollowUpAction, by agent: AgentID?) -> ConversationReply {
        guard let work = state.work else { return .unknown }
        guard work.media.isWritten else { return .followUpRefused(.notWritten) }
        switch action {
        case .snooze(let until): return snooze(until: min(until, context.now + FollowUp.longestSnooze), by: agent)
        case .wake: return wakeEarly(by: agent)
        case .reopen(let queue): return reopen(in: queue, by: agent)
        case .returnFailedReply(let number, let author, let queue): return returnFailedReply(number, author, queue)
        case .dismiss:
            if work.snooze != nil, let reason = state.followUpEnd { requestEnd(reason) }
            return .done
        }
    }

    // MARK: snoozing

    private mutating func snooze(until: Instant, by agent: AgentID?) -> ConversationReply {
        guard state.isActive, let work = state.work else { return .alreadyEnded }
        guard !state.isLeased else { return .leased }
        if var snooze = work.snooze {
            guard agent == nil || agent == snooze.agent else { return .followUpRefused(.notYours) }
            snooze.until = until
            set(snooze)
            return .done
        }
        if let agent, agent != state.owner?.agent { return .notOwner }
        guard !state.isLeaving else { return .leaving }
        guard state.isAlone else { return .consulting }
        set(FollowUp(for: state.owner?.agent ?? work.routing.targets.direct, since: context.now, until: until))
        withdraw(.snooze, to: nil)
        return .done
    }

    private mutating func set(_ snooze: FollowUp) {
        log(.followUpSet(snooze))
        notice("conversation.snoozed", snooze.agentField + [.init("until", .time(snooze.until ?? context.now))])
    }

    /// Leaves the conversation without a ticket, once its queue has withdrawn the last one.
    mutating func beginSnooze() {
        log(.shelved(state.currentQueue))
        // The snooze has ended during the withdrawal.
        if state.work?.snooze == nil { enqueueFollowUp(nil) }
    }

    /// Changes the queue, the routing or the agent to which a snoozed conversation returns.
    mutating func changeSnoozed(_ change: ConversationChange) -> ConversationReply {
        guard state.isShelved, var snooze = state.work?.snooze else { return .leaving }
        changeFallback(change)
        guard let agent = change.agent, agent != snooze.agent else { return .done }
        publishEnd(of: snooze, cause: "reassigned")
        snooze.agent = agent
        set(snooze)
        return .done
    }

    // MARK: waking

    mutating func wakeIfDue() {
        if let end = state.snoozeEnd, end <= context.now { wake(.due) }
    }

    private mutating func wakeEarly(by agent: AgentID?) -> ConversationReply {
        guard state.isActive else { return .alreadyEnded }
        guard let snooze = state.work?.snooze else { return .followUpRefused(.notSnoozed) }
        guard agent == nil || agent == snooze.agent else { return .followUpRefused(.notYours) }
        guard state.isShelved else { return .leaving }
        wake(.woken, approach: agent == nil ? nil : .own)
        return .done
    }

    /// Ends the snooze, if there is one.
    mutating func wake(_ cause: FollowUp.Cause, approach: Approach? = nil, failedMessage: UInt64? = nil) {
        guard state.isActive, var followUp = state.work?.snooze else { return }
        publishEnd(of: followUp, cause: cause.rawValue)
        followUp.cause = cause
        followUp.returned = context.now
        followUp.failedMessage = failedMessage
        log(.followUpSet(followUp))
        if state.isShelved { enqueueFollowUp(approach) }
    }

    mutating func publishEnd(of snooze: FollowUp, cause: String) {
        notice("conversation.snoozeEnded", snooze.agentField + [.init("cause", .text(cause))])
    }

    /// Issues a ticket that waits for the follow-up's agent first, and then for the queue's members.
    /// - Parameter approach: connects that agent at once. If the agent refuses, the next ticket waits instead.
    private mutating func enqueueFollowUp(_ approach: Approach?) {
        guard let work = state.work else { return }
        let agent = work.followUp?.agent
        var routing = work.routing.served
        routing.targets = TargetedAgents(direct: agent)
        routing.closing = nil
        routing.isFollowUp = true
        log(.rerouted(routing))
        enqueue(for: agent.flatMap { agent in approach.map { Assignment(agent, $0) } })
    }

    // MARK: reopening

    private mutating func reopen(in queue: QueueID?, by agent: AgentID?) -> ConversationReply {
        if let refusal = reopeningRefusal { return refusal }
        if let agent, !state.segments.contains(where: { $0.agent == agent && $0.hasServedCustomer }) {
            return .followUpRefused(.notYours)
        }
        reopen(.reopened, for: agent ?? state.lastAgent, in: queue, approach: agent == nil ? nil : .own)
        return .done
    }

    private mutating func returnFailedReply(
        _ number: UInt64, _ author: AgentID?, _ queue: QueueID?
    ) -> ConversationReply {
        guard state.transcript?.deliveries.state(of: number) == .failed else { return .followUpRefused(.notFailed) }
        guard state.work?.followUp?.failedMessage != number else { return .done }
        if state.isActive {
            guard !state.isLeaving else { return .leaving }
            wake(.replyFailed, approach: .forced, failedMessage: number)
            return .done
        }
        if let refusal = reopeningRefusal { return refusal }
        reopen(.replyFailed, for: author ?? state.lastAgent, in: queue, approach: .forced, failedMessage: number)
        return .done
    }

    private var reopeningRefusal: ConversationReply? {
        if state.isErased { return .followUpRefused(.erased) }
        if state.isActive { return .followUpRefused(.notEnded) }
        return state.isOpen || !state.participants.isEmpty ? .leaving : nil
    }

    private mutating func reopen(
        _ cause: FollowUp.Cause, for agent: AgentID?, in queue: QueueID?, approach: Approach?,
        failedMessage: UInt64? = nil
    ) {
        guard var work = state.work else { return }
        var followUp = FollowUp(for: agent, since: context.now, until: nil)
        followUp.cause = cause
        followUp.returned = context.now
        followUp.failedMessage = failedMessage
        work.followUp = followUp
        work.queue = queue ?? work.queue
        work.lease = nil
        log(.reopened(work))
        notice("conversation.reopened", followUp.agentField + [.init("cause", .text(cause.rawValue))])
        enqueueFollowUp(approach)
    }
}

extension ConversationState {
    /// When the snooze ends at the latest. Nil unless the conversation is snoozed.
    public var snoozeEnd: Instant? { isShelved && isOpen ? work?.snooze?.until : nil }

    /// The end reason of a follow-up that ends without an agent, which is never an abandon. Nil for other work.
    var followUpEnd: EndReason? {
        guard let work, work.snooze != nil || work.routing.isFollowUp || pending?.kind == .snooze else { return nil }
        return lastAgent == nil ? .cancelled : .completed
    }
}

extension Segment {
    /// Whether the agent talked with the customer, as opposed to being consulted or listening.
    public var hasServedCustomer: Bool { connected != nil && !role.isSilent && role != .consult }
}

extension FollowUp {
    fileprivate var agentField: [Notice.Pair] { agent.map { [.init("agent", .text($0.key))] } ?? [] }
}
