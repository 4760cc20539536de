import AppCore
import Foundation
import JSONDocuments

/// A row of `report_tasks`: a work item with a worktype, with its latest values. An empty text means "none".
struct TaskFact: Fact {
    static let source = FactSource.tasks
    static let key = "conversation, number"
    /// The priority ranges by their highest priority. The names sort in the same order.
    static let bands: KeyValuePairs<Int, String> = [
        0: "0 or less", 9: "1 to 9", 49: "10 to 49", 99: "50 to 99", .max: "Over 99",
    ]

    let conversation: String
    /// Above 0 if the id of a deleted item has been used again.
    let number: Int
    let began: Date
    /// The last of the times at which a measure counts.
    var updated: Date
    /// The time of the latest event.
    var seen: Date
    var division = ""
    var worktype = ""
    var queue = ""
    var workbin = ""
    var agent = ""
    var source = ""
    var segment = ""
    var category = ""
    var status = ""
    var priority = 0
    var band = ""
    var value = 0.0
    var due: Date?
    /// The SLA's deadline.
    var deadline: Date?
    /// The start of the present pause.
    var paused: Date?
    var breached: Date?
    /// The first escalation.
    var escalated: Date?
    var escalations = 0
    var ended: Date?
    /// `open`, `completed`, `cancelled` or `expired`.
    var outcome = "open"
    /// Milliseconds until an agent first had it, and of all agents' finished parts.
    var wait: Double?
    var handle: Double?

    var quarters: [Int] { [began, breached, escalated, ended].compactMap { $0?.quarter } }

    /// Takes over the fields of a `workitem` event, which an item in the cluster's list has too.
    mutating func adopt(_ fields: JSONValue, at time: Date, outcome: String?) {
        // PostgreSQL refuses NUL.
        func text(_ name: String) -> String { String((fields[name]?.text ?? "").unicodeScalars.filter { $0 != "\0" }) }
        worktype = text("worktype")
        queue = text("queue")
        workbin = text("workbin")
        agent = text("assignee")
        source = text("source")
        segment = text("segment")
        category = text("category")
        status = text("status")
        priority = Int(fields["priority"]?.integer ?? 0)
        escalations = Int(fields["escalations"]?.integer ?? 0)
        band = Self.bands.first { priority <= $0.key }?.value ?? ""
        value = fields["businessValue"]?.number ?? 0
        due = fields.time(at: "dueDate")
        deadline = fields.time(at: "slaDeadline")
        breached = fields.time(at: "breachedAt")
        breached = breached.map { max($0, began) }
        if escalations > 0 { escalated = escalated ?? time }
        if fields["statusCategory"] != "closed" { paused = fields["paused"]?.flag == true ? paused ?? time : nil }
        if let outcome {
            ended = time
            self.outcome = outcome
        }
        seen = time
        updated = [breached, escalated, ended].compactMap { $0 }.max() ?? began
    }
}

/// A row of `report_backlog`: the change of a group's open tasks within a quarter-hour.
struct BacklogChange: Encodable, Equatable {
    static let dimensions = ["division", "worktype", "queue", "workbin", "source", "segment", "category", "band"]

    let began: Date
    /// The values of ``dimensions``.
    let keys: [String]
    /// Open, overdue, breached and paused tasks, and their business value.
    let amounts: [Double]

    /// Adds a task to the backlog, or with the sign -1 removes it. Returns nil for a task that has ended.
    init?(_ task: TaskFact, sign: Double, at time: Date) {
        guard task.ended == nil else { return nil }
        began = Date(timeIntervalSince1970: Double(time.quarter * 900))
        keys = [
            task.division, task.worktype, task.queue, task.workbin, task.source, task.segment, task.category, task.band,
        ]
        let counts: [Bool] = [true, task.due ?? .distantFuture <= task.seen, task.breached != nil, task.paused != nil]
        amounts = counts.map { $0 ? sign : 0 } + [sign * task.value]
    }
}
