import Cluster
import ContactCentre
internal import JSONDocuments
import Primitives
import Routing

/// The work items that were created from a conversation.
///
/// An agent who may read the conversation gets a summary of each item, even of one that waits in another team's queue.
enum ConversationTasksRoute {
    private static let limit = 100
    private static let summaryFields: [Schema.Field] = [
        .required("id", .anyText), .required("name", .anyText), .required("createdAt", .time),
        .required("status", .anyText), .required("statusCategory", .choice(StatusCategory.allCases.map(\.rawValue))),
        .optional("queueName", .anyText), .optional("assigneeName", .anyText), .optional("dueDate", .time),
        .optional("customerId", .anyText),
    ]
    private static let summary = Schema.object(
        "ConversationTask", summaryFields + [.required("readable", .flag, "Whether the caller may read the item.")])

    static let route = Route(
        method: "GET", template: "\(Route.base)/conversations/{id}/workitems",
        summary: "List the work items that were created from a conversation", roles: WorkItemListRoute.roles,
        answers: [
            .init(
                status: 200, note: "The newest \(limit) in the caller's divisions, open or ended.",
                schema: .object("ConversationTaskList", [.required("items", .list(summary))]))
        ], handler: list)

    private static func list(_ request: APIRequest, _ services: APIServices) async throws -> APIAnswer {
        let source = try await ConversationAccess.view(request, services)
        guard services.node.format >= .v25 else { return APIAnswer(200, ["items": .list([])]) }
        var query = RowQuery()
        query.order = RowOrder(column: WorkItemListing.Column.createdAt.rawValue, isDescending: true)
        let terms = IndexQuery(.workItem, .created(from: source.id))
        let rows = Array(try await services.system.rows(matching: terms, query, limit: limit).rows.prefix(limit))
        let found = try await StatisticsReport.each(Array(rows.indices)) { index -> JSONValue? in
            guard let item = try await WorkItemBody.read(ConversationID(rows[index].key), services),
                item.record?.details.conversation == source.id,
                request.principal.sees(division: item.item.view.work.division)
            else { return nil }
            let shown = (item.body.members ?? []).filter { member in summaryFields.contains { $0.name == member.name } }
            let isReadable = WorkItemAccess(request.principal, item.centre).mayRead(item)
            return .object(shown + [.init("readable", .flag(isReadable))])
        }
        return APIAnswer(200, ["items": .list(found.sorted { $0.0 < $1.0 }.compactMap(\.1))])
    }

    static func requireCapacity(in source: ConversationView?) throws {
        guard let source, source.work.tasks.count >= limit else { return }
        throw Problem.invalid("/conversation", "already has \(limit) tasks; name the customer instead")
    }

    /// Returns the conversation that a new item's body names, if the caller may read it.
    static func source(of request: APIRequest, _ services: APIServices) async throws -> ConversationView? {
        guard let id = request.body["conversation"]?.text else { return nil }
        try services.require(.v25, for: "work items from conversations")
        guard request.body["customer"] == nil else {
            throw Problem.invalid("/customer", "cannot be used with conversation, whose customer the item gets")
        }
        var reading = request
        reading.parameters["id"] = id
        let view: ConversationView
        do {
            view = try await ConversationAccess.view(reading, services)
        } catch let problem as Problem where problem.status == 403 || problem.status == 404 {
            throw Problem.invalid("/conversation", "there is no conversation \"\(id)\" that you may read")
        }
        guard view.work.identification != .forgotten else { throw Problem.conflict("The customer was erased") }
        return view
    }
}
