import Cluster
import ContactCentre
internal import JSONDocuments
import Primitives
import Routing

/// Customer journeys: read page by page, and extended by integrations with events from outside conversations.
extension CustomerRoutes {
    private static let path = "\(one)/journey"
    /// The most events that one page examines. With a selective filter, the page may be shorter than requested.
    private static let searched = 2_000

    static let journeyQuery =
        ArchiveList.page + [
            .init(name: "from", schema: .time, note: "At this time or later."),
            .init(name: "to", schema: .time, note: "Before this time."),
            .init(name: "types", schema: .text(1...1_000), note: "Event types, separated by commas."),
            .init(name: "conversation", schema: .text(1...300), note: "Of this conversation."),
        ]
    static let journeyPageNote = "A page. Any page can be shorter than the limit, or empty."

    static let journeys: [Route] = [
        Route(
            method: "GET", template: path, summary: "Read a customer's journey, newest first",
            roles: readers,
            query: journeyQuery,
            answers: [.init(status: 200, note: journeyPageNote, schema: .archivePage(.journeyEventView))],
            handler: UnreadableItems.namingGaps(read)),
        Route(
            method: "POST", template: path, summary: "Add an event to a customer's journey",
            roles: [.admin, .integration],
            body: .json(.journeyEvent),
            answers: [.init(status: 201, note: "Stored and committed.", schema: .journeyEventView)],
            handler: tell),
        Route(
            method: "POST", template: "\(Route.base)/journey-events/batch", summary: "Add many events to journeys",
            roles: [.admin, .integration], body: .lines(.customerEvent),
            answers: [
                .init(
                    status: 200, note: "A result for each line, in order. Some may be errors.",
                    schema: .lineResult, contentType: Route.jsonLines)
            ], handler: tellAll),
    ]

    // MARK: reading

    private static func read(_ request: APIRequest, _ services: APIServices) async throws -> APIAnswer {
        let began = services.now
        // This read also confirms that the shard's leader is still the leader.
        let asked = try await find(request.parameter("id"), request, services)
        let group = asked.merged.isEmpty ? nil : try await CustomerGroup(of: asked.id, services.system)
        let page = try await journey(
            of: group?.members ?? [asked], CustomerAccess(request.principal, services), asOf: began, request, services)
        return .page(page.events.map(JourneyBody.view), page.next, asOf: began)
    }

    /// Returns the requested page of these customers' common journey, and records the access.
    static func journey(
        of members: [CustomerView], _ access: CustomerAccess, handling: ConversationID? = nil, asOf began: Instant,
        _ request: APIRequest, _ services: APIServices
    ) async throws -> (events: [JourneyEvent], next: ArchiveList.Cursor?) {
        let limit = Paging(request).limit
        let from = try request.time("from")
        let types = request.query["types"].map { Set($0.split(separator: ",").map(String.init)) }
        let conversation = request.query["conversation"]
        var cursor = try request.archiveCursor()
        // An anonymous conversation has none.
        guard let customer = members.first?.id else { return ([], nil) }
        try await services.accesses.note(.journey, of: members.map(\.id), by: request, services)
        let centre = try await services.rules()
        let isFiltered = types != nil || conversation != nil
        var events = JourneyReader(
            members, after: cursor, count: isFiltered ? 200 : min(limit, 200), services.system)
        var items: [JourneyEvent] = []
        var seen = 0
        var expiry = JourneyExpiry(of: customer, centre, at: began, services.system)
        var filter = JourneyFilter(of: members, access, handling: handling)
        while items.count < limit, seen < searched {
            guard let next = try await events.next(), from.map({ next.event.time >= $0 }) ?? true else {
                return (items, nil)
            }
            cursor = next.cursor
            seen = seen + 1
            let isWanted =
                types?.contains(next.event.type) ?? true
                && (conversation.map { next.event.conversation?.key == $0 } ?? true)
            if isWanted, try await expiry.keeps(next.event), try await filter.shows(next.event) {
                items.append(next.event)
            }
        }
        return (items, cursor)
    }

    // MARK: telling

    private static func tell(_ request: APIRequest, _ services: APIServices) async throws -> APIAnswer {
        let event = try JourneyBody.read(request.body, try await services.rules(), at: services.now)
        try await tell(event, of: request.parameter("id"), request, services)
        return APIAnswer(201, JourneyBody.view(event))
    }

    private static func tell(
        _ event: JourneyEvent, of text: String, _ request: APIRequest, _ services: APIServices
    ) async throws {
        guard IDFormat.customer.fits(text) else { throw missing(text) }
        if request.principal.divisions != nil { _ = try await find(text, request, services) }
        let isAdded = try await CallContext.$current.withValue(request.context(keyed: true)) {
            let id = CustomerID(text)
            guard let sealed = try await KeyStore(services.system).seal(event, for: id) else { return false }
            return try await services.system.customer(id).add(sealed)
        }
        guard isAdded else { throw missing(text) }
    }

    private static func tellAll(_ request: APIRequest, _ services: APIServices) async throws -> APIAnswer {
        let centre = try await services.rules()
        let batch = LineBatch(thing: "an event", schema: .customerEvent) { given in
            let line = try await CardMasking.masked(given, services)
            let event = try JourneyBody.read(line.body, centre, at: services.now)
            try await tell(event, of: line.body["customer"]?.text ?? "", line, services)
            return (201, nil)
        }
        return await batch.answer(try batch.lines(of: request), request)
    }
}
