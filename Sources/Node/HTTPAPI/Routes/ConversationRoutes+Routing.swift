import Cluster
import ContactCentre
internal import JSONDocuments
import Primitives
import Routing

/// Changing a conversation's routing requirements, and transferring it.
extension ConversationRoutes {
    static let routing: [Route] =
        [
            Route(
                method: "PATCH", template: "\(Route.base)/conversations/{id}",
                summary: "Change a waiting conversation", roles: [.admin, .supervisor, .integration],
                body: .json(.conversationChange),
                answers: [
                    .init(status: 200, note: "Changed.", schema: .conversation),
                    .init(
                        status: 202, note: "Changed. The move to the other queue is in progress.", schema: .conversation
                    ),
                ], handler: change),
            Route(
                method: "POST", template: "\(Route.base)/conversations/{id}/transfer",
                summary: "Transfer a connected conversation to a queue, an agent or an external number",
                roles: [.admin, .supervisor, .agent], body: .json(.transfer),
                answers: [
                    .init(
                        status: 200, note: "The conversation waits for the next agent, or was transferred externally.",
                        schema: .conversation),
                    .init(status: 202, note: "The transfer is committed and still in progress.", schema: .conversation),
                ], handler: transfer),
            Route(
                method: "POST", template: "\(Route.base)/conversations/{id}/assign",
                summary: "Offer a waiting conversation to one agent first, or connect it at once",
                roles: [.admin, .supervisor], body: .json(.assignment),
                answers: [
                    .init(
                        status: 200, note: "The conversation waits for this agent, or is connected.",
                        schema: .conversation),
                    .init(status: 202, note: "The assignment is in progress.", schema: .conversation),
                ], handler: assign),
        ]
        + HandlingChange.allCases.map { change in
            Route(
                method: "POST", template: "\(Route.base)/conversations/{id}/\(change)", summary: change.summary,
                roles: [.admin, .supervisor, .agent], query: [interaction], body: .empty,
                answers: [.init(status: 200, note: "The updated conversation.", schema: .conversation)]
            ) { request, services in
                if let answer = try await handleChecked(change, request, services) { return answer }
                if let item = try await TypedItemActions(request, services) {
                    return await item.answer(try await item.handle(change), asConversation: true)
                }
                return try await onInteraction(request, services) {
                    try await ask($0, services, seen: $1) { try await $0.handle(change, by: $1) }
                }
            }
        }

    // MARK: change

    /// Also changes a callback's number and time. The schema refuses those fields for other conversations.
    static func change(_ request: APIRequest, _ services: APIServices) async throws -> APIAnswer {
        if let item = try await TypedItemActions(request, services) {
            return await item.answer(try await item.changeConversation(), asConversation: true)
        }
        let text = request.parameter("id")
        let before = try await body(text, request, services).view
        var asked = RoutingRequestBody(request.body, try await configuration(for: request.body, services))
        let callback = CallbackBody(request.body, at: services.now, line: before.work.routing.line?.id, services.zones)
        let queue = asked.queue(for: before.work.media, where: request.principal.sees)
        let settings = asked.centre.queues[queue ?? before.work.queue]?.document
        let number = request.body["number"]?.text.flatMap { text in
            settings.flatMap { callback.number(text, in: $0, &asked) }
        }
        // The new queue must also allow the number, and have no other callback to it.
        let carried = queue == nil || !before.isToBeCalled ? nil : before.work.callback?.number
        if number == nil, let carried, let settings { _ = callback.number(carried, "/queue", in: settings, &asked) }
        let change = ConversationChange(
            priority: asked.priority, skills: asked.skills(),
            ageOffset: asked.ageOffset,
            attributes: asked.attributes,
            queue: queue, number: number,
            due: callback.due(&asked))
        try asked.check()
        if let number = number ?? carried {
            try await CallbackRoutes.claim(number, in: queue ?? before.work.queue, for: before.id, services)
        }
        if number != nil, before.work.identification.customer == nil {
            try await LegalHoldRoutes.preserve(before.id, services)
        }
        let watch = EntityWatch(before.id.entity, services)
        defer { watch.end() }
        try await perform(on: before.id, request, services) { try await $0.change(change) }
        let country = asked.centre.country(ofLine: before.work.routing.line?.id)
        guard change.queue != nil || change.due != nil else {
            return try await shown(text, request, services).warningOfAssumedNumbers(in: request, country: country)
        }
        return try await leave(before.id, watch, request, services) { view in
            // An agent's accept came first, so the conversation stays in its queue.
            guard let queue = change.queue, view.work.queue != queue, view.ended == nil else { return }
            throw Problem.conflict(
                "An agent took it before it could leave its queue", state: "It stays there; other fields are changed")
        }.warningOfAssumedNumbers(in: request, country: country)
    }

