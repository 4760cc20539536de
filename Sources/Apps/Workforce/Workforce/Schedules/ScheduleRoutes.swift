import Alerts
import AppCore
import Database
import Foundation
import JSONDocuments
import Planning

/// Creates, solves and publishes schedules.
enum ScheduleRoutes {
    private struct ScheduleSettings: APIModel {
        static let rules = [
            "description": FieldRule(.text(0...200), standard: ""),
            "backlog": FieldRule(
                .integer(0...100_000), note: "The deferred contacts that wait at the start, by planning group.",
                standard: [:], count: 0...100),
        ]
        let description: String
        let forecast: Int?
        let backlog: [String: Int]
    }

    private struct NewSchedule: APIModel {
        static let rules = ScheduleSettings.rules.merging([
            "businessUnit": FieldRule(.identifier), "weeks": FieldRule(.integer(1...6), standard: 1),
            "solve": FieldRule(note: "Without it the schedule is blank."),
        ]) { first, _ in first }
        let businessUnit: String
        let start: LocalDate
        let weeks: Int
        let description: String
        let forecast: Int?
        let backlog: [String: Int]
        let solve: SolveRequest?
    }

    private struct Publication: APIModel {
        static let schemaName = "SchedulePublication"
        static let rules = [
            "revision": FieldRule(note: "The one that was read."),
            "replaces": FieldRule(note: "Withdraws the published schedules of the same weeks.", standard: false),
        ]
        let revision: Int
        let replaces: Bool
    }

    static var routes: [Route] {
        let (path, read, plan) = (
            "/work-schedules/{id}", Access.permission(.readWorkforce), Access.permission(.planSchedules)
        )
        return [
            Route(
                .get, "/work-schedules", "List schedules, newest first", access: read,
                query: [.optional("businessUnit", .identifier)] + Route.paging
            ) { call, user in
                let condition: SQL = try
                    "unit = coalesce(\(call.query["businessUnit"]), unit) AND \(sql: user.ownDivisions) AND id < \(call.descendingCursor())"
                return ItemList(
                    try await Schedule.all(
                        where: "\(sql: condition) ORDER BY id DESC LIMIT \(call.limit + 1)", in: call.services.database),
                    limit: call.limit
                ) { "\($0.id)" }
            },
            Route(
                .post, "/work-schedules", "Add a schedule, blank or generated", access: plan, statuses: [201],
                handler: create),
            Route(.get, path, "Read a schedule and its progress", access: read) {
                try await Schedule.read(Int($0["id"]), for: $1, in: $0.services.database)
            },
            Route(.put, path, "Change a schedule's description, forecast or backlog", access: plan) {
                (call, user, input: ScheduleSettings) in
                try await Schedule.change(call, user) { schedule, unit, transaction in
                    try await check(input.forecast, input.backlog, for: schedule.dates, unit, in: transaction)
                    try await transaction.query(
                        """
                        UPDATE schedules SET description = \(input.description), backlog = \(input.backlog.encodedText()), forecast = \(input.forecast),
                            checked_revision = \(input.forecast == schedule.forecast && input.backlog == schedule.backlog ? schedule.checkedRevision : nil) WHERE id = \(schedule.id)
                        """)
                    if input.forecast != schedule.forecast {
                        try await transaction.query("DELETE FROM schedule_groups WHERE schedule = \(schedule.id)")
                    }
                }
            },
            Route(
                .post, "\(path)/solve", "Start to generate the shifts again, or to check them by replay", access: plan,
                statuses: [202]
            ) { (call, user, request: SolveRequest) in
                try await Schedule.change(call, user) { try await start(request, for: $0, $1, call.services, in: $2) }
            },
            Route(.post, "\(path)/cancel", "Stop solving; the shifts stay as they were", access: plan) { call, user in
                let id = try await Schedule.read(Int(call["id"]), for: user, in: call.services.database).id
                try await call.services.database.query("UPDATE schedules SET run = NULL, step = NULL WHERE id = \(id)")
                return try await Schedule.read(id, for: user, in: call.services.database)
            },
            Route(.post, "\(path)/publish", "Show the present shifts to the agents", access: plan) {
                (call, user, input: Publication) in
                try await Schedule.change(call, user) { schedule, unit, transaction in
                    try schedule.requireRevision(input.revision)
                    let others = try await Schedule.published(in: unit.id, during: schedule.dates, transaction).filter {
                        $0.id != schedule.id
                    }
                    if let other = others.first(where: {
                        !input.replaces || $0.dates.clamped(to: schedule.dates) != $0.dates
                    }) {
                        let advice =
                            input.replaces
                            ? "It has other weeks too, so withdraw it first." : "Replace it, or withdraw it first."
                        throw Problem(
                            409, "schedule-overlap", "Another schedule is published",
                            "The schedule from \(other.start) is published for some of these weeks. \(advice)")
                    }
                    if !others.isEmpty {
                        try await keepBegunShifts(of: others, in: schedule, now: call.services.now, transaction)
                    }
                    let taken = try await transaction.query(
                        """
                        SELECT agent, day FROM shifts own JOIN shifts other USING (agent, day) JOIN schedules ON id = other.schedule
                        WHERE own.schedule = \(schedule.id) AND NOT own.is_published AND other.is_published AND unit <> \(unit.id) LIMIT 1
                        """)
                    if let row = taken.first {
                        throw try Problem.conflict(
                            "The agent \(row.get("agent", as: String.self)) has a published shift on \(row.get("day", as: String.self)) in another business unit."
                        )
                    }
                    try await publish(
                        schedule, withdrawing: others + [schedule], by: user, call.services, in: transaction)
                }
            },
            Route(.post, "\(path)/withdraw", "Hide a published schedule from the agents", access: plan) { call, user in
                try await Schedule.change(call, user) { schedule, _, transaction in
                    try await publish(nil, withdrawing: [schedule], by: user, call.services, in: transaction)
                }
            },
            Route(.delete, path, "Delete a schedule that is not published", access: plan) { call, user in
                let id = try await Schedule.read(Int(call["id"]), for: user, in: call.services.database).id
                guard
                    try await !call.services.database.query(
                        "DELETE FROM schedules WHERE id = \(id) AND published_at IS NULL RETURNING 1"
                    ).isEmpty
                else {
                    throw Problem.conflict("The schedule is published. Withdraw it first.")
                }
                return NoContent()
            },
        ]
    }

