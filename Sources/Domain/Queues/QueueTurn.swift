internal import Primitives

/// One decision of a queue in progress: the state with the events so far applied, and the messages to send.
struct QueueTurn {
    private(set) var state: QueueState
    var view: QueueView
    var context: DecisionContext
    var events: [QueueEvent] = []
    var outgoing: [Outgoing] = []
    var notices: [Notice] = []
    /// Newly free agents who were a ticket's only candidates. They receive bids at the end of the turn.
    var awaited: Set<AgentID> = []

    init(_ state: QueueState, view: QueueView, context: DecisionContext) {
        self.state = state
        self.view = view
        self.context = context
    }

    /// Not inlined, so that the caller stays simple enough for the compiler to move the state in and out.
    @inline(never) mutating func run(_ command: QueueCommand) -> QueueReply {
        askMembersOnce()
        let reply = take(command)
        if !awaited.isEmpty { bidToAwaited() }
        if context.hasInstantDelivery { sendProspects() }
        scheduleReview()
        return reply
    }

    mutating func log(_ event: QueueEvent) {
        events.append(event)
        state.apply(event, at: context.now)
    }

    mutating func askMembersOnce() {
        guard view.askedAt == nil else { return }
        view.askedAt = context.now
        ask(state.roster.agents.sorted())
        askOutsiders()
    }

    /// Asks these agents to announce their availability.
    mutating func ask(_ agents: [AgentID]) {
        view.unconfirmed.formUnion(agents)
        for agent in agents { outgoing.append(.soft(AgentCommand.announce(state.id), to: agent.key)) }
    }

    mutating func take(_ command: QueueCommand) -> QueueReply {
        switch command {
        case .enqueue(let entry): enqueue(withCurrentHours(entry))
        case .withdraw(let ticket, let kind): withdraw(ticket, kind)
        case .change(let ticket, let routing, let number): change(ticket, routing, callsBack: number)
        case .failed(let ticket, let attempt, let retryAt): failed(ticket, attempt, retryAt)
        case .ringing(let ticket, let attempt, let agent): ringing(ticket, attempt, agent)
        case .refused(let ticket, let attempt, let snapshot): refused(ticket, attempt, snapshot)
        case .award(let ticket, let reservation, let media, let snapshot, let beaten):
            award(ticket, reservation, media, snapshot, over: beaten)
        case .release(let ticket, let attempt, let agent):
            if isOffered(ticket, attempt, agent) { putBack(ticket, .withdrawn) }
        case .decline(let ticket, let attempt, let agent, let why):
            if isOffered(ticket, attempt, agent) { decline(ticket, attempt, agent, why) }
        case .available(let snapshot, let awards, let queues): available(snapshot, awards: awards, queues: queues)
        case .spokenFor(let agent, let media, let sequence): view.reserveTentatively(agent, media, on: sequence)
        case .status(let ticket, let attempt, let agent): status(ticket, attempt, agent)
        case .assign(let ticket, let agent, let approach): return assign(ticket, to: agent, approach)
        case .acceptOffer(let offer, let agent): return accept(offer, agent)
        case .declineOffer(let offer, let agent): return decline(offer, agent)
        case .worked(let work, let ticket, let agent): worked(work, ticket, agent)
        case .workedOutbound(let work, let ticket, let agent): workedOutbound(work, ticket, agent)
        case .coded(let work, let before): coded(work, insteadOf: before)
        case .measure(let queue):
            outgoing.append(.soft(QueueCommand.measured(state.id, metrics()), to: queue.key))
        case .measured(let queue, let metrics):
            view.others.record(metrics, of: queue, at: context.now)
            pushAgain()
        case .expectedWait(let media, let skills):
            return .wait(expectedWait(media, skills), state.figures.calibrations[media])
        case .figures: return .figures(state.figures, waiting: UInt32(clamping: state.waitingCount))
        case .handedOver(let ticket): countHandOver(ticket)
        case .awaitReply(let ticket): awaitReply(to: ticket)
        case .settleReply(let conversation, let isReplied): settleReply(in: conversation, isReplied: isReplied)
        case .correctReply(let entry, let old, let new): correctReply(to: entry, from: old, to: new)
        case .turnedAway(let media, let line): log(.turnedAway(media, line: line))
        case .publishScores(let table): return publish(table)
        case .removeScores: removeScores()
        case .scores(let withRows): return scores(withRows: withRows)
        case .settings: return .settings(state.settings)
        case .claim(let number, let conversation): return claim(number, for: conversation)
        case .waiting(let limit): return waiting(limit)
        case .openTickets: return .openTickets(UInt32(clamping: state.tickets.count))
        case .interactions(let conversation, let limit): return interactions(after: conversation, limit)
        case .alertingWorkItems: return alertingWorkItems()
        case .ticket(let ticket): return .ticket(view(of: ticket))
        case .whyWaiting(let ticket): return .reason(whyWaiting(ticket))
        case .configure(let settings): configure(settings)
        case .followLines(let lines): follow(lines)
        case .due: due()
        case .recovered(let shard): recovered(shard)
        }
        return .done
    }

