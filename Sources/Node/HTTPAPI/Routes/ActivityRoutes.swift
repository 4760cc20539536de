import ContactCentre
internal import JSONDocuments
import Primitives
import Routing

/// The present state of all queues, agents and interactions in the caller's divisions, for wallboards.
enum ActivityRoutes {
    private static let agentsPerPage = 2_000
    private static let queueFilter = Route.QueryParameter(name: "queue", schema: .identifier, note: "Only this queue.")
    private static let mediaFilter = Route.QueryParameter(
        name: "mediaType", schema: .choice(MediaType.allCases.map(\.description)), note: "Only this media type.")
    private static let periodStart = Route.QueryParameter(
        name: "from", schema: .time, note: "The statistics start with this time's half-hour. By default 30 minutes ago."
    )
    private static let stateFilter = Route.QueryParameter(
        name: "state", schema: .choice(["waiting", "connected"]),
        note: "waiting, the default, includes ringing offers. connected includes held and parked interactions.")

    static let routes: [Route] = [
        ActivityChangesRoute.route,
        Route(
            method: "GET", template: "\(Route.base)/activity/queues",
            summary: "Read the load and recent statistics of queues",
            roles: .everyReader, query: [queueFilter, mediaFilter, periodStart, .ids(of: "queues")],
            answers: [.init(status: 200, note: "The queues, by id.", schema: .queueActivity)], handler: queueActivity),
        Route(
            method: "GET", template: "\(Route.base)/activity/agents", summary: "Read the status and work of agents",
            roles: .everyReader, query: [queueFilter, .ids(of: "agents"), .cursor],
            answers: [.init(status: 200, note: "Up to \(agentsPerPage) agents, by id.", schema: .agentActivity)],
            handler: agentActivity
        ).offLoop,
        Route(
            method: "GET", template: "\(Route.base)/activity/interactions",
            summary: "List the interactions that wait or are with agents", roles: .everyReader,
            query: [queueFilter, mediaFilter, stateFilter, .ids(of: "queues"), .limit],
            answers: [
                .init(
                    status: 200, note: "Oldest first; in rank order if they wait in the named queue.",
                    schema: .interactionActivity)
            ], handler: interactions),
    ]

    private static func queues(_ request: APIRequest, _ centre: CentreState) throws -> [QueueID: QueueSettings] {
        let named = request.query["queue"]
        let queues = centre.queues.mapValues(\.document).filter { id, queue in
            request.principal.sees(division: queue.division) && id.key == named ?? id.key
        }
        if let named, queues.isEmpty { throw Problem.notFound("queue '\(named.prefix(64))'") }
        return queues
    }

    private static func queueActivity(_ request: APIRequest, _ services: APIServices) async throws -> APIAnswer {
        let media = request.query["mediaType"].flatMap { MediaType(name: $0) }
        let ids = request.ids
        let queues = try queues(request, try await services.centre()).filter { id, queue in
            media.map(queue.takes) ?? true && ids?.contains(id.key) ?? true
        }
        let now = services.now
        let from = try request.time("from") ?? now + HalfHour.length * -1
        var report = StatisticsReport(ofQueuesFrom: from, to: now, byMedia: media != nil)
        try await report.ask(queues, services)
        let statistics = Dictionary(grouping: report.items.filter { $0.media == media }, by: \.queue)
        let loads = try await StatisticsReport.each(Array(queues.keys)) { try await QueueLoad($0, media, services) }
        let items = loads.sorted { $0.0 < $1.0 }.map { id, load -> JSONValue in
            let oldest: Instant? = load.unanswered.map(\.waitingSince).min()
            let longest: Double = max(0, (now - (oldest ?? now)).seconds)
            let line = statistics[id]?.first ?? StatisticsBody.Line(queue: id, media: media)
            return [
                "id": .text(id.key), "name": .text(queues[id]?.name ?? ""),
                "division": .text(queues[id]?.division ?? ""),
                "waiting": .integer(Int64(load.waitingCount)), "connected": .integer(Int64(load.connected.count)),
                "longestWaitSeconds": .number(longest), "complete": .flag(load.isComplete), "statistics": line.body,
            ]
        }
        return APIAnswer(200, ["items": .list(items), "asOf": .time(now)])
    }

