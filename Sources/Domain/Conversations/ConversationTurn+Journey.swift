internal import Primitives

/// Derives the events of the customer's journey from a conversation.
///
/// Each ticket is one wait. It produces an `acdStartEvent` and later an `acdEndEvent`, whether or not an agent
/// connected.
extension ConversationTurn {
    /// Sends this turn's journey events to the customer: one message when a wait begins, and one whenever an agent
    /// finishes.
    mutating func updateJourney(since before: ConversationState) {
        guard let work = state.work, let customer = work.identification.customer else { return }
        let isNew = before.work?.identification.customer != customer || before.work?.division != work.division
        let isConfirmed = before.work?.isUnverified == true && !work.isUnverified
        if context.format >= .v24, isNew || isConfirmed {
            let mark: [Notice.Pair] = work.isUnverified ? [.init("unverified", .flag(true))] : []
            notice("conversation.identified", [.init("customerId", .text(customer.key))] + mark)
        }
        var entries: [JourneyEvent] = []
        var step: ContactStep?
        var before = before
        for event in events {
            entries += journeyEvents(of: event, work, since: before)
            switch event {
            case .restored(let bytes):
                before = state.restored(from: bytes) ?? before
                if state.isOpen { step = .began(state.id, treatment: nil) }
            case .reopened(let next) where next.followUp != nil: step = .resumed(state.id)
            case .created, .reopened: step = .began(state.id, treatment: isRouted ? work.treatment?.id : nil)
            case .identified: step = state.endReason.map(finished) ?? .began(state.id, treatment: nil)
            case .ended(let reason): step = finished(as: reason)
            default: break
            }
        }
        if isConfirmed { entries.append(journeyEvent(.customerConfirmedEvent, at: context.now)) }
        guard !entries.isEmpty || step != nil else { return }
        outgoing.append(
            .logged(CustomerCommand.tell(entries.suffix(ProtocolLimits.archiveBatch), step), to: customer.key))
    }

    private func journeyEvents(
        of event: ConversationEvent, _ work: NewConversation, since before: ConversationState
    ) -> [JourneyEvent] {
        switch event {
        case .created: return begun(work)
        case .reopened(let next): return begun(work, isByCentre: next.followUp != nil)
        case .identified: return begun(work) + missedSelfService + missed
        case .leaseGranted: return [selfServiceStart]
        case .leaseReleased(let outcome): return [selfServiceEnd(outcome, at: context.now)]
        case .ticketIssued(_, let queue): return [waits(in: queue, since: context.now)]
        case .invited(let participant): return [waits(in: participant.queue, since: context.now)]
        case .withdrawn(let ticket, _, _):
            return served(ticket, in: before.queue(of: ticket), until: context.now)
        case .dialled(let outcome, _):
            let agent = ("agent", before.owner?.agent.key ?? "")
            return [journeyEvent(.outboundInitEvent, at: context.now, agent, ("outcome", "\(outcome)"))]
        case .wrapUpSet(let id, let code, _, _):
            guard let segment = before.segments.first(where: { $0.id == id }) else { return [] }
            return afterWork(segment) + wrappedUp(segment, code, at: context.now)
        case .ended(let reason): return [ended(reason, at: context.now)]
        default: return []
        }
    }

    private var selfServiceStart: JourneyEvent {
        journeyEvent(.flowStartEvent, at: state.began, ("queue", state.currentQueue.key))
    }

    private func selfServiceEnd(_ outcome: Lease.State, at time: Instant) -> JourneyEvent {
        journeyEvent(.flowEndEvent, at: time, ("outcome", outcome.rawValue))
    }

    private var missedSelfService: [JourneyEvent] {
        guard let lease = state.work?.lease else { return [] }
        return state.isLeased ? [selfServiceStart] : [selfServiceStart, selfServiceEnd(lease.state, at: lease.until)]
    }

