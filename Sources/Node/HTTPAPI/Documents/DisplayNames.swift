internal import JSONDocuments
import Routing

/// The ids that a response mentions, to be returned with their display names.
struct DisplayNames {
    private var agents: Set<AgentID> = []
    private var queues: Set<QueueID> = []
    /// Queues that are named only to a caller who sees their division.
    private var otherQueues: Set<QueueID> = []
    private var skills: Set<String> = []
    private var wrapUpCodes: Set<String> = []

    /// - Parameter explained: the segments whose receipts the caller may read.
    init(of conversation: ConversationBody, explained: [SegmentBody]) {
        let (view, segments) = (conversation.view, conversation.segments + explained)
        agents = conversation.agents.union(segments.map(\.agent) + view.participants.compactMap(\.agent))
        if let awaited = view.work.routing.targets.direct { agents.insert(awaited) }
        queues = Set(segments.map(\.queue) + view.participants.map(\.queue) + [view.work.queue])
        skills = Set(view.work.routing.skills.map(\.skill))
        wrapUpCodes = Set(segments.compactMap(\.code))
        for receipt in explained.compactMap(\.receipt) {
            agents.formUnion(receipt.candidates.map(\.agent) + receipt.preferred.map(\.agent))
            otherQueues.formUnion(receipt.beaten.map(\.queue))
            skills.formUnion(receipt.skills.map(\.skill) + receipt.dropped)
            if let crew = receipt.crew { skills.formUnion(crew.lacking.keys) }
        }
    }

    init(of conversations: [ConversationBody]) {
        for names in conversations.map({ DisplayNames(of: $0, explained: []) }) {
            agents.formUnion(names.agents)
            queues.formUnion(names.queues)
            wrapUpCodes.formUnion(names.wrapUpCodes)
        }
    }

    init(of events: [JourneyEvent]) {
        for attribute in events.flatMap(\.attributes) {
            switch attribute.name {
            case "agent": agents.insert(AgentID(attribute.value))
            case "queue": otherQueues.insert(QueueID(attribute.value))
            case "code": wrapUpCodes.insert(attribute.value)
            default: break
            }
        }
    }

    /// Leaves out the ids that the configuration does not have.
    func body(_ centre: CentreState, for principal: Principal) -> JSONValue {
        func named(_ ids: some Sequence<String>, _ name: (String) -> String?) -> JSONValue {
            .object(ids.sorted().compactMap { id in name(id).map { .init(id, .text($0)) } })
        }
        let seen = otherQueues.filter {
            centre.queues[$0].map { principal.sees(division: $0.document.division) } ?? false
        }
        return [
            "agents": named(agents.map(\.key)) { centre.agents[AgentID($0)]?.document.name },
            "queues": named(queues.union(seen).map(\.key)) { centre.queues[QueueID($0)]?.document.name },
            "skills": named(skills) { centre.skills[$0]?.document.name },
            "wrapUpCodes": named(wrapUpCodes) { centre.wrapUpCodes[$0]?.document.name },
        ]
    }
}
