internal import Cluster
internal import Primitives
public import Routing

/// Giving an item to one agent. The item picks the winner in a workbin, and the queue in a queue.
extension WorkItemEditor {
    /// Offers the item to the agent, or connects it at once and waits until the agent has it.
    /// - Parameter reassigning: also takes it from another agent.
    /// - Throws: ``Refusal`` or ``CallError``.
    public func give(
        _ seen: WorkItemView, to agent: AgentID, _ approach: Approach, reassigning: Bool
    ) async throws -> Outcome {
        let first = try await viewAtFirstAttempt(seen).conversation
        let earlier = first.connections(of: agent) - (first.owner == agent && !first.isLeaving ? 1 : 0)
        func hasWon(_ view: WorkItemView) -> Bool { view.conversation.connections(of: agent) > earlier }
        if hasWon(seen) { return Outcome(view: seen, isSettled: true) }
        try await requireAvailable(agent, for: seen, approach, reassigning: reassigning)
        for pause in UseCaseContext.pollPauses {
            let reply = try await CallContext.$current.withValue(call) {
                try await actor.give(to: agent, approach, by: author, reassigning: reassigning)
            }
            guard case .queued(let ticket, let id) = reply else {
                let view = try Self.view(in: reply)
                if approach == .offered { return await settled(view) }
                return try await connection(of: agent, from: view, hasWon) { $0.item.claim?.agent == agent }
            }
            let queue = context.system.queue(id)
            if try await queue.assign(ticket, to: agent, approach) {
                return try await connection(of: agent, from: seen, hasWon) { _ in
                    try await queue.ticket(ticket)?.agent == agent
                }
            }
            // The ticket has not reached the queue yet, or another agent is connecting and the item will report it.
            try await context.system.sleep(for: pause)
        }
        throw Refusal.contended
    }

    /// Refuses if the agent's utilization leaves no capacity for the item.
    ///
    /// Waits briefly first, because the message that frees a slot can still be in flight after a park or a completion.
    public func requireCapacity(of agent: AgentID, for item: ConversationView) async throws {
        for pause in [.zero] + UseCaseContext.pollPauses.prefix(3) {
            if pause > .zero { try await context.system.sleep(for: pause) }
            guard let live = try await context.system.agent(agent).view() else { return }
            let hasSlot = live.slots.contains { $0.ticket == Ticket(item.id, item.ticket) && $0.isInHand }
            if hasSlot || live.fits(item.work.media, item.work.label) { return }
        }
        throw Refusal.noCapacity(agent)
    }

    /// Uses the cached reply of an empty change, so that a retry recognizes a connection that has already ended.
    private func viewAtFirstAttempt(_ seen: WorkItemView) async throws -> WorkItemView {
        guard call.key != nil else { return seen }
        let reply = try await CallContext.$current.withValue(call.scoped(to: "before")) {
            try await actor.change(WorkItemChange(by: author))
        }
        return try Self.view(in: reply)
    }

    private func requireAvailable(
        _ agent: AgentID, for view: WorkItemView, _ approach: Approach, reassigning: Bool
    ) async throws {
        let (conversation, work) = (view.conversation, view.conversation.work)
        if conversation.ended != nil { throw Refusal.refused(.alreadyEnded) }
        if conversation.owner != nil, !reassigning { throw Refusal.taken }
        let live = try await context.system.agent(agent).view()
        let isInFlight = live?.slots.contains { $0.ticket == Ticket(conversation.id, conversation.ticket) } == true
        if isInFlight || view.item.claim?.agent == agent { return }
        if approach == .offered {
            let takesOffers = live.map { $0.onQueue && !$0.notResponding } ?? false
            guard takesOffers || work.routing.targets.direct == agent else { throw Refusal.offQueue(agent) }
            return
        }
        let isOnline = live.map { $0.isThere && $0.presence != .offline } ?? false
        guard isOnline || author == agent.key else { throw Refusal.offline(agent) }
        if approach == .taken, live?.fits(work.media, work.label) == false {
            try await requireCapacity(of: agent, for: conversation)
        }
    }

    /// Waits for the agent, who has the final decision about capacity.
    private func connection(
        of agent: AgentID, from view: WorkItemView, _ hasWon: (WorkItemView) -> Bool,
        isPending: (WorkItemView) async throws -> Bool
    ) async throws -> Outcome {
        let outcome = try? await poll(from: view) { hasWon($0) ? true : try await !isPending($0) }
        if let outcome, hasWon(outcome.view) || !outcome.isSettled { return outcome }
        guard outcome != nil, let last = try? await read() else { return Outcome(view: view, isSettled: false) }
        if hasWon(last) { return Outcome(view: last, isSettled: true) }
        if last.conversation.ended != nil { throw Refusal.refused(.alreadyEnded) }
        if last.item.pausedAt != nil { throw Refusal.paused }
        throw last.conversation.owner == nil && last.item.claim == nil ? Refusal.noCapacity(agent) : .taken
    }
}

extension ConversationView {
    /// Counts the segments in which the agent was connected.
    fileprivate func connections(of agent: AgentID) -> Int {
        segments.count { $0.agent == agent && $0.connected != nil }
    }
}
