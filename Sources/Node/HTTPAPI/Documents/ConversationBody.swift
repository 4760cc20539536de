import ContactCentre
internal import JSONDocuments
import PhoneNumbers
import Primitives
import Routing

/// A conversation in JSON, from its own log and its live ticket.
struct ConversationBody {
    let view: ConversationView
    /// The ticket as the queue's shard has it. Nil while it is in transit to or from the queue, or after the end.
    let live: QueuedTicketView?
    /// The interactions that were added in a second medium, if they have been read.
    var added: [ConversationBody] = []
    let centre: CentreState

    init(_ view: ConversationView, live: QueuedTicketView? = nil, _ services: APIServices) {
        self.view = view
        self.live = live
        centre = services.configurationCache.current
    }

    /// One of ``Schema/conversationStates``. An offer that does not ring yet is waiting.
    var state: String { view.state(with: live) }

    /// Whether the queue has connected this agent, and the conversation has not received that message yet.
    func isBeingConnected(to agent: AgentID) -> Bool {
        view.ended == nil && view.owner == nil && live?.state == .connected && live?.agent == agent
    }

    private var isWaiting: Bool { state == "waiting" }

    /// The agents who take or took part, and have been notified of it.
    var agents: Set<AgentID> {
        var agents = Set(view.segments.map(\.agent) + (live?.finished ?? []).map(\.agent))
        for agent in [view.owner, view.work.outboundBy] { if let agent { agents.insert(agent) } }
        if let live, live.state == .alerting || live.state == .connected, let agent = live.agent {
            agents.insert(agent)
        }
        return agents
    }

    private var unverifiedMark: JSONValue? {
        let work = view.work
        let hasClaim = work.identification.customer != nil || (!work.customer.isEmpty && !work.ignoresClaims)
        guard hasClaim, work.isUnverified else { return .none }
        return .flag(true)
    }

    private var workItemName: JSONValue? {
        guard view.work.media == .workitem, let name = view.work.subject else { return .none }
        return .text(name)
    }

    var body: JSONValue {
        let work = view.work
        var members: [JSONValue.Member] = [
            .init("id", .text(view.id.key)), .init("division", .text(work.division)),
            .init("createdAt", .time(view.created)),
        ]
        members +=
            (JSONValue.fields([
                "endedAt": .time(view.ended), "owner": view.owner.map { .text($0.key) },
                "label": work.label.map { .text($0) }, "externalId": work.externalID.map { .text($0) },
                "callback": work.callback.map(callback), "name": workItemName,
                "partOf": work.partOf.map { .text($0.key) },
                "addedInteractions": addedNames, "messageCount": messageCount,
                "skills": .list(work.routing.skills.map(Self.skill)),
                "identification": .text(work.identification.name),
                "customerId": work.identification.customer.map { .text($0.key) },
                "customerUnverified": unverifiedMark,
                "degraded": work.routing.isDegraded ? true : nil, "treatment": work.treatment.map(treatment),
                "decisions": RuleBody.decisions(work.routing.decisions),
                "customerWarnings": ContactBody.warnings(work.customer),
                "customer": Self.object(work.customer), "attributes": Self.object(work.attributes),
            ]).members ?? [])
        if let lease = work.lease { members.append(.init("lease", LeaseRoutes.view(lease))) }
        let interaction = interaction
        members += interaction
        let all = [named(interaction)] + added.map { $0.named($0.interaction) }
        members.append(.init("interactions", .list(all)))
        return .object(members)
    }

    private var addedNames: JSONValue? { view.added.isEmpty ? nil : .list(view.added.map { .text($0.id.key) }) }

    private var messageCount: JSONValue? { view.transcript.map { .integer(Int64(clamping: $0.count)) } }

    private func named(_ interaction: [JSONValue.Member]) -> JSONValue {
        .object([JSONValue.Member("id", .text(view.id.key))] + interaction)
    }

    private func treatment(_ applied: AppliedTreatment) -> JSONValue {
        .fields([
            "id": .text(applied.id), "message": applied.message.map { .text($0) },
            "agentMessage": applied.agentMessage.map { .text($0) },
        ])
    }

