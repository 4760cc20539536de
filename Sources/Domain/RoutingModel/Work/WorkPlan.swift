public import Primitives

/// The deadlines, escalations and priority raises of one work item, in absolute times.
///
/// A node computes the plan from the worktype and its calendar, so the entity needs no configuration.
public struct WorkPlan: Sendable, Equatable, WireValue {  // wire: since=24
    /// An escalation that has not fired.
    struct Step: Sendable, Equatable, WireValue {  // wire: since=24
        /// The position in the worktype's list when the item was created.
        var number: UInt8
        var escalation: Escalation
        /// Nil for a percentage while the item has no SLA.
        var time: Instant?
    }

    public internal(set) var sla: TimeSpan?
    /// Moves when a paused item resumes, unless it had passed before the pause.
    public internal(set) var slaDeadline: Instant?
    /// When 80% of the SLA is used.
    public internal(set) var atRisk: Instant?
    public internal(set) var dueDate: Instant?
    public var expirationDate: Instant?
    public internal(set) var dueSoon: Instant?
    public internal(set) var pausedAt: Instant?
    /// When the item's priority next rises, if it is not paused.
    var raiseTime: Instant?
    /// The creation or the last resume.
    var clockStart: Instant
    /// The business time that had passed at `clockStart`.
    var elapsed: TimeSpan = .zero  // wire: codec=SignedSpan
    /// The creation, moved by the length of all pauses.
    var origin: Instant
    /// In the order in which they fire.
    var steps: [Step] = []  // wire: limit=32
    var ramps: [PriorityRamp] = []  // wire: limit=Reprioritisation.ruleLimit
    var interval: TimeSpan = .zero  // wire: codec=SignedSpan
    /// The points that ramps have added so far.
    var raised: Int32 = 0  // wire: as=signed
    var raisedAt: Instant?

    /// The actions of the escalations that have not fired.
    public var pendingActions: [EscalationAction] { steps.map(\.escalation.action) }

    /// Creates a plan in which nothing happens.
    public init(at now: Instant) {
        clockStart = now
        origin = now
    }

    public init(
        at now: Instant, sla: TimeSpan?, escalations: [Escalation], _ calendar: BusinessCalendar = .alwaysOpen
    ) throws(BusinessCalendar.Exhausted) {
        self.init(at: now)
        self.sla = sla
        steps = escalations.enumerated().map { Step(number: UInt8(clamping: $0.offset), escalation: $0.element) }
        try computeTimes(calendar)
    }
}

// MARK: used by the entity

extension WorkPlan {
    public var nextEscalation: Instant? { pausedAt == nil ? steps.first?.time : nil }

    public var nextRaise: Instant? { pausedAt == nil ? raiseTime : nil }

    /// Removes and returns the earliest escalation that is due.
    public mutating func takeEscalation(at now: Instant) -> EscalationAction? {
        guard let time = nextEscalation, time <= now else { return nil }
        return steps.removeFirst().escalation.action
    }

    /// Returns the points to add to the priority now, and records them as added.
    public mutating func takeRaise(at now: Instant) -> Int32 {
        guard let time = nextRaise, time <= now else { return 0 }
        let before = raised
        raised = max(before, points(at: now))
        raisedAt = now
        findNextRaise()
        return Int32(clamping: Int64(raised) - Int64(before))
    }

    public mutating func pause(at now: Instant) { pausedAt = pausedAt ?? now }

    /// Installs a plan that a node derived from this one, without repeating what has fired since the node read it.
    public mutating func adopt(_ rebuilt: WorkPlan) {
        let old = self
        self = rebuilt
        steps.removeAll { step in !old.steps.contains { $0.number == step.number } }
        raised = old.raised
        raisedAt = old.raisedAt
        findNextRaise()
    }

    private func points(at time: Instant) -> Int32 { Int32(clamping: ramps.reduce(0) { $0 + $1.total(at: time) }) }

    /// Bisects for the first time at which the ramps exceed the points that were already added.
    private mutating func findNextRaise() {
        raiseTime = nil
        guard var high = ramps.map(\.end).max(), points(at: high) > raised else { return }
        var low = max(clockStart, raisedAt.map { $0 + interval } ?? clockStart)
        while low < high {
            let middle = low + .microseconds((high - low).microseconds / 2)
            if points(at: middle) > raised { high = middle } else { low = middle + .microseconds(1) }
        }
        raiseTime = low
    }
}

// MARK: used by the node

extension WorkPlan {
    /// Restarts the SLA clock of a paused plan. Call `schedule` afterwards to move the raises too.
    public mutating func resume(
        at now: Instant, _ calendar: BusinessCalendar = .alwaysOpen
    ) throws(BusinessCalendar.Exhausted) {
        guard let paused = pausedAt else { return }
        let missed = slaDeadline.flatMap { $0 <= paused ? $0 : nil }
        elapsed = elapsed + calendar.openTime(from: clockStart, to: paused)
        clockStart = max(now, paused)
        origin = origin + (clockStart - paused)
        pausedAt = nil
        try computeTimes(calendar)
        slaDeadline = missed ?? slaDeadline
    }

    /// Replaces the SLA. The time that has already passed counts toward the new one.
    public mutating func setSLA(_ sla: TimeSpan?, _ calendar: BusinessCalendar) throws(BusinessCalendar.Exhausted) {
        guard sla != self.sla else { return }
        self.sla = sla
        try computeTimes(calendar)
    }

    /// Sets the due date and everything that depends on it.
    /// - Parameter holds: evaluates a rule's condition for the item.
    public mutating func schedule(
        due: Instant?, dueSoon lead: TimeSpan?, _ reprioritisation: Reprioritisation?,
        holds: (Reprioritisation.Condition) -> Bool = { _ in true }
    ) {
        dueDate = due
        if let due, let lead { dueSoon = due + lead * -1 } else { dueSoon = nil }
        let (target, origin, rules) = (due ?? slaDeadline, origin, reprioritisation?.rules)
        if let target, rules == [] {
            ramps = [PriorityRamp(from: origin, toward: target)]
        } else {
            let matching = (rules ?? []).filter { $0.conditions.allSatisfy(holds) }
            ramps = matching.compactMap { PriorityRamp($0, from: origin, toward: target) }
        }
        interval = reprioritisation?.interval ?? .zero
        findNextRaise()
    }

    private mutating func computeTimes(_ calendar: BusinessCalendar) throws(BusinessCalendar.Exhausted) {
        let risk = sla.map { TimeSpan.microseconds($0.microseconds / 5 * 4) }
        let delays: [TimeSpan?] = steps.map { $0.escalation.delay(sla: sla) } + [risk, sla]
        let times = try calendar.times(after: delays.map { ($0 ?? .zero) - elapsed }, from: clockStart)
        for index in steps.indices { steps[index].time = delays[index] == nil ? nil : times[index] }
        atRisk = sla == nil ? nil : times[steps.count]
        slaDeadline = sla == nil ? nil : times.last
        // The sort is stable, so steps that are overdue at a resume keep their order.
        steps.sort { ($0.time ?? .distantFuture) < ($1.time ?? .distantFuture) }
    }
}
