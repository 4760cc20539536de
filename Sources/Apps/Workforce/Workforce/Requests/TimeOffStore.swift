import AppCore
import Database
import Foundation
import Planning
import Reporting

/// The table `time_off`.
struct TimeOffStore {
    struct Filter {
        let agent: String?
        let unit: String?
        let state: String?
        /// One of a request's days. A text that is no date matches nothing.
        let date: String?
    }

    struct NewRequest {
        let agent: String
        let unit: String
        let division: String
        let code: String
        let dates: [LocalDate]
        let from: ClockTime?
        let minutes: Int
        let dayMinutes: [Int]
        let note: String?
        let limit: String?
        let createdAt: Date
    }

    struct DeletedRequest: Decodable {
        let id: Int
        let timeOffLimit: String?
    }

    /// Release f35ec9e stores one length for all dates, also while it runs beside this one. Read only `day_minutes`.
    static let daySchema = """
        ALTER TABLE time_off ADD measured_minutes integer[], ADD day_minutes integer[]
            GENERATED ALWAYS AS (coalesce(measured_minutes, array_fill(minutes, ARRAY[cardinality(dates)]))) STORED
        """

    let database: any SQLExecutor

    func read(_ id: Int?, for user: Principal) async throws -> TimeOffRequest {
        guard let row = try await rows("id = \(id) AND \(sql: isVisible(to: user))").first else {
            throw Problem.notFound("such request")
        }
        return try row.decode()
    }

    func page(
        _ filter: Filter, for user: Principal, before cursor: Int, limit: Int, _ services: Services
    ) async throws -> ItemList<TimeOffRequest> {
        let conditions: [SQL?] = [
            isVisible(to: user), "id < \(cursor)", filter.agent.map { "agent = \($0)" },
            filter.unit.map { "unit = \($0)" }, filter.state.map { "state = \($0)" },
            filter.date.map { "\(LocalDate($0)) = ANY(dates)" },
        ]
        let found = try await rows(
            "\(sql: conditions.compactMap(\.self).joined(" AND ")) ORDER BY id DESC LIMIT \(limit + 1)")
        return try ItemList(rows: found, limit: limit, services)
    }

    func open(of agent: String, endingFrom date: LocalDate) async throws -> [TimeOffRequest] {
        try await rows(
            "agent = \(agent) AND state NOT IN ('denied', 'cancelled') AND dates[cardinality(dates)] >= \(date)"
        ).decode()
    }

    func approved(of agents: [String], during dates: Range<LocalDate>) async throws -> [TimeOffRequest] {
        try await rows("state = 'approved' AND agent = ANY(\(agents)) AND dates && \(sql: dates.array)").decode()
    }

    /// Returns the requests that wait under a limit and have not begun, in order. Each agent has a limited number.
    func waitingList(of limit: String?, _ services: Services) async throws -> [TimeOffRequest] {
        try await rows(
            """
            state = 'waitlisted' AND time_off_limit IS NOT DISTINCT FROM \(limit)
            AND dates[1] >= \(LocalDate(of: services.now, in: .gmt) - 1) ORDER BY id
            """
        ).decodeReadable(TimeOffRequest.self, services)
    }

    /// Returns the days of each request that waits under a limit for one of the dates.
    func waitingDays(under limit: String?, on dates: [LocalDate]) async throws -> [[LocalDate]] {
        try await database.query(
            """
            SELECT to_json(dates) AS days FROM time_off
            WHERE state = 'waitlisted' AND time_off_limit = \(limit) AND dates && \(dates.map(\.description))::date[]
            """
        ).map { try $0.decode("days") }
    }

    /// - Parameter request: also counts the pending requests, apart from this one.
    func approvedMinutes(
        under limit: String, on dates: [LocalDate], pendingBeside request: Int? = nil
    ) async throws -> [LocalDate: Int] {
        try await database.query(
            """
            SELECT day, sum(length) FROM time_off, unnest(dates, day_minutes) AS taken (day, length)
            WHERE (state = 'approved' OR (state = 'pending' AND id <> \(request))) AND time_off_limit = \(limit)
            AND dates && \(dates.map(\.description))::date[] GROUP BY day
            """
        ).reduce(into: [:]) { $0[try $1.get("day")] = try $1.get("sum", as: Int.self) }
    }

    /// Adds a pending request, and returns its id.
    func add(_ new: NewRequest) async throws -> Int {
        try await database.query(
            """
            INSERT INTO time_off (agent, unit, division, code, dates, start_minute, minutes, note, state,
                time_off_limit, began, updated, measured_minutes)
            VALUES (\(new.agent), \(new.unit), \(new.division), \(new.code), \(new.dates.map(\.description)),
                \(new.from?.minutes), \(new.minutes), \(new.note), 'pending', \(new.limit),
                \(new.createdAt), \(new.createdAt), \(new.dayMinutes.map(String.init))::integer[])
            RETURNING id
            """)[0].get("id")
    }

    /// Returns the request's division.
    func setState(_ state: TimeOffRequest.State, of id: Int, decidedBy: String?, reason: String?) async throws -> String
    {
        try await database.query(
            """
            UPDATE time_off SET state = \(state), decided_by = \(decidedBy), reason = \(reason) WHERE id = \(id)
            RETURNING division
            """
        )[0].get("division")
    }

    func setLimit(_ limit: String?, under plan: TimeOffPlan) async throws {
        try await database.query(
            """
            UPDATE time_off SET time_off_limit = \(limit)
            WHERE unit = \(plan.managementUnit) AND code = ANY(\(plan.codes))
            """
        )
    }

    func delete(_ id: Int) async throws { try await database.query("DELETE FROM time_off WHERE id = \(id)") }

    func deleteIfClosed(_ id: Int) async throws {
        try await database.query("DELETE FROM time_off WHERE id = \(id) AND state IN ('denied', 'cancelled')")
    }

    func deleteAll(of agent: String) async throws -> [DeletedRequest] {
        try await database.query("DELETE FROM time_off WHERE agent = \(agent) RETURNING id, time_off_limit").decode()
    }

    private func isVisible(to user: Principal) -> SQL {
        let seesOthers = user.has(.editTimeOff) || user.has(.administerTimeOff)
        return "(agent = \(user.id) OR \(sql: seesOthers ? user.ownDivisions : "false"))"
    }

    private func rows(_ condition: SQL) async throws -> [Row] {
        try await database.query(
            """
            SELECT id, agent, \(raw: ReportDimension.agent.label(of: "agent")) AS agent_name, unit AS management_unit,
                code, to_json(dates) AS dates, start_minute AS "from", minutes, note, state, time_off_limit AS "limit",
                to_json(day_minutes) AS day_minutes,
                decided_by, reason, began AS created_at, CASE WHEN state = 'waitlisted' THEN (
                    SELECT count(*) FROM time_off other WHERE other.state = 'waitlisted' AND other.id <= time_off.id
                        AND other.time_off_limit = time_off.time_off_limit AND other.dates && time_off.dates
                ) END AS position
            FROM time_off WHERE \(sql: condition)
            """)
    }
}
