import AppCore
import Database
import Foundation
import JSONDocuments
import Planning
import Reporting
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
    enum State: String, Choice {
        case scheduled, inProgress, completed, cancelled
    }

    static let schemaName = "CoachingAppointment"

    let id: Int
    let state: State
    let plan: CoachingPlan
    let agentName: String
    let facilitatorName: String

    var source: String { "coaching/\(id)" }
    var isOpen: Bool { state == .scheduled || state == .inProgress }

    static func isVisible(to user: Principal) -> SQL {
        "(agent = \(user.id) OR facilitator = \(user.id) OR \(sql: user.has(.scheduleCoaching) ? user.ownDivisions : "false"))"
    }

    static func all(where condition: SQL, in database: some SQLExecutor) async throws -> [Self] {
        try await database.query(
            "SELECT *, to_json(conversations) AS linked, \(raw: ReportDimension.agent.label(of: "agent")) AS name FROM coaching_appointments WHERE \(sql: condition)"
        ).map { row in
            var plan: CoachingPlan = try row.json("plan")
            (plan.facilitator, plan.conversations) = try (row.get("facilitator"), row.json("linked"))
            return try Self(
                id: row.get("id"), state: State(rawValue: row.get("state")) ?? .scheduled, plan: plan,
                agentName: row.get("name"), facilitatorName: row.get("facilitator_name"))
        }
    }

    /// Deletes a deleted user's own appointments and private notes. A new user with the same id must not inherit the rest.
    static func forget(_ user: String, in transaction: Transaction) async throws {
        for appointment in try await all(
            where: "agent = \(user) OR (facilitator = \(user) AND state = 'scheduled')", in: transaction)
        {
            try await Bookings.release(appointment.source, in: transaction)
        }
        try await transaction.query("DELETE FROM coaching_appointments WHERE agent = \(user)")
        try await transaction.query(
            "UPDATE coaching_appointments SET facilitator = '', state = replace(state, 'scheduled', 'cancelled') WHERE facilitator = \(user)"
        )
        try await transaction.query("DELETE FROM coaching_notes WHERE author = \(user) AND is_private")
        try await transaction.query("UPDATE coaching_notes SET author = '' WHERE author = \(user)")
    }
}

/// Appointments are about employees. An erasure removes only their links to the conversations.
struct CoachingData: PersonalData {
    func conversations(after cursor: String, limit: Int) -> SQL {
        "SELECT DISTINCT conversation FROM coaching_appointments, unnest(conversations) AS conversation WHERE conversation > \(cursor) ORDER BY 1 LIMIT \(limit)"
    }

    func erase(_ conversations: [String], in transaction: Transaction) async throws {
        try await transaction.query(
            "UPDATE coaching_appointments SET conversations = ARRAY(SELECT unnest(conversations) EXCEPT SELECT unnest(\(conversations)::text[])) WHERE conversations && \(conversations)::text[]"
        )
    }

    func export(_ conversations: [String], limit: Int) -> KeyValuePairs<String, SQL> { [:] }
}