    @Sendable private static func create(_ call: Call, _ user: Principal, _ input: NewSchedule) async throws -> Schedule
    {
        let unit = try await PlanningUnit(input.businessUnit, for: user, call.services)
        try unit.requireWeekStart(input.start, at: "/start")
        return try await call.services.database.transaction { transaction in
            try await check(
                input.forecast, input.backlog, for: input.start..<input.start + 7 * input.weeks, unit, in: transaction)
            let id: Int = try await transaction.query(
                """
                INSERT INTO schedules (unit, division, first_day, weeks, description, forecast, backlog)
                VALUES (\(unit.id), \(unit.division), \(input.start), \(input.weeks), \(input.description), \(input.forecast), \(input.backlog.encodedText())) RETURNING id
                """)[0].get("id")
            if let request = input.solve {
                try await start(
                    request, for: Schedule.read(id, for: user, in: transaction), unit, call.services, in: transaction)
            }
            return try await Schedule.read(id, for: user, in: transaction)
        }
    }

    private static func check(
        _ id: Int?, _ backlog: [String: Int], for dates: Range<LocalDate>, _ unit: PlanningUnit,
        in transaction: Transaction
    ) async throws {
        if let unknown = backlog.keys.sorted().first(where: { !unit.groups.map(\.id).contains($0) }) {
            throw Problem.invalid("/backlog", "names the unknown planning group \(unknown)")
        }
        guard let id,
            try await Forecast.all(where: "id = \(id) AND unit = \(unit.id)", in: transaction).first?.covers(dates)
                != true
        else { return }
        throw Problem.invalid("/forecast", "must be one of the business unit that covers all the weeks")
    }

