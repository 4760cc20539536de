internal import Primitives

/// The operations that a typed work item needs from the conversation that it contains.
extension ConversationTurn {
    /// Replaces the routing request in any open state.
    package mutating func reroute(_ routing: RoutingRequest) {
        guard routing != state.work?.routing else { return }
        log(.rerouted(routing))
        if state.isWaiting { sendToQueue(.change(state.ticket, routing)) }
    }

    /// Withdraws the ticket, also from its agent, and sets the queue of the next one. An accept in flight wins.
    package mutating func shelve(for queue: QueueID) {
        if state.isShelved {
            if queue != state.currentQueue { log(.shelved(queue)) }
        } else if let pending = state.pending {
            guard let old = pending.destination, old.queue != queue else { return }
            log(.withdrawalAsked(pending.kind, Destination(queue, keepsAge: old.keepsAge, leaver: old.leaver)))
        } else if state.owner != nil {
            _ = take(.transfer(Transfer(to: .queue(queue), keepsAge: true)))
        } else {
            withdraw(.move, to: Destination(queue))
        }
    }
}

extension ConversationState {
    public var isShelved: Bool { work?.isShelved == true }
    public var hasTicket: Bool { isOpen && !isLeased && !isShelved }
    /// Its ticket is waiting or being offered, and is not being withdrawn.
    package var isWaiting: Bool { hasTicket && owner == nil && !isLeaving }
    /// It is open, and its end has not been requested.
    package var isActive: Bool { isOpen && requestedEnd == nil }
    /// The queue of the next ticket.
    package var nextQueue: QueueID { pending?.destination?.queue ?? currentQueue }
}
