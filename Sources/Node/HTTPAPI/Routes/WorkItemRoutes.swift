import Cluster
import ContactCentre
internal import JSONDocuments
import Primitives
import Routing

/// Work items: queued, offered and finished like conversations (routing-semantics 5).
enum WorkItemRoutes {
    private static let all = "\(Route.base)/workitems"
    private static let one = "\(all)/{id}"

    static let routes: [Route] =
        [
            Route(
                method: "POST", template: all, summary: "Put a work item into a queue", roles: [.admin, .integration],
                body: .json(.newWorkItem),
                answers: [
                    .init(
                        status: 200, note: "The source's name for it was known: the existing one.", schema: .workItem),
                    .init(status: 201, note: "Created; committed before the answer.", schema: .workItem),
                ]
            ) { try await ConversationRoutes.create($0, $1, as: .workitem, shown: show) },
            Route(
                method: "GET", template: one, summary: "Read a work item", roles: Role.everyReaderAnd([.agent]),
                answers: [.init(status: 200, note: "As it is now.", schema: .workItem)]
            ) { request, services in APIAnswer(200, try await found(request, services).body) },
            Route(
                method: "PATCH", template: one, summary: "Change a work item that waits",
                roles: [.admin, .supervisor, .integration], body: .json(.conversationChange), answers: moving
            ) { try await act($0, $1, ConversationRoutes.change) },
            Route(
                method: "POST", template: "\(one)/assign",
                summary: "Keep a work item that waits for one agent first, or give it to that agent at once",
                roles: [.admin, .supervisor], body: .json(.assignment), answers: moving
            ) { try await act($0, $1, ConversationRoutes.assign) },
            Route(
                method: "POST", template: "\(one)/take", summary: "Pick a work item that waits",
                roles: [.admin, .supervisor, .integration, .agent], body: .json(.taking), answers: moving, handler: take
            ),
            Route(
                method: "POST", template: "\(one)/requeue", summary: "Take a work item back; it waits at its age",
                roles: [.admin, .supervisor, .integration, .agent], body: .empty, answers: moving, handler: requeue),
            Route(
                method: "POST", template: "\(one)/complete", summary: "Say that the work is done",
                roles: [.admin, .supervisor, .integration, .agent], body: .empty, answers: moving, handler: complete),
            Route(
                method: "POST", template: "\(one)/cancel", summary: "Call it off, with an agent or not",
                roles: [.admin, .supervisor, .integration], body: .empty, answers: moving
            ) { request, services in
                try await act(request, services) {
                    try await ConversationRoutes.finish($0, $1, by: nil) {
                        try await $0.finish(as: .cancelled, by: nil)
                    }
                }
            },
        ]
        + [("park", HandlingChange.park), ("pause", .hold), ("resume", .unpark)].map { name, change in
            Route(
                method: "POST", template: "\(one)/\(name)", summary: summaries[name] ?? name,
                roles: [.admin, .supervisor, .integration, .agent], body: .empty, answers: moving
            ) { request, services in
                let item = try await found(request, services)
                let isHeld = item.routingState == "held"
                // A repetition finds it connected, and is answered as before.
                if change == .unpark, item.routingState == "parked" { try await checkRoom(for: item, services) }
                return try await act(request, services) { request, services in
                    try await ConversationRoutes.ask(request, services) {
                        try await $0.handle(change == .unpark && isHeld ? .resume : change, by: $1)
                    }
                }
            }
        }

    private static let summaries = [
        "park": "Put it aside; its agent may take other work", "pause": "Stop its clock, with its agent kept",
        "resume": "Go on with what was parked or paused",
    ]

    private static let moving: [Route.Answer] = [
        .init(status: 200, note: "As it is now.", schema: .workItem),
        .init(status: 202, note: "Certain, and under way.", schema: .workItem),
    ]