    private static func start(
        _ given: SolveRequest, for schedule: Schedule, _ unit: PlanningUnit, _ services: Services,
        in transaction: Transaction
    ) async throws {
        var request = given
        guard schedule.forecast != nil else {
            throw Problem.invalid("/forecast", "is required to generate or check shifts")
        }
        if let index = request.agents?.firstIndex(where: { unit.members[$0]?.plan == nil }) {
            throw Problem.invalid("/agents/\(index)", "has no work plan in this business unit")
        }
        if request.generates {
            guard unit.members.values.contains(where: { $0.plan != nil }) else {
                throw Problem.conflict("No agent of this business unit has a work plan.")
            }
            if schedule.publishedAt != nil {
                request.from = max(request.from ?? schedule.start, LocalDate(of: services.now, in: unit.zone) + 1)
            }
            guard request.from ?? schedule.start < schedule.dates.upperBound else {
                throw Problem.invalid("/from", "leaves no day of the schedule to change")
            }
        }
        let run = Signer.randomID()
        try await transaction.query(
            "UPDATE schedules SET run = \(run), request = \(request.encodedText()), percent = 0, step = 'Waiting', error = NULL WHERE id = \(schedule.id)"
        )
        try await services.jobs.schedule(SolveJob.name, key: run, at: services.now, in: transaction)
        try await services.hub.publish(JobKind.dueSignal(SolveJob.name), onCommitOf: transaction)
    }

    /// A replacement must not rewrite what agents have worked, or their adherence.
    private static func keepBegunShifts(
        of old: [Schedule], in schedule: Schedule, now: Date, _ transaction: Transaction
    ) async throws {
        let begun: SQL =
            "SELECT agent, day, starts_at, activities FROM shifts WHERE schedule = ANY(\(old.map { "\($0.id)" })::bigint[]) AND is_published AND starts_at <= \(now)"
        try await transaction.query(
            "DELETE FROM shifts WHERE schedule = \(schedule.id) AND NOT is_published AND (starts_at <= \(now) OR (agent, day) IN (SELECT agent, day FROM (\(sql: begun)) AS begun))"
        )
        try await transaction.query("INSERT INTO shifts SELECT \(schedule.id), false, * FROM (\(sql: begun)) AS begun")
    }

    /// Replaces the published shifts, and notifies the agents whose shifts change.
    private static func publish(
        _ schedule: Schedule?, withdrawing old: [Schedule], by user: Principal, _ services: Services,
        in transaction: Transaction
    ) async throws {
        let (ids, start) = (old.map { "\($0.id)" }, old[old.count - 1].start)
        let before: SQL =
            "SELECT agent, day, starts_at, activities FROM shifts WHERE schedule = ANY(\(ids)::bigint[]) AND is_published"
        let after: SQL =
            "SELECT agent, day, starts_at, activities FROM shifts WHERE schedule = \(schedule?.id) AND NOT is_published"
        let changed = try await transaction.query(
            "SELECT agent, min(day) AS day FROM ((\(sql: before) EXCEPT \(sql: after)) UNION ALL (\(sql: after) EXCEPT \(sql: before))) AS changed GROUP BY agent"
        )
        try await transaction.query("DELETE FROM shifts WHERE schedule = ANY(\(ids)::bigint[]) AND is_published")
        try await transaction.query(
            "UPDATE schedules SET published_at = NULL, published_revision = NULL WHERE id = ANY(\(ids)::bigint[])")
        if let schedule {
            try await transaction.query(
                "INSERT INTO shifts SELECT \(schedule.id), true, * FROM (\(sql: after)) AS draft")
            try await transaction.query(
                "UPDATE schedules SET published_at = \(services.now), published_revision = revision WHERE id = \(schedule.id)"
            )
            try await services.jobs.schedule(
                AdherenceJob.name, key: schedule.businessUnit, at: services.now, in: transaction)
        }
        let title =
            schedule == nil
            ? "Your schedule was withdrawn"
            : old.contains { $0.publishedAt != nil } ? "Your schedule has changed" : "Your schedule is published"
        for row in changed {
            let day: LocalDate = try row.get("day")
            try await AlertInbox(services).notify(
                row.get("agent"), about: "schedules/\(start)", title, "The first day that changes is \(day).",
                link: "/activity/schedule?from=\(day)", in: transaction)
        }
        try await AuditLog.record(
            kind: "work-schedules", id: ids[ids.count - 1], before: nil,
            after: ["published": .flag(schedule != nil), "start": .text(start.description)], by: user, at: services.now,
            in: transaction)
    }
}
