/// The metrics of work items with a worktype.
extension Metric {
    static let ofTasks: [Metric] = ofVolume + ofPunctuality + ofDurations
    static let ofBacklog: [Metric] = [
        level("backlog", "Backlog", "Open tasks", "open"),
        level("overdueBacklog", "Overdue", "Open tasks past their due date", "open_overdue"),
        level("breachedBacklog", "Open after a breach", "Open tasks whose SLA was breached", "open_breached"),
        level("pausedBacklog", "Paused", "Paused tasks", "open_paused"),
        level("backlogValue", "Backlog value", "The business value of the open tasks", "open_value", .number),
    ]
    private static let ofVolume: [Metric] = [
        created, completed, cancelled, expired, escalated, breached, createdValue, averageValue, completedValue,
        lostValue,
    ]
    private static let ofPunctuality: [Metric] = [slaRate, withinSla, withSla, onTimeRate, onTime, withDueDate]
    private static let ofDurations: [Metric] = [
        duration, averageDuration, longestDuration, worked, wait, averageWait, handling, averageHandling,
    ]
    private static let age = "round(1000 * date_part('epoch', ended - began))"

    // MARK: Volume and value

    private static let created = Metric(
        "created", "Created", "Tasks that were created.", Measure("created", at: "began"))
    private static let completed = Metric(
        "completed", "Completed", "Tasks that were completed.", ofCompleted("completed"))
    private static let cancelled = Metric(
        "cancelled", "Cancelled", "Tasks that ended without being completed or expiring.",
        Measure("cancelled", at: "ended", if: "outcome = 'cancelled'"))
    private static let expired = Metric(
        "expired", "Expired", "Tasks that ended because of their expiration date.",
        Measure("expired", at: "ended", if: "outcome = 'expired'"))
    private static let escalated = Metric(
        "escalated", "Escalated", "Tasks that were escalated, each counted at its first escalation.",
        Measure("escalated", at: "escalated"))
    private static let breached = Metric(
        "breached", "SLA breaches", "Tasks that no agent had at their SLA deadline.",
        Measure("breached", at: "breached"))
    private static let createdValue = Metric(
        "createdValue", "Business value", "The business value of the created tasks.",
        Measure("created_value", at: "began").summing("value", as: .number))
    private static let averageValue = Metric(
        "averageValue", "Average value", "The business value for each created task. A task without one counts as 0.",
        createdValue, per: created)
    private static let completedValue = Metric(
        "completedValue", "Completed value", "The business value of the completed tasks.",
        ofCompleted("completed_value").summing("value", as: .number))
    private static let lostValue = Metric(
        "lostValue", "Lost value", "The business value of the cancelled and expired tasks.",
        Measure("lost_value", at: "ended", if: "outcome <> 'completed'").summing("value", as: .number))

    // MARK: Punctuality

    private static let slaRate = Metric(
        "serviceLevel", "Service level", "The share of completed tasks with an SLA that were completed within it.",
        withinSla, per: withSla)
    private static let withinSla = Metric(
        "completedWithinSla", "Completed within SLA", "Tasks completed by their SLA deadline. Pauses do not count.",
        ofCompleted("within_sla", if: "coalesce(paused, ended) <= deadline"))
    private static let withSla = Metric(
        "completedWithSla", "Completed with an SLA", "Completed tasks that had an SLA.",
        ofCompleted("with_sla", if: "deadline IS NOT NULL"))
    private static let onTimeRate = Metric(
        "onTimeRate", "On time", "The share of completed tasks with a due date that were completed by it.", onTime,
        per: withDueDate)
    private static let onTime = Metric(
        "completedOnTime", "Completed on time", "Tasks completed by their due date.",
        ofCompleted("on_time", if: "ended <= due"))
    private static let withDueDate = Metric(
        "completedWithDueDate", "Completed with a due date", "Completed tasks that had a due date.",
        ofCompleted("with_due_date", if: "due IS NOT NULL"))

    // MARK: Durations

    private static let duration = Metric(
        "durationSeconds", "Task duration", "The total time from creation to completion, with pauses and closed hours.",
        ofCompleted("duration_ms").summing(age, as: .seconds))
    private static let averageDuration = Metric(
        "averageDurationSeconds", "Average task duration", "The average time from creation to completion.", duration,
        per: completed)
    private static let longestDuration = Metric(
        "longestDurationSeconds", "Longest task duration", "The longest time from creation to completion.",
        Measure("longest_ms", at: "ended", if: "outcome = 'completed'", milliseconds: age, isMaximum: true))
    private static let worked = Metric(
        "completedByAgents", "Completed after assignment", "Completed tasks that an agent has worked on.",
        ofCompleted("worked", if: "wait IS NOT NULL"))
    private static let wait = Metric(
        "waitSeconds", "Time to assignment", "The total time from creation until an agent first had a completed task.",
        ofCompleted("wait_ms", if: "wait IS NOT NULL").summing("wait", as: .seconds))
    private static let averageWait = Metric(
        "averageWaitSeconds", "Average time to assignment",
        "The average time until an agent first had a completed task.",
        wait, per: worked)
    private static let handling = Metric(
        "handleSeconds", "Handle time", "The handle time of all agents who worked on the completed tasks.",
        ofCompleted("handle_ms", if: "handle IS NOT NULL").summing("handle", as: .seconds))
    private static let averageHandling = Metric(
        "averageHandleSeconds", "Average handle time",
        "The handle time for each completed task that an agent worked on.",
        handling, per: worked)

    private static func ofCompleted(_ name: String, if condition: String = "true") -> Measure {
        Measure(name, at: "ended", if: "outcome = 'completed' AND \(condition)")
    }

    private static func level(
        _ id: String, _ title: String, _ subject: String, _ column: String, _ type: ReportColumn.Kind = .count
    ) -> Metric {
        Metric(
            id, title, "\(subject) at the end of the interval or period, or now if that is earlier.",
            Measure(column, at: "began").summing(column, as: type))
    }
}
