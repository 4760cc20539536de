internal import Primitives

/// Conference participants and listening supervisors (docs/design/routing-semantics.md, section 7).
extension ConversationTurn {
    mutating func join(_ request: Participation, by agent: AgentID?) -> ConversationReply {
        guard let work = state.work else { return .unknown }
        guard state.isOpen, state.requestedEnd == nil else { return .alreadyEnded }
        guard let owner = state.owner else { return .notConnected }
        if let agent, agent != owner.agent { return .notOwner }
        guard !state.isLeaving else { return .leaving }
        guard !state.isDialing else { return .dialing }
        if request.role.isSilent { return listen(request) }
        if let consult = state.consult, !consult.isLeaving {
            guard consult.talks, consult.agent == request.agent else { return .consulting }
            return merge(consult)
        }
        guard request.agent != owner.agent else { return .alreadyConnected }
        if state.takesPart(request.agent) { return .done }
        guard owner.handling == .active else { return .handledOtherwise(owner.handling) }
        guard state.participants.count < ProtocolLimits.participants else { return .crowded }
        guard request.isFree else { return .agentOffQueue }
        invite(
            Assignment(request.agent, request.isOwn ? .own : .offered), as: .conference, in: state.currentQueue,
            work.routing)
        return .done
    }

    /// Turns a consult into a conference of the customer, the owner and the consulted agent.
    private mutating func merge(_ consult: Participant) -> ConversationReply {
        log(.merged(consult.ticket))
        resumeIfHeld()
        notice("conversation.joined", [.init("agent", .text(consult.agent?.key ?? ""))])
        return .done
    }

    /// Adds a listening supervisor. This involves no queue and takes no slot.
    private mutating func listen(_ request: Participation) -> ConversationReply {
        let listening = state.segments.filter { $0.role.isSilent && $0.state == .connected }
        guard !listening.contains(where: { $0.agent == request.agent && $0.role == request.role }) else { return .done }
        guard listening.count < ProtocolLimits.participants else { return .crowded }
        log(.listened(state.lastTicket + 1, request.role, request.agent))
        notice("conversation.\(request.role)Began", [.init("agent", .text(request.agent.key))])
        return .done
    }

    /// Invites another agent, with a separate ticket.
    mutating func invite(
        _ assignment: Assignment?, as role: SegmentRole, in queue: QueueID, _ routing: RoutingRequest
    ) {
        guard let work = state.work, let owner = state.owner else { return }
        log(.invited(Participant(state.lastTicket + 1, in: queue, role, assignment?.agent)))
        let entry = Enqueue(
            ticket: Ticket(state.id, state.lastTicket), media: work.media, label: work.label,
            routing: routing.aimingAtNobody,
            exclusions: Exclusions(never: [owner.agent] + state.participants.compactMap { $0.connection?.agent }),
            role: role,
            assignment: assignment)
        outgoing.append(.logged(QueueCommand.enqueue(entry), to: queue.key))
    }

    /// - Parameter agent: the requester, who must be the participant or the owner.
    mutating func leave(_ id: SegmentID, by agent: AgentID?) -> ConversationReply {
        guard state.work != nil, id.ticket.conversation == state.id else { return .unknown }
        guard state.isOpen, state.requestedEnd == nil else { return .alreadyEnded }
        if let segment = state.segments.first(where: { $0.id == id }), segment.ended != nil || segment.role.isSilent {
            return stopListening(segment, by: agent)
        }
        let isGoing = id.ticket == state.ticket && state.pending?.kind == .transfer
        if isGoing, state.pending?.destination == nil { return .done }
        guard !state.isLeaving else { return .leaving }
        if id.ticket == state.ticket { return leaveAsOwner(by: agent) }
        guard let participant = state.participant(id.ticket) else { return .unknownSegment }
        if let agent, agent != state.owner?.agent, agent != participant.agent { return .notOwner }
        // An agent who talked with the customer may owe a wrap-up code. One who was only consulted or invited does not.
        dismiss(participant, participant.role == .conference && participant.talks ? .end : .callOff)
        if participant.role == .consult { resumeIfHeld() }
        return .done
    }

    /// Replies `done` if the segment has already ended, so that a retry succeeds.
    private mutating func stopListening(_ segment: Segment, by agent: AgentID?) -> ConversationReply {
        guard segment.ended == nil else { return .done }
        if let agent, segment.agent != agent { return .notOwner }
        log(.stoppedListening(segment.id))
        notice("conversation.\(segment.role)Ended", [.init("agent", .text(segment.agent.key))])
        return .done
    }

    /// Removes the owner, and leaves the customer with the connected participants.
    private mutating func leaveAsOwner(by agent: AgentID?) -> ConversationReply {
        guard let owner = state.owner else { return .notConnected }
        if let agent, agent != owner.agent { return .notOwner }
        guard state.consult?.isLeaving ?? true else { return .consulting }
        guard state.successor != nil else { return .notConsulting }
        withdraw(.transfer, to: nil)
        return .done
    }

    mutating func dismiss(_ participant: Participant, _ kind: WithdrawKind) {
        guard !participant.isLeaving else { return }
        log(.dismissed(participant.ticket))
        let ticket = Ticket(state.id, participant.ticket)
        outgoing.append(.logged(QueueCommand.withdraw(ticket, kind), to: participant.queue.key))
    }

    mutating func dismissAll(_ kind: WithdrawKind) { for one in state.participants { dismiss(one, kind) } }

    /// Removes a participant whose ticket has closed, connected or not. If this ends a consult, takes the customer off
    /// hold.
    mutating func participantLeft(_ participant: Participant, _ attempts: [FinishedAttempt]) {
        log(.withdrawn(Ticket(state.id, participant.ticket), triedDirect: false, attempts: attempts))
        notice(participant.role == .consult ? "conversation.consultEnded" : "conversation.left", [])
        guard participant.role == .consult, !participant.isLeaving, state.isOpen, !state.isLeaving else { return }
        resumeIfHeld()
    }
}

extension ConversationState {
    /// Whether the agent is a participant other than the owner.
    func takesPart(_ agent: AgentID) -> Bool { participants.contains { !$0.isLeaving && $0.agent == agent } }
}

extension ConversationState {
    /// The participant whom the owner consults while the customer is on hold.
    public var consult: Participant? { participants.first { $0.role == .consult } }

    func participant(_ ticket: Ticket) -> Participant? { participants.first { $0.ticket == ticket.number } }

    /// Whether no agent besides the owner is connected or invited.
    var isAlone: Bool { participants.allSatisfy(\.isLeaving) }

    /// The next owner if the owner leaves: the consulted agent, or else the longest-connected participant.
    var successor: Participant? {
        participants.first { $0.role == .consult && $0.talks } ?? participants.first(where: \.talks)
    }
}
