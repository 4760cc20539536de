import Alerts
import AppCore
import Database
import JSONDocuments
import SystemMail

/// Changes schedules together with their timers, alerts and audit records.
struct ScheduleStore: Sendable {
    typealias Settings = ReportScheduleSettings

    private static let limitPerUser = 20

    let services: Services

    func schedules(of user: Principal) async throws -> [ReportSchedule] {
        try await services.database.query(
            "SELECT * FROM report_schedules WHERE owner = \(user.id) ORDER BY lower(settings->>'name'), id"
        ).decodeReadable(ReportSchedule.self, services)
    }

    /// A repeated request returns the earlier schedule.
    func create(_ settings: Settings, id: String, as user: Principal) async throws -> ReportSchedule {
        let document = try settings.json().encodedText
        return try await services.database.transaction { transaction in
            try await transaction.lock("report schedules of \(user.id)")
            let rows = try await transaction.query(
                "SELECT *, settings = \(document) AS is_same FROM report_schedules WHERE owner = \(user.id)")
            if let earlier = try rows.first(where: { try $0.get("id") == id }) {
                guard try earlier.get("is_same") else { throw Problem.keyReused }
                return try earlier.decode(ReportSchedule.self)
            }
            guard rows.count < Self.limitPerUser else {
                throw Problem.conflict(
                    "You have \(Self.limitPerUser) scheduled exports, which is the limit. Delete one first.")
            }
            return try await save(settings, id: id, replacing: nil, user, transaction)
        }
    }

    func replace(_ id: String, with settings: Settings, as user: Principal) async throws -> ReportSchedule {
        try await services.database.transaction { transaction in
            try await save(settings, id: id, replacing: lock(id, user, transaction), user, transaction)
        }
    }

    func delete(_ id: String, as user: Principal) async throws {
        try await services.database.transaction { transaction in
            let before = try await lock(id, user, transaction)
            try await transaction.query("DELETE FROM report_schedules WHERE id = \(id)")
            try await recordChange(id, from: before, to: nil, user, transaction)
            try await services.jobs.delete(ScheduleJob.name, keys: [id], in: transaction)
        }
    }

    func deleteAll(of owner: String, in transaction: Transaction) async throws {
        let rows = try await transaction.query("DELETE FROM report_schedules WHERE owner = \(owner) RETURNING *")
        let mailing = ReportMailing(store: ExportStore(services: services))
        for schedule in try rows.decodeReadable(ReportSchedule.self, services) where !schedule.settings.isPaused {
            try await mailing.announceEnd(of: schedule, owner: owner, in: transaction)
        }
        let schedules: [String] = try rows.map { try $0.get("id") }
        try await services.jobs.delete(ScheduleJob.name, keys: schedules, in: transaction)
        for schedule in schedules {
            try await AlertInbox(services).resolve(ScheduleJob.alertKey(schedule), in: transaction)
        }
    }

    private func lock(_ id: String, _ user: Principal, _ transaction: Transaction) async throws -> Settings {
        let rows = try await transaction.query(
            "SELECT settings FROM report_schedules WHERE id = \(id) AND owner = \(user.id) FOR UPDATE")
        guard let row = rows.first else { throw Problem.notFound("report schedule '\(id)'") }
        return try row.decode("settings")
    }

    private func save(
        _ settings: Settings, id: String, replacing before: Settings?, _ user: Principal, _ transaction: Transaction
    ) async throws -> ReportSchedule {
        let next = try await settings.nextRun(after: services.now, services)
        let rows = try await transaction.query(
            """
            INSERT INTO report_schedules VALUES (\(id), \(user.id), \(try settings.json().encodedText), \(next))
            ON CONFLICT (id) DO UPDATE SET settings = excluded.settings, next_run_at = excluded.next_run_at,
                error = NULL
            RETURNING *
            """)
        if let next { try await services.jobs.schedule(ScheduleJob.name, key: id, at: next, in: transaction) }
        try await recordChange(id, from: before, to: settings, user, transaction)
        return try rows[0].decode()
    }

    private func recordChange(
        _ id: String, from before: Settings?, to after: Settings?, _ user: Principal, _ transaction: Transaction
    ) async throws {
        try await AlertInbox(services).resolve(ScheduleJob.alertKey(id), in: transaction)
        try await Outbox(services).resolveFailure(of: ReportMailing.topic(id), in: transaction)
        if before != nil { try await Revocable.reportSchedule.note([id], services.hub, in: transaction) }
        try await AuditLog.record(
            kind: "report-schedules", id: id, before: before?.json(), after: after?.json(), by: user, at: services.now,
            in: transaction)
    }
}
