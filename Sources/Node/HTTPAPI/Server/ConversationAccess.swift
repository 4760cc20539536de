import ContactCentre
import Routing

/// A conversation whose content the caller may read: its messages, its customer and its receipts.
///
/// Reading the conversation itself needs less: an agent who declined an offer still sees what became of it.
struct ConversationAccess {
    let conversation: ConversationBody
    /// The caller, if it has access only as an agent.
    let agent: AgentID?
    /// Whether that agent has no part in the conversation, and reads it through its ``AgentRights``.
    private(set) var isLookUp = false

    /// Loads the conversation that the request's path names.
    /// - Throws: a 404 problem if the caller may not see it, a 403 problem if the caller only declined or missed an
    ///   offer.
    init(_ request: APIRequest, _ services: APIServices) async throws {
        try await self.init(ConversationRoutes.view(named: request.parameter("id"), services), request, services)
    }

    private init(_ view: ConversationView, _ request: APIRequest, _ services: APIServices) async throws {
        let principal = request.principal
        conversation = try await ConversationRoutes.body(of: view, services)
        if !principal.isOnlyAgent, principal.sees(division: conversation.view.work.division) {
            agent = nil
            return
        }
        agent = principal.agent
        if let agent, conversation.involves(agent) { return }
        // An offer rings at the agent before its queue knows, and a consult's offer is not in the conversation at all.
        guard try await slots(services).isEmpty else { return }
        isLookUp = try await services.admitsLookUp(of: conversation.view, by: request)
        guard !isLookUp else { return }
        guard try await ConversationRoutes.isKnown(conversation, to: principal, services) else {
            throw ConversationRoutes.missing(request.parameter("id"))
        }
        throw Problem.forbidden("Only an agent who has or had the conversation, or is being offered it, may do this")
    }

    /// Checks the same access, but reads the queue's ticket only if the access depends on it.
    static func view(_ request: APIRequest, _ services: APIServices) async throws -> ConversationView {
        let view = try await ConversationRoutes.view(named: request.parameter("id"), services)
        let principal = request.principal
        if !principal.isOnlyAgent, principal.sees(division: view.work.division) { return view }
        if let owner = view.owner, owner == principal.agent { return view }
        return try await ConversationAccess(view, request, services).conversation.view
    }

    /// Refuses a change of the conversation's customer by an agent who lacks the right or has finished the work.
    func requireCustomerEditing(_ request: APIRequest, _ services: APIServices) async throws {
        guard let agent else { return }
        guard request.principal.agentRights.editsCustomers else {
            throw Problem.forbidden("You may not edit customers or change a verified link. Ask a supervisor")
        }
        if conversation.view.ended == nil, conversation.view.owner == agent { return }
        let isHandling = try await slots(services).contains { if case .reserved = $0.state { false } else { true } }
        guard isHandling else {
            throw Problem.forbidden("An agent can change the customer only from accepting until the end of wrap-up")
        }
    }

    /// The agent's own record of its part in the conversation: ringing, connected or in wrap-up.
    func slots(_ services: APIServices) async throws -> [AgentSlot] {
        guard let agent, let live = try await services.live(agent) else { return [] }
        return live.slots.filter { slot in
            if case .awarded = slot.state { false } else { slot.ticket.conversation == conversation.view.id }
        }
    }

    /// The segments whose receipts the caller may read: all, or an agent's own with the offer that rings now.
    func explainedSegments(_ services: APIServices) async throws -> [SegmentBody] {
        guard let agent else { return conversation.segments }
        var own = conversation.segments.filter { $0.agent == agent }
        for slot in try await slots(services) {
            guard let segment = try await Self.segment(of: slot, agent, unlessIn: own, services) else { continue }
            own.append(segment)
        }
        return own
    }

    /// Reads from the queue a segment that the conversation does not list yet.
    private static func segment(
        of slot: AgentSlot, _ agent: AgentID, unlessIn known: [SegmentBody], _ services: APIServices
    ) async throws -> SegmentBody? {
        let work: OfferedWork
        switch slot.state {
        case .reserved(let offered, _), .connected(let offered, _): work = offered
        case .awarded, .wrapUp: return nil
        }
        let id = SegmentID(work.ticket, attempt: work.attempt)
        if known.contains(where: { $0.id == id }) { return nil }
        for pause in APIServices.pauses {
            guard let live = try await services.system.queue(slot.queue).ticket(slot.ticket),
                live.agent == agent
            else { return nil }
            if live.state != .held { return SegmentBody(live, in: slot.queue, as: work.role) }
            try await Task.sleep(for: pause)
        }
        return nil
    }
}

extension ConversationBody {
    /// False for an agent who only declined an offer or let it ring.
    fileprivate func involves(_ agent: AgentID) -> Bool {
        if let live, live.agent == agent, live.state == .alerting || live.state == .connected { return true }
        return view.participants.contains { $0.agent == agent } || view.work.snooze?.agent == agent
            || view.segments.contains { $0.agent == agent && $0.connected != nil }
    }
}
