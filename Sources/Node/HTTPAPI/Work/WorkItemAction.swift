internal import JSONDocuments

/// The actions on one work item. Each has its own route, and is an `action` of the bulk route.
enum WorkItemAction: String, CaseIterable {
    case change, assign, take, park, pause, resume, complete, cancel, requeue, move

    var route: Route {
        Route(
            method: self == .change ? "PATCH" : "POST",
            template: "\(WorkItemRoutes.path)/{id}" + (self == .change ? "" : "/\(rawValue)"), summary: summary,
            roles: roles, body: body, isConditional: self != .assign && self != .take, takesKey: true,
            answers: [
                .init(status: 200, note: "The item after the change.", schema: .workItem),
                .init(status: 202, note: "The item's queue or agent has yet to confirm the change.", schema: .workItem),
            ]
        ) { request, services in
            guard let typed = try await TypedItemActions(request, toTake: self == .take, services) else {
                return try await UntypedItemActions(request: request, services: services).perform(self)
            }
            return await typed.answer(try await typed.perform(self))
        }
    }

    private var summary: String {
        switch self {
        case .change: "Change a work item"
        case .assign: "Offer a work item to one agent, or connect it at once"
        case .take: "Take a work item from its workbin or queue"
        case .park: "Park a work item, which frees its agent for other work"
        case .pause: "Stop a work item's offers and SLA clock"
        case .resume: "Resume a paused or parked work item"
        case .complete: "Complete a work item"
        case .cancel: "Cancel a work item"
        case .requeue: "Take a work item from its agent, or send it from a workbin to a queue"
        case .move: "Move a work item to a workbin"
        }
    }

    private var roles: [Role] {
        switch self {
        case .assign: [.admin, .supervisor]
        case .cancel: [.admin, .supervisor, .integration]
        default: [.admin, .supervisor, .integration, .agent]
        }
    }

    private var body: Route.Body {
        switch self {
        case .change: .json(.workItemChange)
        case .assign: .json(.assignment)
        case .take: .optional(.taking)
        case .complete: .optional(.workItemCompletion)
        case .requeue: .optional(.object("RequeueInput", [.optional("queue", .identifier, "Needs a worktype.")]))
        case .move: .json(.object("MoveInput", [.required("workbin", .identifier)]))
        case .park, .pause, .resume, .cancel: .empty
        }
    }
}