    /// The events that the journey missed before the customer was identified, as far as the segments show them.
    private var missed: [JourneyEvent] {
        // Participants' tickets can be withdrawn after the end.
        let current: [Ticket] = state.hasTicket ? [state.ticket] : []
        let live = current + state.participants.map { Ticket(state.id, $0.ticket) }
        let offered = state.segments.filter { !$0.role.isSilent }
        var entries: [JourneyEvent] = []
        for ticket in Set(offered.map(\.id.ticket) + live + [state.ticket]).sorted() where ticket.number > 0 {
            let own = offered.filter { $0.id.ticket == ticket }
            let queue = own.first?.queue ?? state.queue(of: ticket)
            let since = ticket.number == 1 ? state.created : own.first?.offered ?? min(state.waitingSince, context.now)
            entries.append(waits(in: queue, since: since))
            if live.contains(ticket) { continue }
            entries += served(ticket, in: queue, until: own.last?.ended ?? state.ended ?? context.now)
        }
        entries += offered.flatMap { wrappedUp($0, $0.code, at: $0.ended ?? context.now) }
        if let time = state.ended, let reason = state.endReason { entries.append(ended(reason, at: time)) }
        return entries
    }

    /// A person who only claims to be the customer must not change how the customer is routed next time.
    private var isRouted: Bool { state.work?.basis.allowsRouting ?? false }

    private func finished(as reason: EndReason) -> ContactStep {
        .ended(state.id, isAbandoned: isRouted && reason == .abandoned, agent: isRouted ? state.lastAgent : nil)
    }

    private func begun(_ work: NewConversation, isByCentre: Bool = false) -> [JourneyEvent] {
        var start = journeyEvent(
            .customerStartEvent, at: state.began, ("mediaType", work.media.description),
            ("direction", work.isOutbound || isByCentre ? "outbound" : "inbound"))
        if work.isUnverified { start.markUnverified() }
        guard let agent = work.outboundBy else { return [start] }
        return [journeyEvent(.outboundInitEvent, at: state.began, ("agent", agent.key)), start]
    }

    private func waits(in queue: QueueID, since time: Instant) -> JourneyEvent {
        journeyEvent(.acdStartEvent, at: time, ("queue", queue.key))
    }

    /// Returns the end of a ticket's wait, and the start and end of each agent's contact under that ticket.
    private func served(_ ticket: Ticket, in queue: QueueID, until end: Instant) -> [JourneyEvent] {
        let talks = state.segments.flatMap { segment -> [JourneyEvent] in
            guard segment.id.ticket == ticket, !segment.role.isSilent, let connected = segment.connected else {
                return []
            }
            let agent = ("agent", segment.agent.key)
            return [
                journeyEvent(.userStartEvent, at: connected, agent),
                journeyEvent(.userEndEvent, at: segment.ended ?? end, agent),
            ]
        }
        return [journeyEvent(.acdEndEvent, at: talks.first?.time ?? end, ("queue", queue.key))] + talks
    }

    /// After-contact work is recorded when it ends, with the time at which it began.
    private func afterWork(_ segment: Segment) -> [JourneyEvent] {
        guard segment.state == .wrapUp, let began = segment.ended else { return [] }
        let seconds = max(0, (context.now - began).milliseconds / 1_000)
        return [journeyEvent(.afterCallWorkEvent, at: began, ("agent", segment.agent.key), ("seconds", "\(seconds)"))]
    }

    private func wrappedUp(_ segment: Segment, _ code: String?, at time: Instant) -> [JourneyEvent] {
        code.map { [journeyEvent(.wrapUpEvent, at: time, ("agent", segment.agent.key), ("code", $0))] } ?? []
    }

    private func ended(_ reason: EndReason, at time: Instant) -> JourneyEvent {
        journeyEvent(.customerEndEvent, at: time, ("endReason", reason.description))
    }

    private func journeyEvent(
        _ kind: JourneyEvent.Kind, at time: Instant, _ attributes: (String, String)...
    ) -> JourneyEvent {
        JourneyEvent(kind.rawValue, at: time, of: state.id, attributes.map { Attribute($0.0, $0.1) })
    }
}
