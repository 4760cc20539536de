public import Primitives

extension ConversationState {
    /// Applies the conversation's rules from section 2 of docs/design/offer-protocol.md, and handles API requests.
    public func decide(
        _ command: ConversationCommand, soft: inout Soft, in context: inout DecisionContext
    ) -> Decision<ConversationState> {
        var turn = ConversationTurn(self, context: context)
        let reply = turn.take(command)
        return turn.decision(reply, since: self)
    }
}

/// One decision of a conversation in progress. It collects the events, messages and archive entries.
package struct ConversationTurn {
    package private(set) var state: ConversationState
    let context: DecisionContext
    var events: [ConversationEvent] = []
    var outgoing: [Outgoing] = []
    var notices: [Notice] = []
    var archived: [Archived] = []
    /// The queue to which a typed work item has returned from its owner in this turn, with its waiting time.
    var returnedTo: QueueID?

    package init(_ state: ConversationState, context: DecisionContext) {
        self.state = state
        self.context = context
    }

    /// Ends the turn that started with the state `before`.
    package mutating func decision(
        _ reply: ConversationReply, since before: ConversationState
    ) -> Decision<ConversationState> {
        if !events.isEmpty {
            correctReplies()
            keepVerification(of: before)
            updateJourney(since: before)
        }
        updateMentions(since: before)
        linkDependents(since: before)
        return Decision(
            reply, events: events, after: state, outgoing: outgoing, notices: notices, archived: archived,
            erasesCachedReplies: events.contains(where: \.outdatesCachedReplies))
    }

    package mutating func take(_ command: ConversationCommand) -> ConversationReply {
        switch command {
        case .create(let work): return create(work)
        case .follow(let work, let window): return follow(work, within: window)
        case .connected(let ticket, let connection, let attempts): connected(ticket, connection, attempts)
        case .withdrawn(let ticket, let wasConnected, let triedDirect, let attempts):
            withdrawn(ticket, wasConnected: wasConnected, triedDirect: triedDirect, attempts)
        case .tooLate(let ticket): tooLate(ticket)
        case .replyCounted(let entry, let time): replyCounted(entry, at: time)
        case .leaveQueue(let ticket, let action): leaveQueue(ticket, action)
        case .wrapUpTimedOut(let ticket, let attempt, let code):
            wrapUpTimedOut(SegmentID(ticket, attempt: attempt), code)
        case .codeAwaited(let ticket, let agent): codeAwaited(ticket, by: agent)
        case .end(let agent): return end(by: agent)
        case .abandon: return abandon()
        case .checked(let request, let right): return take(request, with: right)
        case .finish(let reason, let agent): return end(by: agent, as: reason)
        case .change(let change): return self.change(change)
        case .transfer(let transfer): return self.transfer(transfer)
        case .transferOut(let number, let agent): return transferOut(to: number, by: agent)
        case .consult(let transfer): return consult(transfer)
        case .changeConsult(let change, let agent): return changeConsult(change, by: agent)
        case .join(let participation, let agent): return join(participation, by: agent)
        case .leave(let segment, let agent): return leave(segment, by: agent)
        case .connectFailed(let agent): return connectFailed(by: agent)
        case .callBack(let callback, let boost): return callBack(callback, boost: boost)
        case .dialled(let outcome, let rules, let agent): return dialled(outcome, rules, by: agent)
        case .agentLost(let ticket, let attempt, let then): agentLost(ticket, attempt, then)
        case .handle(let change, let agent): return handle(change, by: agent)
        case .wrapUp(let segment, let code, let notes, let agent): return wrapUp(segment, code, notes, agent)
        case .requestWrapUp(let segment, let agent): return requestWrapUp(segment, by: agent)
        case .add(let id, let media, let queue, let over, let agent):
            return add(id, media, in: queue, after: over, by: agent)
        case .giveReason(let reason):
            guard state.exists else { return .unknown }
            if state.isErased || state.reasons.contains(reason) { return .done }
            guard state.reasons.count < ProtocolLimits.reasons else { return .crowded }
            log(.reasonGiven(reason))
        case .post(let content): return post(content)
        case .postIf(let content, let ticket, let afterEnd): return post(content, under: ticket, afterEnd: afterEnd)
        case .putAside(let items): return restoreMessages(items)
        case .redact(let step): return redact(step)
        case .refer(let id): return .referred(id)
        case .locate: return state.work == nil ? .unknown : .located(state.ticket, state.currentQueue)
        case .view: return state.work.map { .view(ConversationView(state, work: $0)) } ?? .unknown
        case .useLease(let claim, let action): return useLease(claim, action)
        case .reportDelivery(let report): return reportDelivery(report)
        case .followUp(let action, let agent): return followUp(action, by: agent)
        case .due:
            expireLeaseIfDue()
            wakeIfDue()
        case .claimKey: break
        case .identify(let customer): return link(to: customer, isVerified: true)
        case .claim(let customer): return link(to: customer, isVerified: false)
        case .link(let customer, let basis): return link(to: customer, isVerified: !basis.isClaim, by: basis)
        case .unlink(let customer, let names): return unlink(from: customer, dropping: names)
        case .addTask(let task, let customer): return addTask(task, startedWith: customer)
        case .protect(let isProtected): return protect(isProtected)
        case .retain(let isRetained): return retain(isRetained)
        case .holdFor(let customers): return hold(for: customers)
        case .erase(let customer): return erase(of: customer)
        case .recovered(let shard): recovered(shard)
        case .copy: return state.copy
        case .restore(let state): return restore(state)
        }
        return .done
    }

    package mutating func log(_ event: ConversationEvent) {
        events.append(event)
        state.apply(event, at: context.now)
    }

    mutating func sendToQueue(_ command: QueueCommand) {
        outgoing.append(.logged(command, to: state.currentQueue.key))
    }

    // MARK: requests

    mutating func create(_ work: NewConversation) -> ConversationReply {
        if let existing = state.work { return .created(ConversationView(state, work: existing), isNew: false) }
        log(.created(work))
        if work.routing.isDegraded { notice("conversation.classificationDegraded", []) }
        if work.identification == .ambiguous { notice("conversation.customerAmbiguous", []) }
        startInteraction()
        return .created(ConversationView(state, work: state.work ?? work), isNew: true)
    }

    private mutating func end(by agent: AgentID?, as reason: EndReason? = nil) -> ConversationReply {
        guard state.exists else { return .unknown }
        guard state.isOpen else { return .alreadyEnded }
        if let agent, (state.owner?.agent ?? state.work?.snooze?.agent) != agent { return .notOwner }
        requestEnd(reason ?? (state.owner == nil ? state.followUpEnd ?? .cancelled : .completed))
        return .done
    }

    private mutating func abandon() -> ConversationReply {
        guard state.exists else { return .unknown }
        guard state.isOpen else { return .alreadyEnded }
        guard !state.isToBeCalled else { return .isCallback }
        guard state.owner == nil else { return .alreadyConnected }
        requestEnd(state.followUpEnd ?? .abandoned)
        return .done
    }

    /// Abandon, end and cancel always take effect. During a pending withdrawal, this only records the request.
    package mutating func requestEnd(_ reason: EndReason) {
        guard state.requestedEnd == nil else { return }
        if state.isLeased { return endSelfService(as: reason) }
        if state.isShelved { return close(as: reason) }
        log(.endWished(reason))
        dismissAll(.end)
        if state.pending == nil { withdraw(reason == .abandoned ? .abandon : .end, to: nil) }
    }

    mutating func withdraw(_ kind: WithdrawKind, to destination: Destination?) {
        log(.withdrawalAsked(kind, destination))
        sendToQueue(.withdraw(state.ticket, kind))
        if kind != .move, kind != .snooze, let owner = state.owner {
            outgoing.append(.logged(AgentCommand.over(state.ticket), to: owner.agent.key))
        }
    }

    /// Changes a conversation that is waiting or alerting. During a move, the next ticket carries the changes.
    private mutating func change(_ change: ConversationChange) -> ConversationReply {
        guard let work = state.work else { return .unknown }
        guard state.isOpen, state.requestedEnd == nil else { return .alreadyEnded }
        guard state.owner == nil else { return .alreadyConnected }
        if state.isLeased {
            changeFallback(change)
            return .done
        }
        if state.work?.snooze != nil { return changeSnoozed(change) }
        let queue = change.queue.flatMap { $0 == state.currentQueue ? nil : $0 }
        let changesTarget = queue != nil || change.due != nil || change.agent != nil
        guard !changesTarget || !state.isLeaving else { return .leaving }
        if let attributes = change.attributes, attributes != work.attributes { log(.attributesSet(attributes)) }
        let routing = change.applied(to: work.routing)
        if routing != work.routing {
            log(.rerouted(routing))
            if queue == nil, !state.isLeaving { sendToQueue(.change(state.ticket, routing)) }
            if let agent = change.agent { notice("conversation.assigned", [.init("agent", .text(agent.key))]) }
        }
        let isRescheduled = updateCallback(change)
        if queue != nil || isRescheduled {
            withdraw(.move, to: Destination(queue ?? state.currentQueue))
            if context.planted == .nextEarly { issueTicket() }
        }
        return .done
    }

    /// Returns the reason why the owner cannot transfer, hold or park the contact now, or nil if it can.
    package func transferRefusal(for agent: AgentID?) -> ConversationReply? {
        guard state.exists else { return .unknown }
        guard state.isOpen, state.requestedEnd == nil else { return .alreadyEnded }
        guard let owner = state.owner else { return .notConnected }
        if let agent, agent != owner.agent { return .notOwner }
        guard !state.isLeaving else { return .leaving }
        guard state.isAlone else { return .consulting }
        return state.isDialing ? .dialing : nil
    }

    /// The system that carries the call performs the transfer. The queue only counts it.
    private mutating func transferOut(to number: String, by agent: AgentID?) -> ConversationReply {
        if let refusal = transferRefusal(for: agent) { return refusal }
        log(.transferredOut(number))
        withdraw(.transfer, to: nil)
        notice("conversation.transferred", [.init("external", .flag(true))])
        return .done
    }

    private mutating func transfer(_ transfer: Transfer) -> ConversationReply {
        if let refusal = transferRefusal(for: transfer.by) { return refusal }
        guard let work = state.work, let owner = state.owner else { return .notConnected }
        if case .agent(let agent, let isOnQueue) = transfer.target {
            guard agent != owner.agent else { return .alreadyConnected }
            guard isOnQueue else { return .agentOffQueue }
        }
        log(.rerouted(transfer.applied(to: work.routing)))
        switch transfer.target {
        case .queue(let queue):
            withdraw(.transfer, to: Destination(queue, keepsAge: transfer.keepsAge, leaver: owner.agent))
            notice("conversation.transferred", [.init("queue", .text(queue.key))])
        case .agent(let agent, _):
            withdraw(.transfer, to: Destination(state.currentQueue))
            notice("conversation.transferred", [.init("agent", .text(agent.key))])
        }
        return .done
    }

    private mutating func handle(_ change: HandlingChange, by agent: AgentID?) -> ConversationReply {
        if let refusal = transferRefusal(for: agent) { return refusal }
        guard let owner = state.owner else { return .notConnected }
        guard let handling = change.applied(to: owner.handling) else { return .handledOtherwise(owner.handling) }
        handle(owner, handling)
        return .done
    }

    mutating func handle(_ owner: ConnectedAgent, _ handling: Handling) {
        log(.handled(handling))
        outgoing.append(
            .logged(AgentCommand.handled(state.ticket, attempt: owner.attempt, handling), to: owner.agent.key))
        notice(
            "conversation.\(handling == .active ? "resumed" : handling.rawValue)",
            [.init("agent", .text(owner.agent.key))])
    }

    // MARK: from the queue and the agent

    private mutating func connected(_ ticket: Ticket, _ connection: Connection, _ attempts: [FinishedAttempt]) {
        let participant = state.participant(ticket)
        guard participant != nil || state.isLive(ticket) else { return }
        log(.connected(ticket, connection, attempts: attempts))
        let segment = SegmentID(ticket, attempt: connection.attempt)
        let name =
            switch participant?.role {
            case .consult: "consulting"
            case .some: "joined"
            case nil: state.isDialing ? "dialing" : "connected"
            }
        notice(
            "conversation.\(name)",
            [
                .init("queue", .text((participant?.queue ?? state.currentQueue).key)),
                .init("agent", .text(connection.agent.key)),
                .init("segment", .text(segment.text)),
            ])
        if connection.isParked, state.requestedEnd == nil, let owner = state.owner { handle(owner, .parked) }
    }

    mutating func withdrawn(
        _ ticket: Ticket, wasConnected: Bool, triedDirect: Bool, _ attempts: [FinishedAttempt]
    ) {
        if let participant = state.participant(ticket) { return participantLeft(participant, attempts) }
        guard state.isLive(ticket) else { return }
        let hasTalked = wasConnected && !state.isToBeCalled || state.followUpEnd == .completed
        log(.withdrawn(ticket, triedDirect: triedDirect, attempts: attempts))
        let isOutbound = state.work?.outboundBy != nil && ticket.number == 1
        let requestedEnd = state.requestedEnd ?? (isOutbound && !wasConnected ? .failed : nil)
        guard let requestedEnd else { return state.successor != nil ? handOver() : requeue() }
        // A connected contact ends as completed. A work item or an external transfer ends with the requested reason.
        let keepsRequestedReason = state.work?.media == .workitem || requestedEnd == .transferredOut
        let reason =
            keepsRequestedReason
            ? requestedEnd : hasTalked ? .completed : (requestedEnd == .completed ? .cancelled : requestedEnd)
        close(as: reason)
    }

    mutating func close(as reason: EndReason) {
        if let snooze = state.work?.snooze { publishEnd(of: snooze, cause: "ended") }
        settleReply(isReplied: false)
        log(.ended(reason))
        notice("conversation.ended", [.init("endReason", .text(reason.description))])
        if let next = state.next { reopen(with: next) }
    }

    private mutating func tooLate(_ ticket: Ticket) {
        guard ticket == state.ticket, state.pending?.kind == .move else { return }
        log(.withdrawalFailed)
        if state.requestedEnd != nil { withdraw(.end, to: nil) }
    }

    /// Handles an overflow: the conversation continues in another queue with its waiting time, becomes a callback or
    /// ends.
    private mutating func leaveQueue(_ ticket: Ticket, _ action: OverflowAction) {
        guard state.isLive(ticket), state.requestedEnd == nil, state.pending == nil, state.owner == nil else {
            return
        }
        switch action {
        case .queue(let queue): return withdraw(.move, to: Destination(queue))
        case .noCall: return requestEnd(.flowOut)
        case .callback, .message, .end: break
        }
        // Do not end a contact that has become a callback in the meantime.
        guard !state.isToBeCalled else { return }
        if case .callback(let boost) = action, callBackInstead(boost) { return }
        if action == .message { notice("conversation.messageAsked", [.init("queue", .text(state.currentQueue.key))]) }
        requestEnd(.flowOut)
    }

    /// Handles the loss of a shard's log: tickets in its queues count as withdrawn (docs/models/recovery.md).
    private mutating func recovered(_ shard: ShardID) {
        resendMentions(on: shard)
        for participant in state.participants
        where context.shard(of: participant.queue.entity) == shard {
            participantLeft(participant, [])
            // The queue may still have the participant's ticket, and no later ticket would replace it.
            let ticket = Ticket(state.id, participant.ticket)
            outgoing.append(.logged(QueueCommand.withdraw(ticket, .callOff), to: participant.queue.key))
        }
        guard state.isOpen, context.shard(of: state.currentQueue.entity) == shard else { return }
        withdrawn(state.ticket, wasConnected: state.owner != nil, triedDirect: false, [])
    }

    package mutating func notice(_ name: String, _ fields: [Notice.Pair]) {
        notices.append(
            Notice(name, of: state.id.entity, division: state.work?.division ?? "", at: context.now, fields))
    }
}
