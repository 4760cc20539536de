public import Primitives

/// The statuses, dates and plan that a worktype gives its items.
extension Worktype {
    /// The end of the year 9999, which is the last time that RFC 3339 can express.
    private static let latestDate = Instant(microseconds: 253_402_300_799_999_999)

    public var startsInWorkbin: Bool { distribution == .pull || (defaults.queue == nil && defaults.workbin != nil) }

    public var initialStatus: Status { statuses.first { $0.category == .open } ?? Self.defaultStatuses[0] }

    public func status(named name: String) -> Status? { statuses.first { $0.name == name } }

    /// Returns the first status of a category that may follow `current`, or else the first of that category.
    public func status(in category: StatusCategory, after current: String) -> Status? {
        let candidates = statuses.filter { $0.category == category }
        return candidates.first { obstacle(from: current, to: $0.name) == nil } ?? candidates.first
    }

    /// Returns the closed status that can be reached through one status in progress, if there is exactly one.
    public func closedStatus(skippingProgressAfter current: String) -> Status? {
        guard status(named: current)?.category != .inProgress else { return nil }
        let steps = statuses.filter { $0.category == .inProgress && obstacle(from: current, to: $0.name) == nil }
        let ends = statuses.filter { end in
            end.category == .closed && steps.contains { obstacle(from: $0.name, to: end.name) == nil }
        }
        return ends.count == 1 ? ends.first : nil
    }

    /// Returns the reason why an item cannot change its status, or nil if it can.
    /// An item whose status has been removed from the worktype may change to any status.
    public func obstacle(from current: String, to name: String) -> String? {
        guard status(named: name) != nil else {
            return "must be one of the worktype's statuses: \(statuses.map(\.name).joined(separator: ", "))"
        }
        guard name != current, let allowed = status(named: current)?.next, !allowed.contains(name) else { return nil }
        let choices = allowed.isEmpty ? "none" : allowed.joined(separator: ", ")
        return "cannot change from \"\(current)\" to \"\(name)\"; allowed: \(choices)"
    }

    /// Fills in the dates that a new item lacks. A default never puts the due date after the expiry.
    ///
    /// If the default expiry would not come after the item's own due date, it counts from that date.
    public func dates(due: Instant?, expiration: Instant?, at now: Instant) -> (due: Instant?, expiration: Instant?) {
        let standard = defaults.expiration.map { lifetime -> Instant in
            guard let due, due >= now + lifetime else { return now + lifetime }
            return min(due + lifetime, Self.latestDate)
        }
        return (due ?? defaults.due.map { min(now + $0, expiration ?? .distantFuture) }, expiration ?? standard)
    }

    /// Returns the plan of a new item.
    /// - Parameter sla: replaces the worktype's SLA.
    public func plan(
        at now: Instant, sla: TimeSpan? = nil, due: Instant?, attributes: [Attribute], _ calendar: BusinessCalendar
    ) throws(BusinessCalendar.Exhausted) -> WorkPlan {
        var escalations = escalations
        if let overflow { escalations.append(Escalation(.after(overflow.wait), .moveToQueue(overflow.queue))) }
        let plan = try WorkPlan(at: now, sla: sla ?? self.sla, escalations: escalations, calendar)
        return try replan(plan, sla: plan.sla, due: due, attributes: attributes, calendar)
    }

    /// Returns the plan of an item that resumes, or whose SLA, due date or attributes change.
    /// The item keeps the escalations that it was created with, and gets the current priority rules.
    public func replan(
        _ plan: WorkPlan, resumingAt resume: Instant? = nil, sla: TimeSpan?, due: Instant?, attributes: [Attribute],
        _ calendar: BusinessCalendar
    ) throws(BusinessCalendar.Exhausted) -> WorkPlan {
        var plan = plan
        try plan.setSLA(sla, calendar)
        if let resume { try plan.resume(at: resume, calendar) }
        plan.schedule(due: due, dueSoon: dueSoon, reprioritise) { condition in
            attributes.contains { $0.name == condition.attribute && condition.values.contains($0.value) }
        }
        return plan
    }
}
