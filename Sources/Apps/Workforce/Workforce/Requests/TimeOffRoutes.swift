import Alerts
import AppCore
import Database
import JSONDocuments
import Planning

enum TimeOffRoutes {
    private struct NewTimeOff: APIModel {
        static let rules = [
            "agent": FieldRule(.identifier, note: "By default yourself."),
            "code": FieldRule(.identifier, standard: "time-off"),
            "dates": FieldRule(note: "The workdays to take off.", count: 1...92, unique: ""),
            "from": FieldRule(note: "With to, for a part of each day."), "note": FieldRule(.text(1...500)),
        ]
        let agent: String?
        let code: String
        let dates: [LocalDate]
        let from: ClockTime?
        let to: ClockTime?
        let note: String?

        func problems() -> [FieldProblem] {
            (from == nil && to == nil) || from?.minutes ?? .max < to?.minutes ?? 0
                ? [] : [FieldProblem("/to", "must be given with from, and be later")]
        }
    }

    private struct TimeOffDecision: APIModel {
        static let rules = [
            "reason": FieldRule(.text(1...500)),
            "exceedsLimit": FieldRule(note: "Approves it although a day is full.", standard: false),
        ]
        let reason: String?
        let exceedsLimit: Bool
    }

    private struct TimeOffDay: APIModel {
        static let rules = [
            "limitMinutes": FieldRule(note: "Absent without a limit."),
            "isWorkday": FieldRule(note: "By the published schedule, or else by the work plan."),
        ]
        let date: LocalDate
        let isWorkday: Bool
        let limitMinutes: Int?
        let approvedMinutes: Int
        let waiting: Int
    }

    private static let (openLimit, daysAhead) = (100, 730)

