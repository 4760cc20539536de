internal import Primitives

/// Consults, failed connections and lost agents (docs/design/routing-semantics.md, sections 5 and 7).
extension ConversationTurn {
    /// Puts the customer on hold, and invites a given agent or any agent of a queue.
    mutating func consult(_ request: Transfer) -> ConversationReply {
        guard let work = state.work else { return .unknown }
        guard state.isOpen, state.requestedEnd == nil else { return .alreadyEnded }
        guard let owner = state.owner else { return .notConnected }
        if let agent = request.by, agent != owner.agent { return .notOwner }
        guard !state.isLeaving else { return .leaving }
        guard state.consult == nil else { return .consulting }
        guard state.participants.count < ProtocolLimits.participants else { return .crowded }
        guard owner.handling == .active else { return .handledOtherwise(owner.handling) }
        guard !state.isDialing else { return .dialing }
        var (queue, agent) = (state.currentQueue, AgentID?.none)
        switch request.target {
        case .queue(let other): queue = other
        case .agent(let other, let isFree):
            guard other != owner.agent, !state.takesPart(other) else { return .alreadyConnected }
            guard isFree else { return .agentOffQueue }
            agent = other
        }
        handle(owner, .held)
        invite(agent.map { Assignment($0) }, as: .consult, in: queue, request.applied(to: work.routing))
        return .done
    }

    mutating func changeConsult(_ change: ConsultChange, by agent: AgentID?) -> ConversationReply {
        guard state.work != nil else { return .unknown }
        guard state.isOpen, state.requestedEnd == nil else { return .alreadyEnded }
        guard let owner = state.owner else { return .notConnected }
        if let agent, agent != owner.agent { return .notOwner }
        guard !state.isLeaving else { return .leaving }
        guard let consult = state.consult, !consult.isLeaving, consult.talks || change == .cancel else {
            return .notConsulting
        }
        switch change {
        case .complete: withdraw(.transfer, to: nil)
        case .cancel:
            dismiss(consult, .callOff)
            resumeIfHeld()
        case .swap: handle(owner, owner.handling == .held ? .active : .held)
        }
        return .done
    }

    /// Takes the customer off hold.
    mutating func resumeIfHeld() {
        if let owner = state.owner, owner.handling == .held { handle(owner, .active) }
    }

    /// Makes the successor the owner, after the previous owner has left.
    mutating func handOver() {
        log(.handedOver)
        if context.format >= .v24 { sendToQueue(.handedOver(state.ticket)) }
        noticeConnected()
    }

    /// Publishes that the owner and the customer are connected.
    mutating func noticeConnected() {
        guard let owner = state.owner else { return }
        let segment = SegmentID(state.ticket, attempt: owner.attempt)
        notice(
            "conversation.connected",
            [
                .init("queue", .text(state.currentQueue.key)), .init("agent", .text(owner.agent.key)),
                .init("segment", .text(segment.text)),
            ])
    }

    // MARK: failed connections and lost agents

    /// Returns the customer to the queue, at the same position.
    mutating func connectFailed(by agent: AgentID?) -> ConversationReply {
        guard state.work != nil else { return .unknown }
        guard state.isOpen, state.requestedEnd == nil else { return .alreadyEnded }
        guard let owner = state.owner else { return .notConnected }
        if let agent, agent != owner.agent { return .notOwner }
        guard !state.isLeaving else { return .leaving }
        guard state.isAlone else { return .consulting }
        guard !state.isDialing else { return .dialing }
        log(.connectionFailed)
        returnToQueue(owner)
        notice("conversation.connectFailed", [.init("agent", .text(owner.agent.key))])
        return .done
    }

    /// Returns the ticket to its queue. Sends the routing request first, because the queue may have missed changes that
    /// were attached to a move that came too late.
    /// - Parameter retryAt: the time of the callback's next attempt.
    mutating func returnToQueue(_ owner: ConnectedAgent, retryAt: Instant? = nil) {
        guard let work = state.work else { return }
        sendToQueue(.change(state.ticket, work.routing, callsBack: state.isToBeCalled ? work.callback?.number : nil))
        sendToQueue(.failed(state.ticket, attempt: owner.attempt, retryAt: retryAt))
    }

    /// Handles the loss of an agent. A connected participant takes over from a lost owner. Without one, the
    /// conversation waits again with its waiting time, or ends.
    mutating func agentLost(_ ticket: Ticket, _ attempt: UInt32, _ then: OnAgentLost) {
        guard state.isOpen, state.requestedEnd == nil else { return }
        if let participant = state.participant(ticket), participant.connection?.attempt == attempt {
            dismiss(participant, .callOff)
            if participant.role == .consult, !state.isLeaving { resumeIfHeld() }
        }
        guard !state.isLeaving, ticket == state.ticket, state.owner?.attempt == attempt else { return }
        notice("conversation.agentLost", [.init("agent", .text(state.owner?.agent.key ?? ""))])
        if state.successor != nil { return withdraw(.transfer, to: nil) }
        switch then {
        case .requeue:
            if let work = state.work { log(.rerouted(work.routing.served)) }
            withdraw(.transfer, to: Destination(state.currentQueue))
        case .end: requestEnd(.completed)
        }
    }
}
