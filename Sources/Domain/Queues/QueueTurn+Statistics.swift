internal import Primitives

/// The statistics that do not follow from the events of format 23, whose effect cannot change (decision 0044).
extension QueueTurn {
    /// Counts the end of a wait that was neither answered nor abandoned, and a transfer by an agent who took over.
    mutating func countClosing(_ queued: QueuedTicket, _ closing: QueueEvent.Closing) {
        if queued.isConnected {
            let tookOver = queued.role != .owner && queued.attempt?.approach != .own
            if tookOver, closing == .transferred { count(queued) { $0.transfers = 1 } }
        } else if queued.isCountedAsOffered, closing != .abandoned || queued.progress.stage == .leaving {
            count(queued) { $0.otherExits = 1 }
        }
    }

    /// Keeps a flow-out from counting as the end of the wait. The ticket closes later, or stays as a callback.
    mutating func deferExit(of queued: QueuedTicket) { count(queued) { $0.otherExits = -1 } }

    mutating func countRemovedSkills(of queued: QueuedTicket, changingTo routing: RoutingRequest) {
        guard context.format >= .v24, queued.isCountedAsOffered, !queued.isConnected else { return }
        let removed = Set(queued.routing.skills.map(\.skill)).subtracting(routing.skills.map(\.skill))
        if !removed.isEmpty { log(.skillsRemoved(removed.sorted(), queued.rankedMedia)) }
    }

    /// Counts a completed consult transfer as offered and answered for the agent. For the queue it is an entry only if
    /// the queue was consulted, and not a chosen colleague.
    mutating func countHandOver(_ ticket: Ticket) {
        guard let queued = state.tickets[ticket], case .connected(let attempt, let since) = queued.state,
            attempt.approach != .own
        else { return }
        let target = state.settings.answerTime(of: queued.rankedMedia)
        let isDirect = queued.assignment != nil
        if !isDirect { log(.counted(ticket, ContactCounts(answeredAfter: since - queued.entered, target: target))) }
        publish("queue.handedOver", ticket, agent: attempt.agent, isDirect ? [.init("direct", .flag(true))] : [])
        send(to: attempt.agent, .tookOver(state.id, queued.media, alerted: since - attempt.offered))
    }

    /// Returns the settings of a deleted queue with the parts that its statistics still need.
    func retainingReportSettings(in deleted: QueueSettings) -> QueueSettings {
        var settings = deleted
        settings.name = state.settings.name
        settings.division = state.settings.division
        settings.serviceLevel = state.settings.serviceLevel
        return settings
    }

    private mutating func count(_ queued: QueuedTicket, _ change: (inout ContactCounts) -> Void) {
        guard context.format >= .v24 else { return }
        var counts = ContactCounts()
        change(&counts)
        log(.counted(queued.ticket, counts))
    }
}

extension QueuedTicket {
    /// A scheduled callback counts from the time when it is first due.
    fileprivate var isCountedAsOffered: Bool { isCounted && (state != .scheduled || lastAttempt > 0) }
}
