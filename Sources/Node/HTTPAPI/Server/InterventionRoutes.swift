import Cluster
import ContactCentre
internal import JSONDocuments
import Logging
import Primitives
import Routing

/// Adds a `reason` field to the routes by which supervisors intervene, and runs them through ``Supervision``.
enum InterventionRoutes {
    private static let reasonLimit = 200
    private static let presence = "agent.presence"
    private static let join = "conversation.join"

    private static let actions = [
        "PATCH /conversations/{id}": "conversation.change",
        "POST /conversations/{id}/assign": "conversation.assign",
        "POST /conversations/{id}/transfer": "conversation.transfer",
        "POST /conversations/{id}/end": "conversation.end",
        "POST /conversations/{id}/snooze": "conversation.snooze",
        "POST /conversations/{id}/wake": "conversation.wake",
        "POST /conversations/{id}/reopen": "conversation.reopen",
        "POST /conversations/{id}/abandon": "conversation.abandon",
        "POST /conversations/{id}/interactions": "conversation.addInteraction",
        "POST /conversations/{id}/participants": join,
        "DELETE /conversations/{id}/participants/{segment}": "conversation.leave",
        "PATCH /workitems/{id}": "workitem.change",
        "POST /workitems/{id}/assign": "workitem.assign",
        "POST /workitems/{id}/take": "workitem.take",
        "POST /workitems/{id}/requeue": "workitem.requeue",
        "POST /workitems/{id}/complete": "workitem.complete",
        "POST /workitems/{id}/cancel": "workitem.cancel",
        "POST /workitems/{id}/move": "workitem.move",
        "POST /workitems/{id}/pause": "workitem.pause",
        "POST /workitems/{id}/resume": "workitem.resume",
        "POST /conversations/{id}/consult": "conversation.consult",
        "POST /conversations/{id}/consult/complete": "conversation.completeConsult",
        "PATCH /callbacks/{id}": "callback.change",
        "DELETE /callbacks/{id}": "callback.cancel",
        "PUT /agents/{id}/presence": presence,
    ]

    private static let reason = Schema.Field.optional(
        "reason", .text(1...reasonLimit),
        "The supervisor's or admin's reason, for the audit log.")

    /// Wraps the route if it is an intervention, and otherwise returns it unchanged.
    static func audited(_ route: Route) -> Route {
        guard let action = actions["\(route.method) \(route.template.dropFirst(Route.base.count))"] else {
            return route
        }
        var audited = route
        switch route.body {
        case .empty: audited.body = .optional(.object("InterventionInput", [reason]))
        case .json(.named(let name, let schema)): audited.body = .json(.adding([reason], to: schema, as: name))
        case .optional(.named(let name, let schema)): audited.body = .optional(.adding([reason], to: schema, as: name))
        case .unread, .json, .optional, .lines: break
        }
        audited.handler = { request, services in
            guard try intervenes(action, request) else { return try await route.handler(request, services) }
            let key = try await subject(of: request, by: route, services)
            let intervention = try await authorize(action, on: key, request, services)
            let outcome = try await Supervision(services.useCases).intervene(intervention) {
                try await route.handler(request, services)
            } status: { result in
                switch result {
                case .success(let answer): answer.status
                case .failure(let error): Problem(any: error).status
                }
            }
            if let error = outcome.auditFailure {
                services.logger.warning(
                    "outcome may be missing in the audit",
                    metadata: [
                        "path": "\(route.loggedPath(request.parameters))", "status": "\(outcome.status)",
                        "error": "\(error)",
                    ])
            }
            return try outcome.result.get()
        }
        return audited
    }

    private static func intervenes(_ action: String, _ request: APIRequest) throws(Problem) -> Bool {
        let hasReason = request.body["reason"]?.text != nil
        if request.principal.roles.isDisjoint(with: [.admin, .supervisor]) {
            if hasReason { throw .invalid("/reason", "is taken from supervisors and admins only") }
            return false
        }
        // Without a worktype there is no SLA clock, and a pause is an ordinary hold.
        if action == "workitem.pause" || action == "workitem.resume" {
            return hasReason || ConversationID(request.parameter("id")).isTypedWorkItem
        }
        // A supervisor's own break is no intervention.
        return hasReason || action != presence || request.parameter("id") != request.principal.subject
    }

    private static func name(_ action: String, _ request: APIRequest) -> String {
        if request.body["external"] != nil { return "conversation.transferOut" }
        guard action == join else { return action }
        let role = request.body["role"]?.text ?? "conference"
        let isOwn = request.body["agent"]?.text.map { $0 == request.principal.subject } ?? true
        return "conversation.\(role == "conference" && isOwn ? "barge" : role)"
    }

    /// The key of what the path names, or of the added interaction that the request means instead.
    private static func subject(
        of request: APIRequest, by route: Route, _ services: APIServices
    ) async throws -> String {
        let (key, parameter) = (request.parameter("id"), ConversationRoutes.interaction.name)
        guard route.query.contains(where: { $0.name == parameter }), let id = ConversationName.id(key),
            let first = try await ConversationRoutes.view(id, services)
        else { return key }
        let added = first.added.map(\.id.key)
        if let named = request.query[parameter] { return added.contains(named) ? named : key }
        return first.ended == nil ? key : added.last ?? key
    }

    /// - Throws: a 404 problem if the principal may not see the subject.
    private static func authorize(
        _ action: String, on key: String, _ request: APIRequest, _ services: APIServices
    ) async throws -> Supervision.Request {
        let subject: Supervision.Subject
        if action == presence {
            subject = .agent(AgentID(key), division: try await services.agent(key, for: request.principal).division)
        } else {
            let found = try await ConversationRoutes.body(key, request, services)
            subject = .conversation(found.view, ticket: found.live)
        }
        let body = request.body
        let asked = Intervention.Standing(
            state: body["onQueue"]?.flag == true ? "onQueue" : body["presence"]?.text, queue: body["queue"]?.text,
            agent: body["agent"]?.text)
        return Supervision.Request(
            name(action, request), on: subject, by: request.principal.subject, reason: body["reason"]?.text,
            asked: asked)
    }
}
