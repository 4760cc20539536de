internal import Primitives
internal import Routing

/// Checks the invariants of the running nodes' committed state: the guarantees of docs/design/routing-semantics.md,
/// I1–I4 and I7 of docs/design/offer-protocol.md, and I9 of docs/models/offer_change.py.
struct InvariantChecker {
    let snapshot: ClusterSnapshot
    let now: Instant
    /// Largest difference of a node's clock from virtual time.
    let clockError: TimeSpan
    /// The work that agents have parked and resumed, which needs no free capacity (routing-semantics 6).
    var unparked: Set<ConversationID> = []

    /// How late a timer may be noticed by this check.
    private static let timerSlack = TimeSpan.seconds(4)

    private var contents: ClusterSnapshot.Contents { snapshot.contents }

    /// Returns the first violation in text order, which does not depend on hash order, or nil.
    func firstViolation() -> String? {
        // Only the timer checks depend on the time. All others stay valid while the state is unchanged.
        if contents.soundWith == unparked, areTimersKept { return nil }
        var found: [String] = []
        var standing: [ConversationID: Int] = Dictionary(minimumCapacity: contents.ongoing.count)
        for queue in contents.queues.values {
            for queued in queue.tickets {
                standing[queued.value.ticket.conversation, default: 0] += 1
                if let text = violation(queue.state, queued.value) { found.append(text) }
            }
        }
        for agent in contents.agents.values where !agent.value.slots.isEmpty {
            if let text = withinCapacity(agent.value) ?? slotsAgree(agent.value) { found.append(text) }
        }
        for conversation in contents.ongoing {
            if let text = ticketAgrees(conversation.value) { found.append(text) }
        }
        for (id, tickets) in standing {
            guard let conversation = snapshot.conversation(id) else { continue }
            if tickets > 1, let text = oneLiveTicket(conversation.value) { found.append(text) }
            if conversation.value.ended != nil, let text = ticketAgrees(conversation.value) { found.append(text) }
        }
        if found.isEmpty { contents.soundWith = unparked }
        return found.min()
    }

    private var areTimersKept: Bool {
        contents.queues.values.allSatisfy { queue in queue.tickets.allSatisfy { timers(queue.state, $0.value) == nil } }
    }

    private func violation(_ queue: QueueState, _ queued: QueuedTicket) -> String? {
        holdsSlot(queue, queued) ?? timers(queue, queued) ?? isStuck(queue, queued)
    }

    /// I1: one live ticket and one connected owner per conversation in the queues' logs, not counting participants
    /// (I10).
    private func oneLiveTicket(_ conversation: ConversationState) -> String? {
        let id = conversation.id
        var live: [String] = []
        for (line, queue) in contents.queues {
            let own = queue.state.tickets(of: id).filter { queued in
                !conversation.participants.contains { $0.ticket == queued.ticket.number }
            }
            guard !own.isEmpty else { continue }
            // A ticket of a lost incarnation is closed when its queue learns of it.
            if let mine = snapshot.shard(of: id.entity), let its = snapshot.shard(of: line.entity),
                !snapshot.knows(its, mine) || !snapshot.knows(mine, its)
            {
                continue
            }
            live += own.map { "\($0.ticket) in \(line)" }
        }
        return live.count > 1 ? "I1: \(id) has live tickets: \(live.sorted())" : nil
    }

    /// I3: an attempt that can be accepted, or is connected, has its slot at the agent.
    private func holdsSlot(_ queue: QueueState, _ queued: QueuedTicket) -> String? {
        guard let attempt = queued.attempt, let agent = contents.agents[attempt.agent],
            let queueShard = snapshot.shard(of: queue.id.entity),
            let agentShard = snapshot.shard(of: attempt.agent.entity),
            snapshot.knows(queueShard, agentShard), snapshot.knows(agentShard, queueShard)
        else { return nil }
        switch queued.state {
        case .waiting, .held, .scheduled: return nil
        case .alerting, .connected: break
        }
        if hasSlot(agent.value, queued.ticket, attempt.number) || isOver(queued) { return nil }
        return "I3: \(queued.ticket) attempt \(attempt.number) of \(queue.id) is \(queued.state) at \(attempt.agent), "
            + "which holds no slot for it"
    }

    private func hasSlot(_ agent: AgentState, _ ticket: Ticket, _ attempt: UInt32) -> Bool {
        agent.slots.contains { slot in
            switch slot.state {
            case .reserved(let work, _), .connected(let work, _): work.ticket == ticket && work.attempt == attempt
            case .awarded, .wrapUp: false
            }
        }
    }

    /// Whether the conversation has requested its end or transfer, which the agent may already know through `over`.
    private func isOver(_ queued: QueuedTicket) -> Bool {
        guard case .connected = queued.state else { return false }
        guard let conversation = snapshot.conversation(queued.ticket.conversation)?.value else { return true }
        if let other = conversation.participants.first(where: { $0.ticket == queued.ticket.number }) {
            return other.isLeaving
        }
        return conversation.ticket != queued.ticket || conversation.isLeaving || !conversation.isOpen
    }