    private static func found(_ request: APIRequest, _ services: APIServices) async throws -> WorkItemBody {
        let text = request.parameter("id")
        // Agents see what they may take.
        if let view = try await inOwnQueue(text, request, services), isTakeable(view) {
            return WorkItemBody(item: try await ConversationRoutes.body(of: view, services))
        }
        let item = try await ConversationRoutes.body(text, request, services)
        guard item.view.work.media == .workitem else { throw Problem.notFound("work item '\(text.prefix(64))'") }
        return WorkItemBody(item: item)
    }

    /// The queues from which an agent may pick; nil for those who see by division.
    static func queues(_ principal: Principal, _ services: APIServices) -> Set<QueueID>? {
        guard principal.isOnlyAgent, let agent = principal.agent else { return nil }
        return Set(services.follower.current.effective(agent)?.queues ?? [])
    }

    /// What is, or was, in a queue of the agent who asks.
    private static func inOwnQueue(
        _ text: String, _ request: APIRequest, _ services: APIServices
    ) async throws -> ConversationView? {
        guard let queues = queues(request.principal, services), let id = ConversationName.id(text),
            let view = try await ConversationRoutes.view(id, services), view.work.media == .workitem,
            queues.contains(view.work.queue), request.principal.sees(division: view.work.division)
        else { return nil }
        return view
    }

    static func isTakeable(_ view: ConversationView) -> Bool { view.owner == nil && view.ended == nil }

    private static func take(_ request: APIRequest, _ services: APIServices) async throws -> APIAnswer {
        let named = request.body["agent"]?.text.map { AgentID($0) }
        guard let agent = named ?? request.principal.agent else {
            throw Problem.invalid("/agent", "is required: somebody has to take it")
        }
        try request.principal.limit(to: agent)
        _ = try await services.agent(agent.key, for: request.principal)
        var view = try await inOwnQueue(request.parameter("id"), request, services)
        if view == nil { view = try await found(request, services).item.view }
        guard let view else { throw Problem.failure() }
        let answer = try await ConversationRoutes.give(view, to: agent, .taken, request, services)
        return try await Problem.afterChange { APIAnswer(answer.status, try await found(request, services).body) }
    }

    /// Does to a work item what a route of conversations does, and answers with the item.
    private static func act(
        _ request: APIRequest, _ services: APIServices,
        _ handler: (APIRequest, APIServices) async throws -> APIAnswer
    ) async throws -> APIAnswer {
        _ = try await found(request, services)
        let answer = try await handler(request, services)
        return try await Problem.afterChange { APIAnswer(answer.status, try await found(request, services).body) }
    }

    static func show(_ item: ConversationBody) -> JSONValue { WorkItemBody(item: item).body }

    /// Who has put it aside may have taken other work since then.
    private static func checkRoom(for item: WorkItemBody, _ services: APIServices) async throws {
        let (view, work) = (item.item.view, item.item.view.work)
        guard let owner = view.owner, let live = try await services.live(owner) else { return }
        guard live.fits(work.media, work.label) else {
            throw Problem.conflict("\(owner) has no room for it beside other work")
        }
    }

    /// From the agent who has it back to the line of its queue.
    private static func requeue(_ request: APIRequest, _ services: APIServices) async throws -> APIAnswer {
        let view = try await found(request, services).item.view
        let watch = EntityWatch(view.id.entity, services)
        defer { watch.end() }
        return try await act(request, services) { request, services in
            _ = try await ConversationRoutes.ask(request, services) {
                try await $0.transfer(Transfer(to: .queue(view.work.queue), by: $1, keepsAge: true))
            }
            return try await ConversationRoutes.leave(view.id, watch, request, services) { _ in }
        }
    }

    private static func complete(_ request: APIRequest, _ services: APIServices) async throws -> APIAnswer {
        let agent = request.principal.isOnlyAgent ? request.principal.agent : nil
        return try await act(request, services) {
            try await ConversationRoutes.finish($0, $1, by: agent) { try await $0.finish(as: .completed, by: agent) }
        }
    }
}
