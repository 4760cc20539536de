import Cluster
import ContactCentre
internal import JSONDocuments
import Primitives
import Routing
import RuleDocuments

/// Skills, queues, wrap-up codes, agents and their groups.
enum ConfigurationRoutes {
    static let skills = ConfigurationKind(
        plural: "skills", singular: "skill", SkillDocument.json, view: .skillView,
        documents: { $0.skills }, change: { .skill($0, $1) })

    static let queues = ConfigurationKind(
        plural: "queues", singular: "queue", schema: .queue, view: .queueView,
        ids: { $0.queues.keys.map(\.key).sorted() },
        find: { centre, id in
            centre.queues[QueueID(id)].map {
                .init(
                    version: $0.version, division: $0.document.division,
                    view: QueueSettings.json.view($0.document, id: id))
            }
        },
        change: { id, body, services throws(Problem) in
            .queue(QueueID(id), try QueueSettings.json.document(body, services))
        },
        removal: { .queue(QueueID($0), nil) },
        checkChange: { what, centre, _ in try checkCodes(what, centre) },
        checkRemoval: { id, centre, services in
            try await QueueRemoval.check(QueueID(id), in: centre, services.system)
            try await WorktypeRoutes.requireNoEscalations(.escalating(to: QueueID(id)), to: "queue", services)
        },
        removalQuery: [
            .init(
                name: "drainTo", schema: .identifier,
                note: """
                    The queue that takes over waiting, ringing and scheduled interactions, which retain their age. \
                    If any remain, such as those with agents, the response is 409 and completed moves are not \
                    undone. Safe to retry.
                    """)
        ],
        warnings: { $0.warnings(in: QueueID($1)) })

    static let agents = ConfigurationKind(
        plural: "agents", singular: "agent", schema: .agent, view: .agentView, liveView: .liveAgentView,
        ids: { $0.agents.keys.map(\.key).sorted() },
        find: { centre, id in
            centre.agents[AgentID(id)].map {
                .init(
                    version: $0.version, division: $0.document.division,
                    view: AgentBody.view(
                        $0.document, id: id, queues: centre.queues(of: AgentID(id)),
                        groups: centre.groups(of: AgentID(id))))
            }
        },
        change: { id, body, services throws(Problem) in
            let settings = try AgentSettings.json.document(body, services)
            guard let groups = body["groups"]?.list else { return .agent(AgentID(id), settings) }
            return .agentInGroups(AgentID(id), settings, groups.compactMap(\.text))
        },
        removal: { .agent(AgentID($0), nil) },
        enrich: { view, id, services in AgentBody.adding(try await services.live(AgentID(id)), to: view) },
        readers: [.agent])

    static let groups = ConfigurationKind(
        plural: "groups", singular: "group", GroupDocument.json,
        documents: { $0.groups }, change: { .group($0, $1) })

    static let wrapUpCodes = ConfigurationKind(
        plural: "wrap-up-codes", singular: "wrap-up code", WrapUpCode.json,
        documents: { $0.wrapUpCodes }, change: { .wrapUpCode($0, $1) })

    /// Once a centre defines codes, a queue gains no others; it keeps those that it has.
    private static func checkCodes(_ what: CentreChange.What, _ centre: CentreState) throws {
        guard case .queue(let id, let settings?) = what, !centre.wrapUpCodes.isEmpty else { return }
        let kept = centre.queues[id]?.document.wrapUpCodes ?? []
        let problems = settings.wrapUpCodes.enumerated()
            .filter { centre.wrapUpCodes[$0.element] == nil && !kept.contains($0.element) }
            .map { FieldProblem("/wrapUpCodes/\($0.offset)", "there is no wrap-up code \"\($0.element)\"") }
        guard problems.isEmpty else { throw Problem.invalid(problems) }
    }

}
