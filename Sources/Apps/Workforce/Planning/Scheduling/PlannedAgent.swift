/// An agent as the planner sees one week.
package struct PlannedAgent: Sendable {
    package struct Preferences: Sendable, Equatable {
        /// Weekdays, from 0 for Monday.
        package var daysOff: Set<Int> = []
        /// Quarter-hours from midnight.
        package var earliestStart = 0
        package var latestEnd = Int.max

        package init() {}
    }

    package let plan: Int
    package let team: Int
    package var record = WorkRecord()
    package var timeOff: Set<LocalDate> = []
    /// Slots in which the agent cannot be on queue, even during a shift.
    package var blocked: Set<Int> = []
    /// Those of them that are to be within a shift.
    package var booked: Set<Int> = []
    /// The start of the next week's first shift, and its first run of workdays, if that week is fixed.
    package var next: (start: Int, consecutiveDays: Int)?
    package var preferences = Preferences()
    /// For each day.
    package internal(set) var shifts = [SlotShift?](repeating: nil, count: 7)
    /// The shifts of the week's first days, if those are to stay. The coverage has them already.
    package var fixed: [(start: Int, end: Int, paid: Int)?] = []

    package init(plan: Int, team: Int) {
        self.plan = plan
        self.team = team
    }
}