    static var routes: [Route] {
        let (path, any) = (
            "/time-off-requests/{id}", Access.anyPermission([.requestTimeOff, .editTimeOff, .administerTimeOff])
        )
        let (write, administer) = (
            Access.anyPermission([.requestTimeOff, .editTimeOff]), Access.permission(.administerTimeOff)
        )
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
                let conditions: [SQL] =
                    try [isVisible(to: user), "id < \(call.descendingCursor())"]
                    + ["agent", "unit", "state"].compactMap { name in
                        call.query[name].map { "\(identifier: name) = \($0)" }
                    }
                let onDay: SQL = call.query["date"].map { "\(LocalDate($0)) = ANY(dates)" } ?? "true"
                let items = try await TimeOffRequest.all(
                    where:
                        "\(sql: conditions.joined(" AND ")) AND \(sql: onDay) ORDER BY id DESC LIMIT \(call.limit + 1)",
                    in: call.services.database)
                return ItemList(items, limit: call.limit) { "\($0.id)" }
            },
            Route(.post, "/time-off-requests", "Request time off", access: write, statuses: [201]) {
                (call, user, input: NewTimeOff) in try await save(input, as: nil, call, user)
            },
            Route(.put, path, "Change a request; it is decided again", access: write) {
                (call, user, input: NewTimeOff) in try await save(input, as: Int(call["id"]) ?? 0, call, user)
            },
            Route(.post, "\(path)/approve", "Approve a request", access: administer) {
                (call, user, input: TimeOffDecision) in try await decide(.approved, input, call, user)
            },
            Route(.post, "\(path)/deny", "Deny a request", access: administer) { (call, user, input: TimeOffDecision) in
                try await decide(.denied, input, call, user)
            },
            Route(.post, "\(path)/cancel", "Cancel a request", access: any) {
                try await decide(.cancelled, nil, $0, $1)
            },
            Route(.delete, path, "Delete a request that is denied or cancelled", access: administer) { call, user in
                guard try await !read(Int(call["id"]), user, in: call.services.database).isOpen else {
                    throw Problem.conflict("Deny or cancel the request first.")
                }
                try await call.services.database.query(
                    "DELETE FROM time_off WHERE id = \(Int(call["id"])) AND state IN ('denied', 'cancelled')")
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

    private static func isVisible(to user: Principal) -> SQL {
        "(agent = \(user.id) OR \(sql: user.has(.editTimeOff) || user.has(.administerTimeOff) ? user.ownDivisions : "false"))"
    }

    private static func read(
        _ id: Int?, _ user: Principal, in database: some SQLExecutor
    ) async throws -> TimeOffRequest {
        guard
            let request = try await TimeOffRequest.all(
                where: "id = \(id) AND \(sql: isVisible(to: user))", in: database
            ).first
        else { throw Problem.notFound("such request") }
        return request
    }

    private static func unit(
        of agent: String, for user: Principal, _ services: Services
    ) async throws -> (PlanningUnit, id: String) {
        if agent != user.id, !user.has(.administerTimeOff) { try user.require(.editTimeOff) }
        guard let unit = try await PlanningUnit.of(agent: agent, services, in: services.database),
            let id = unit.members[agent]?.unit,
            agent == user.id || user.seesAllDivisions || user.divisions.contains(unit.division)
        else {
            throw Problem.conflict(
                agent == user.id
                    ? "You are in no management unit, so your time off is not planned here."
                    : "The agent is in none of your management units.")
        }
        return (unit, id)
    }

    private static func save(
        _ input: NewTimeOff, as id: Int?, _ call: Call, _ user: Principal
    ) async throws -> TimeOffRequest {
        let (services, book) = (call.services, TimeOffBook(services: call.services))
        let agent = id == nil ? input.agent ?? user.id : try await read(id, user, in: services.database).agent
        if agent != user.id { try user.require(.editTimeOff) }
        let ((unit, management), dates) = (try await unit(of: agent, for: user, services), input.dates.sorted())
        let today = LocalDate(of: services.now, in: unit.zone)
        guard let code = unit.codes[input.code], code.category == .timeOff else {
            throw Problem.invalid("/code", "names no activity code for time off")
        }
        guard dates[0] >= today - (user.has(.editTimeOff) ? 366 : 0) else {
            throw Problem.invalid("/dates", "must not be in the past")
        }
        guard dates[dates.count - 1] <= today + daysAhead else {
            throw Problem.invalid("/dates", "must be within two years")
        }
        let minutes = input.from.map { (input.to?.minutes ?? 0) - $0.minutes } ?? code.minutes
        return try await services.database.transaction { transaction in
            try await book.lock(transaction)
            let open = try await TimeOffRequest.all(
                where:
                    "agent = \(agent) AND state NOT IN ('denied', 'cancelled') AND dates[cardinality(dates)] >= \(min(today, dates[0]))",
                in: transaction)
            let old = id == nil ? nil : try await read(id, user, in: transaction)
            if let old { try requireChangeable(old, by: user, hasBegun: old.start(in: unit.zone) <= services.now) }
            guard old != nil || open.count < openLimit else {
                throw Problem.conflict("An agent can have at most \(openLimit) open requests.")
            }
            for other in open where other.id != id {
                let (own, theirs) = (
                    (input.from?.minutes ?? 0)..<(input.to?.minutes ?? 1_440),
                    other.from.map { $0.minutes..<$0.minutes + other.minutes } ?? 0..<1_440
                )
                if own.overlaps(theirs), let date = dates.first(where: other.dates.contains) {
                    throw Problem.conflict("There is already a request for \(date).")
                }
            }
            let limit = try await book.plan(for: input.code, in: management, transaction)?.limit
            // A changed request takes a new id, and with it the last place on the waiting list.
            try await transaction.query("DELETE FROM time_off WHERE id = \(id)")
            let new: Int = try await transaction.query(
                """
                INSERT INTO time_off (agent, unit, division, code, dates, start_minute, minutes, note, state, time_off_limit, began, updated)
                VALUES (\(agent), \(management), \(unit.division), \(input.code), \(dates.map(\.description)), \(input.from?.minutes), \(minutes), \(input.note), 'pending', \(limit), \(services.now), \(services.now))
                RETURNING id
                """)[0].get("id")
            let request = try await read(new, user, in: transaction)
            let waiting = try await TimeOffRequest.all(
                where:
                    "state = 'waitlisted' AND time_off_limit = \(limit) AND dates && \(dates.map(\.description))::date[] LIMIT 1",
                in: transaction)
            if try await book.fullDays(for: request, in: transaction).isEmpty, waiting.isEmpty {
                try await book.admit(request, in: transaction)
            } else {
                try await book.set(.waitlisted, of: request, by: user.id == agent ? user : nil, in: transaction)
            }
            for key in old.map({ ["time-off/\($0.id)", "time-off/\($0.id)/\(agent)"] }) ?? [] {
                try await AlertInbox(services).resolve(key, in: transaction)
            }
            for limit in Set([limit, old?.limit]) { try await book.serveWaitingList(of: limit, in: transaction) }
            return try await read(new, user, in: transaction)
        }
    }

    private static func requireChangeable(_ request: TimeOffRequest, by user: Principal, hasBegun: Bool) throws {
        guard request.isOpen else { throw Problem.conflict("The request was \(request.state.rawValue).") }
        guard
            request.state != .approved || !hasBegun || user.has(.editTimeOff)
                || user.has(.administerTimeOff)
        else {
            throw Problem.conflict("The time off has begun. Only a supervisor can change it.")
        }
    }

    private static func decide(
        _ state: TimeOffRequest.State, _ decision: TimeOffDecision?, _ call: Call, _ user: Principal
    ) async throws -> TimeOffRequest {
        let (services, book) = (call.services, TimeOffBook(services: call.services))
        return try await services.database.transaction { transaction in
            try await book.lock(transaction)
            let request = try await read(Int(call["id"]), user, in: transaction)
            guard request.state != state else { return request }
            let zone = try await PlanningUnit.of(agent: request.agent, services, in: transaction)?.zone ?? .gmt
            try requireChangeable(request, by: user, hasBegun: request.start(in: zone) <= services.now)
            if state == .approved, request.agent == user.id {
                throw Problem.forbidden("Somebody else must approve your own request.")
            }
            if state == .approved, decision?.exceedsLimit != true,
                let day = try await book.fullDays(for: request, countsPending: false, in: transaction).first
            {
                throw Problem(
                    409, "time-off-limit", "The limit is reached", "The time off would exceed the limit on \(day).")
            }
            try await book.set(state, of: request, by: user, reason: decision?.reason, in: transaction)
            try await book.serveWaitingList(of: request.limit, in: transaction)
            return try await read(request.id, user, in: transaction)
        }
    }

    @Sendable private static func days(_ call: Call, _ user: Principal) async throws -> ItemList<TimeOffDay> {
        let (agent, services, database) = (call.query["agent"] ?? user.id, call.services, call.services.database)
        let (unit, management): (PlanningUnit, String)
        if let id = call.query["unit"] {
            try user.require(.readWorkforce)
            let settings = try await ConfigurationStore<ManagementUnit>(services).document(id, for: user)
            unit = try await PlanningUnit(settings.businessUnit, services, in: database)
            management = id
        } else {
            (unit, management) = try await self.unit(of: agent, for: user, services)
        }
        let book = TimeOffBook(services: services)
        let dates = try call.timeline(in: unit.zone).dates
        let id = try await book.plan(for: call.query["code"] ?? "time-off", in: management, database)?.limit ?? ""
        let (limit, used) = try await (
            ConfigurationStore<TimeOffLimit>(services).document(id, in: database),
            book.approvedMinutes(under: id, on: Array(dates), in: database)
        )
        let waiting = try await TimeOffRequest.all(
            where: "state = 'waitlisted' AND time_off_limit = \(id) AND dates && \(sql: dates.array)", in: database)
        let schedules = try await Schedule.published(in: unit.id, during: dates, database)
        let worked = try await Shift.all(where: "is_published AND agent = \(agent) AND \(sql: dates.sql)", in: database)
            .map(\.date)
        return ItemList(
            dates.map { date in
                let isWorkday =
                    schedules.contains { $0.dates.contains(date) }
                    ? worked.contains(date)
                    : unit.members[agent]?.plan.map { unit.rules[$0].allowsWork(on: date) } ?? true
                return TimeOffDay(
                    date: date, isWorkday: isWorkday, limitMinutes: limit?.minutes(on: date),
                    approvedMinutes: used[date] ?? 0, waiting: waiting.count { $0.dates.contains(date) })
            })
    }
}
