import Cluster
import ContactCentre
internal import JSONDocuments
import Primitives
import Routing

/// Customers who are called back (routing-semantics 8). A callback is a conversation, and may be read as one.
enum CallbackRoutes {
    private static let all = "\(Route.base)/callbacks"
    private static let one = "\(all)/{id}"

    static let routes: [Route] = [
        Route(
            method: "POST", template: all, summary: "Create an immediate or scheduled callback",
            roles: [.admin, .integration, .supervisor, .channel], body: .json(.newCallback),
            answers: [
                .init(
                    status: 200, note: "The existing callback with this externalId.", schema: .conversation),
                .init(status: 201, note: "Created and committed.", schema: .conversation),
            ]
        ) { try await ConversationRoutes.create($0, $1, as: .callback) },
        Route(
            method: "GET", template: all, summary: "List open callbacks", roles: .everyReader,
            query: Route.QueryParameter.page + [
                .init(name: "owner", schema: .identifier, note: "Only callbacks that wait for this agent."),
                .init(name: "from", schema: .time, note: "Only callbacks scheduled at or after this time."),
            ],
            answers: [
                .init(
                    status: 200, note: "A page. Any page can be shorter than the limit, or empty.",
                    schema: ConversationListRoute.pageSchema)
            ], handler: list),
        Route(
            method: "GET", template: one, summary: "Read a callback", roles: Role.everyReaderAnd([.agent]),
            answers: [.init(status: 200, note: "The callback.", schema: .conversation)]
        ) { APIAnswer(200, try await body($0, $1).body) },
        Route(
            method: "PATCH", template: one, summary: "Change a callback's time, number or routing",
            roles: [.admin, .supervisor, .integration], body: .json(.callbackChange),
            answers: [
                .init(status: 200, note: "Changed.", schema: .conversation),
                .init(
                    status: 202, note: "Changed. The move to its new position is in progress.", schema: .conversation),
            ]
        ) { request, services in
            _ = try await body(request, services)
            return try await ConversationRoutes.change(request, services)
        },
        Route(
            method: "DELETE", template: one, summary: "Cancel a callback", roles: [.admin, .supervisor, .integration],
            answers: [
                .init(status: 200, note: "Cancelled.", schema: .conversation),
                .init(status: 202, note: "Ending is committed and still in progress.", schema: .conversation),
            ], handler: cancel),
        Route(
            method: "POST", template: "\(one)/attempts", summary: "Report the outcome of a callback attempt",
            roles: [.admin, .integration, .agent, .channel],
            body: .json(.object("CallbackAttemptInput", [.required("outcome", Schema.choice(of: DialOutcome.self))])),
            answers: [
                .init(
                    status: 200, note: "The callback: connected, scheduled for another attempt, or ended.",
                    schema: .conversation)
            ], handler: dialled),
        Route(
            method: "POST", template: "\(Route.base)/conversations/{id}/callback",
            summary: "Convert a waiting conversation to a callback at the same position",
            roles: [.admin, .integration, .channel],
            body: .json(.object("CallbackConversionInput", [number, scheduledAt, timeZone])),
            answers: [.init(status: 200, note: "The customer may hang up.", schema: .conversation)], handler: convert),
    ]

    static let number = Schema.Field.optional(
        "number", .text(1...64), "International, or national if a country is set. Default: the customer's phone number."
    )
    static let scheduledAt = Schema.Field.optional(
        "scheduledAt", .text(1...64),
        "A time within 30 days, in UTC unless timeZone is set. Default: as soon as it is its turn.")
    static let timeZone = Schema.Field.optional(
        "timeZone", .text(1...64),
        "An IANA time zone, such as Europe/Zurich. scheduledAt is then a local time, without Z.")

    private static func body(_ request: APIRequest, _ services: APIServices) async throws -> ConversationBody {
        let text = request.parameter("id")
        let body = try await ConversationRoutes.body(text, request, services)
        guard body.view.work.callback != nil else { throw Problem.notFound("callback '\(text.prefix(64))'") }
        return body
    }

    private static func list(_ request: APIRequest, _ services: APIServices) async throws -> APIAnswer {
        let (owner, earliest) = (request.query["owner"], try request.time("from"))
        return try await ConversationListRoute.page(request, services, matching: IndexQuery(.open, .openCallback)) {
            view in
            guard let callback = view.work.callback, view.ended == nil else { return false }
            if let owner, view.work.routing.targets.direct?.key != owner { return false }
            return earliest.map { callback.due ?? view.created >= $0 } ?? true
        }
    }

    private static func cancel(_ request: APIRequest, _ services: APIServices) async throws -> APIAnswer {
        guard try await !body(request, services).view.isTalkedWith else {
            throw Problem.conflict("An agent talks with the customer: end the conversation instead")
        }
        return try await ConversationRoutes.finish(request, services, by: nil) { try await $0.end(by: nil) }
    }

    private static func dialled(_ request: APIRequest, _ services: APIServices) async throws -> APIAnswer {
        let queue = try await body(request, services).view.work.queue
        let rules = services.configurationCache.current.queues[queue]?.document.callback ?? CallbackRules()
        let outcome = request.body["outcome"]?.text.flatMap(DialOutcome.init) ?? .failed
        return try await ConversationRoutes.ask(request, services) {
            try await $0.reportDial(outcome, rules: rules, by: $1)
        }
    }

    private static func convert(_ request: APIRequest, _ services: APIServices) async throws -> APIAnswer {
        let text = request.parameter("id")
        let view = try await ConversationRoutes.body(text, request, services).view
        guard view.work.media != .workitem else { throw Problem.conflict("Nobody waits on the line with a work item") }
        guard !view.work.isLeased else { throw Problem.inSelfService }
        let centre = try await services.centre()
        guard let queue = centre.queues[view.work.queue]?.document else { throw ConversationRoutes.missing(text) }
        var asked = RoutingRequestBody(request.body, centre)
        let callback = CallbackBody(request.body, at: services.now, line: view.work.routing.line?.id, services.zones)
            .callback(in: queue, of: view.work.customer, &asked)
        try asked.check()
        guard let callback else { throw Problem.failure() }
        // An existing callback keeps its number.
        if view.work.callback == nil { try await claim(callback.number, in: view.work.queue, for: view.id, services) }
        if view.work.callback != nil, view.work.identification.customer == nil {
            try await LegalHoldRoutes.preserve(view.id, services)
        }
        try await ConversationRoutes.perform(on: view.id, request, services) {
            try await $0.convert(to: callback, boost: queue.callback.priorityBoost)
        }
        return try await ConversationRoutes.shown(text, request, services)
            .warningOfAssumedNumbers(in: request, country: centre.country(ofLine: view.work.routing.line?.id))
    }

    /// A queue has one open callback for a number.
    static func claim(
        _ number: String, in queue: QueueID, for id: ConversationID, _ services: APIServices
    ) async throws {
        guard let other = try await services.system.queue(queue).claim(number: number, for: id) else { return }
        throw Problem(.numberTaken(number, in: queue, by: other))
    }
}

extension ConversationView {
    /// Whether an agent is talking with the customer.
    fileprivate var isTalkedWith: Bool { owner != nil && !isToBeCalled }
}
