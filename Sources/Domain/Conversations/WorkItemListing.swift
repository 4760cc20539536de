public import Primitives

/// The properties by which the task list filters and sorts a work item, with a worktype or without.
///
/// The shard's index and the check of each listed item both derive from this, so they cannot disagree.
public struct WorkItemListing {
    /// The positions in ``sortValues``. Evicted items keep their values, so never change a position or a unit.
    public enum Column: UInt8, CaseIterable, Sendable {
        case priority, dueDate, slaDeadline, createdAt
    }

    private let view: ConversationView
    private let item: WorkItemRecord?

    public init(_ view: ConversationView, _ item: WorkItemRecord?) {
        self.view = view
        self.item = item
    }

    /// Times are in microseconds. Of two items with the same priority, the older has the higher value.
    public var sortValues: [Int64] {
        let created = view.created.microseconds
        // Priorities fit 26 bits. The other 38 hold the time in units of 16 ms.
        let priority: Int64 = (Int64(view.work.routing.priority) << 38) &- (created >> 14)
        let plan = item?.progress.plan
        return [priority, plan?.dueDate?.microseconds ?? .max, plan?.slaDeadline?.microseconds ?? .max, created]
    }

    public var terms: [IndexTerm] {
        let (work, isOpen) = (view.work, view.ended == nil)
        var terms: [IndexTerm] = [.workItem, isOpen ? .open : .ended, .queue(work.queue), .division(work.division)]
        terms += [.routingState(routingState), .slaRisk(item?.progress.slaRisk ?? .onTrack)]
        if let tag = work.externalID { terms.append(.externalID(tag)) }
        for segment in view.segments where segment.connected != nil { terms.append(.visible(to: segment.agent)) }
        if let owner = view.owner {
            terms.append(.assignee(owner))
        } else if isOpen {
            terms += [.unowned, item?.progress.workbin.map(IndexTerm.waiting(inWorkbin:)) ?? .waiting(in: work.queue)]
        }
        guard let item else { return terms }
        let status = item.progress.status
        terms += [.worktype(item.details.worktype), .status(status.name), .statusCategory(status.category)]
        if let workbin = item.progress.workbin { terms.append(.workbin(workbin)) }
        if let source = item.details.source { terms.append(.source(source)) }
        if let origin = item.details.conversation { terms.append(.created(from: origin)) }
        if let claim = item.progress.claim { terms.append(.visible(to: claim.agent)) }
        guard isOpen else { return terms }
        for action in item.progress.plan.pendingActions {
            let term: IndexTerm? =
                switch action {
                case .moveToQueue(let queue): .escalating(to: queue)
                case .moveToWorkbin(let workbin): .escalating(toWorkbin: workbin)
                case .setPriority, .addPriority, .alert: nil
                }
            if let term, !terms.contains(term) { terms.append(term) }
        }
        return terms
    }

    /// Only its queue knows that an item is alerting, so that counts as `queued`.
    private var routingState: String {
        if view.ended != nil { return "disconnected" }
        if view.owner != nil { return view.handling == .active ? "connected" : view.handling.rawValue }
        if item?.progress.pausedAt != nil { return "held" }
        return view.isShelved ? "none" : "queued"
    }
}

extension IndexTerm {
    public static func worktype(_ id: String) -> IndexTerm { IndexTerm("worktype", id) }
    /// It is in this bin, or an agent has it from there.
    public static func workbin(_ id: String) -> IndexTerm { IndexTerm("workbin", id) }
    public static func status(_ name: String) -> IndexTerm { IndexTerm("status", name) }
    public static func statusCategory(_ category: StatusCategory) -> IndexTerm {
        IndexTerm("category", category.rawValue)
    }
    public static func source(_ id: String) -> IndexTerm { IndexTerm("source", id) }
    public static func created(from id: ConversationID) -> IndexTerm { IndexTerm("created from", id.key) }
    public static func assignee(_ id: AgentID) -> IndexTerm { IndexTerm("assignee", id.key) }
    public static func routingState(_ name: String) -> IndexTerm { IndexTerm("routing state", name) }
    public static func slaRisk(_ risk: SLARisk) -> IndexTerm { IndexTerm("SLA risk", risk.rawValue) }
    /// The agent has the item, had it, or is being given it.
    public static func visible(to id: AgentID) -> IndexTerm { IndexTerm("visible to", id.key) }
    /// Open, without an agent, and outside every bin.
    public static func waiting(in id: QueueID) -> IndexTerm { IndexTerm("waiting in queue", id.key) }
    /// Open, with an escalation that has yet to move it there.
    public static func escalating(to id: QueueID) -> IndexTerm { IndexTerm("escalating to queue", id.key) }
    public static func escalating(toWorkbin id: String) -> IndexTerm { IndexTerm("escalating to workbin", id) }
    /// Open, and without an agent.
    public static func waiting(inWorkbin id: String) -> IndexTerm { IndexTerm("waiting in workbin", id) }
}
