import ContactCentre
internal import JSONDocuments
import Primitives
import Routing

/// The audit: access to customers' data, supervisors' interventions, and changes to configuration and cluster.
enum AuditRoutes {
    /// The most entries that one page examines; its cursor continues from there.
    static let scanLimit = 5_000

    static let route = Route(
        method: "GET", template: "\(Route.base)/audit",
        summary: "Read the audit log of interventions, of access to a customer's data, or of changes",
        roles: CustomerRoutes.officers,
        query: ArchiveList.page + changeFilters + [
            .init(
                name: "customer", schema: .identifier, note: "Accesses to this customer's data, even after an erasure."),
            .init(name: "conversation", schema: .identifier, note: "Interventions in this conversation or work item."),
            .init(name: "agent", schema: .identifier, note: "Interventions that concern this agent."),
            .init(name: "who", schema: .text(1...255), note: "Interventions or changes by this token subject."),
            .init(name: "from", schema: .time, note: "At this time or later."),
            .init(name: "to", schema: .time, note: "Before this time."),
        ],
        queryRule: .init(
            names: ["customer", "conversation", "agent", "who"] + changeFilters.map(\.name),
            note: "customer excludes the other filters. changes can be combined with who, kind, id, division and q.",
            keywords: [
                "dependentSchemas": [
                    "customer": ["maxProperties": 1],
                    "changes": ["properties": ["conversation": false, "agent": false]],
                    "kind": ["required": ["changes"]], "id": ["required": ["changes"]],
                    "division": ["required": ["changes"]], "q": ["required": ["changes"]],
                ]
            ]),
        answers: [
            .init(
                status: 200, note: "A page, newest first. Any page can be short or empty.",
                schema: .archivePage(.auditEntry))
        ], handler: UnreadableItems.namingGaps(read))

    private static func read(_ request: APIRequest, _ services: APIServices) async throws -> APIAnswer {
        if let scope = request.query["changes"] { return try await changes(scope, request, services) }
        if let filter = changeFilters.first(where: { request.query[$0.name] != nil }) {
            throw Problem.malformedQuery(filter.name, "needs 'changes'")
        }
        let began = services.now
        guard let text = request.query["customer"] else { return try await interventions(request, services) }
        if let other = ["conversation", "agent", "who"].first(where: { request.query[$0] != nil }) {
            throw Problem.malformedQuery(other, "does not go with 'customer'")
        }
        guard IDFormat.customer.fits(text) else { throw CustomerRoutes.missing(text) }
        let customer = CustomerID(text)
        // An erased customer has no division, and its entries hold no customer data.
        if request.principal.divisions != nil, try await services.system.customer(customer).view() != nil {
            _ = try await CustomerRoutes.find(text, request, services)
        }
        let (limit, from) = (Paging(request).limit, try request.time("from"))
        var entries = try await list(of: customer, after: request.archiveCursor(), count: min(limit, 200), services)
        var (items, next): ([JSONValue], ArchiveList.Cursor?) = ([], nil)
        var expiry = services.auditExpiry
        while items.count < limit {
            guard let item = try await entries.next() else { return .page(items, nil, asOf: began) }
            let entry = try AuditEntry(decoding: item.content)
            if let from, entry.time < from { return .page(items, nil, asOf: began) }
            guard try await expiry.keeps(entry.time, accessing: customer) else { return .page(items, nil, asOf: began) }
            items.append(view(entry, of: item.entity.key))
            next = item.cursor
        }
        return .page(items, next, asOf: began)
    }

    private static func interventions(_ request: APIRequest, _ services: APIServices) async throws -> APIAnswer {
        let began = services.now
        let (limit, from) = (Paging(request).limit, try request.time("from"))
        var entries = ArchiveList(
            [AuditState.supervision], after: try request.archiveCursor(), count: 200, services.node)
        var (items, next): ([JSONValue], ArchiveList.Cursor?) = ([], nil)
        let expiry = services.auditExpiry
        for _ in 0..<scanLimit where items.count < limit {
            guard let item = try await entries.next() else { return .page(items, nil, asOf: began) }
            let intervention = try Intervention(decoding: item.content)
            if let from, intervention.entry.time < from { return .page(items, nil, asOf: began) }
            if expiry.isOver(intervention.entry.time) { return .page(items, nil, asOf: began) }
            if isMeant(intervention, by: request) {
                items.append(view(intervention, reason: try await reason(of: intervention, services)))
            }
            next = item.cursor
        }
        return .page(items, next, asOf: began)
    }

    private static func isMeant(_ intervention: Intervention, by request: APIRequest) -> Bool {
        if let who = request.query["who"], intervention.entry.who != who { return false }
        if let id = request.query["conversation"], intervention.subject != ConversationID(id).entity.subject {
            return false
        }
        if let agent = request.query["agent"], intervention.subject != AgentID(agent).entity,
            ![intervention.before.agent, intervention.asked.agent, intervention.after?.agent].contains(agent)
        {
            return false
        }
        return request.principal.sees(division: intervention.division)
    }

    /// Returns the intervention's reason; nil also if it was erased with the customer.
    private static func reason(of intervention: Intervention, _ services: APIServices) async throws -> String? {
        guard let name = intervention.reason, intervention.subject.kind == .conversation else {
            return intervention.reason
        }
        let conversation = try await ConversationRoutes.view(ConversationID(intervention.subject.key), services)
        return conversation?.reasons.first { $0.name == name }?.value
    }

    private static func view(_ intervention: Intervention, reason: String?) -> JSONValue {
        let outcome =
            switch intervention.status {
            case 0: "asked"
            case 200..<300: "done"
            case 400..<500, 503: "refused"
            default: "unknown"
            }
        let (entry, subject, isAgent) = (
            intervention.entry, JSONValue.text(intervention.subject.key), intervention.subject.kind == .agent
        )
        return .fields([
            "time": .time(entry.time), "who": .text(entry.who), "what": .text(entry.what), "node": .text(entry.node),
            "conversation": isAgent ? .none : subject, "agent": isAgent ? subject : .none,
            "reason": reason.map(JSONValue.text), "outcome": .text(outcome), "asked": standing(intervention.asked),
            "before": standing(intervention.before), "after": intervention.after.map(standing),
        ])
    }

    private static func standing(_ standing: Intervention.Standing) -> JSONValue {
        .fields([
            "state": standing.state.map(JSONValue.text), "queue": standing.queue.map(JSONValue.text),
            "agent": standing.agent.map(JSONValue.text),
        ])
    }

    /// Lists the entries of the customer and of all records that are merged with it.
    static func list(
        of customer: CustomerID, after cursor: ArchiveList.Cursor, count: Int, _ services: APIServices
    ) async throws -> ArchiveList {
        let members = try await CustomerGroup(of: customer, services.system)?.members.map(\.id) ?? [customer]
        return ArchiveList(members.map(AuditState.id), after: cursor, count: count, services.node)
    }

    static func view(_ entry: AuditEntry, of customer: String) -> JSONValue {
        [
            "time": .time(entry.time), "who": .text(entry.who), "what": .text(entry.what),
            "customer": .text(customer), "node": .text(entry.node),
        ]
    }
}
