import AppCore
import Database
import Foundation
import JSONDocuments
import Planning

/// What to compute for a schedule.
struct SolveRequest: APIModel {
    static let rules = [
        "generates": FieldRule(note: "Otherwise the shifts are only checked by replay.", standard: true),
        "from": FieldRule(
            note: "Earlier days keep their shifts. For a published schedule it is tomorrow at the earliest."),
        "agents": FieldRule(
            .identifier, note: "The others keep their shifts. By default all with a work plan.", count: 1...5_000,
            unique: ""),
        "replays": FieldRule(
            .integer(0...6),
            note: "How often the shifts are replayed and solved again. With 0, the formulas alone decide.", standard: 3),
    ]

    let generates: Bool
    var from: LocalDate?
    let agents: [String]?
    let replays: Int
}

/// The figures of the last generation. Costs are in hours: the paid time, plus the weighted shortage.
struct SolveResult: APIModel {
    static let rules = [
        "bound": FieldRule(note: "No shifts for the same need cost less. Absent if the solver found none.")
    ]
    var cost = 0.0
    var bound: Double? = 0
    var notes: [String] = []
}

struct Schedule: APIModel {
    static let schemaName = "WorkSchedule"
    static let rules = [
        "revision": FieldRule(note: "Rises with each change of the shifts."),
        "step": FieldRule(note: "Present while it is being solved or checked."),
        "error": FieldRule(note: "Why the last run failed."),
        "checkedRevision": FieldRule(note: "The one that was last replayed."),
    ]

    let id: Int
    let businessUnit: String
    let start: LocalDate
    let weeks: Int
    let description: String
    let forecast: Int?
    let backlog: [String: Int]
    let revision: Int
    let publishedRevision: Int?
    let publishedAt: Date?
    let checkedRevision: Int?
    let percent: Int
    let step: String?
    let error: String?
    let result: SolveResult?

    var dates: Range<LocalDate> { start..<start + 7 * weeks }

    static func all(where condition: SQL, in database: some SQLExecutor) async throws -> [Schedule] {
        try await database.query("SELECT *, coalesce(result, 'null') AS outcome FROM schedules WHERE \(sql: condition)")
            .map {
                try Schedule(
                    id: $0.get("id"), businessUnit: $0.get("unit"), start: $0.get("first_day"), weeks: $0.get("weeks"),
                    description: $0.get("description"),
                    forecast: $0.optional("forecast"), backlog: $0.json("backlog"), revision: $0.get("revision"),
                    publishedRevision: $0.optional("published_revision"),
                    publishedAt: $0.optional("published_at"), checkedRevision: $0.optional("checked_revision"),
                    percent: $0.get("percent"), step: $0.optional("step"),
                    error: $0.optional("error"), result: $0.json("outcome"))
            }
    }

    static func published(
        in unit: String, during dates: Range<LocalDate>, _ database: some SQLExecutor
    ) async throws -> [Schedule] {
        try await all(
            where:
                "unit = \(unit) AND published_at IS NOT NULL AND first_day < \(dates.upperBound) AND first_day + 7 * weeks > \(dates.lowerBound)",
            in: database)
    }

    static func read(_ id: Int?, for user: Principal, in database: some SQLExecutor) async throws -> Schedule {
        guard let found = try await all(where: "id = \(id) AND \(sql: user.ownDivisions)", in: database).first else {
            throw Problem.notFound("such schedule")
        }
        return found
    }

    /// Reads the schedule `{id}` of a request.
    static func load(_ call: Call, _ user: Principal) async throws -> (schedule: Schedule, unit: PlanningUnit) {
        let schedule = try await read(Int(call["id"]), for: user, in: call.services.database)
        return (schedule, try await PlanningUnit(schedule.businessUnit, call.services, in: call.services.database))
    }

    /// Changes the schedule `{id}` under its unit's lock, and returns it.
    static func change(
        _ call: Call, _ user: Principal, _ body: (Schedule, PlanningUnit, Transaction) async throws -> Void
    ) async throws -> Schedule {
        let (known, unit) = try await load(call, user)
        return try await call.services.database.transaction { transaction in
            try await unit.lock(transaction)
            let schedule = try await read(known.id, for: user, in: transaction)
            guard schedule.step == nil else {
                throw Problem.conflict("The schedule is being solved or checked. Wait, or cancel that.")
            }
            try await body(schedule, unit, transaction)
            return try await read(known.id, for: user, in: transaction)
        }
    }

    func requireRevision(_ expected: Int) throws {
        guard revision == expected else { throw Problem.conflict("The schedule has changed. Load it again.") }
    }

    /// Returns each group's workload, and the corrections that replays have found for it.
    func demand(
        of unit: PlanningUnit, in database: some SQLExecutor
    ) async throws -> (workloads: [Workload], corrections: [[Double]]) {
        let source = try await Forecast.all(where: "id = \(forecast)", in: database).first
        let stored: [String: [Double]] = try await database.query(
            "SELECT planning_group, corrections FROM schedule_groups WHERE schedule = \(id)"
        )
        .reduce(into: [:]) { $0[try $1.get("planning_group")] = try $1.json("corrections", as: [Double].self) }
        return (
            try await unit.workloads(
                of: source, on: unit.timeline(from: start, weeks: weeks), backlog: backlog, in: database),
            unit.groups.map { stored[$0.id] ?? [] }
        )
    }
}
