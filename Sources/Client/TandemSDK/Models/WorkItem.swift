public import Foundation

/// A work item. One without a worktype has none of the fields from `worktype` on.
public struct WorkItem: Decodable, Sendable {
    /// A link to a document in another system.
    public struct Link: Codable, Sendable {
        public let name: String
        public let url: String

        public init(name: String, url: String) {
            self.name = name
            self.url = url
        }
    }

    public let id: String
    public let name: String
    public let division: String
    public let createdAt: Date
    public let endedAt: Date?
    public let endReason: String?
    /// `none` (in a workbin), `queued`, `alerting`, `connected`, `held`, `parked` or `disconnected`.
    public let routingState: String
    public let assignee: String?
    public let queue: String
    public let priority: Int
    public let attributes: [String: CaseValue]
    public let externalTag: String?
    public let segments: [Segment]

    public let worktype: String?
    public let version: Int?
    public let workbin: String?
    public let status: String?
    /// `open`, `inProgress`, `waiting` or `closed`.
    public let statusCategory: String?
    public let paused: Bool?
    public let description: String?
    public let links: [Link]?
    public let dueDate: Date?
    public let expirationDate: Date?
    public let slaDeadline: Date?
    public let breachedAt: Date?
    public let customerId: String?
    public let businessValue: Double?
    public let category: String?
    public let segment: String?
    public let source: String?
    /// The conversation from which it was created.
    public let conversation: String?

    public var routingStateValue: WorkItemState { WorkItemState(rawValue: routingState) }
}

/// A request to create a work item. The worktype supplies the fields that are nil.
public struct NewWorkItem: Encodable, Sendable {
    public var name: String
    public var worktype: String?
    /// The item's key in its source system. A second request with the same worktype and tag returns the first item.
    public var externalTag: String?
    public var description: String?
    public var status: String?
    public var queue: String?
    public var workbin: String?
    public var priority: Int?
    public var skills: [SkillRequest]?
    public var language: String?
    /// The utilization label.
    public var label: String?
    public var attributes: [String: CaseValue]?
    public var dueDate: Date?
    public var expirationDate: Date?
    public var slaSeconds: Int?
    public var links: [WorkItem.Link]?
    public var customer: NewConversation.Contact?
    /// The conversation that it comes from, whose customer it gets. Needs a worktype and version floor 3.
    public var conversation: String?
    public var businessValue: Double?
    public var category: String?
    public var segment: String?
    public var source: String?
    public var paused: Bool?

    public init(name: String, worktype: String?) {
        self.name = name
        self.worktype = worktype
    }
}

/// A change to a work item. Fields that are nil stay as they are.
public struct WorkItemChange: Encodable, Sendable {
    public var name: String?
    public var description: String?
    public var status: String?
    public var queue: String?
    public var workbin: String?
    public var priority: Int?
    public var skills: [SkillRequest]?
    /// Merged into the attributes of an item with a worktype.
    public var attributes: [String: CaseValue]?
    public var dueDate: Date?
    public var expirationDate: Date?
    public var slaSeconds: Int?
    public var links: [WorkItem.Link]?
    public var businessValue: Double?
    public var category: String?
    public var segment: String?

    public init() {}
}

public enum WorkItemAction: Sendable {
    case assign(agent: String, force: Bool = false)
    case take(agent: String? = nil)
    case park, pause, resume, cancel
    case complete(status: String? = nil, attributes: [String: CaseValue]? = nil)
    case requeue(queue: String? = nil)
    case move(workbin: String)
}

/// The outcome for one item of a batch.
public struct WorkItemResult: Decodable, Sendable {
    /// The item's position in the batch, from 1.
    public let line: Int
    /// 201 if it was created, 200 if its tag was known or it passed a dry run, or the status of an error.
    public let status: Int
    public let item: WorkItem?
    public let detail: String?
    public let errors: [APIProblem.FieldError]?
}
