import AppCore
import Database
import Foundation
import Planning
import Reporting
import Workforce

struct CoachingNote: APIModel {
    let id: Int
    let author: String
    let authorName: String
    let isPrivate: Bool
    let text: String
    let time: Date
}

/// The tables `coaching_appointments` and `coaching_notes`.
struct AppointmentStore {
    struct Filter {
        let agent: String?
        let attendee: String?
        let conversation: String?
        let isOpen: Bool?
        let dates: Range<LocalDate>?
    }

    private static let noteLimit = 200

    let services: Services
    let database: any SQLExecutor

    init(_ services: Services, in transaction: Transaction? = nil) {
        self.services = services
        database = transaction ?? services.database
    }

    static func isVisible(to user: Principal) -> SQL {
        let isManaged = user.has(.scheduleCoaching) ? user.ownDivisions : "false"
        return "(agent = \(user.id) OR facilitator = \(user.id) OR \(sql: isManaged))"
    }

    /// Deletes a deleted user's own appointments and private notes. A new user with the same id must not inherit the
    /// rest.
    static func detachUser(_ user: String, in transaction: Transaction) async throws {
        let booked = try await transaction.query(
            """
            SELECT id FROM coaching_appointments
            WHERE agent = \(user) OR (facilitator = \(user) AND state = 'scheduled')
            """
        )
        for row in booked { try await Bookings.release(Appointment.source(of: row.get("id")), in: transaction) }
        try await transaction.query("DELETE FROM coaching_appointments WHERE agent = \(user)")
        try await transaction.query(
            """
            UPDATE coaching_appointments SET facilitator = '', state = replace(state, 'scheduled', 'cancelled')
            WHERE facilitator = \(user)
            """
        )
        try await transaction.query("DELETE FROM coaching_notes WHERE author = \(user) AND is_private")
        try await transaction.query("UPDATE coaching_notes SET author = '' WHERE author = \(user)")
    }

    func read(_ id: Int?, for user: Principal, locks: Bool = false) async throws -> Appointment {
        let found = try await rows("id = \(id) AND \(sql: Self.isVisible(to: user)) \(raw: locks ? "FOR UPDATE" : "")")
        guard let row = found.first else { throw Problem.notFound("such appointment") }
        return try appointment(in: row)
    }

    func page(
        _ filter: Filter, for user: Principal, before cursor: Int, limit: Int
    ) async throws -> ItemList<Appointment> {
        let conditions: [SQL?] = [
            Self.isVisible(to: user), "id < \(cursor)", filter.agent.map { "agent = \($0)" },
            filter.attendee.map { "\($0) IN (agent, facilitator)" },
            filter.conversation.map { "conversations && \([$0])::text[]" },
            filter.isOpen.map { "(state IN ('scheduled', 'inProgress')) = \($0)" },
            filter.dates.map { "day >= \($0.lowerBound) AND day < \($0.upperBound)" },
        ]
        let found = try await rows(
            "\(sql: conditions.compactMap(\.self).joined(" AND ")) ORDER BY id DESC LIMIT \(limit + 1)")
        return try ItemList(rows: found, limit: limit, services, decode: appointment)
    }

    /// Adds an appointment, or changes an open one.
    func save(_ plan: CoachingPlan, as id: Int?, facilitator: Principal, division: String) async throws -> Appointment {
        // These two have their own columns, which erasure and the deletion of a user change.
        var document = plan
        document.facilitator = nil
        document.conversations = []
        let columns: SQL = "(agent, facilitator, facilitator_name, division, day, plan, files, conversations)"
        let values: SQL = """
            (\(plan.agent), \(facilitator.id), \(facilitator.name), \(division), \(plan.date),
            \(try document.jsonText()), \(plan.files), \(plan.conversations))
            """
        let statement: SQL =
            id == nil
            ? "INSERT INTO coaching_appointments \(sql: columns) VALUES \(sql: values)"
            : """
            UPDATE coaching_appointments SET \(sql: columns) = \(sql: values)
            WHERE id = \(id) AND state IN ('scheduled', 'inProgress')
            """
        guard let saved: Int = try await database.query("\(sql: statement) RETURNING id").first?.get("id") else {
            throw Problem.conflict("The appointment has ended.")
        }
        return try await appointment(in: rows("id = \(saved)")[0])
    }

    func setState(_ state: Appointment.State, of id: Int) async throws {
        try await database.query("UPDATE coaching_appointments SET state = \(state) WHERE id = \(id)")
    }

    func notes(of appointment: Int, for user: Principal) async throws -> [CoachingNote] {
        try await database.query(
            """
            SELECT * FROM coaching_notes WHERE appointment = \(appointment) AND (author = \(user.id) OR NOT is_private)
            ORDER BY id
            """
        ).decodeReadable(CoachingNote.self, services)
    }

    func addNote(_ text: String, isPrivate: Bool, to appointment: Int, by user: Principal) async throws {
        let rows = try await database.query(
            """
            INSERT INTO coaching_notes (appointment, author, author_name, is_private, text, time)
            SELECT \(appointment), \(user.id), \(user.name), \(isPrivate), \(text), \(services.now)
            FROM coaching_notes WHERE appointment = \(appointment) AND author = \(user.id)
            HAVING count(*) < \(Self.noteLimit) RETURNING 1
            """)
        guard !rows.isEmpty else {
            throw Problem.conflict("You can add at most \(Self.noteLimit) notes to an appointment.")
        }
    }

    func deleteNote(_ id: Int?, from appointment: Int, by user: Principal) async throws {
        let rows = try await database.query(
            """
            DELETE FROM coaching_notes WHERE appointment = \(appointment) AND id = \(id) AND author = \(user.id)
            RETURNING 1
            """
        )
        guard !rows.isEmpty else { throw Problem.notFound("such note of yours") }
    }

    private func rows(_ condition: SQL) async throws -> [Row] {
        try await database.query(
            """
            SELECT *, to_json(conversations) AS linked, \(raw: ReportDimension.agent.label(of: "agent")) AS agent_name
            FROM coaching_appointments WHERE \(sql: condition)
            """)
    }

    private func appointment(in row: Row) throws -> Appointment {
        var appointment: Appointment = try row.decode()
        appointment.plan.facilitator = try row.decode("facilitator", as: String.self)
        appointment.plan.conversations = try row.decode("linked")
        return appointment
    }
}
