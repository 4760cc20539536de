import AppCore
import Database
import Planning

/// The tables `forecasts` and `forecast_groups`.
struct ForecastStore {
    let database: any SQLExecutor

    static func add(
        _ series: [ForecastSeries], of unit: PlanningUnit, on timeline: Timeline, _ method: Forecast.Method,
        _ description: String, by user: Principal, _ services: Services
    ) async throws -> Forecast {
        try await services.database.transaction { transaction in
            let id: Int = try await transaction.query(
                """
                INSERT INTO forecasts (unit, division, first_day, weeks, description, method, author, created_at)
                VALUES (\(unit.id), \(unit.division), \(timeline.firstDay), \(timeline.days / 7), \(description),
                    \(method), \(user.name), \(services.now)) RETURNING id
                """)[0].get("id")
            for one in series {
                try await transaction.query(
                    "INSERT INTO forecast_groups VALUES (\(id), \(one.group), \(one.jsonText()))")
            }
            return try await Self(database: transaction).read(id, for: user)
        }
    }

    func read(_ id: Int?, for user: Principal) async throws -> Forecast {
        guard let row = try await rows("id = \(id) AND \(sql: user.ownDivisions)").first else {
            throw Problem.notFound("such forecast")
        }
        return try row.decode()
    }

    func find(_ id: Int?) async throws -> Forecast? { try await rows("id = \(id)").first?.decode(Forecast.self) }

    func find(_ id: Int, in unit: String) async throws -> Forecast? {
        try await rows("id = \(id) AND unit = \(unit)").first?.decode(Forecast.self)
    }

    func newest(in unit: String, covering date: LocalDate) async throws -> Forecast? {
        try await rows(
            "unit = \(unit) AND first_day <= \(date) AND first_day + 7 * weeks > \(date) ORDER BY id DESC LIMIT 1"
        ).first?.decode(Forecast.self)
    }

    func page(
        in unit: String?, for user: Principal, before cursor: Int, limit: Int, _ services: Services
    ) async throws -> ItemList<Forecast> {
        let condition: SQL = "unit = coalesce(\(unit), unit) AND \(sql: user.ownDivisions) AND id < \(cursor)"
        return try await ItemList(
            rows: rows("\(sql: condition) ORDER BY id DESC LIMIT \(limit + 1)"), limit: limit, services)
    }

    func series(of id: Int) async throws -> [ForecastSeries] {
        try await database.query("SELECT series FROM forecast_groups WHERE forecast = \(id) ORDER BY planning_group")
            .map { try $0.decode("series") }
    }

    /// Returns false if the forecast has another revision.
    func setChanges(_ changes: [ForecastChange], of id: Int?, revision: Int) async throws -> Bool {
        try await !database.query(
            """
            UPDATE forecasts SET changes = \(changes.jsonText()), revision = revision + 1
            WHERE id = \(id) AND revision = \(revision) RETURNING 1
            """
        ).isEmpty
    }

    /// Returns false if a schedule uses the forecast.
    func deleteIfUnused(_ id: Int) async throws -> Bool {
        try await !database.query(
            """
            DELETE FROM forecasts WHERE id = \(id) AND NOT EXISTS (SELECT FROM schedules WHERE forecast = \(id))
            RETURNING 1
            """
        ).isEmpty
    }

    private func rows(_ condition: SQL) async throws -> [Row] {
        try await database.query(
            "SELECT *, unit AS business_unit, first_day AS start FROM forecasts WHERE \(sql: condition)")
    }
}
