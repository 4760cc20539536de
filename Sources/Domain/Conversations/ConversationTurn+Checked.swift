package import Primitives

/// Requests that carry their own access check.
extension ConversationTurn {
    mutating func take(_ request: CheckedRequest, with right: CallerRight) -> ConversationReply {
        let undecided = ConversationReply.undecided(awaitsOwner: false)
        guard let work = state.work, !state.id.isTypedWorkItem, context.format >= .v25 else { return undecided }
        var agent: AgentID?
        switch right {
        case .allDivisions: break
        case .divisions(let names):
            guard work.division.isEmpty || names.contains(work.division) else { return undecided }
        case .owner(let caller):
            guard state.owner?.agent == caller else {
                return .undecided(awaitsOwner: state.hasTicket && state.owner == nil)
            }
            agent = caller
        }
        switch request {
        case .post(let content): return post(content)
        // With a second medium, the request may mean the other interaction.
        case _ where !state.added.isEmpty: return undecided
        case .handle(let change): return take(.handle(change, by: agent))
        case .end, .abandon:
            let ticket = state.lastTicket
            let reply = take(request == .end ? .end(by: agent) : .abandon)
            return reply == .done ? .ending(ticket: ticket, at: context.now) : reply
        }
    }
}

extension ConversationState {
    /// Whether an end is requested and waits for the queue.
    package var isEnding: Bool { requestedEnd != nil && ended == nil }

    /// Returns the view if it shows the end that ``ConversationReply/ending(ticket:at:)`` announced, or a later one.
    /// A replica that lags can still show the end of a thread's previous interaction.
    package func view(endedAfter ticket: UInt32, at time: Instant) -> ConversationView? {
        guard let work, let ended, ended >= time, lastTicket >= ticket else { return nil }
        return ConversationView(self, work: work)
    }
}
