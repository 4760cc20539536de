import ContactCentre
internal import JSONDocuments
import PhoneNumbers
import Primitives
import Routing

/// A conversation in JSON, from its own log and its live ticket.
struct ConversationBody: JSONObjectSource {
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
        for agent in [view.owner, view.work.outboundBy, view.work.followUp?.agent] {
            if let agent { agents.insert(agent) }
        }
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

    /// No person takes part in a work item.
    private var basis: IdentityBasis? {
        view.work.identification.customer == nil || view.work.media == .workitem ? nil : view.work.basis
    }

    private var workItemName: JSONValue? {
        guard view.work.media == .workitem, let name = view.work.subject else { return .none }
        return .text(name)
    }

    func members<Members: JSONMembers>() -> Members {
        let work = view.work
        var members = Members()
        members.add("id", .text(view.id.key))
        members.add("division", .text(work.division))
        members.add("createdAt", .time(view.created))
        members.add("endedAt", .time(view.ended))
        members.add("erasedAt", .time(work.erasedAt))
        members.add("owner", view.owner.map { .text($0.key) })
        members.add("label", work.label.map { .text($0) })
        members.add("contactClass", work.routing.contactClass.map { .text($0) })
        members.add("preferredAgents", preferredAgents)
        members.add("excludedAgents", work.excluded.isEmpty ? nil : .list(work.allExcluded.map { .text($0.key) }))
        members.add("routing", targets)
        members.add("routingAgeOffset", work.routing.ageOffset == .zero ? nil : .number(work.routing.ageOffset.seconds))
        members.add("externalId", work.externalID.map { .text($0) })
        members.add("callback", work.callback.map(callback))
        members.add("name", workItemName)
        members.add("partOf", work.partOf.map { .text($0.key) })
        members.add("addedInteractions", addedNames)
        members.add("messageCount", messageCount)
        members.add("redactionCount", redactionCount)
        members.add("skills", .list(work.routing.skills.map(Self.skill)))
        members.add("identification", .text(work.identification.name))
        members.add("customerId", work.identification.customer.map { .text($0.key) })
        members.add("customerUnverified", unverifiedMark)
        members.add("customerBasis", basis.map { .text($0.name) })
        members.add("customerProved", basis?.isProof == true ? true : nil)
        members.add("degraded", work.routing.isDegraded ? true : nil)
        members.add("treatment", work.treatment.map(treatment))
        members.add("decisions", RuleBody.decisions(work.routing.decisions))
        members.add("customerWarnings", ContactBody.warnings(work.customer))
        members.add("customer", Self.object(work.customer))
        members.add("attributes", Self.object(work.attributes))
        members.add("lease", work.lease.map(LeaseRoutes.view))
        members.add("ticket", ticket)
        members.add("followUp", work.followUp.map(FollowUpRoutes.view))
        let own: Members = interaction()
        members.add(contentsOf: own)
        members.add("interactions", objects: [named(own)] + added.map { $0.named($0.interaction()) })
        return members
    }

    private var preferredAgents: JSONValue? {
        let preferred = view.work.routing.targets.preferred
        guard !preferred.isEmpty else { return .none }
        return .list(preferred.map { ["agent": .text($0.agent.key), "score": .integer(Int64($0.score))] })
    }

    private var targets: JSONValue? {
        let targets = view.work.routing.targets
        guard targets.direct != nil || targets.lastAgent != nil || targets.subscriber != nil else { return .none }
        return .fields([
            "direct": targets.direct.map { .text($0.key) }, "lastAgent": targets.lastAgent.map { .text($0.key) },
            "subscriber": targets.subscriber.map { .text($0.key) },
        ])
    }

    private var addedNames: JSONValue? { view.added.isEmpty ? nil : .list(view.added.map { .text($0.id.key) }) }

    private var redactionCount: JSONValue? {
        view.transcript.flatMap { $0.redactions.isEmpty ? nil : .integer(Int64($0.redactions.count)) }
    }

    private var ticket: JSONValue? { view.ticket == 0 ? nil : .integer(Int64(view.ticket)) }

    private var messageCount: JSONValue? { view.transcript.map { .integer(Int64(clamping: $0.count)) } }

    private func named<Members: JSONMembers>(_ interaction: Members) -> Members {
        var members = Members()
        members.add("id", .text(view.id.key))
        members.add(contentsOf: interaction)
        return members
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
    private func interaction<Members: JSONMembers>() -> Members {
        let position = (live?.position).flatMap { $0 > 0 && isWaiting ? JSONValue.integer(Int64($0)) : nil }
        var members = Members()
        members.add("state", .text(state))
        members.add("endReason", view.endReason.map { .text($0.description) })
        members.add("transferredTo", view.transferredTo.map { .text($0) })
        members.add("mediaType", .text(view.work.media.description))
        members.add("direction", view.work.isOutbound ? "outbound" : "inbound")
        members.add("queue", .text(view.work.queue.key))
        members.add(
            "waitingSince",
            ["ended", "scheduled", "selfService", "snoozed"].contains(state) || view.owner != nil
                ? nil : .time(live?.waitingSince ?? view.waitingSince))
        members.add("consult", view.consultTalks.map { !$0 ? "alerting" : view.handling == .held ? "talking" : "held" })
        members.add("participants", participants.isEmpty ? nil : .list(participants))
        members.add("position", position)
        members.add("ewt", isWaiting ? live?.expectedWait.map(Self.wait) : nil)
        members.add("priority", .integer(Int64(view.work.routing.priority)))
        members.add("segments", objects: segments.map { $0.members() })
        return members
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
