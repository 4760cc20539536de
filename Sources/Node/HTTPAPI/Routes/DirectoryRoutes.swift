import ContactCentre
internal import JSONDocuments
import Routing

/// Queues and colleagues as an agent desktop lists them. Agents have no access to the configuration's own lists.
enum DirectoryRoutes {
    /// Agents whose presence one search reads. Of more, the members of the conversation's queue come first.
    private static let candidateLimit = 500
    private static let readsAtOnce = 16

    static let routes: [Route] = [
        Route(
            method: "GET", template: "\(Route.base)/agents/{id}/queues",
            summary: "List the queues of which an agent is a member",
            roles: Role.everyReaderAnd([.agent]),
            answers: [.init(status: 200, note: "All the agent's queues, by name.", schema: .agentQueues)],
            handler: agentQueues),
        Route(
            method: "GET", template: "\(Route.base)/conversations/{id}/transfer-targets",
            summary: "Search the queues and agents for a transfer or consult", roles: [.admin, .supervisor, .agent],
            query: [
                .init(name: "q", schema: .text(0...200), note: "Words that the name or id contains, in any case."),
                .init(
                    name: "limit", schema: .integer(1...Int64(candidateLimit)),
                    note: "The maximum number of queues, and of agents. Default: 50."),
            ],
            answers: [.init(status: 200, note: "The matches in the token's divisions.", schema: .transferTargets)],
            handler: transferTargets
        ).offLoop,
    ]

    private static func agentQueues(_ request: APIRequest, _ services: APIServices) async throws -> APIAnswer {
        let (id, principal) = (AgentID(request.parameter("id")), request.principal)
        try principal.limit(to: id)
        _ = try await services.agent(id.key, for: principal)
        let centre = try await services.centre()
        var queues: [QueueID: CentreState.Versioned<QueueSettings>] = [:]
        for queue in centre.queues(of: id) { queues[queue] = centre.queues[queue] }
        if principal.agent != id { queues = queues.filter { principal.sees(division: $0.value.document.division) } }
        let items = try await read(byName(queues, name: \.name, key: \.key)) {
            try await summary(of: $0, $1, services)
        }
        return APIAnswer(200, ["items": .list(items)])
    }

    private static func transferTargets(_ request: APIRequest, _ services: APIServices) async throws -> APIAnswer {
        let view = try await ConversationAccess.view(request, services)
        let (principal, limit, work) = (request.principal, Paging(request).limit, view.work)
        let words = (request.query["q"] ?? "").lowercased().split(whereSeparator: \.isWhitespace)
        func matches(_ id: String, _ name: String, _ division: String) -> Bool {
            let text = "\(name) \(id)".lowercased()
            return principal.sees(division: division) && words.allSatisfy { text.contains($0) }
        }
        let centre = try await services.centre()
        let queues = centre.queues.filter { id, queue in
            queue.document.takes(work.media) && matches(id.key, queue.document.name, queue.document.division)
        }
        let agents = centre.agents.filter { id, agent in
            id != view.owner && id != principal.agent && matches(id.key, agent.document.name, agent.document.division)
        }
        let listed = byName(queues, name: \.name, key: \.key).prefix(limit)
        let staffing = try await staffing(of: listed.map(\.0), for: work, except: view.owner, centre, services)
        let queueItems = try await read(listed) { id, queue -> JSONValue in
            .fields([
                "id": .text(id.key), "name": .text(queue.name), "waiting": try await waiting(in: id, services),
                "agentsOnQueue": staffing[id].map { .integer(Int64($0)) },
            ])
        }
        var candidates = byName(agents, name: \.name, key: \.key)
        if candidates.count > candidateLimit {
            let members = Set(centre.members[work.queue]?.document.map(\.agent) ?? [])
            candidates = candidates.filter { members.contains($0.0) } + candidates.filter { !members.contains($0.0) }
        }
        let agentItems = try await read(candidates.prefix(candidateLimit)) {
            id, agent -> JSONValue in
            let live = try await services.live(id)
            return [
                "id": .text(id.key), "name": .text(agent.name),
                "presence": .text((live?.presence ?? .offline).description), "onQueue": .flag(live?.onQueue ?? false),
                "routingStatus": .text(AgentBody.status(live)),
                "canConsult": .flag(live?.hasRoom(for: work.media, work.label) ?? false),
            ]
        }
        let ranked = agentItems.filter { $0["onQueue"] == true } + agentItems.filter { $0["onQueue"] == false }
        return APIAnswer(
            200,
            [
                "queues": .list(queueItems), "agents": .list(Array(ranked.prefix(limit))),
                "more": .flag(max(queues.count, agents.count) > limit),
            ])
    }