    // MARK: transfer

    private static func transfer(_ request: APIRequest, _ services: APIServices) async throws -> APIAnswer {
        let text = request.parameter("id")
        guard let id = ConversationName.id(text) else { throw missing(text) }
        let agent = request.principal.isOnlyAgent ? request.principal.agent : nil
        let watch = EntityWatch(id.entity, services)
        defer { watch.end() }
        try await awaitConnection(of: agent, id, request, services, watch)
        let before = try await body(text, request, services).view
        var asked = RoutingRequestBody(request.body, try await configuration(for: request.body, services))
        if let text = request.body["external"]?.text {
            let number = try outside(text, &asked, before, request, services)
            try asked.check()
            try await perform(on: id, request, services) { try await $0.transferOut(to: number, by: agent) }
        } else {
            let target = try await target(&asked, before, request) { try await services.live($0)?.onQueue ?? false }
            let keepsAge = request.body["keepAge"]?.flag ?? false
            let transfer = Transfer(
                to: target, by: agent, keepsAge: keepsAge, priority: asked.priority, skills: asked.skills())
            try asked.check()
            try await perform(on: id, request, services) { try await $0.transfer(transfer).requiringAnotherAgent() }
        }
        return try await leave(id, watch, request, services) { _ in }
            .warningOfAssumedNumbers(in: request, country: asked.centre.country(ofLine: before.work.routing.line?.id))
    }

    /// Returns the number in international form, if the queue lists it as allowed. The centre pays for the call, so a
    /// queue without such a list allows no external transfer.
    private static func outside(
        _ text: String, _ asked: inout RoutingRequestBody, _ view: ConversationView, _ request: APIRequest,
        _ services: APIServices
    ) throws(Problem) -> String {
        for name in ["queue", "agent", "priority", "skills"] where request.body[name] != nil {
            asked.note("/\(name)", "means nothing to a number outside")
        }
        let queue = asked.centre.queues[view.work.queue]?.document
        if view.work.media != .voice, view.work.media != .callback {
            asked.note("/external", "is for calls alone")
        } else if queue?.callback.prefixes.isEmpty ?? true {
            asked.note("/external", "needs callback.allowedNumbers in the queue, which says what may be called")
        }
        try asked.check()
        guard let queue else { return text }
        return CallbackBody(request.body, at: services.now, line: view.work.routing.line?.id, services.zones).number(
            text, "/external", in: queue, &asked)
            ?? text
    }

    static func target(
        _ asked: inout RoutingRequestBody, _ view: ConversationView, _ request: APIRequest,
        where isThere: (AgentID) async throws -> Bool
    ) async throws -> Transfer.Target {
        let queue = asked.queue(for: view.work.media, where: request.principal.sees)
        let agent = asked.agent(request.body["agent"], "/agent")
        if (request.body["queue"] == nil) == (request.body["agent"] == nil) {
            asked.note("", "goes to one queue, or to one agent")
        }
        try asked.check()
        guard let agent else { return .queue(queue ?? view.work.queue) }
        return .agent(agent, isOnQueue: try await isThere(agent))
    }

    // MARK: both

