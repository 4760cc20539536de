import Cluster
import ContactCentre
internal import JSONDocuments
import Primitives
import Routing

/// Performs one request on an item without a worktype, through the routes of its conversation.
struct UntypedItemActions {
    let request: APIRequest
    let services: APIServices

    func perform(_ action: WorkItemAction) async throws -> APIAnswer {
        let taker = action == .take ? try await WorkItemRoutes.taker(request, services) : nil
        let found = try await WorkItemAccess.find(request, toTake: action == .take, services)
        let answer =
            if let taker {
                try await ConversationRoutes.give(found.item.view, to: taker, .taken, request, services)
            } else {
                try await perform(action, on: found)
            }
        return try await Problem.afterChange { try await WorkItemAccess.find(request, services).answer(answer.status) }
    }

    /// Refuses the fields that need a worktype, and attributes that are not text.
    static func check(_ body: JSONValue, against schema: Schema) throws(Problem) {
        let given = (body.members ?? []).filter { $0.value != .null && $0.name != "reason" }
        let problems = schema.problems(of: .object(given)).map {
            $0.detail == Schema.unknownField ? FieldProblem($0.pointer, "needs an item with a worktype") : $0
        }
        guard problems.isEmpty else { throw .invalid(problems) }
    }

    private func perform(_ action: WorkItemAction, on found: WorkItemBody) async throws -> APIAnswer {
        if action == .assign { return try await ConversationRoutes.assign(request, services) }
        if action == .change { try request.principal.require(oneOf: [.admin, .supervisor, .integration]) }
        try Self.check(request.body, against: action == .change ? .conversationChange : .noFields)
        switch action {
        case .change: return try await ConversationRoutes.change(request, services)
        case .park: return try await handle(.park)
        case .pause: return try await handle(.hold)
        case .resume:
            if found.routingState == "parked" { try await requireCapacity(for: found.item.view) }
            return try await handle(found.routingState == "held" ? .resume : .unpark)
        case .complete: return try await finish(as: .completed)
        case .cancel: return try await finish(as: .cancelled)
        case .requeue: return try await requeue(found.item.view)
        case .assign, .take, .move: throw Problem.failure()
        }
    }

    private func handle(_ change: HandlingChange) async throws -> APIAnswer {
        try await ConversationRoutes.ask(request, services) { try await $0.handle(change, by: $1) }
    }

    private func finish(as reason: EndReason) async throws -> APIAnswer {
        let agent = request.principal.isOnlyAgent ? request.principal.agent : nil
        return try await ConversationRoutes.finish(request, services, by: agent) {
            try await $0.finish(as: reason, by: agent)
        }
    }

    /// The agent may have taken other work since parking the item.
    private func requireCapacity(for view: ConversationView) async throws {
        guard let owner = view.owner, let live = try await services.live(owner) else { return }
        guard live.fits(view.work.media, view.work.label) else { throw WorkItemEditor.Refusal.noCapacity(owner) }
    }

    private func requeue(_ view: ConversationView) async throws -> APIAnswer {
        let watch = EntityWatch(view.id.entity, services)
        defer { watch.end() }
        _ = try await ConversationRoutes.ask(request, services) {
            try await $0.transfer(Transfer(to: .queue(view.work.queue), by: $1, keepsAge: true))
        }
        return try await ConversationRoutes.leave(view.id, watch, request, services) { _ in }
    }
}
