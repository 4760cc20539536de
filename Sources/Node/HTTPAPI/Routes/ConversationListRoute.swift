import ContactCentre
internal import JSONDocuments
import Primitives
import Routing

/// The list of conversations, filtered.
enum ConversationListRoute {
    /// The most conversations that one page examines; its cursor continues from there.
    private static let scanLimit = 5_000
    /// The number of conversations that are read at once.
    private static let batch = 500

    static let pageSchema = Schema.adding([UnreadableItems.field], to: .page(.conversation), as: "ConversationPage")

    static let route = Route(
        method: "GET", template: "\(Route.base)/conversations", summary: "List conversations",
        roles: Role.everyReaderAnd([.compliance]),
        query: Route.QueryParameter.page + [
            .init(name: "queue", schema: .identifier, note: "In this queue."),
            .init(
                name: "state", schema: .choice(Schema.conversationStates),
                note: "In this state now."),
            .init(name: "agent", schema: .identifier, note: "With a segment of this agent."),
            .init(name: "externalId", schema: .text(1...255), note: "With this id in the source system."),
            .init(
                name: "threadKey", schema: .text(1...255),
                note: "The latest conversation of the caller's own thread with this key, in each medium."),
            .init(name: "customer", schema: .identifier, note: "Of this customer."),
            .init(name: "from", schema: .time, note: "Created at this time or later."),
        ],
        answers: [
            .init(
                status: 200, note: "A page. Any page can be shorter than the limit, or empty.",
                schema: pageSchema)
        ], handler: list)

    private static func list(_ request: APIRequest, _ services: APIServices) async throws -> APIAnswer {
        let from = try request.time("from") ?? .zero
        var query = IndexQuery()
        query.createdFrom = from
        guard let customer = request.query["customer"].map({ CustomerID($0) }) else {
            return try await page(request, services, matching: query) { $0.created >= from }
        }
        let members = try await CustomerGroup(of: customer, services.system)?.members.map(\.id) ?? []
        try await services.accesses.note(.conversations, of: members, by: request, services)
        query.require(anyOf: members.map(IndexTerm.customer))
        return try await page(request, services, matching: query) {
            $0.created >= from && $0.work.identification.customer.map(members.contains) ?? false
        }
    }

    /// Returns a page of the conversations that pass the filters and that the principal may see.
    /// - Parameter query: must match every conversation that `isMeant` accepts.
    static func page(
        _ request: APIRequest, _ services: APIServices, matching query: IndexQuery = IndexQuery(),
        where isMeant: (ConversationView) -> Bool
    ) async throws -> APIAnswer {
        let paging = Paging(request)
        let query = narrowed(query, by: request)
        let directory = ConversationDirectory(system: services.system)
        let began = services.now
        let threaded = try await threadViews(request, services)
        let unreadable = UnreadableItems(request)
        var items: [JSONValue] = []
        var last = paging.after
        var scanned = 0
        var isOver = false
        scan: while scanned < scanLimit, !isOver {
            // Most candidates match, so the first batch is just long enough to show whether the list continues.
            let batch = scanned == 0 ? paging.limit + 1 : Self.batch
            let views: [ConversationDirectory.Candidate] =
                if let threaded {
                    threaded.filter { $0.id.key > last ?? "" }.map { ($0.id.key, $0) }
                } else {
                    try await directory.candidates(
                        matching: query, limit: batch, after: last.map { ConversationID($0) })
                }
            isOver = views.count < batch
            for (index, candidate) in views.enumerated() {
                scanned += 1
                last = candidate.key
                guard let view = candidate.view else {
                    try unreadable.add(candidate.key)
                    continue
                }
                if isMeant(view), let item = try await item(view, request, services) { items.append(item.body) }
                if items.count == paging.limit {
                    isOver = isOver && index == views.count - 1
                    break scan
                }
            }
        }
        let cursor = isOver ? nil : last.map { JSONValue.text($0) }
        return APIAnswer(
            200,
            .fields(["items": .list(items), "nextCursor": cursor, "asOf": .time(began), "unreadable": unreadable.json]))
    }

    /// Returns the conversations that `threadKey` names, ordered by id; nil without that filter.
    private static func threadViews(_ request: APIRequest, _ services: APIServices) async throws -> [ConversationView]?
    {
        guard let key = request.query["threadKey"] else { return nil }
        var views: [ConversationView] = []
        for media in MediaType.allCases where media.defaultThreading != nil {
            let thread = ConversationName.thread(key, in: media, principal: request.principal.subject)
            if let id = try await services.system.thread(thread).current(),
                let view = try await services.system.conversation(id).view()
            {
                views.append(view)
            }
        }
        return views.sorted { $0.id.key < $1.id.key }
    }

    /// Adds the clauses for the filters that ``item(_:_:_:)`` checks.
    private static func narrowed(_ query: IndexQuery, by request: APIRequest) -> IndexQuery {
        var query = query
        switch request.query["state"] {
        case nil: query.require(anyOf: [.open, .ended])
        case "ended": query.require(.ended)
        case "new", "scheduled", "waiting", "alerting":
            query.require(.open)
            query.require(.unowned)
        case "snoozed": query.require(.snoozed)
        case "selfService":
            query.require(.open)
            query.require(.startedLeased)
        default: query.require(.open)
        }
        if let queue = request.query["queue"] { query.require(.queue(QueueID(queue))) }
        if let name = request.query["externalId"] { query.require(.externalID(name)) }
        // A conversation learns of its live ticket's offers only when an agent connects.
        if let agent = request.query["agent"] { query.require(anyOf: [.agent(AgentID(agent)), .unowned]) }
        if let divisions = request.principal.divisions {
            query.require(anyOf: divisions.union([""]).map(IndexTerm.division))
        }
        return query
    }

    private static func item(
        _ view: ConversationView, _ request: APIRequest, _ services: APIServices
    ) async throws -> ConversationBody? {
        let query = request.query
        if let queue = query["queue"], view.work.queue.key != queue { return nil }
        if let name = query["externalId"], view.work.externalID != name { return nil }
        if query["state"] == "ended", view.ended == nil { return nil }
        if let state = query["state"], state != "ended", view.ended != nil { return nil }
        guard request.principal.sees(division: view.work.division) else { return nil }
        let body = try await ConversationRoutes.body(of: view, services)
        if let state = query["state"], body.state != state { return nil }
        if let agent = query["agent"], !body.agents.contains(AgentID(agent)) { return nil }
        return body
    }
}
