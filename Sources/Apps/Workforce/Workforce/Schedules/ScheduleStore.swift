import AppCore
import Database
import Foundation
import Planning

/// The tables `schedules` and `schedule_groups`.
struct ScheduleStore {
    let database: any SQLExecutor

    // MARK: Reading

    func read(_ id: Int?, for user: Principal) async throws -> Schedule {
        guard let row = try await rows("id = \(id) AND \(sql: user.ownDivisions)").first else {
            throw Problem.notFound("such schedule")
        }
        return try row.decode()
    }

    func page(
        in unit: String?, for user: Principal, before cursor: Int, limit: Int, _ services: Services
    ) async throws -> ItemList<Schedule> {
        let condition: SQL = "unit = coalesce(\(unit), unit) AND \(sql: user.ownDivisions) AND id < \(cursor)"
        return try await ItemList(
            rows: rows("\(sql: condition) ORDER BY id DESC LIMIT \(limit + 1)"), limit: limit, services)
    }

    func published(in unit: String, during dates: Range<LocalDate>) async throws -> [Schedule] {
        try await rows(
            """
            unit = \(unit) AND published_at IS NOT NULL AND first_day < \(dates.upperBound)
                AND first_day + 7 * weeks > \(dates.lowerBound)
            """
        ).decode()
    }

    /// Returns the unpublished schedules that are not blank, newest first.
    func drafts(in unit: String, startingIn dates: Range<LocalDate>) async throws -> [Schedule] {
        try await rows(
            """
            unit = \(unit) AND published_at IS NULL AND revision > 1 AND first_day < \(dates.upperBound)
                AND first_day >= \(dates.lowerBound) ORDER BY id DESC
            """
        ).decode()
    }

    /// Returns the corrections by planning group.
    func corrections(of id: Int) async throws -> [String: [Double]] {
        try await database.query("SELECT planning_group, corrections FROM schedule_groups WHERE schedule = \(id)")
            .reduce(into: [:]) { $0[try $1.get("planning_group")] = try $1.decode("corrections", as: [Double].self) }
    }

    /// Returns the last replay by planning group.
    func replays(of id: Int) async throws -> [String: ReplayCounts] {
        try await database.query(
            "SELECT planning_group, replay FROM schedule_groups WHERE schedule = \(id) AND replay IS NOT NULL"
        ).reduce(into: [:]) { $0[try $1.get("planning_group")] = try $1.decode("replay", as: ReplayCounts.self) }
    }

    private func rows(_ condition: SQL) async throws -> [Row] {
        try await database.query(
            "SELECT *, unit AS business_unit, first_day AS start FROM schedules WHERE \(sql: condition)")
    }

    // MARK: Changes

    /// Returns the new id.
    func add(to unit: PlanningUnit, start: LocalDate, weeks: Int, _ settings: ScheduleSettings) async throws -> Int {
        try await database.query(
            """
            INSERT INTO schedules (unit, division, first_day, weeks, description, forecast, backlog)
            VALUES (\(unit.id), \(unit.division), \(start), \(weeks), \(settings.description), \(settings.forecast),
                \(settings.backlog.jsonText())) RETURNING id
            """)[0].get("id")
    }

    /// Also discards the results of replays that the new settings invalidate.
    func update(_ schedule: Schedule, with settings: ScheduleSettings) async throws {
        let hasSameNeed = settings.forecast == schedule.forecast && settings.backlog == schedule.backlog
        try await database.query(
            """
            UPDATE schedules SET description = \(settings.description), backlog = \(settings.backlog.jsonText()),
                forecast = \(settings.forecast), checked_revision = \(hasSameNeed ? schedule.checkedRevision : nil)
            WHERE id = \(schedule.id)
            """)
        if settings.forecast != schedule.forecast { try await deleteGroups(of: schedule.id) }
    }

    func revise(_ id: Int) async throws {
        try await database.query("UPDATE schedules SET revision = revision + 1 WHERE id = \(id)")
    }

    /// Counts a change that was made to the draft and to the published shifts.
    func reviseBothVersions(_ id: Int) async throws {
        try await database.query(
            """
            UPDATE schedules SET revision = revision + 1,
                published_revision = published_revision + (published_revision = revision)::int WHERE id = \(id)
            """
        )
    }

    func markUnchecked(forecast: Int?) async throws {
        try await database.query("UPDATE schedules SET checked_revision = NULL WHERE forecast = \(forecast)")
    }

    func markPublished(_ id: Int, at time: Date) async throws {
        try await database.query(
            "UPDATE schedules SET published_at = \(time), published_revision = revision WHERE id = \(id)")
    }

    func markWithdrawn(_ ids: [Int]) async throws {
        try await database.query(
            """
            UPDATE schedules SET published_at = NULL, published_revision = NULL
            WHERE id = ANY(\(ids.map { "\($0)" })::bigint[])
            """
        )
    }

    /// Returns false if the schedule is published.
    func deleteIfUnpublished(_ id: Int) async throws -> Bool {
        try await !database.query("DELETE FROM schedules WHERE id = \(id) AND published_at IS NULL RETURNING 1").isEmpty
    }

    // MARK: Runs of the solver

    func startRun(_ run: String, _ request: SolveRequest, of id: Int) async throws {
        try await database.query(
            """
            UPDATE schedules SET run = \(run), request = \(request.jsonText()), percent = 0, step = 'Waiting',
                error = NULL WHERE id = \(id)
            """
        )
    }

    func isRunning(_ run: String) async throws -> Bool {
        try await !database.query("SELECT FROM schedules WHERE run = \(run)").isEmpty
    }

    func find(run: String) async throws -> (schedule: Schedule, request: SolveRequest)? {
        try await rows("run = \(run)").first.map {
            try ($0.decode(Schedule.self), $0.decode("request", as: SolveRequest.self))
        }
    }

    func lock(run: String) async throws -> Schedule? {
        try await rows("run = \(run) FOR UPDATE").first?.decode(Schedule.self)
    }

    func setProgress(percent: Int, step: String, of run: String) async throws {
        try await database.query("UPDATE schedules SET percent = \(percent), step = \(step) WHERE run = \(run)")
    }

    func setResult(_ result: SolveResult, of id: Int) async throws {
        try await database.query(
            "UPDATE schedules SET revision = revision + 1, result = \(result.jsonText()) WHERE id = \(id)")
    }

    func deleteGroups(of id: Int) async throws {
        try await database.query("DELETE FROM schedule_groups WHERE schedule = \(id)")
    }

    func addGroup(_ group: String, corrections: [Double], replay: ReplayCounts?, to id: Int) async throws {
        let rounded = try corrections.map { $0.rounded(places: 2) }.jsonText()
        try await database.query(
            "INSERT INTO schedule_groups VALUES (\(id), \(group), \(rounded), \(replay?.jsonText()))")
    }

    func finishRun(of id: Int, isChecked: Bool) async throws {
        try await database.query(
            """
            UPDATE schedules SET run = NULL, step = NULL, percent = 100,
                checked_revision = CASE WHEN \(isChecked) THEN revision END WHERE id = \(id)
            """
        )
    }

    func failRun(_ run: String, error: String?) async throws {
        try await database.query("UPDATE schedules SET run = NULL, step = NULL, error = \(error) WHERE run = \(run)")
    }

    func cancelRun(of id: Int) async throws {
        try await database.query("UPDATE schedules SET run = NULL, step = NULL WHERE id = \(id)")
    }
}
