import Cluster
import ContactCentre
internal import JSONDocuments
import Primitives
import Routing

/// Snoozing a conversation, and bringing a snoozed or ended one back.
enum FollowUpRoutes {
    private static let one = "\(Route.base)/conversations/{id}"
    private static let users: [Role] = [.admin, .supervisor, .integration, .agent]

    static let routes: [Route] = [
        Route(
            method: "POST", template: "\(one)/snooze",
            summary: "Snooze a conversation until a time or the customer's reply, or change that time", roles: users,
            body: .json(.snooze), answers: answers("Snoozed."), handler: snooze),
        Route(
            method: "POST", template: "\(one)/wake", summary: "End a conversation's snooze now", roles: users,
            body: .empty, answers: returned, handler: wake),
        Route(
            method: "POST", template: "\(one)/reopen", summary: "Reopen an ended conversation", roles: users,
            body: .optional(.reopening), answers: returned, handler: reopen),
        Route(
            method: "POST", template: "\(one)/messages/{number}/return",
            summary: "Return the snoozed or ended conversation of a failed reply to its agent",
            roles: [.admin, .integration, .channel], body: .optional(.failedReply),
            answers: [.init(status: 200, note: "The conversation, which is open.", schema: .conversation)],
            handler: returnFailedReply),
        Route(
            method: "GET", template: "\(Route.base)/agents/{id}/snoozed",
            summary: "List the snoozed conversations that return to an agent", roles: Role.everyReaderAnd([.agent]),
            query: Route.QueryParameter.page,
            answers: [.init(status: 200, note: "A page.", schema: ConversationListRoute.pageSchema)], handler: list),
    ]

    private static let returned = answers(
        "Connected to the caller, if that is its agent. Otherwise it waits for its agent, and then for the queue.")

    private static func answers(_ note: String) -> [Route.Answer] {
        [
            .init(status: 200, note: note, schema: .conversation),
            .init(status: 202, note: "The change is committed and still in progress.", schema: .conversation),
        ]
    }

    static func view(_ followUp: FollowUp) -> JSONValue {
        .fields([
            "agent": followUp.agent.map { .text($0.key) }, "since": .time(followUp.since),
            "until": .time(followUp.until), "cause": followUp.cause.map { .text($0.rawValue) },
            "returnedAt": .time(followUp.returned),
            "failedMessage": followUp.failedMessage.map { .integer(Int64(clamping: $0)) },
        ])
    }

    private static func snooze(_ request: APIRequest, _ services: APIServices) async throws -> APIAnswer {
        try services.require(.v25, for: "snoozing")
        let text = request.parameter("id")
        guard let id = ConversationName.id(text) else { throw ConversationRoutes.missing(text) }
        let agent = request.principal.isOnlyAgent ? request.principal.agent : nil
        let watch = EntityWatch(id.entity, services)
        defer { watch.end() }
        try await ConversationRoutes.awaitConnection(of: agent, id, request, services, watch)
        let until = try time(in: request.body, at: services.now)
        try await ConversationRoutes.perform(on: id, request, services) {
            try await $0.followUp(.snooze(until: until), by: agent)
        }
        return try await respond(id, watch, services) { !$0.isLeaving }
    }

    private static func time(in body: JSONValue, at now: Instant) throws(Problem) -> Instant {
        guard let until = body["until"]?.text.flatMap(Timestamp.instant) else {
            throw .invalid("/until", Timestamp.expectation)
        }
        guard until > now else { throw .invalid("/until", "must be in the future") }
        guard until <= now + FollowUp.longestSnooze else { throw .invalid("/until", "must be within 90 days") }
        return until
    }

    private static func wake(_ request: APIRequest, _ services: APIServices) async throws -> APIAnswer {
        let view = try await readable(request, services)
        return try await bringBack(view, .wake, request, services) { $0 == view.work.followUp?.agent }
    }

    private static func reopen(_ request: APIRequest, _ services: APIServices) async throws -> APIAnswer {
        let view = try await readable(request, services)
        let queue = try await queue(for: view, request, services)
        return try await bringBack(view, .reopen(queue), request, services) { agent in
            view.segments.contains { $0.agent == agent && $0.hasServedCustomer }
        }
    }

