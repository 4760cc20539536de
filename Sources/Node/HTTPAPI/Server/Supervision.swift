import Cluster
import ContactCentre
internal import JSONDocuments
import Logging
import Primitives
import Routing

/// Gives the routes by which supervisors intervene a reason and an audit (routing-semantics 5 and 7).
///
/// The wish is noted first, and where that fails nothing is done. What came of it is a second note.
enum Supervision {
    private static let reasonLimit = 200
    private static let presence = "agent.presence"
    private static let join = "conversation.join"

    private static let deeds = [
        "PATCH /conversations/{id}": "conversation.change",
        "POST /conversations/{id}/assign": "conversation.assign",
        "POST /conversations/{id}/transfer": "conversation.transfer",
        "POST /conversations/{id}/end": "conversation.end",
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
        "POST /conversations/{id}/consult": "conversation.consult",
        "POST /conversations/{id}/consult/complete": "conversation.completeConsult",
        "PATCH /callbacks/{id}": "callback.change",
        "DELETE /callbacks/{id}": "callback.cancel",
        "PUT /agents/{id}/presence": presence,
    ]

    private static let reason = Schema.Field.optional(
        "reason", .text(1...reasonLimit),
        "Why a supervisor or admin does it, for the audit.")

    /// The route as it is, unless it is one of an intervention.
    static func audited(_ route: Route) -> Route {
        guard let deed = deeds["\(route.method) \(route.template.dropFirst(Route.base.count))"] else { return route }
        var audited = route
        switch route.body {
        case .empty: audited.body = .optional(.object("InterventionInput", [reason]))
        case .json(.named(let name, let schema)): audited.body = .json(.adding([reason], to: schema, as: name))
        case .optional(.named(let name, let schema)): audited.body = .optional(.adding([reason], to: schema, as: name))
        case .unread, .json, .optional, .lines: break
        }
        audited.handler = { request, services in
            guard try intervenes(deed, request) else { return try await route.handler(request, services) }
            let key = try await subject(of: request, by: route, services)
            let wish = try await noteWish(deed, about: key, request, services)
            do {
                let answer = try await route.handler(request, services)
                await noteOutcome(answer.status, of: wish, request, services)
                return answer
            } catch {
                await noteOutcome(Problem(any: error).status, of: wish, request, services)
                throw error
            }
        }
        return audited
    }

    private static func intervenes(_ deed: String, _ request: APIRequest) throws(Problem) -> Bool {
        let hasReason = request.body["reason"]?.text != nil
        if request.principal.roles.isDisjoint(with: [.admin, .supervisor]) {
            if hasReason { throw .invalid("/reason", "is taken from supervisors and admins only") }
            return false
        }
        // A supervisor's own break is no intervention.
        return hasReason || deed != presence || request.parameter("id") != request.principal.subject
    }

    private static func name(_ deed: String, _ request: APIRequest) -> String {
        if request.body["external"] != nil { return "conversation.transferOut" }
        guard deed == join else { return deed }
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

    private static func noteWish(
        _ deed: String, about key: String, _ request: APIRequest, _ services: APIServices
    ) async throws -> Intervention {
        let (subject, division, before) = try await look(at: key, isAgent: deed == presence, request, services)
        let body = request.body
        let asked = Intervention.Standing(
            state: body["onQueue"]?.flag == true ? "onQueue" : body["presence"]?.text, queue: body["queue"]?.text,
            agent: body["agent"]?.text)
        var reason = body["reason"]?.text
        if let words = reason, subject.kind == .conversation {
            reason = try await keep(words, in: ConversationID(subject.key), services)
        }
        let wish = Intervention(
            AuditEntry(name(deed, request), by: request.principal.subject, on: services.node.id, at: services.now),
            with: subject, division: division, reason: reason, before: before, asked: asked)
        do {
            _ = try await services.system.supervision.send(.intervene(wish))
        } catch is CallError {
            throw Problem.notExecuted("The audit cannot take note of it now")
        }
        return wish
    }

    /// - Returns: the name under which the conversation keeps the reason.
    private static func keep(_ reason: String, in id: ConversationID, _ services: APIServices) async throws -> String {
        // A repeated request takes no more room.
        let known = try await ConversationRoutes.view(id, services)?.reasons.first { $0.value == reason }
        if let known { return known.name }
        let name = NameForm(prefix: "r-").name(of: nil)
        guard try await services.system.conversation(id).send(.giveReason(Attribute(name, reason))) == .done else {
            throw Problem.invalid("/reason", "must be left out: a conversation keeps \(ConversationState.reasonLimit)")
        }
        return name
    }

    /// Never fails: the client has to hear what became of its request.
    private static func noteOutcome(
        _ status: Int, of wish: Intervention, _ request: APIRequest, _ services: APIServices
    ) async {
        var deed = wish
        deed.status = UInt16(clamping: status)
        // A shard that has just failed to answer is not waited for again.
        if status < 500 {
            deed.after = try? await look(at: wish.subject.key, isAgent: wish.subject.kind == .agent, request, services)
                .now
        }
        deed.entry = AuditEntry(
            wish.entry.what, by: wish.entry.who, on: services.node.id, at: max(services.now, wish.entry.time))
        do {
            _ = try await services.system.supervision.send(.intervene(deed))
        } catch {
            services.logger.warning(
                "outcome may be missing in the audit",
                metadata: ["path": "\(request.path)", "status": "\(status)", "error": "\(error)"])
        }
    }

    /// - Throws: a 404 problem for what the principal may not see.
    private static func look(
        at key: String, isAgent: Bool, _ request: APIRequest, _ services: APIServices
    ) async throws -> (subject: EntityID, division: String, now: Intervention.Standing) {
        if isAgent {
            let settings = try await services.agent(key, for: request.principal)
            let state = try await services.live(AgentID(key)).map { $0.onQueue ? "onQueue" : $0.presence.description }
            return (AgentID(key).entity, settings.division, .init(state: state))
        }
        let found = try await ConversationRoutes.body(key, request, services)
        let (view, agent) = (found.view, found.view.owner ?? found.live?.agent)
        return (
            view.id.entity, view.work.division, .init(state: found.state, queue: view.work.queue.key, agent: agent?.key)
        )
    }
}