    // MARK: from the conversation

    private mutating func enqueue(_ entry: Enqueue) {
        for old in state.tickets(of: entry.ticket.conversation) {
            guard old.ticket < entry.ticket else { return }
            // A consult's ticket coexists with the owner's. Any other older ticket was left by a forced recovery, and
            // its conversation already knows that it is over.
            if entry.role == .owner { close(old, lost: true, notifiesConversation: false) }
        }
        // Only a forced recovery leaves the wait of an earlier entry open.
        if entry.isOffered { settleReply(in: entry.ticket.conversation, isReplied: false) }
        let sequence = state.lastSequence + 1
        let waitingSince = entry.waitingSince ?? context.now
        log(.enqueued(entry, waitingSince: waitingSince, sequence: sequence))
        guard let queued = state.tickets[entry.ticket], queued.state != .scheduled else {
            return publish("queue.scheduled", entry.ticket)
        }
        if let assignment = entry.assignment {
            publishWaiting(entry.ticket)
            return send(
                to: assignment.agent, .reserve(hold(queued, for: assignment.agent, receipt(.assignment, for: queued))))
        }
        comeIn(entry.ticket)
    }

    private mutating func comeIn(_ ticket: Ticket) {
        publishWaiting(ticket)
        noteArrival(ticket)
        advance(ticket)
        push(ticket)
        flowOutIfTooMany(ticket)
        recordWaitEstimate(ticket)
    }

    private mutating func withdraw(_ ticket: Ticket, _ kind: WithdrawKind) {
        // A ticket is unknown only after a forced recovery. The reply is then in flight or no longer needed.
        guard let queued = state.tickets[ticket] else { return }
        if queued.isConnected, kind == .move { return send(to: ticket.conversation, .tooLate(ticket)) }
        let closing: QueueEvent.Closing =
            switch kind {
            case .abandon: .abandoned
            case .transfer: .transferred
            case .end, .move, .callOff, .snooze: .over
            }
        close(queued, closing, by: kind)
    }

    /// Changes a ticket's routing request. A ticket that is with an agent uses the new request if it returns.
    private mutating func change(_ ticket: Ticket, _ routing: RoutingRequest, callsBack number: String?) {
        guard let queued = state.tickets[ticket] else { return }
        let routing = queued.keepingHours(in: routing)
        guard queued.routing != routing || number != nil && queued.media != .callback else { return }
        if let number, queued.media != .callback {
            // A number that the customer requested has been checked already. One from an overflow has not.
            let isAllowed = queued.progress.stage != .leaving || state.settings.callback.allows(number)
            // Each number has at most one open callback.
            guard isAllowed, claim(number, for: ticket.conversation) == .done else {
                return send(to: ticket.conversation, .leaveQueue(ticket, .noCall))
            }
        }
        countRemovedSkills(of: queued, changingTo: routing)
        log(.changed(ticket, routing, callsBack: number != nil))
        var previous = queued.routing
        previous.recall = routing.recall
        if previous != routing || number != nil { publishRouting("queue.changed", ticket) }
        if routing.recall != nil, answerRecall(of: ticket) { return }
        advance(ticket)
        push(ticket)
    }

    /// Returns a ticket to its rank without penalty (routing-semantics 5, `connectFailed`), or schedules the next call
    /// of a callback.
    private mutating func failed(_ ticket: Ticket, _ attempt: UInt32, _ retryAt: Instant?) {
        guard let queued = state.tickets[ticket], case .connected(let current, _) = queued.state,
            current.number == attempt
        else { return }
        if let retryAt {
            send(to: current.agent, .free(ticket, attempt: attempt, .notReached))
            log(.postponed(ticket, until: retryAt))
            return publish("queue.scheduled", ticket)
        }
        send(to: current.agent, .free(ticket, attempt: attempt, .failed))
        putBack(ticket, .withdrawn, excludedUntil: context.now + Exclusions.length)
    }

