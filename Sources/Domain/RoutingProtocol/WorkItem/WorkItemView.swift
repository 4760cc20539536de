public import Primitives

/// A work item as its own log has it. Only the queue knows whether its ticket is being offered.
public struct WorkItemView: Sendable, Equatable, WireValue {  // wire: since=24
    public var conversation: ConversationView
    public var item: WorkItemRecord

    package init(conversation: ConversationView, item: WorkItemRecord) {
        self.conversation = conversation
        self.item = item
    }
}

/// The state that a work item adds to its conversation. The two parts are logged separately.
@dynamicMemberLookup
public struct WorkItemRecord: Sendable, Equatable, WireValue {  // wire: since=24
    public package(set) var details: WorkItemDetails
    public package(set) var progress: WorkItemProgress

    package init(_ new: NewWorkItem) {
        details = new.details
        progress = WorkItemProgress(status: new.status, workbin: new.workbin, plan: new.plan)
    }

    public subscript<Value>(dynamicMember path: KeyPath<WorkItemProgress, Value>) -> Value { progress[keyPath: path] }
}

/// The descriptive fields of a work item, which do not affect routing.
public struct WorkItemDetails: Sendable, Equatable, WireValue {  // wire: since=24
    public static let linkLimit = 100

    public var worktype: String
    /// The status that it gets from a completion that names none.
    public var closedStatus: String
    public var description: String?
    /// Each has a URL as its value.
    public var links: [Attribute] = []  // wire: limit=Self.linkLimit
    public var businessValue: Double?
    public var category: String?
    public var segment: String?
    /// The capture point or case system that created it.
    public var source: String?
    /// The conversation from which it was created.
    public var conversation: ConversationID?  // wire: since=25

    public init(worktype: String, closedStatus: String) {
        self.worktype = worktype
        self.closedStatus = closedStatus
    }
}

/// One of the statuses of an item's worktype.
public struct WorkItemStatus: Sendable, Equatable, WireValue {  // wire: since=24
    /// The default closed status. It states no result, so it fits every end.
    package static let neutralEnd = "Closed"

    public var name: String
    public var category: StatusCategory

    public init(_ name: String, category: StatusCategory) {
        self.name = name
        self.category = category
    }
}

/// The status and location of a work item, and how much of its plan has happened.
public struct WorkItemProgress: Sendable, Equatable, WireValue {  // wire: since=24
    public package(set) var status: WorkItemStatus
    /// Stays set while an agent has the item from this bin.
    public package(set) var workbin: String?
    public package(set) var plan: WorkPlan
    /// Counts changes, except re-prioritisation and the passing of a deadline.
    public package(set) var version: UInt32 = 1  // wire: as=varint
    /// The agent to whom it is being given, until that agent connects or refuses.
    public package(set) var claim: Assignment?
    /// The live ticket is the one for `claim`.
    package var isClaimSent = false
    /// The author of the change that is waiting for the queue's answer.
    package var pendingAuthor: String?
    public package(set) var escalations: Int = 0  // wire: as=varint
    public package(set) var breachedAt: Instant?
    public package(set) var expiredAt: Instant?
    /// An agent was connected at the SLA deadline. Recorded by the first decision after it.
    package var hasMetSLA = false
    package var isAtRisk = false
    package var isDueSoon = false
    package var isOverdue = false

    public var pausedAt: Instant? { plan.pausedAt }

    public var slaRisk: SLARisk {
        if isOverdue { return .overdue }
        if breachedAt != nil { return .breached }
        return isAtRisk || isDueSoon ? .atRisk : .onTrack
    }
}

/// The most serious deadline event that a work item has had.
public enum SLARisk: String, Sendable, CaseIterable {
    case onTrack, atRisk, breached, overdue
}

/// One event in a work item's history. It has the names of changed case data, and never the values.
public struct WorkItemHistoryEntry: Sendable, Equatable, WireValue {  // wire: since=24
    public let time: Instant
    /// The event's name without `workitem.`.
    public let type: String
    /// Nil for timers and routing.
    public let by: String?
    public let fields: [Notice.Pair]  // wire: limit=32

    package init(time: Instant, type: String, by: String?, fields: [Notice.Pair]) {
        self.time = time
        self.type = type
        self.by = by
        self.fields = fields
    }
}
