import ContactCentre
import Cluster
internal import JSONDocuments
import Routing

/// Many work items in one request.
extension WorkItemRoutes {
    static let batch = Route(
        method: "POST", template: "\(Route.base)/workitems/batch", summary: "Put many work items into queues",
        roles: [.admin, .integration], body: .lines(.newWorkItem),
        answers: [
            .init(
                status: 200, note: "A result for each line, in their order; some may have failed.",
                schema: .batchResult, contentType: Route.jsonLines)
        ], handler: createAll)

    private static func createAll(_ request: APIRequest, _ services: APIServices) async throws -> APIAnswer {
        let batch = LineBatch(thing: "a work item", schema: .newWorkItem) { line in
            let answer = try await ConversationRoutes.create(line, services, as: .workitem, shown: show)
            guard case .json(let item) = answer.content else { throw Problem.failure() }
            return (answer.status, item)
        }
        let lines = try batch.lines(of: request)
        // The same key with other lines is refused as a whole.
        let whole = ConversationRequest(
            client: request.principal.subject, idempotencyKey: request.idempotencyKey.map { "batch \($0)" },
            call: request.context(keyed: true))
        try await ConversationCreator(services.useCases).claimKey(of: whole)
        return await batch.answer(lines, request)
    }
}