    /// Closes the ticket, frees the agent's slot and notifies the conversation.
    mutating func close(
        _ queued: QueuedTicket, _ closing: QueueEvent.Closing = .over, lost: Bool = false, by kind: WithdrawKind? = nil,
        notifiesConversation: Bool = true
    ) {
        let wasConnected = queued.isConnected
        let isCalledOff = kind == .callOff
        if let attempt = queued.attempt, wasConnected, kind == .snooze {
            send(to: attempt.agent, .snoozed(queued.ticket, attempt: attempt.number))
        } else if let attempt = queued.attempt {
            // A lost conversation cannot accept a wrap-up code, so no after-contact work is due.
            send(
                to: attempt.agent,
                .free(queued.ticket, attempt: attempt.number, wasConnected && !lost && !isCalledOff ? .end : .off))
        }
        countClosing(queued, closing)
        log(.closed(queued.ticket, closing))
        publishClosed(queued, closing)
        guard notifiesConversation else { return }
        if wasConnected, isCalledOff || kind == .snooze, let attempt = queued.attempt {
            // The agent gets no after-contact work, so its segment must not wait for a code.
            send(to: queued.ticket.conversation, .wrapUpTimedOut(queued.ticket, attempt: attempt.number, code: nil))
        }
        send(
            to: queued.ticket.conversation,
            .withdrawn(
                queued.ticket, wasConnected: wasConnected, triedDirect: queued.triedDirect,
                attempts: queued.attemptsAtClose(context.now)))
    }

    private mutating func claim(_ number: String, for conversation: ConversationID) -> QueueReply {
        let state = state
        let holder =
            state.numbers.holder(of: number, at: context.now) { state.isHere($0) }
            ?? state.numbers.holder(ofOtherSpelling: number, at: context.now, isHere: state.isHere)
        guard holder != conversation else { return .done }
        if let holder { return .taken(holder) }
        log(.numberClaimed(number, conversation))
        return .done
    }

    // MARK: from the agent

    private mutating func ringing(_ ticket: Ticket, _ attempt: UInt32, _ agent: AgentID) {
        guard isOffered(ticket, attempt, agent), let queued = state.tickets[ticket],
            case .held(let current, _) = queued.state
        else { return }
        let until =
            context.planted == .loseAlertTimer
            ? .distantFuture : context.now + state.settings.offers.alert(queued.media)
        log(.alerting(ticket, until: until))
        publish("queue.alerting", ticket, agent: agent, attempt: attempt, Self.fields(of: current))
        let isForAll = queued.assignment == nil && queued.role == .owner
        if current.approach != .offered || isForAll && state.settings.offers.autoAnswer { connect(ticket, current) }
    }

    private mutating func refused(_ ticket: Ticket, _ attempt: UInt32, _ snapshot: AgentSnapshot) {
        if isRelevant(snapshot.agent) { _ = record(snapshot) }
        // If a lack of capacity explains the refusal, the agent may still take other kinds of work.
        if !isFull(snapshot.agent, for: ticket) { view.drop(snapshot.agent) }
        if isOffered(ticket, attempt, snapshot.agent) { putBack(ticket, .withdrawn) }
    }

    /// Returns whether the agent's last snapshot shows no capacity for this ticket.
    private func isFull(_ agent: AgentID, for ticket: Ticket) -> Bool {
        guard let snapshot = view.free[agent], let queued = state.tickets[ticket] else { return false }
        return snapshot.room.free(queued.media, queued.label) == 0
    }

    private mutating func award(
        _ ticket: Ticket, _ reservation: UInt64, _ media: MediaType, _ snapshot: AgentSnapshot, over beaten: [Rank]
    ) {
        if let queued = state.tickets[ticket], mayBeAwarded(queued),
            let best = context.planted == .late ? queued : bestWaiting(for: snapshot, media: media)
        {
            let work = hold(best, for: snapshot.agent, receipt(for: best, takenBy: snapshot, over: beaten))
            return send(to: snapshot.agent, .granted(work, reservation: reservation))
        }
        let next = bestWaiting(for: snapshot, media: nil).map { bid($0, for: snapshot.agent) }
        view.note(next.map { [$0] } ?? [], for: snapshot.agent)
        view.tentativeBids[snapshot.agent] = nil
        send(to: snapshot.agent, .gone(reservation: reservation, queue: state.id, next: next))
    }

    /// Records the snapshot, and returns whether the agent is now a candidate.
    private mutating func record(_ snapshot: AgentSnapshot) -> Bool {
        let isMember = state.roster.members[snapshot.agent] != nil
        let isCandidate = view.record(snapshot, isMember: isMember, window: context.bidWindow, at: context.now)
        requireOccupancy(in: snapshot)
        return isCandidate
    }

    private func mayBeAwarded(_ queued: QueuedTicket) -> Bool {
        if queued.state == .waiting { return true }
        return context.planted == .late && queued.offered != nil
    }

