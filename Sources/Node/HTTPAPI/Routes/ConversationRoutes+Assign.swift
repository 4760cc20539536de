import Cluster
import ContactCentre
internal import JSONDocuments
import Routing

/// Manual assignment: a user gives work to an agent, or the agent picks it.
extension ConversationRoutes {
    /// Unless the assignment is forced, an offer that rings at another agent continues. The work waits for the named
    /// agent once that offer ends.
    static func assign(_ request: APIRequest, _ services: APIServices) async throws -> APIAnswer {
        if let item = try await TypedItemActions(request, services) {
            return await item.answer(try await item.perform(.assign), asConversation: true)
        }
        let text = request.parameter("id")
        let view = try await body(text, request, services).view
        guard !view.work.isLeased else { throw Problem.inSelfService }
        var asked = RoutingRequestBody(request.body, try await configuration(for: request.body, services))
        let agent = asked.agent(request.body["agent"], "/agent")
        try asked.check()
        guard let agent else { throw Problem.failure() }
        _ = try await services.agent(agent.key, for: request.principal)
        if request.body["force"]?.flag ?? false { return try await give(view, to: agent, .forced, request, services) }
        let live = try await services.live(agent)
        // If the work already waits for this agent, the request is a retry and succeeds. A snooze only changes hands.
        let isAvailable = live.map { $0.onQueue && !$0.notResponding } ?? false
        guard isAvailable || view.isSnoozed || view.work.routing.targets.direct == agent else {
            throw Problem.conflict("The agent \(agent) is off queue, or does not respond")
        }
        try await perform(on: view.id, request, services) { try await $0.change(ConversationChange(agent: agent)) }
        return try await shown(text, request, services)
    }

    /// Assigns the ticket. The queue gives it to the first agent who is chosen, and the agent decides whether it has
    /// capacity.
    static func give(
        _ view: ConversationView, to agent: AgentID, _ approach: Approach, _ request: APIRequest,
        _ services: APIServices
    ) async throws -> APIAnswer {
        // A retry refers to the ticket of the first request, wherever the conversation is by now.
        let reply = try await CallContext.$current.withValue(request.context(keyed: true)) {
            try await services.system.conversation(view.id).locate()
        }
        guard let (ticket, queue) = reply else { throw missing(view.id.key) }
        // A ticket whose contact failed is back in its waiting list.
        let isOver = ticket.number != view.ticket
        let had =
            isOver && view.segments.contains { $0.id.ticket == ticket && $0.agent == agent && $0.connected != nil }
        if had || view.owner == agent { return APIAnswer(200, try await body(of: view, services).body) }
        try await check(view, ticket, for: agent, approach, request, services)
        let watch = EntityWatch(view.id.entity, services)
        defer { watch.end() }
        guard try await services.system.queue(queue).assign(ticket, to: agent, approach) else {
            throw Problem.conflict(
                "Somebody else has it, it does not wait any more, or its customer may not be called at this hour")
        }
        let commanded = ContinuousClock.now
        return try await Problem.afterChange {
            while let now = try await Self.view(view.id, services) {
                let shown = try await body(of: now, services)
                if shown.view.owner == agent || shown.view.ended != nil { return APIAnswer(200, shown.body) }
                if let live = shown.live, live.ticket == ticket, live.agent != agent {
                    throw Problem.conflict(
                        "The agent \(agent) has no room for it beside other work", state: "It waits on")
                }
                guard try await watch.next(since: commanded) else { return APIAnswer(202, shown.body) }
            }
            throw missing(view.id.key)
        }
    }

    private static func check(
        _ view: ConversationView, _ ticket: Ticket, for agent: AgentID, _ approach: Approach, _ request: APIRequest,
        _ services: APIServices
    ) async throws {
        guard view.ended == nil else { throw Problem.conflict("It has ended already") }
        guard !view.isSnoozed else { throw Problem.conflict("It is snoozed: wake it first") }
        if let owner = view.owner { throw Problem.conflict("\(owner) has it already") }
        let live = try await services.live(agent)
        let isThere = live.map { $0.isThere && $0.presence != .offline } ?? false
        // An agent who requests work itself is evidently connected.
        guard isThere || request.principal.agent == agent else {
            throw Problem.conflict("The agent \(agent) is not there")
        }
        let isOnItsWay = live?.slots.contains { $0.ticket == ticket } ?? false
        if approach == .taken, !isOnItsWay, live?.fits(view.work.media, view.work.label) == false {
            throw Problem.conflict("The agent \(agent) has no room for it beside other work")
        }
    }
}
