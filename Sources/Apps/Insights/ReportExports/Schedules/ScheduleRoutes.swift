import Alerts
import AppCore
import Database
import JSONDocuments
import Reporting

/// The routes for the caller's own schedules.
struct ScheduleRoutes: Sendable {
    private typealias Settings = ReportScheduleSettings

    private static let limitPerUser = 20

    let services: Services

    var routes: [Route] {
        let (path, access) = ("/report-schedules", Access.permission(.readReports))
        return [
            Route(.post, path, "Schedule a report's export", access: access, statuses: [201], handler: create),
            Route(.get, path, "List your report schedules", access: access, handler: list),
            Route(.put, "\(path)/{id}", "Change, pause or resume a report schedule", access: access, handler: replace),
            Route(.delete, "\(path)/{id}", "Delete a report schedule; its files stay", access: access, handler: delete),
        ]
    }

    private func list(_ call: Call, _ user: Principal) async throws -> ItemList<ReportSchedule> {
        let rows = try await services.database.query(
            "SELECT * FROM report_schedules WHERE owner = \(user.id) ORDER BY lower(settings->>'name'), id")
        return ItemList(try rows.map(ReportSchedule.init))
    }

    private func create(_ call: Call, _ user: Principal, _ settings: Settings) async throws -> ReportSchedule {
        try await settings.query.validateForExport(as: user, services)
        guard try await services.sessions.currentPrincipal(user.id) != nil else {
            throw Problem.forbidden(
                "Only a user or an API client can own a schedule, because each run checks its rights.")
        }
        let (id, document) = (call.createdID(for: user), try settings.json().encodedText)
        return try await services.database.transaction { transaction in
            try await transaction.lock("report schedules of \(user.id)")
            let rows = try await transaction.query(
                "SELECT *, settings = \(document) AS is_same FROM report_schedules WHERE owner = \(user.id)")
            if let earlier = try rows.first(where: { try $0.get("id") == id }) {
                guard try earlier.get("is_same") else { throw Problem.keyReused }
                return try ReportSchedule(earlier)
            }
            guard rows.count < Self.limitPerUser else {
                throw Problem.conflict("You have \(Self.limitPerUser) schedules, which is the limit. Delete one first.")
            }
            return try await save(settings, id: id, replacing: nil, user, transaction)
        }
    }

    private func replace(_ call: Call, _ user: Principal, _ settings: Settings) async throws -> ReportSchedule {
        try await settings.query.validateForExport(as: user, services)
        let id = call["id"]
        return try await services.database.transaction { transaction in
            try await save(settings, id: id, replacing: lock(id, user, transaction), user, transaction)
        }
    }

    private func delete(_ call: Call, _ user: Principal) async throws -> NoContent {
        let id = call["id"]
        try await services.database.transaction { transaction in
            try await recordChange(id, from: lock(id, user, transaction), to: nil, user, transaction)
            try await transaction.query("DELETE FROM report_schedules WHERE id = \(id)")
            try await services.jobs.delete(ScheduleJob.name, keys: [id], in: transaction)
        }
        return NoContent()
    }

    private func lock(_ id: String, _ user: Principal, _ transaction: Transaction) async throws -> Settings {
        let rows = try await transaction.query(
            "SELECT settings FROM report_schedules WHERE id = \(id) AND owner = \(user.id) FOR UPDATE")
        guard let row = rows.first else { throw Problem.notFound("report schedule '\(id)'") }
        return try row.json("settings")
    }

    private func save(
        _ settings: Settings, id: String, replacing before: Settings?, _ user: Principal, _ transaction: Transaction
    ) async throws -> ReportSchedule {
        let next = try settings.nextRun(after: services.now)
        let rows = try await transaction.query(
            """
            INSERT INTO report_schedules VALUES (\(id), \(user.id), \(try settings.json().encodedText), \(next))
            ON CONFLICT (id) DO UPDATE SET settings = excluded.settings, next_run_at = excluded.next_run_at, error = NULL
            RETURNING *
            """)
        if let next { try await services.jobs.schedule(ScheduleJob.name, key: id, at: next, in: transaction) }
        try await recordChange(id, from: before, to: settings, user, transaction)
        return try ReportSchedule(rows[0])
    }

    private func recordChange(
        _ id: String, from before: Settings?, to after: Settings?, _ user: Principal, _ transaction: Transaction
    ) async throws {
        try await AlertInbox(services).resolve(ScheduleJob.alertKey(id), in: transaction)
        try await AuditLog.record(
            kind: "report-schedules", id: id, before: before?.json(), after: after?.json(), by: user, at: services.now,
            in: transaction)
    }
}