    /// Counts the members of each queue who could take the work. Leaves out the largest queues if they are too many.
    private static func staffing(
        of queues: [QueueID], for work: NewConversation, except owner: AgentID?, _ centre: CentreState,
        _ services: APIServices
    ) async throws -> [QueueID: Int] {
        let rosters = queues.map { queue -> (queue: QueueID, members: [AgentID]) in
            let needed: [SkillRequest] = centre.queues[queue]?.document.routing.lasting(work.routing.skills) ?? []
            let members: [AgentID] = (centre.members[queue]?.document ?? []).map(\.agent)
            let able = members.filter { $0 != owner && centre.agents[$0]?.document.skills.satisfies(needed) == true }
            return (queue, able)
        }
        var agents: Set<AgentID> = []
        var counted: [QueueID: [AgentID]] = [:]
        for (queue, members) in rosters.sorted(by: { $0.members.count < $1.members.count }) {
            guard agents.count + members.count(where: { !agents.contains($0) }) <= candidateLimit else { continue }
            agents.formUnion(members)
            counted[queue] = members
        }
        let order = agents.sorted()
        let takesOffers = try await read(order.map { ($0, ()) }) { id, _ -> JSONValue in
            .flag(try await services.live(id)?.takes(work.media, work.label) ?? false)
        }
        let present = Set(zip(order, takesOffers).filter { $0.1 == true }.map(\.0))
        return counted.mapValues { $0.count(where: present.contains) }
    }

    static func summary(
        of id: QueueID, _ queue: QueueSettings, members: [AgentID]? = nil, _ services: APIServices
    ) async throws -> JSONValue {
        .fields([
            "id": .text(id.key), "name": .text(queue.name),
            "mediaTypes": .list(queue.media.map { .text($0.description) }),
            "waiting": try await waiting(in: id, services), "members": members.map { .list($0.map { .text($0.key) }) },
        ])
    }

    private static func waiting(in queue: QueueID, _ services: APIServices) async throws -> JSONValue {
        .integer(Int64(try await services.system.queue(queue).waiting(limit: 1).total))
    }

    private static func byName<ID, Document>(
        _ documents: [ID: CentreState.Versioned<Document>], name: (Document) -> String, key: (ID) -> String
    ) -> [(ID, Document)] {
        documents.map { (order: (name($1.document).lowercased(), key($0)), entry: ($0, $1.document)) }
            .sorted { $0.order < $1.order }.map(\.entry)
    }

    /// Makes an item of each entry, several at a time, and returns the items in the entries' order.
    static func read<ID: Sendable, Document: Sendable>(
        _ entries: some Collection<(ID, Document)>, item: @escaping @Sendable (ID, Document) async throws -> JSONValue
    ) async throws -> [JSONValue] {
        try await withThrowingTaskGroup(of: (Int, JSONValue).self) { group in
            var items = [JSONValue](repeating: .null, count: entries.count)
            for (index, entry) in entries.enumerated() {
                if index >= readsAtOnce, let (done, value) = try await group.next() { items[done] = value }
                group.addTask {
                    let value = try await item(entry.0, entry.1)
                    return (index, value)
                }
            }
            for try await (done, value) in group { items[done] = value }
            return items
        }
    }
}
