import AppCore
import Database
import Foundation
import Planning

struct TimeOffRequest: APIModel {
    enum State: String, Choice, SQLParameter {
        case pending, waitlisted, approved, denied, cancelled
    }

    static let rules = [
        "from": FieldRule(note: "Absent for whole days."),
        "minutes": FieldRule(note: "The length of the part of each day, or else of the longest day."),
        "dayMinutes": FieldRule(note: "The paid time that it takes on each date, by the shift or the work plan."),
        "position": FieldRule(note: "On the waiting list, from 1."),
        "decidedBy": FieldRule(note: "Absent for an automatic approval."),
    ]

    let id: Int
    let agent: String
    let agentName: String
    let managementUnit: String
    let code: String
    let dates: [LocalDate]
    let from: ClockTime?
    let minutes: Int
    let dayMinutes: [Int]
    let note: String?
    let state: State
    let position: Int?
    let limit: String?
    let decidedBy: String?
    let reason: String?
    let createdAt: Date

    func start(in zone: TimeZone) -> Date {
        dates[0].time(atMinute: from?.minutes ?? 0, in: zone) ?? dates[0].start(in: zone)
    }

    /// The dates that take any time.
    var workdays: [LocalDate] { zip(dates, dayMinutes).filter { $0.1 > 0 }.map(\.0) }
    var isOpen: Bool { state != .denied && state != .cancelled }
}
