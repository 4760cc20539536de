import Cluster
import ContactCentre
internal import JSONDocuments
import Primitives
import Routing

/// Decides which work items a caller sees.
///
/// Most roles see their divisions. An agent sees their own items, and the free items of their queues and workbins.
struct WorkItemAccess {
    private let principal: Principal
    private let centre: CentreState
    /// The caller, if it has no role but agent.
    let agent: AgentID?
    /// The queues of `agent`.
    let queues: Set<QueueID>

    init(_ principal: Principal, _ centre: CentreState) {
        self.principal = principal
        self.centre = centre
        agent = principal.isOnlyAgent ? principal.agent : nil
        queues = Set(agent.flatMap { centre.effective($0)?.queues } ?? [])
    }

    /// The workbins that the caller may use.
    var workbins: Set<String> { Set(centre.workbins.keys.filter(mayUse)) }

    func mayRead(_ found: WorkItemBody) -> Bool {
        let view = found.item.view
        return ConversationRoutes.mayRead(found.item, principal)
            || (view.owner == nil && view.ended == nil && mayTake(found))
    }

    /// Also true for an item that another agent has taken, so that the slower of two agents gets a conflict.
    func mayTake(_ found: WorkItemBody) -> Bool {
        let work = found.item.view.work
        guard principal.sees(division: work.division) else { return false }
        guard let agent, agent != found.record?.claim?.agent, agent != found.item.view.owner else { return true }
        return found.record?.workbin.map(mayUse) ?? queues.contains(work.queue)
    }

    private func mayUse(_ workbin: String) -> Bool {
        guard let division = centre.workbins[workbin]?.document.division else { return false }
        return principal.sees(division: division)
            && centre.mayUse(workbin: workbin, subject: principal.subject, isSupervisor: agent == nil)
    }

    /// Reads the item that the request's path names.
    /// - Throws: a 404 problem if the caller may not see it.
    static func find(_ request: APIRequest, toTake: Bool = false, _ services: APIServices) async throws -> WorkItemBody
    {
        let text = request.parameter("id")
        let missing = Problem.notFound("work item '\(text.prefix(64))'")
        guard let id = ConversationName.id(text), let found = try await WorkItemBody.read(id, services) else {
            throw missing
        }
        let access = WorkItemAccess(request.principal, found.centre)
        if access.mayRead(found) || (toTake && access.mayTake(found)) { return found }
        // An offer rings at the agent before its queue knows.
        if try await ConversationRoutes.isKnown(found.item, to: request.principal, services) { return found }
        guard try await services.admitsLookUp(of: found.item.view, by: request) else { throw missing }
        return found
    }
}
