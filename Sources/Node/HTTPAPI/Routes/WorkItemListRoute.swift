import Cluster
import ContactCentre
internal import JSONDocuments
import Primitives
import Routing

/// The task list.
enum WorkItemListRoute {
    static let routes: [Route] = [
        Route(
            method: "GET", template: "\(Route.base)/workitems",
            summary: "List work items; to an agent those of its queues",
            roles: Role.everyReaderAnd([.agent]),
            query: Route.QueryParameter.page + [
                .init(name: "queue", schema: .identifier, note: "In this queue."),
                .init(name: "assignee", schema: .identifier, note: "With this agent."),
                .init(name: "externalTag", schema: .text(1...255), note: "With this name at its source."),
                .init(
                    name: "includeTerminated", schema: .choice(["true", "false"]),
                    note: "Also those that have ended."),
            ],
            answers: [
                .init(
                    status: 200,
                    note: "A page; it may be shorter than the limit, and even empty, before the last one.",
                    schema: .page(.workItem))
            ], handler: list)
    ]

    private static func list(_ request: APIRequest, _ services: APIServices) async throws -> APIAnswer {
        let access = WorkItemAccess(request.principal, services.follower.current)
        let (query, queues) = (request.query, access.agent == nil ? nil : access.queues)
        var terms = IndexQuery(.workItem)
        if query["includeTerminated"] != "true" { terms.require(.open) }
        if let assignee = query["assignee"] { terms.require(.agent(AgentID(assignee))) }
        if let tag = query["externalTag"] { terms.require(.externalID(tag)) }
        return try await ConversationListRoute.page(
            request, services, matching: terms, shown: { WorkItemBody(item: $0).body }
        ) {
            view in
            guard view.work.media == .workitem, view.ended == nil || query["includeTerminated"] == "true" else {
                return false
            }
            if let queues, !(view.owner == nil && view.ended == nil && queues.contains(view.work.queue)) {
                let isOwn = view.segments.contains { $0.connected != nil && $0.agent == request.principal.agent }
                guard isOwn else { return false }
            }
            if let assignee = query["assignee"], view.owner?.key != assignee { return false }
            return query["externalTag"].map { $0 == view.work.externalID } ?? true
        }
    }
}
