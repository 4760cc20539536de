import AppCore
import Foundation
import JSONDocuments
import Planning

/// An agent's activities, one after another, from a start on one day.
struct Shift: APIModel, Equatable {
    struct Part: APIModel, Equatable {
        static let schemaName = "ShiftActivity"
        static let rules = ["code": FieldRule(.identifier), "minutes": FieldRule(.integer(5...1_440))]
        let code: String
        var minutes: Int
    }

    static let rules = [
        "agent": FieldRule(.identifier), "date": FieldRule(note: "The day on which it starts."),
        "activities": FieldRule(count: 1...50),
    ]

    var agent: String
    let date: LocalDate
    let start: Date
    let activities: [Part]

    var end: Date { start + 60 * Double(activities.reduce(0) { $0 + $1.minutes }) }

    func paidMinutes(_ codes: [String: ActivityCode]) -> Int {
        activities.filter { codes[$0.code]?.isPaid == true }.reduce(0) { $0 + $1.minutes }
    }

    func paidMinutes(_ codes: [String: ActivityCode], during period: Range<Date>) -> Int {
        var time = start
        var seconds = 0.0
        for part in activities {
            let within = (time..<time + 60 * Double(part.minutes)).clamped(to: period)
            if codes[part.code]?.isPaid == true { seconds += within.upperBound.timeIntervalSince(within.lowerBound) }
            time += 60 * Double(part.minutes)
        }
        return Int(seconds / 60)
    }

    func slots(on timeline: Timeline, _ codes: [String: ActivityCode]) -> (start: Int, end: Int, paid: Int) {
        (timeline.slot(at: start), timeline.slot(at: end - 1) + 1, (paidMinutes(codes) + 7) / 15)
    }

}

extension Shift {
    init(_ shift: SlotShift, of agent: String, date: LocalDate, _ rules: WorkRules, on timeline: Timeline) {
        var parts: [Part] = []
        var slot: Int = shift.start
        for (start, pause) in zip(shift.pauseStarts, rules.patterns[shift.pattern].pauses) {
            parts += [
                Part(code: ActivityCode.onQueue, minutes: 15 * (start - slot)),
                Part(code: pause.code, minutes: 15 * pause.length),
            ]
            slot = start + pause.length
        }
        parts.append(Part(code: ActivityCode.onQueue, minutes: 15 * (shift.end - slot)))
        self.init(
            agent: agent, date: date, start: timeline.time(of: shift.start), activities: parts.filter { $0.minutes > 0 }
        )
    }

    /// Returns the shift as the scheduler sees it, or nil if it follows no pattern of the work plan.
    func slotShift(_ rules: WorkRules, on timeline: Timeline) -> SlotShift? {
        let first = timeline.slot(at: start)
        var slot = first
        var pauseStarts: [Int] = []
        for part in activities {
            if part.code != ActivityCode.onQueue { pauseStarts.append(slot) }
            slot += part.minutes / 15
        }
        let pauses = activities.filter { $0.code != ActivityCode.onQueue }
        guard timeline.time(of: first) == start, activities.allSatisfy({ $0.minutes.isMultiple(of: 15) }),
            let index = rules.patterns.firstIndex(where: { pattern in
                pattern.weekdays.contains(date.weekday) && pattern.paid.contains(slot - first - pattern.unpaid)
                    && pattern.pauses.map { Part(code: $0.code, minutes: 15 * $0.length) } == pauses
                    && pattern.starts.contains { date.time(atMinute: 15 * $0, in: timeline.zone) == start }
            })
        else { return nil }
        return SlotShift(
            pattern: index, start: first, end: slot, paid: slot - first - rules.patterns[index].unpaid,
            pauseStarts: pauseStarts)
    }
}
