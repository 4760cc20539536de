import Cluster
import ContactCentre
internal import JSONDocuments
import Primitives
import Routing

/// Creating and changing many work items in one request.
extension WorkItemRoutes {
    /// The lines in flight with `view=ids`. Those of one shard share a log record.
    private static let loadWidth = 256

    static let batch = Route(
        method: "POST", template: "\(path)/batch", summary: "Create many work items", roles: [.admin, .integration],
        query: [
            dryRun,
            .init(name: "view", schema: .choice(["items", "ids"]), note: "ids returns each id in place of its item."),
        ], body: .lines(.newWorkItem),
        answers: [
            .init(
                status: 200, note: "A result for each line, in order. Some may be errors.", schema: .batchResult,
                contentType: Route.jsonLines)
        ], handler: createAll)

    static let bulk = Route(
        method: "POST", template: "\(path)/bulk", summary: "Perform one action on many work items",
        roles: [.admin, .supervisor, .integration, .agent], body: .json(.workItemBulk),
        answers: [
            .init(status: 200, note: "A result for each id, in order. Some may be errors.", schema: .bulkResults)
        ],
        handler: actOnAll)

    private static func createAll(_ request: APIRequest, _ services: APIServices) async throws -> APIAnswer {
        let showsIDs = request.query["view"] == "ids"
        var batch = LineBatch(thing: "a work item", schema: .newWorkItem) { line in
            let answer = try await create(CardMasking.masked(line, services), services, isInBatch: true)
            guard let item = answer.json else { throw Problem.failure() }
            return (answer.status, showsIDs ? item["id"] : item)
        }
        if showsIDs {
            batch.width = loadWidth
            batch.resultField = "id"
        }
        let lines = try batch.lines(of: request)
        if request.query[dryRun.name] != "true" { try await claimKey(of: request, services) }
        return await batch.answer(lines, request)
    }

    /// Sends each id through the action's own route, so that the same rights and audit apply.
    private static func actOnAll(_ request: APIRequest, _ services: APIServices) async throws -> APIAnswer {
        guard let action = request.body["action"]?.text.flatMap(WorkItemAction.init) else { throw Problem.failure() }
        let (route, input) = (InterventionRoutes.audited(action.route), request.body["input"] ?? [:])
        try request.principal.require(oneOf: route.roles)
        let schema: Schema =
            switch route.body {
            case .json(let schema), .optional(let schema): schema
            case .empty, .unread, .lines: .noFields
            }
        let problems = schema.problems(of: input).map { FieldProblem("/input\($0.pointer)", $0.detail) }
        guard problems.isEmpty else { throw Problem.invalid(problems) }
        try await claimKey(of: request, services)
        let ids = request.body["ids"]?.list?.compactMap(\.text) ?? []
        let results = await LineBatch.results(of: ids, width: LineBatch.standardWidth) {
            .init("id", .text($0))
        } perform: { id in
            var one = request
            one.path = "\(request.path)/\(id)"
            one.parameters = ["id": id]
            one.body = input
            one.principal = request.principal.limited(to: route.roles)
            let answer = try await route.handler(one, services)
            guard let item = answer.json else { throw Problem.failure() }
            return (answer.status, item)
        }
        return APIAnswer(200, ["items": .list(results)])
    }

    /// Refuses the whole request if its idempotency key came with another body before.
    private static func claimKey(of request: APIRequest, _ services: APIServices) async throws {
        let whole = ConversationRequest(
            client: request.principal.subject, idempotencyKey: request.idempotencyKey.map { "batch \($0)" },
            call: request.context(keyed: true))
        try await ConversationCreator(services.useCases).claimKey(of: whole)
    }
}
