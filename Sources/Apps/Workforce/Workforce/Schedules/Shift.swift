import AppCore
import Database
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

    static func all(where condition: SQL, in database: some SQLExecutor) async throws -> [Shift] {
        try await database.query("SELECT * FROM shifts WHERE \(sql: condition) ORDER BY agent, day").map { row in
            let parts = try row.get("activities", as: String.self).split(separator: " ").map {
                $0.split(separator: ":")
            }
            return try Shift(
                agent: row.get("agent"), date: row.get("day"), start: row.get("starts_at"),
                activities: parts.map { Part(code: String($0[0]), minutes: Int($0[1]) ?? 0) })
        }
    }

    static func insert(
        _ shifts: [Shift], into schedule: Int, isPublished: Bool, in transaction: Transaction
    ) async throws {
        for first in stride(from: 0, to: shifts.count, by: 10_000) {
            let batch = shifts[first...].prefix(10_000)
            let activities = batch.map { $0.activities.map { "\($0.code):\($0.minutes)" }.joined(separator: " ") }
            try await transaction.query(
                """
                INSERT INTO shifts SELECT \(schedule), \(isPublished), * FROM unnest(
                    \(batch.map(\.agent))::text[], \(batch.map(\.date.description))::date[], \(batch.map(\.start.sqlText))::timestamptz[], \(activities)::text[])
                """)
        }
    }
}

extension Shift {
    init(_ shift: SlotShift, of agent: String, date: LocalDate, _ rules: WorkRules, on timeline: Timeline) {
        var (parts, slot): ([Part], Int) = ([], shift.start)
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