    private func callback(_ callback: Callback) -> JSONValue {
        // Earlier releases stored numbers with their trunk prefix.
        let number = (try? PhoneNumber(callback.number))?.e164 ?? callback.number
        let next = live.flatMap { $0.state == .scheduled ? $0.waitingSince : nil }
        return .fields([
            "number": .text(number), "scheduledAt": .time(next ?? callback.due),
            "owner": view.work.routing.targets.direct.map { .text($0.key) },
            "dialMode": centre.queues[view.work.queue].map { .text($0.document.callback.dialMode.rawValue) },
            "attempts": .list(
                callback.attempts.map { ["endedAt": .time($0.ended), "outcome": .text($0.outcome.rawValue)] }),
        ])
    }

    /// The fields of the conversation's own interaction. They also appear at the top level.
    private var interaction: [JSONValue.Member] {
        let position = (live?.position).flatMap { $0 > 0 && isWaiting ? JSONValue.integer(Int64($0)) : nil }
        return JSONValue.fields([
            "state": .text(state), "endReason": view.endReason.map { .text($0.description) },
            "transferredTo": view.transferredTo.map { .text($0) }, "mediaType": .text(view.work.media.description),
            "direction": view.work.isOutbound ? "outbound" : "inbound",
            "queue": .text(view.work.queue.key),
            "waitingSince": ["ended", "scheduled", "selfService"].contains(state) || view.owner != nil
                ? nil : .time(live?.waitingSince ?? view.waitingSince),
            "consult": view.consultTalks.map { !$0 ? "alerting" : view.handling == .held ? "talking" : "held" },
            "participants": participants.isEmpty ? nil : .list(participants),
            "position": position, "ewt": isWaiting ? live?.expectedWait.map(Self.wait) : nil,
            "priority": .integer(Int64(view.work.routing.priority)),
            "segments": .list(segments.map(\.body)),
        ]).members ?? []
    }

    private var participants: [JSONValue] {
        let beside = view.participants.map { one in
            let segment = SegmentID(Ticket(view.id, one.ticket), attempt: one.connection?.attempt ?? 1)
            return participant(segment, one.agent, one.role, talks: one.talks)
        }
        let listening = view.segments.filter { $0.role.isSilent && $0.state == .connected }
        return beside + listening.map { participant($0.id, $0.agent, $0.role, talks: true) }
    }

    private func participant(
        _ segment: SegmentID, _ agent: AgentID?, _ role: SegmentRole, talks: Bool
    ) -> JSONValue {
        .fields([
            "segment": .text(segment.text), "agent": agent.map { .text($0.key) }, "role": .text(role.rawValue),
            "state": talks ? "connected" : "alerting",
        ])
    }

    static func wait(_ wait: ExpectedWait) -> JSONValue {
        // The estimate is no more precise than whole seconds.
        [
            "seconds": .number(wait.seconds.rounded()), "low": .number(wait.low.rounded()),
            "high": .number(wait.high.rounded()),
        ]
    }

    static func skill(_ request: SkillRequest) -> JSONValue {
        .fields([
            "skill": .text(request.skill), "minimumProficiency": request.minimum.map { .number(Double($0) / 10) },
            "maximumProficiency": request.maximum.map { .number(Double($0) / 10) },
            "supplementary": request.isSupplementary ? true : nil,
        ])
    }

    static func object(_ attributes: [Attribute]) -> JSONValue {
        .object(attributes.map { .init($0.name, .text($0.value)) })
    }

    /// The logged segments and those that the queue has not reported yet, in the order of their offers.
    var segments: [SegmentBody] {
        var all = view.segments.map { SegmentBody($0, centre) }
        if let live, view.ended == nil {
            let queue = view.work.queue
            let known = Set(all.map(\.id))
            let heard =
                live.finished.map { SegmentBody($0, of: live.ticket, in: queue) } + [SegmentBody(live, in: queue)]
            all += heard.compactMap(\.self).filter { !known.contains($0.id) }
        }
        return all.sorted { $0.order < $1.order }
    }
}