    /// Guarantee 7: no alert outlives its time, and none ended before it.
    private func timers(_ queue: QueueState, _ queued: QueuedTicket) -> String? {
        for attempt in queued.finished where attempt.outcome == .unanswered {
            let offers = queue.settings.offers
            if attempt.ended - attempt.offered < min(offers.alert(queued.media), offers.alert(queued.rankedMedia)) {
                return "promise 7: \(queued.ticket) at \(attempt.agent) was unanswered before its time"
            }
        }
        switch queued.state {
        case .alerting(_, let until), .held(_, let until):
            let late = isLate(until, in: queue.id)
            let far = until > now + clockError + .seconds(3_600)
            return late || far ? "promise 7: the timer of \(queued.ticket) in \(queue.id) is lost" : nil
        case .scheduled:
            // The report of a failed call can arrive after the next attempt was due.
            let late = isLate(max(queued.waitingSince, queued.finished.last?.ended ?? .zero), in: queue.id)
            return late ? "promise 7: the callback \(queued.ticket) in \(queue.id) is forgotten" : nil
        case .waiting, .connected: return nil
        }
    }

    private func isLate(_ due: Instant, in queue: QueueID) -> Bool {
        func isLongPast(_ time: Instant) -> Bool { now + clockError > time + Self.timerSlack + clockError + clockError }
        // A node that was down notices its timers when it is back.
        return isLongPast(due) && isLongPast(snapshot.start(of: queue.entity))
    }

    /// I2: an agent's assigned work fits its capacity.
    private func withinCapacity(_ agent: AgentState) -> String? {
        if agent.settings.isDeleted {
            // Its slots remain until their queues free them.
            if case .gone = agent.connectionState, !agent.onQueue { return nil }
            return "I2: the deleted agent \(agent.id) has not released its work"
        }
        // Work that the agent started itself, or got by force, needs no free capacity.
        let slots = agent.slots.filter {
            $0.isInHand && !$0.ignoresCapacity && !unparked.contains($0.ticket.conversation)
        }
        let rules = agent.utilization
        for media in MediaType.allCases {
            let count = slots.count { $0.media == media }
            guard count > rules[media].maximum else { continue }
            return "I2: \(agent.id) has \(count) of \(media) in hand, \(rules[media].maximum) allowed"
        }
        guard slots.count > 1 else { return nil }
        let blocking = Set(slots.filter { !$0.isWrapUp || rules[$0.media].afterContactWorkBlocksAll }.map(\.media))
        for media in blocking {
            for other in blocking where other != media {
                // One of them may have interrupted the other.
                let isAllowed = rules[media].mayBeInterruptedBy.contains(other)
                if isAllowed || rules[other].mayBeInterruptedBy.contains(media) { continue }
                return "I2: \(agent.id) has \(media) and \(other) in hand at once"
            }
        }
        // A call may ring beside what rang before it and may be interrupted; nothing begins to ring beside a call.
        let ringing = slots.compactMap { slot -> (media: MediaType, since: Instant)? in
            if case .reserved(let work, let since) = slot.state { (work.media, since) } else { nil }
        }
        if let call = ringing.filter({ $0.media.ringsAlone }).map(\.since).min(),
            ringing.contains(where: { $0.since > call })
        {
            return "I2: a second alert rings at \(agent.id) while voice rings"
        }
        return nil
    }

    /// I4 between agent and queue: when no message is in flight, the two logs agree exactly.
    private func slotsAgree(_ agent: AgentState) -> String? {
        for slot in agent.slots where !slot.isWrapUp {
            guard snapshot.isSettled(agent.id.entity, slot.queue.entity) else { continue }
            if slot.reservation != nil { return "I4: \(agent.id) keeps an award that \(slot.queue) will never answer" }
            let attempt = contents.queues[slot.queue]?.state.tickets[slot.ticket]?.attempt
            if attempt.map({ $0.agent == agent.id && hasSlot(agent, slot.ticket, $0.number) }) != true {
                return "I4: leaked slot at \(agent.id) for \(slot.ticket) of \(slot.queue)"
            }
        }
        return nil
    }

    /// The same from the queue's side.
    private func isStuck(_ queue: QueueState, _ queued: QueuedTicket) -> String? {
        guard let attempt = queued.attempt, let agent = contents.agents[attempt.agent],
            !hasSlot(agent.value, queued.ticket, attempt.number), !isOver(queued),
            snapshot.isSettled(attempt.agent.entity, queue.id.entity)
        else { return nil }
        return "I4: stuck reservation of \(queued.ticket) at \(queue.id) for \(attempt.agent)"
    }

    /// I4 between conversation and queue.
    private func ticketAgrees(_ conversation: ConversationState) -> String? {
        guard conversation.work != nil else { return nil }
        let id = conversation.id
        if !conversation.hasTicket {
            let left = snapshot.queues.filter {
                !$0.tickets(of: id).isEmpty && snapshot.isSettled(id.entity, $0.id.entity)
            }
            return left.map(\.id).min().map { "I4: \(id) should have no ticket, but has one in \($0)" }
        }
        guard snapshot.isSettled(id.entity, conversation.currentQueue.entity) else { return nil }
        guard let queued = contents.queues[conversation.currentQueue]?.state.tickets[conversation.ticket]
        else { return "I4: ticket \(conversation.ticket) is lost" }
        if conversation.isLeaving { return "I4: \(id) waits for an answer that never comes" }
        if queued.attempt == nil, queued.routing != conversation.work?.routing {
            return "I9: \(conversation.currentQueue) does not know what \(id) asks now"
        }
        if queued.isInLine, queued.routing.recall != nil { return "work item: \(id) waits with an escalation due" }
        let connected: AgentID? = if case .connected(let attempt, _) = queued.state { attempt.agent } else { nil }
        if connected != conversation.owner?.agent {
            return
                "I4: \(id) believes in owner \(conversation.owner?.agent.key ?? "nobody"), its queue in \(connected?.key ?? "nobody")"
        }
        return nil
    }
}
