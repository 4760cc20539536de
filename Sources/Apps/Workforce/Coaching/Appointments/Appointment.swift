import AppCore
import Database
import Foundation
import JSONDocuments
import Planning
import Workforce

/// What a facilitator sets.
struct CoachingPlan: APIModel {
    static let rules = [
        "title": FieldRule(.text(1...200)), "description": FieldRule(.text(1...5_000), widget: .multiline),
        "agent": FieldRule(.identifier, references: "agents"),
        "facilitator": FieldRule(.identifier, note: "By default yourself."),
        "date": FieldRule(note: "Required without a start."),
        "start": FieldRule(note: "Only for an agent whom workforce management schedules. It goes into both schedules."),
        "minutes": FieldRule(.integer(5...480), standard: 30),
        "timeZone": FieldRule(note: "Of the agent's business unit. The server sets it."),
        "conversations": FieldRule(.identifier, standard: [], count: 0...20, unique: ""),
        "files": FieldRule(.identifier, standard: [], count: 0...20, unique: ""),
        "links": FieldRule(.text(1...2_000), standard: [], count: 0...20),
    ]

    let title: String
    let description: String?
    let agent: String
    var facilitator: String?
    var date: LocalDate?
    let start: Date?
    var timeZone: String?
    let minutes: Int
    var conversations: [String]
    let files: [String]
    let links: [String]

    func problems() -> [FieldProblem] {
        links.enumerated().filter { !$1.isWebAddress }.map {
            FieldProblem("/links/\($0.offset)", "must be an http or https address")
        }
            + (date == nil && start == nil ? [FieldProblem("/date", "is required without a start")] : [])
    }
}

struct Appointment: APIModel {
    enum State: String, Choice, SQLParameter {
        case scheduled, inProgress, completed, cancelled
    }

    static let schemaName = "CoachingAppointment"

    let id: Int
    let state: State
    var plan: CoachingPlan
    let agentName: String
    let facilitatorName: String

    static func source(of id: Int) -> String { "coaching/\(id)" }

    var source: String { Self.source(of: id) }
    var isOpen: Bool { state == .scheduled || state == .inProgress }

}
