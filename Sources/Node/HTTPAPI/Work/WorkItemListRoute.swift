import Cluster
import ContactCentre
internal import JSONDocuments
import Primitives
import Routing

/// The task list. The shards' indexes select and order the items, and each item is then read from its own log.
enum WorkItemListRoute {
    /// Candidates read for one page; the cursor continues from there.
    private static let scanLimit = 5_000
    static let roles = Role.everyReaderAnd([.agent])

    private static let parameters: [Route.QueryParameter] = [
        .limit, .cursor,
        .init(
            name: "sort", schema: .choice(WorkItemSort.names),
            note: "A minus reverses the order. Items without the date come last. By default, id."),
        .list("routingState", of: WorkItemBody.states, note: "Routing states"),
        .init(name: "includeTerminated", schema: .choice(["true", "false"]), note: "Includes items that have ended."),
    ]
    private static let page = Schema.adding(
        [
            .optional("total", .count, "The matching items on all pages. Absent if terminated items are included."),
            UnreadableItems.field,
        ],
        to: .page(.workItem), as: "WorkItemPage")

    static let route = Route(
        method: "GET", template: "\(Route.base)/workitems",
        summary: "List work items; agents see their own and those of their queues and workbins", roles: roles,
        query: parameters + WorkItemFilter.parameters,
        answers: [
            .init(
                status: 200, note: "A page. Any page can be shorter than the limit, or empty.",
                schema: page)
        ], handler: list)

    private static func list(_ request: APIRequest, _ services: APIServices) async throws -> APIAnswer {
        let (paging, sort, began) = (Paging(request), WorkItemSort(request), services.now)
        let states = try request.list("routingState", of: WorkItemBody.states)
        let includesTerminated =
            try request.list("statusCategory").contains("closed") || states.contains("disconnected")
            || request.query["includeTerminated"] == "true"
        let centre = try await services.centre()
        let filter = try WorkItemFilter(request, centre, includesTerminated: includesTerminated)
        var last = try paging.after.map(sort.row)
        let search = try await WorkItemSearch(filter, states: states, order: sort.order, centre, services)
        var (items, seen) = ([JSONValue](), Set<String>())
        var (scanned, isOver) = (0, false)
        let unreadable = UnreadableItems(request)
        var total: Int?
        while items.count < paging.limit, scanned < scanLimit, !isOver {
            // Nearly all candidates match. One more than a batch shows whether the list continues.
            let batch = scanned == 0 ? paging.limit : Paging.standardLimit
            let found = try await search.candidates(after: last, limit: batch + 1)
            let rows = Array(found.rows.prefix(batch))
            let bodies = try await StatisticsReport.each(Array(rows.indices)) { index -> JSONValue? in
                let key = rows[index].key
                let item = try await unreadable.read(key) { try await WorkItemBody.read(ConversationID(key), services) }
                guard let item, filter.matches(item), states.isEmpty || states.contains(item.routingState) else {
                    return nil
                }
                return item.body
            }
            for (index, body) in bodies.sorted(by: { $0.0 < $1.0 }) where items.count < paging.limit {
                if let body, seen.insert(rows[index].key).inserted { items.append(body) }
                last = rows[index]
            }
            scanned = scanned + batch
            total = includesTerminated ? nil : found.total
            isOver = found.rows.isEmpty || last == found.rows.last
        }
        let cursor = isOver ? nil : last.map { JSONValue.text(sort.cursor(after: $0)) }
        let count = total.map { JSONValue.integer(Int64($0)) }
        return APIAnswer(
            200,
            .fields([
                "items": .list(items), "nextCursor": cursor, "asOf": .time(began), "total": count,
                "unreadable": unreadable.json,
            ]))
    }
}