    /// Returns the cached configuration, or the leader's if the cache lacks something that the body names.
    static func configuration(for body: JSONValue, _ services: APIServices) async throws -> CentreState {
        let copy = services.configurationCache.current
        var asked = RoutingRequestBody(body, copy)
        _ = (asked.skills(), asked.agent(body["agent"], "/agent"), asked.queue(for: .voice) { _ in true })
        return asked.problems.isEmpty ? copy : try await services.centre()
    }

    /// - Returns: the reply, unless it is a refusal.
    @discardableResult
    static func perform(
        on id: ConversationID, _ request: APIRequest, _ services: APIServices,
        _ operation: (Conversation) async throws -> ConversationReply
    ) async throws -> ConversationReply {
        let reply = try await CallContext.$current.withValue(request.context(keyed: request.method == "POST")) {
            try await operation(services.system.conversation(id))
        }
        switch reply {
        case .done, .posted, .delivery: return reply
        case .unknown: throw missing(id.key)
        case .alreadyEnded: throw Problem.conflict("The conversation has ended already")
        case .alreadyConnected: throw Problem.conflict("An agent is connected: transfer the conversation instead")
        case .notConnected: throw Problem.conflict("No agent is connected")
        case .notOwner: throw Problem.forbidden("Only the agent who is connected may do this")
        case .handledOtherwise(let handling): throw Problem.conflict("It is \(handling)")
        case .leaving: throw Problem.conflict("It is on its way to another queue")
        case .agentOffQueue:
            throw Problem.conflict(
                "That agent is off queue, or has no room", state: "The customer stays with the first agent")
        case .consulting: throw Problem.conflict("Somebody else takes part: complete or end that first")
        case .notConsulting: throw Problem.conflict("Nobody else is there who could have the customer")
        case .mediumOpen: throw Problem.conflict("That medium is open already, or a second one is: end that first")
        case .referred(let other): throw Referral(interaction: other)
        case .crowded: throw Problem.conflict("As many take part as may")
        case .isCallback: throw Problem.conflict("The customer is called back already")
        case .dialing: throw Problem.conflict("The customer is being called: say first how that went")
        case .notDialing: throw Problem.conflict("Nobody is being called")
        case .notWritten: throw Problem.conflict("Only a chat, a message, an email and a social post have messages")
        case .leased: throw Problem.inSelfService
        case .leaseLost(let state): throw Problem.leaseLost(state)
        case .followUpRefused(let refusal): throw Problem(refusal)
        case .unknownSegment: throw Problem.notFound("such participant")
        case .created, .view, .segmentOpen, .located, .copy, .undecided, .ending: throw Problem.failure()
        }
    }

    static func shown(
        _ text: String, _ request: APIRequest, _ services: APIServices
    ) async throws -> APIAnswer {
        try await Problem.afterChange { APIAnswer(200, object: try await body(text, request, services)) }
    }

    /// Waits until the conversation has entered its next queue.
    /// - Parameter check: inspects the resulting state.
    static func leave(
        _ id: ConversationID, _ watch: EntityWatch, _ request: APIRequest, _ services: APIServices,
        _ check: (ConversationView) throws -> Void
    ) async throws -> APIAnswer {
        let commanded = ContinuousClock.now
        return try await Problem.afterChange {
            while let view = try await view(id, services) {
                if !view.isLeaving {
                    try check(view)
                    return APIAnswer(200, try await body(of: view, services).body)
                }
                guard try await watch.next(since: commanded) else {
                    return APIAnswer(202, ConversationBody(view, services).body)
                }
            }
            throw missing(id.key)
        }
    }
}

extension ConversationReply {
    /// Refuses a transfer, consult or join whose target is already in the conversation.
    func requiringAnotherAgent() throws(Problem) -> ConversationReply {
        guard self != .alreadyConnected else { throw .conflict("It is with this agent already") }
        return self
    }
}

extension HandlingChange {
    fileprivate var summary: String {
        switch self {
        case .hold: "Put the customer on hold; the agent stays assigned"
        case .resume: "Resume a held conversation"
        case .park: "Park a conversation, which frees its agent for other work"
        case .unpark: "Resume a parked conversation"
        }
    }
}