    private mutating func available(_ snapshot: AgentSnapshot, awards: Int, queues: [QueueID]) {
        guard isRelevant(snapshot.agent) else {
            return view.listen(to: view.outsiders.subtracting([snapshot.agent]), besides: state.roster.agents)
        }
        // Run a late timer first. Otherwise every announcing agent gets a firm bid for a ticket about to be pushed.
        if let retryAt = view.retryAt, retryAt <= context.now, view.tentativeBids[snapshot.agent] != nil { due() }
        let isFree = record(snapshot)
        sendProspect(to: snapshot.agent, again: true)
        defer { if !view.newcomers.isEmpty { reconsiderNewcomers() } }
        if view.isAway(snapshot.agent) { return giveUp(on: snapshot.agent) }
        guard isFree else { return }
        view.note(awards: awards, of: snapshot.agent)
        view.shared.note(queues, of: snapshot.agent)
        sendBids(bids(for: snapshot, awards: awards), to: snapshot.agent)
    }

    private mutating func status(_ ticket: Ticket, _ attempt: UInt32, _ agent: AgentID) {
        let queued = state.tickets[ticket]
        let answer: TicketStatus =
            switch queued?.attempt {
            case .some(let current) where current.number == attempt && current.agent == agent:
                if case .connected = queued?.state { .connected } else { .current }
            default: .free(freeReason(queued, attempt, agent))
            }
        outgoing.append(.confirmed(AgentCommand.statusAnswer(ticket, attempt: attempt, answer), to: agent.key))
    }

    /// Returns why a past attempt was freed, as far as the queue still knows.
    private func freeReason(_ queued: QueuedTicket?, _ attempt: UInt32, _ agent: AgentID) -> FreeReason {
        let finished = queued?.finished.last { $0.attempt == attempt && $0.agent == agent }
        return switch finished?.outcome {
        case .unanswered: .rona
        case .declined: .declined
        // The ticket still exists, so this was a callback that did not reach the customer.
        case .completed: .notReached
        case .withdrawn where finished?.connected != nil: .failed
        case .withdrawn, nil: .off
        }
    }

    // MARK: from the node

    private mutating func configure(_ settings: QueueSettings) {
        guard settings.version > state.settings.version || hasNewZoneRules(settings) else { return }
        let known = state.roster.agents
        if settings.media.isEmpty { removeScores() }
        adopt(settings.media.isEmpty ? retainingReportSettings(in: settings) : settings)
        let agents = state.roster.agents
        let line = state.line
        view.forget { !agents.contains($0) && !line.aims(at: $0) }
        view.follow(state.roster)
        ask(agents.subtracting(known).sorted())
        withdrawOffers(from: known.subtracting(agents))
        // Under the new rules, waiting tickets may match other agents.
        if state.waitingCount > 0 { view.retryAt = context.now }
    }

    /// Withdraws the open offers of removed members. Their connected work stays (routing-semantics 5).
    private mutating func withdrawOffers(from removed: Set<AgentID>) {
        guard !removed.isEmpty else { return }
        let losing = state.offered().filter { queued in
            queued.assignment == nil && queued.offered.map { removed.contains($0.agent) } ?? false
        }
        for queued in losing.sorted(by: { $0.rank < $1.rank }) {
            guard let attempt = queued.offered else { continue }
            send(to: attempt.agent, .free(queued.ticket, attempt: attempt.number, .off))
            putBack(queued.ticket, .withdrawn)
        }
    }

    /// Handles a shard that lost its state, and with it its conversations and slots (docs/models/recovery.md).
    private mutating func recovered(_ shard: ShardID) {
        let context = context
        view.forget { context.shard(of: $0.entity) == shard }
        view.unconfirmed.formUnion(state.roster.agents.filter { context.shard(of: $0.entity) == shard })
        var returning: [QueuedTicket] = []
        for queued in state.tickets.values.sorted(by: { $0.ticket < $1.ticket }) {
            if context.shard(of: queued.ticket.conversation.entity) == shard {
                close(queued, lost: true, notifiesConversation: false)
            } else if let attempt = queued.attempt, context.shard(of: attempt.agent.entity) == shard {
                if queued.isConnected { close(queued, lost: true) } else { returning.append(queued) }
            }
        }
        settleReplies(lostOn: shard)
        // Close first, so that no closed ticket is offered. Then go by rank, so that no ticket is overtaken.
        for queued in returning.sorted(by: { $0.rank < $1.rank }) { putBack(queued.ticket, .withdrawn) }
    }

    func ranksHigher(_ one: Ticket, _ other: Ticket) -> Bool {
        guard let left = state.tickets[one], let right = state.tickets[other] else { return one < other }
        return left.rank < right.rank
    }

    // MARK: messages

    func isOffered(_ ticket: Ticket, _ attempt: UInt32, _ agent: AgentID) -> Bool {
        guard let queued = state.tickets[ticket] else { return false }
        return queued.isOffered(attempt, to: agent)
    }

    mutating func send(to agent: AgentID, _ command: AgentCommand) {
        outgoing.append(.logged(command, to: agent.key))
    }

    mutating func send(to conversation: ConversationID, _ command: ConversationCommand) {
        outgoing.append(.logged(command, toEntity: conversation.entity))
    }
}