    private static func agentActivity(_ request: APIRequest, _ services: APIServices) async throws -> APIAnswer {
        let (centre, principal) = (try await services.centre(), request.principal)
        let selected = try queues(request, centre)
        let visible = Set(centre.queues.filter { principal.sees(division: $0.value.document.division) }.keys)
        let ids = request.ids
        let candidates: [AgentID] =
            request.query["queue"] == nil
            ? ids?.map { AgentID($0) } ?? centre.agents.keys
            : selected.keys.flatMap { centre.members[$0]?.document.map(\.agent) ?? [] }
        let agents = candidates.filter { id in
            ids?.contains(id.key) != false
                && centre.agents[id].map { principal.sees(division: $0.document.division) } == true
        }
        let page = Paging(request, standardLimit: agentsPerPage).select(agents.map(\.key).sorted())
        let views = try await StatisticsReport.each(page.ids.map { AgentID($0) }) { try await services.live($0) }
        let items = views.sorted { $0.0 < $1.0 }.map { id, view -> JSONValue in
            let work: [JSONValue] = (view?.slots ?? []).filter { visible.contains($0.queue) }.compactMap(
                AgentBody.inHand)
            let queues: [JSONValue] = centre.queues(of: id).filter(visible.contains).sorted().map { .text($0.key) }
            let agent = centre.agents[id]?.document
            let presence: Presence = view?.presence ?? .offline
            return .fields([
                "id": .text(id.key), "name": .text(agent?.name ?? ""), "queues": .list(queues),
                "division": .text(agent?.division ?? ""), "awayReason": view?.awayReason.map { .text($0) },
                "presence": .text(presence.description), "routingStatus": .text(AgentBody.status(view)),
                "inHand": .list(work), "freeFor": .list((view?.freeMedia ?? []).map { .text($0.description) }),
            ])
        }
        return list(items, total: agents.count, next: page.nextCursor, services)
    }

    private static func interactions(_ request: APIRequest, _ services: APIServices) async throws -> APIAnswer {
        let media = request.query["mediaType"].flatMap { MediaType(name: $0) }
        let ids = request.ids
        let queues = try queues(request, try await services.centre()).filter { ids?.contains($0.key.key) ?? true }
        let loads = try await StatisticsReport.each(Array(queues.keys)) { try await QueueLoad($0, media, services) }
            .map(\.1)
        let (isConnected, isRanked) = (request.query["state"] == "connected", request.query["queue"] != nil)
        func order(_ ticket: QueuedTicketView) -> (UInt32, Instant, String) {
            // Only the start of a waiting list has positions. An offer that rings has left the list.
            let position = ticket.state == .waiting && ticket.position == 0 ? UInt32.max : ticket.position
            return (
                isRanked ? position : 0, isConnected ? ticket.since : ticket.waitingSince,
                ticket.ticket.conversation.key
            )
        }
        let tickets = loads.flatMap { isConnected ? $0.connected : $0.unanswered }.sorted { order($0) < order($1) }
        let bodies = try await StatisticsReport.each(Array(tickets.prefix(Paging(request).limit))) {
            ticket -> JSONValue? in
            guard let view = try await ConversationRoutes.view(ticket.ticket.conversation, services), view.ended == nil,
                view.ticket == ticket.ticket.number, request.principal.sees(division: view.work.division)
            else { return nil }
            return ConversationBody(view, live: view.owner == nil ? ticket : nil, services).body
        }
        let total = isConnected ? tickets.count : loads.map(\.waitingCount).reduce(0, +)
        return list(bodies.sorted { order($0.0) < order($1.0) }.compactMap(\.1), total: total, services)
    }

    private static func list(
        _ items: [JSONValue], total: Int, next: JSONValue? = nil, _ services: APIServices
    ) -> APIAnswer {
        APIAnswer(
            200,
            .fields(["items": .list(items), "total": .whole(total), "nextCursor": next, "asOf": .time(services.now)]))
    }
}