    private static func returnFailedReply(_ request: APIRequest, _ services: APIServices) async throws -> APIAnswer {
        let view = try await readable(request, services)
        guard let number = UInt64(request.parameter("number")) else { throw Problem.notFound("such message") }
        let author = request.body["agent"]?.text.map { AgentID($0) }
        if let author, !view.segments.contains(where: { $0.agent == author && $0.hasServedCustomer }) {
            throw Problem.invalid("/agent", "has not handled this conversation")
        }
        let queue = try await queue(for: view, request, services)
        try await ConversationRoutes.perform(on: view.id, request, services) {
            try await $0.followUp(.returnFailedReply(number, author: author, queue), by: nil)
        }
        return try await ConversationRoutes.shown(view.id.key, request, services)
    }

    private static func list(_ request: APIRequest, _ services: APIServices) async throws -> APIAnswer {
        let agent = AgentID(request.parameter("id"))
        try request.principal.limit(to: agent)
        _ = try await services.agent(agent.key, for: request.principal)
        return try await ConversationListRoute.page(request, services, matching: IndexQuery(.snoozed, .agent(agent))) {
            $0.work.snooze?.agent == agent
        }
    }

    private static func readable(_ request: APIRequest, _ services: APIServices) async throws -> ConversationView {
        try services.require(.v25, for: "waking and reopening conversations")
        return try await ConversationRoutes.body(request.parameter("id"), request, services).view
    }

    /// Returns the queue that the body names. Without one, an ended conversation's own queue must still take it.
    private static func queue(
        for view: ConversationView, _ request: APIRequest, _ services: APIServices
    ) async throws -> QueueID? {
        guard view.ended != nil, view.work.media.isWritten else { return nil }
        var asked = RoutingRequestBody(request.body, try await services.centre())
        let queue = asked.queue(for: view.work.media, where: request.principal.sees)
        if request.body["queue"] == nil, asked.centre.queues[view.work.queue]?.document.takes(view.work.media) != true {
            asked.note("/queue", "is required, because the last queue was deleted or no longer takes this medium")
        }
        try asked.check()
        return queue
    }

    /// Performs the action for the caller's agent if the conversation is that agent's, and then waits for the connection.
    private static func bringBack(
        _ view: ConversationView, _ action: FollowUpAction, _ request: APIRequest, _ services: APIServices,
        isOwn: (AgentID) -> Bool
    ) async throws -> APIAnswer {
        let principal = request.principal
        let mayActForOthers = !principal.isOnlyAgent && principal.sees(division: view.work.division)
        let agent = principal.agent.flatMap { !mayActForOthers || isOwn($0) ? $0 : nil }
        let watch = EntityWatch(view.id.entity, services)
        defer { watch.end() }
        try await ConversationRoutes.perform(on: view.id, request, services) {
            try await $0.followUp(action, by: agent)
        }
        return try await respond(view.id, watch, services) { agent == nil || $0.owner != nil || $0.ended != nil }
    }

    /// Responds once the conversation meets the condition, or with 202 if that takes too long.
    private static func respond(
        _ id: ConversationID, _ watch: EntityWatch, _ services: APIServices, when isDone: (ConversationView) -> Bool
    ) async throws -> APIAnswer {
        let commanded = ContinuousClock.now
        return try await Problem.afterChange {
            while let view = try await ConversationRoutes.view(id, services) {
                if isDone(view) {
                    return APIAnswer(200, try await ConversationRoutes.body(of: view, services).body)
                }
                guard try await watch.next(since: commanded) else {
                    return APIAnswer(202, ConversationBody(view, services).body)
                }
            }
            throw ConversationRoutes.missing(id.key)
        }
    }
}

extension Problem {
    init(_ refusal: FollowUpRefusal) {
        self =
            switch refusal {
            case .notWritten: .conflict("Only a chat, a message, an email or a social post can be snoozed or reopened")
            case .notSnoozed: .conflict("The conversation is not snoozed")
            case .notEnded: .conflict("The conversation is open already")
            case .erased: .conflict("The conversation was erased")
            case .notYours: .forbidden("Only an agent who snoozed or handled the conversation may do this")
            case .notFailed: .conflict("The message has not failed")
            case .noCallback: .conflict("A snoozed or reopened conversation cannot become a callback")
            }
    }
}
