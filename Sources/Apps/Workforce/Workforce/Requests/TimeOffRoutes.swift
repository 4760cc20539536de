import AppCore
import JSONDocuments
import Planning

enum TimeOffRoutes {

    private struct TimeOffDay: APIModel {
        static let rules = [
            "limitMinutes": FieldRule(note: "Absent without a limit."),
            "isWorkday": FieldRule(note: "By the published schedule, or else by the work plan and the holidays."),
            "minutes": FieldRule(note: "The time that the whole day takes, if it is requested alone."),
        ]
        let date: LocalDate
        let isWorkday: Bool
        let minutes: Int
        let limitMinutes: Int?
        let approvedMinutes: Int
        let waiting: Int
    }

    static var routes: [Route] {
        let path = "/time-off-requests/{id}"
        let any = Access.anyPermission([.requestTimeOff, .editTimeOff, .administerTimeOff])
        let write = Access.anyPermission([.requestTimeOff, .editTimeOff])
        let administer = Access.permission(.administerTimeOff)
        let filters: [Schema.Field] = [
            .optional("date", LocalDate.schema, "One of its days."),
            .optional("agent", .identifier), .optional("unit", .identifier, "A management unit."),
            .optional("state", .choice(TimeOffRequest.State.allCases.map(\.rawValue))),
        ]
        return [
            Route(
                .get, "/time-off-requests", "List time-off requests, newest first", access: any,
                query: filters + Route.paging
            ) { call, user in
                let filter = TimeOffStore.Filter(
                    agent: call.query["agent"], unit: call.query["unit"], state: call.query["state"],
                    date: call.query["date"])
                return try await TimeOffStore(database: call.services.database).page(
                    filter, for: user, before: call.descendingCursor(), limit: call.limit, call.services)
            },
            Route(.post, "/time-off-requests", "Request time off", access: write, statuses: [201]) {
                (call, user, input: NewTimeOff) in try await actions(call, user).save(input, as: nil)
            },
            Route(.put, path, "Change a request; it is decided again", access: write) {
                (call, user, input: NewTimeOff) in try await actions(call, user).save(input, as: Int(call["id"]) ?? 0)
            },
            Route(.post, "\(path)/approve", "Approve a request", access: administer) {
                (call, user, input: TimeOffDecision) in
                try await actions(call, user).decide(Int(call["id"]), .approved, input)
            },
            Route(.post, "\(path)/deny", "Deny a request", access: administer) { (call, user, input: TimeOffDecision) in
                try await actions(call, user).decide(Int(call["id"]), .denied, input)
            },
            Route(.post, "\(path)/cancel", "Cancel a request", access: any) {
                try await actions($0, $1).decide(Int($0["id"]), .cancelled, nil)
            },
            Route(.delete, path, "Delete a request that is denied or cancelled", access: administer) { call, user in
                let store = TimeOffStore(database: call.services.database)
                let request = try await store.read(Int(call["id"]), for: user)
                guard !request.isOpen else {
                    throw Problem.conflict("Deny or cancel the request first.")
                }
                try await store.deleteIfClosed(request.id)
                return NoContent()
            },
            Route(
                .get, "/time-off-days", "Read how much time off is left on each day", access: any,
                query: Call.periodFields + [
                    .optional("agent", .identifier, "By default yourself."),
                    .optional("unit", .identifier, "A management unit, in place of an agent."),
                    .optional("code", .identifier),
                ], handler: days),
        ]
    }

    private static func actions(_ call: Call, _ user: Principal) -> TimeOffActions {
        TimeOffActions(user: user, services: call.services)
    }

    @Sendable private static func days(_ call: Call, _ user: Principal) async throws -> ItemList<TimeOffDay> {
        let agent = call.query["agent"] ?? user.id
        let services = call.services
        let database = call.services.database
        let unit: PlanningUnit
        let management: String
        if let id = call.query["unit"] {
            try user.require(.readWorkforce)
            let settings = try await ConfigurationStore<ManagementUnit>(services).document(id, for: user)
            unit = try await PlanningUnit(settings.businessUnit, services, in: database)
            management = id
        } else {
            (unit, management) = try await actions(call, user).unit(of: agent)
        }
        let book = TimeOffBook(services: services)
        let dates = try call.timeline(in: unit.zone).dates
        let code = call.query["code"] ?? "time-off"
        let id = try await book.plan(for: code, in: management, database)?.limit ?? ""
        let limit = try await ConfigurationStore<TimeOffLimit>(services).document(id, in: database)
        let store = TimeOffStore(database: database)
        let used = try await store.approvedMinutes(under: id, on: Array(dates))
        let waiting = try await store.waitingDays(under: id, on: Array(dates))
        let holidays = try await unit.closedDays(during: dates, services)
        let calendar = try await TimeOffCalendar(of: agent, during: dates, holidays: holidays, unit, in: database)
        guard let activity = unit.codes[code] else { throw Problem.notFound("activity code '\(code)'") }
        return ItemList(
            dates.map { date in
                let minutes = calendar.minutes(on: [date], code: activity)[0]
                return TimeOffDay(
                    date: date, isWorkday: minutes > 0, minutes: minutes, limitMinutes: limit?.minutes(on: date),
                    approvedMinutes: used[date] ?? 0, waiting: waiting.count { $0.contains(date) })
            })
    }
}
