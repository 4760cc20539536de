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
}
