import Cluster
import ContactCentre
internal import JSONDocuments
import Primitives
import Routing

/// Support for a search index outside the cluster: the records to index, and the access check of its results.
enum CustomerIndexRoutes {
    private static let batchLimit = RetainedIdentifiers.pageLimit
    static let ids = Route.QueryParameter(
        name: "ids", schema: .text(1...3_500), note: "At most \(batchLimit) customer ids, separated by commas.")
    static let cursor = Route.QueryParameter(
        name: "cursor", schema: .identifier, note: "Without ids: the last page's nextCursor.")
    private static let texts = Schema.list(Schema.anyText)
    private static let record = Schema.object(
        "CustomerRecord",
        [
            .required("id", .identifier), .optional("name", Schema.anyText), .optional("mergedInto", .identifier),
            .required("identifiers", texts), .required("divisions", texts),
            .required(
                "contactDivisions", texts,
                "The divisions of the customer's queues and conversations; an empty text stands for none."),
        ])
    private static let recordPage = Schema.adding([UnreadableItems.field], to: .page(record), as: "CustomerRecordPage")
    private static let matches = Schema.adding(
        [.optional("divisions", texts, "The divisions that were searched; absent for all."), UnreadableItems.field],
        to: .customerMatches,
        as: "VisibleCustomers")

    static let routes: [Route] = [
        Route(
            method: "GET", template: "\(Route.base)/customer-records", summary: "List customers for a search index",
            roles: [.admin, .integration],
            query: [ids, cursor],
            answers: [.init(status: 200, note: "The records that exist, each unmerged.", schema: recordPage)],
            handler: records),
        Route(
            method: "GET", template: "\(Route.base)/customer-matches",
            summary: "Select the customers that you may see", roles: CustomerRoutes.readers + [.agent],
            query: [
                ids,
                .init(
                    name: "identifier", schema: .text(1...320),
                    note: "Also selects customers with this identifier, of any kind."),
                .init(
                    name: "conversation", schema: .text(1...300),
                    note: "The conversation to link. Required for an agent."),
            ],
            answers: [.init(status: 200, note: "In the order given; merged records as one.", schema: matches)],
            handler: visible),
    ]

    static func named(in request: APIRequest) throws -> [String]? {
        guard let names = request.query["ids"]?.split(separator: ",").map(String.init) else { return nil }
        guard names.count <= batchLimit else {
            throw Problem.malformedQuery("ids", "must name at most \(batchLimit) customers")
        }
        return names.filter { IDFormat.customer.fits($0) }
    }

    private static func records(_ request: APIRequest, _ services: APIServices) async throws -> APIAnswer {
        // Without the feed, an index would not learn of erasures.
        try services.require(.v24, for: "the list of customer records")
        let access = CustomerAccess(request.principal, services)
        guard !access.isLimited else { throw Problem.forbidden("Listing customers needs a token for all divisions") }
        var (keys, next): ([String], String?) = (try named(in: request) ?? [], nil)
        if request.query["ids"] == nil {
            keys = try await services.node.keys(of: .customer, after: request.query["cursor"] ?? "", limit: batchLimit)
            next = keys.last
        }
        let unreadable = UnreadableItems(request, failingWith: ["ids"])
        let items = try await read(keys, unreadable) { id in
            guard let view = try await services.system.customer(id).view() else { return .null }
            try await auditRead(of: [id], request, services)
            var journey = JourneyFilter(of: [view], access)
            let contacts = try await journey.divisions(including: view.history.open)
            return .fields([
                "id": .text(id.key), "name": view.profile.name.map(JSONValue.text),
                "mergedInto": view.primary.map { .text($0.key) }, "identifiers": list(view.identifiers.map(\.value)),
                "divisions": list(view.profile.divisions), "contactDivisions": list(contacts.sorted()),
            ])
        }
        return APIAnswer(
            200,
            .fields([
                "items": items, "nextCursor": next.map(JSONValue.text), "asOf": .time(services.now),
                "unreadable": unreadable.json,
            ]))
    }

    /// Leaves out the applications' own reads, which no user sees: each search result is audited under its user.
    static func auditRead(of customers: [CustomerID], _ request: APIRequest, _ services: APIServices) async throws {
        guard !request.principal.subject.hasPrefix("apps:") else { return }
        try await services.accesses.note(.read, of: customers, by: request, services)
    }

    private static func visible(_ request: APIRequest, _ services: APIServices) async throws -> APIAnswer {
        let access = try await access(of: request, services)
        var keys: [String] = []
        if let text = request.query["identifier"] {
            let country = try await services.rules().country()
            let identifiers = CustomerIdentifier.Kind.allCases.flatMap {
                (try? CustomerRoutes.searchKeys($0, text, country: country)) ?? []
            }
            keys = try await CustomerRoutes.holders(of: identifiers, access, services).map(\.id.key)
        }
        let unreadable = UnreadableItems(request, failingWith: ["identifier"])
        let items = try await read(keys + (try named(in: request) ?? []), unreadable) { id in
            guard let group = try await CustomerGroup(of: id, services.system), try await access.sees(group.primary)
            else { return .null }
            try await services.accesses.note(.found, of: group.members.map(\.id), by: request, services)
            return CustomerBody.match(group.whole)
        }
        return APIAnswer(
            200,
            .fields([
                "items": items, "divisions": access.divisions.map { list($0.sorted()) }, "unreadable": unreadable.json,
            ]))
    }

    private static func access(of request: APIRequest, _ services: APIServices) async throws -> CustomerAccess {
        if CustomerRoutes.readers.contains(where: request.principal.roles.contains),
            request.query["conversation"] == nil
        {
            return CustomerAccess(request.principal, services)
        }
        guard let conversation = request.query["conversation"] else {
            throw Problem.forbidden("An agent can look for customers only for a conversation")
        }
        var request = request
        request.parameters["id"] = conversation
        return try await CustomerRoutes.linkingAccess(request, services)
    }

    /// Reads concurrently, and returns the distinct items that are not null.
    private static func read(
        _ keys: [String], _ unreadable: UnreadableItems,
        item: @escaping @Sendable (CustomerID) async throws -> JSONValue
    ) async throws -> JSONValue {
        let items = try await DirectoryRoutes.read(keys.map { (CustomerID($0), ()) }) { id, _ in
            try await unreadable.read(id.key) { () -> JSONValue? in try await item(id) } ?? .null
        }
        var seen: Set<String> = []
        return .list(items.filter { item in item["id"]?.text.map { seen.insert($0).inserted } ?? false })
    }

    private static func list(_ texts: [String]) -> JSONValue { .list(texts.map(JSONValue.text)) }
}
