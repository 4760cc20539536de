internal import JSONDocuments
import Primitives
import Routing
import RuleDocuments

/// Which agents are members of a queue.
enum MemberRoutes {
    /// How often a change of one member is tried if other writes interfere.
    private static let attempts = 5
    /// Holds the longest list with every field of each member.
    private static let listBytes = 4 << 20

    private static let list = "\(Route.base)/queues/{id}/members"
    private static let one = "\(Route.base)/queues/{id}/members/{agentId}"

    static let routes: [Route] = [
        Route(
            method: "GET", template: list, summary: "List the members of a queue", roles: .configurationReaders,
            query: Route.QueryParameter.page, isConditional: true,
            answers: [.init(status: 200, note: "A page.", schema: .memberPage)], handler: read),
        Route(
            method: "PUT", template: list, summary: "Replace the members of a queue", roles: [.admin, .supervisor],
            body: .json(.members), bodyLimit: listBytes, isConditional: true,
            answers: [.init(status: 200, note: "The updated list.", schema: .memberPage)], handler: write),
        Route(
            method: "PUT", template: one, summary: "Add an agent to a queue", roles: [.admin, .supervisor],
            body: .json(.membership),
            answers: [
                .init(status: 200, note: "The agent was already a member.", schema: .membership),
                .init(status: 201, note: "The agent was added.", schema: .membership),
            ], handler: add),
        Route(
            method: "DELETE", template: one, summary: "Remove an agent from a queue", roles: [.admin, .supervisor],
            answers: [.init(status: 204, note: "Ended.", schema: nil)], handler: remove),
    ]

    private static func queue(_ request: APIRequest, _ centre: CentreState) throws(Problem) -> QueueID {
        let id = QueueID(request.parameter("id"))
        guard let settings = centre.queues[id]?.document, request.principal.sees(division: settings.division) else {
            throw .notFound("queue '\(id.key.prefix(64))'")
        }
        return id
    }

    /// A supervisor changes only its own queues, and adds or edits only agents that it can see.
    static func authorize(
        _ members: [Membership], of id: QueueID, _ centre: CentreState, _ principal: Principal
    ) throws(Problem) {
        try principal.requireManaging("The queue '\(id)'", in: centre.queues[id]?.document.division ?? "")
        let present = Set(centre.members[id]?.document ?? [])
        for member in members where !present.contains(member) {
            guard let division = centre.agents[member.agent]?.document.division else { continue }
            guard principal.sees(division: division) else { throw .notFound("agent '\(member.agent)'") }
        }
    }

    static func members(in body: JSONValue) -> [Membership] {
        let items = body["items"]?.list ?? body.list ?? []
        return items.map { RuleReading.membership($0, of: AgentID($0["agent"]?.text ?? "")) }
    }

    static func item(_ member: Membership) -> JSONValue {
        [
            "agent": .text(member.agent.key), "ring": .integer(Int64(member.ring)),
            "queueOrder": .integer(Int64(member.queueOrder)),
            "delaySeconds": .number(Double(member.delay.microseconds) / 1_000_000),
        ]
    }

    private static func read(_ request: APIRequest, _ services: APIServices) async throws -> APIAnswer {
        let paging = Paging(request)
        let centre = try await services.centre()
        let id = try queue(request, centre)
        let members = Dictionary((centre.members[id]?.document ?? []).map { ($0.agent.key, $0) }) { first, _ in first }
        let keys = members.keys.sorted()
        let answer = APIAnswer(200, paging.page(keys, at: services.now) { members[$0].map { item($0) } ?? .null })
        return answer.tagged(centre.members[id]?.version ?? 0)
    }

    private static func write(_ request: APIRequest, _ services: APIServices) async throws -> APIAnswer {
        let centre = try await services.centre()
        let id = try queue(request, centre)
        let members = members(in: request.body)
        try authorize(members, of: id, centre, request.principal)
        let expected = try request.expectedVersion(current: centre.members[id]?.version ?? 0)
        let reply = try await services.change(.members(id, members), expected: expected, by: request)
        guard case .stored(let version, _) = reply else {
            let prefix = request.body.list == nil ? "/items" : ""
            throw Problem(reply, missing: .notFound("queue '\(id)'"), pointerPrefix: prefix)
        }
        var after = centre
        after.apply(CentreChange(version: version, what: .members(id, members)), at: services.now)
        let body: JSONValue = ["items": .list(members.map { item($0) }), "asOf": .time(services.now)]
        return APIAnswer(200, body.warning(of: after.warnings(in: id))).tagged(version)
    }

    private static func add(_ request: APIRequest, _ services: APIServices) async throws -> APIAnswer {
        let agent = request.parameter("agentId")
        if let written = request.body["agent"]?.text, written != agent {
            throw Problem.invalid("/agent", "must be the agent of the path, '\(agent)'")
        }
        let member = RuleReading.membership(request.body, of: AgentID(agent))
        var isNew = false
        try await change(request, services) { centre, list throws(Problem) in
            guard centre.agents[member.agent] != nil else { throw .notFound("agent '\(agent.prefix(64))'") }
            guard let place = list.firstIndex(where: { $0.agent == member.agent }) else {
                isNew = true
                return list + [member]
            }
            isNew = false
            var list = list
            list[place] = member
            return list
        }
        return APIAnswer(isNew ? 201 : 200, item(member))
    }

    private static func remove(_ request: APIRequest, _ services: APIServices) async throws -> APIAnswer {
        let agent = AgentID(request.parameter("agentId"))
        try await change(request, services) { _, list throws(Problem) in
            guard list.contains(where: { $0.agent == agent }) else {
                throw .notFound("member '\(agent.key.prefix(64))'")
            }
            return list.filter { $0.agent != agent }
        }
        return .noContent
    }

    /// Replaces the current list with the result of `edit`.
    private static func change(
        _ request: APIRequest, _ services: APIServices,
        edit: (CentreState, [Membership]) throws(Problem) -> [Membership]
    ) async throws {
        for _ in 0..<attempts {
            let centre = try await services.centre()
            let id = try queue(request, centre)
            let present = centre.members[id]
            let list = try edit(centre, present?.document ?? [])
            try authorize(list, of: id, centre, request.principal)
            let reply = try await services.change(.members(id, list), expected: present?.version ?? 0, by: request)
            switch reply {
            case .stored: return
            case .versionMismatch: continue
            default: throw Problem(reply, missing: .notFound("queue '\(id)'"))
            }
        }
        throw Problem.notExecuted("Others change this list at the same time")
    }
}
