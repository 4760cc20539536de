import Cluster
import ContactCentre
internal import JSONDocuments
import Routing

/// Reading and ending conversations; `ConversationRoutes+Create.swift` has their creation.
enum ConversationRoutes {
    private static let one = "\(Route.base)/conversations/{id}"

    static let routes: [Route] = [
        Route(
            method: "POST", template: "\(Route.base)/conversations",
            summary: "Create a conversation in a queue, or start an outbound one",
            roles: [.admin, .integration, .agent, .channel], body: .json(.newConversation),
            answers: [
                .init(
                    status: 200, note: "The existing conversation with this externalId or threadKey.",
                    schema: .conversation),
                .init(status: 201, note: "Created and committed.", schema: .conversation),
            ]
        ) { try await create($0, $1, as: nil) },
        Route(
            method: "GET", template: one, summary: "Read a conversation",
            roles: Role.everyReaderAnd([.agent, .compliance, .channel]),
            answers: [.init(status: 200, note: "The conversation.", schema: .conversation)], handler: read),
        Route(
            method: "POST", template: "\(one)/abandon", summary: "Report that the customer stopped waiting",
            roles: [.admin, .integration, .channel], query: [interaction], body: .empty, answers: endAnswers,
            handler: abandon),
        Route(
            method: "POST", template: "\(one)/end", summary: "End a conversation, connected or not",
            roles: [.admin, .supervisor, .integration, .agent, .channel], query: [interaction], body: .empty,
            answers: endAnswers,
            handler: end),
        Route(
            method: "POST", template: "\(Route.base)/segments/{id}/wrap-up",
            summary: "Set a segment's wrap-up code", roles: [.admin, .supervisor, .agent], body: .json(.wrapUp),
            answers: [.init(status: 200, note: "The segment with its code.", schema: .segment)], handler: wrapUp),
        Route(
            method: "POST", template: "\(Route.base)/segments/{id}/after-contact-work",
            summary: "Request after-contact work during a contact", roles: [.admin, .supervisor, .agent], body: .empty,
            answers: [.init(status: 200, note: "The segment, which will ask for a wrap-up code.", schema: .segment)],
            handler: requestWrapUp),
    ]

    private static let endAnswers: [Route.Answer] = [
        .init(status: 200, note: "Ended.", schema: .conversation),
        .init(status: 202, note: "Ending is committed and still in progress.", schema: .conversation),
    ]

    // MARK: reading

    static func missing(_ text: String) -> Problem { .notFound("conversation '\(text.prefix(64))'") }

    /// The conversation with its live ticket, as far as the principal may see it.
    static func body(_ text: String, _ request: APIRequest, _ services: APIServices) async throws -> ConversationBody {
        try await body(text, seen: view(named: text, services), request, services)
    }

    static func body(
        _ text: String, seen view: ConversationView, _ request: APIRequest, _ services: APIServices
    ) async throws -> ConversationBody {
        let body = try await body(of: view, services)
        if try await isKnown(body, to: request.principal, services) { return body }
        guard try await services.admitsLookUp(of: body.view, by: request) else { throw missing(text) }
        return body
    }

    static func isKnown(_ body: ConversationBody, to principal: Principal, _ services: APIServices) async throws -> Bool
    {
        if mayRead(body, principal) { return true }
        // The queue's message to the conversation may be in flight; the assigned agent knows of the work earlier.
        guard let agent = principal.agent, let held = try await services.live(agent) else { return false }
        return held.slots.contains { $0.ticket.conversation == body.view.id }
    }

    static func mayRead(_ body: ConversationBody, _ principal: Principal) -> Bool {
        if let agent = principal.agent, body.agents.contains(agent) { return true }
        return !principal.isOnlyAgent && principal.sees(division: body.view.work.division)
    }

    static func view(named text: String, _ services: APIServices) async throws -> ConversationView {
        guard let id = ConversationName.id(text), let view = try await view(id, services) else { throw missing(text) }
        return view
    }

    static func view(_ id: ConversationID, _ services: APIServices) async throws -> ConversationView? {
        try await services.system.conversation(id).view()
    }

    /// Reads the live ticket. If it is gone, the conversation may have moved meanwhile, and is read again.
    static func body(of view: ConversationView, _ services: APIServices) async throws -> ConversationBody {
        let current = try await services.system.withTicket(view)
        return ConversationBody(current.view, live: current.ticket, services)
    }

