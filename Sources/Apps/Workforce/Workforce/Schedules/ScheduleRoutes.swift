import AppCore
import Database
import Foundation
import JSONDocuments
import Planning

/// Creates, solves and publishes schedules.
enum ScheduleRoutes {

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
        let path = "/work-schedules/{id}"
        let read = Access.permission(.readWorkforce)
        let plan = Access.permission(.planSchedules)
        return [
            Route(
                .get, "/work-schedules", "List schedules, newest first", access: read,
                query: [.optional("businessUnit", .identifier)] + Route.paging
            ) { call, user in
                try await store(call).page(
                    in: call.query["businessUnit"], for: user, before: call.descendingCursor(), limit: call.limit,
                    call.services)
            },
            Route(
                .post, "/work-schedules", "Add a schedule, blank or generated", access: plan, statuses: [201],
                handler: create),
            Route(.get, path, "Read a schedule and its progress", access: read) {
                try await store($0).read(Int($0["id"]), for: $1)
            },
            Route(.put, path, "Change a schedule's description, forecast or backlog", access: plan) {
                (call, user, input: ScheduleSettings) in
                try await Schedule.change(call, user) { schedule, unit, transaction in
                    try await check(input.forecast, input.backlog, for: schedule.dates, unit, in: transaction)
                    try await ScheduleStore(database: transaction).update(schedule, with: input)
                }
            },
            Route(
                .post, "\(path)/solve", "Start to generate the shifts again, or to check them by replay", access: plan,
                statuses: [202]
            ) { (call, user, request: SolveRequest) in
                try await Schedule.change(call, user) { try await start(request, for: $0, $1, call.services, in: $2) }
            },
            Route(.post, "\(path)/cancel", "Stop solving; the shifts stay as they were", access: plan) { call, user in
                let id = try await store(call).read(Int(call["id"]), for: user).id
                try await store(call).cancelRun(of: id)
                return try await store(call).read(id, for: user)
            },
            Route(.post, "\(path)/publish", "Show the present shifts to the agents", access: plan) {
                (call, user, input: Publication) in
                try await Schedule.change(call, user) { schedule, unit, transaction in
                    try schedule.requireRevision(input.revision)
                    try await SchedulePublisher(user: user, services: call.services, transaction: transaction).publish(
                        schedule, replaces: input.replaces)
                }
            },
            Route(.post, "\(path)/withdraw", "Hide a published schedule from the agents", access: plan) { call, user in
                try await Schedule.change(call, user) { schedule, _, transaction in
                    try await SchedulePublisher(user: user, services: call.services, transaction: transaction).withdraw(
                        schedule)
                }
            },
            Route(.delete, path, "Delete a schedule that is not published", access: plan) { call, user in
                let id = try await store(call).read(Int(call["id"]), for: user).id
                guard try await store(call).deleteIfUnpublished(id) else {
                    throw Problem.conflict("The schedule is published. Withdraw it first.")
                }
                return NoContent()
            },
        ]
    }

    private static func store(_ call: Call) -> ScheduleStore { ScheduleStore(database: call.services.database) }

    @Sendable private static func create(_ call: Call, _ user: Principal, _ input: NewSchedule) async throws -> Schedule
    {
        let unit = try await PlanningUnit(input.businessUnit, for: user, call.services)
        try unit.requireWeekStart(input.start, at: "/start")
        return try await call.services.database.transaction { transaction in
            try await check(
                input.forecast, input.backlog, for: input.start..<input.start + 7 * input.weeks, unit, in: transaction)
            let store = ScheduleStore(database: transaction)
            let settings = ScheduleSettings(
                description: input.description, forecast: input.forecast, backlog: input.backlog)
            let id = try await store.add(to: unit, start: input.start, weeks: input.weeks, settings)
            if let request = input.solve {
                try await start(
                    request, for: store.read(id, for: user), unit, call.services, in: transaction)
            }
            return try await store.read(id, for: user)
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
            try await ForecastStore(database: transaction).find(id, in: unit.id)?.covers(dates)
                != true
        else { return }
        throw Problem.invalid("/forecast", "must be one of the business unit that covers all the weeks")
    }

    private static func start(
        _ given: SolveRequest, for schedule: Schedule, _ unit: PlanningUnit, _ services: Services,
        in transaction: Transaction
    ) async throws {
        var request = given
        if request.fills == true {
            guard request.generates else { throw Problem.invalid("/fills", "needs generates") }
            guard !unit.groups.isEmpty else { throw Problem.conflict("The business unit has no planning groups.") }
            request.replays = 0
        } else if schedule.forecast == nil {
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
        try await ScheduleStore(database: transaction).startRun(run, request, of: schedule.id)
        try await services.jobs.schedule(SolveJob.name, key: run, at: services.now, in: transaction)
    }

}