    private static func read(_ request: APIRequest, _ services: APIServices) async throws -> APIAnswer {
        var found = try await body(request.parameter("id"), request, services)
        for one in found.view.added {
            guard let view = try await view(one.id, services) else { continue }
            let added = try await body(of: view, services)
            if mayRead(added, request.principal) { found.added.append(added) }
        }
        return APIAnswer(200, object: found)
    }

    // MARK: ending

    private static func abandon(_ request: APIRequest, _ services: APIServices) async throws -> APIAnswer {
        if let answer = try await finishChecked(.abandon, request, services) { return answer }
        return try await onInteraction(request, services) {
            try await finish($0, services, by: nil, seen: $1) { try await $0.abandon() }
        }
    }

    private static func end(_ request: APIRequest, _ services: APIServices) async throws -> APIAnswer {
        if let answer = try await finishChecked(.end, request, services) { return answer }
        if let item = try await TypedItemActions(request, services) {
            return await item.answer(try await item.end(as: nil), asConversation: true)
        }
        let agent = request.principal.isOnlyAgent ? request.principal.agent : nil
        return try await onInteraction(request, services) {
            try await finish($0, services, by: agent, seen: $1) { try await $0.end(by: agent) }
        }
    }

    /// In the normal case this takes three calls: a read, the command, and another read after the end event.
    static func finish(
        _ request: APIRequest, _ services: APIServices, by agent: AgentID?, seen: ConversationView? = nil,
        _ operation: (Conversation) async throws -> ConversationReply
    ) async throws -> APIAnswer {
        let text = request.parameter("id")
        guard let id = ConversationName.id(text) else { throw missing(text) }
        // Subscribe before the command, so that the end event cannot be missed.
        let watch = EntityWatch(id.entity, services)
        defer { watch.end() }
        try await awaitConnection(of: agent, id, request, services, watch, seen: seen)
        let reply = try await CallContext.$current.withValue(request.context(keyed: true)) {
            try await operation(services.system.conversation(id))
        }
        switch reply {
        case .done, .ending: break
        case .unknown: throw missing(text)
        case .alreadyConnected: throw Problem.conflict("An agent is connected: end the conversation instead")
        case .alreadyEnded: throw Problem.conflict("The conversation has ended already")
        case .notOwner: throw Problem.forbidden("Only the agent who is connected may end it")
        // The customer has requested a callback, and is expected to hang up.
        case .isCallback: return try await shown(text, request, services)
        case .referred(let other): throw Referral(interaction: other)
        case .created, .view, .unknownSegment, .segmentOpen, .notConnected, .leaving, .agentOffQueue, .handledOtherwise,
            .consulting, .notConsulting, .dialing, .notDialing, .crowded, .located, .copy, .mediumOpen, .posted,
            .notWritten, .leased, .leaseLost, .delivery, .undecided, .followUpRefused:
            throw Problem.failure()
        }
        return try await awaitEnd(of: id, watch, request, services) { try await view(id, services) }
    }

    /// Waits for the queue's confirmation that it has removed the ticket.
    static func awaitEnd(
        of id: ConversationID, _ watch: EntityWatch, _ request: APIRequest, _ services: APIServices,
        _ read: () async throws -> ConversationView?
    ) async throws -> APIAnswer {
        let commanded = ContinuousClock.now
        return try await Problem.afterChange {
            while try await watch.next(since: commanded) {
                if let view = try await read(), view.ended != nil {
                    return APIAnswer(200, object: ConversationBody(view, services))
                }
            }
            let after = try await body(id.key, request, services)
            return APIAnswer(after.view.ended == nil ? 202 : 200, after.body)
        }
    }

    /// Checks that the principal sees the conversation, and waits until the conversation knows its agent. An agent
    /// whose accept has succeeded can be faster than the queue's message to the conversation, especially while either
    /// has no leader.
    /// - Parameter seen: replaces the first read, if the caller has just read the conversation.
    static func awaitConnection(
        of agent: AgentID?, _ id: ConversationID, _ request: APIRequest, _ services: APIServices, _ watch: EntityWatch,
        seen: ConversationView? = nil
    ) async throws {
        var looked: ContinuousClock.Instant?
        repeat {
            let current = if looked == nil, seen != nil { seen } else { try await view(id, services) }
            if let view = current, agent == nil || view.owner == agent,
                mayRead(ConversationBody(view, services), request.principal)
            {
                return
            }
            let found = try await body(id.key, request, services)
            guard let agent, found.isBeingConnected(to: agent) else { return }
            // The read itself can take long, as while a shard has no leader, so the timeout starts after it.
            looked = looked ?? .now
        } while try await watch.next(since: looked ?? .now)
        throw Problem.notExecuted("The conversation has yet to hear that you are connected")
    }
}
