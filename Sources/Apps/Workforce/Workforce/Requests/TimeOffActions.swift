import Alerts
import AppCore
import Database
import JSONDocuments
import Planning

struct NewTimeOff: APIModel {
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

struct TimeOffDecision: APIModel {
    static let rules = [
        "reason": FieldRule(.text(1...500)),
        "exceedsLimit": FieldRule(note: "Approves it although a day is full.", standard: false),
    ]
    let reason: String?
    let exceedsLimit: Bool
}

/// A user's requests for time off, and decisions on them.
struct TimeOffActions {
    private static let openLimit = 100
    private static let daysAhead = 730

    let user: Principal
    let services: Services
    private var book: TimeOffBook { TimeOffBook(services: services) }

    func unit(of agent: String) async throws -> (PlanningUnit, id: String) {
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

    func save(_ input: NewTimeOff, as id: Int?) async throws -> TimeOffRequest {
        let agent =
            id == nil
            ? input.agent ?? user.id : try await TimeOffStore(database: services.database).read(id, for: user).agent
        if agent != user.id { try user.require(.editTimeOff) }
        let (unit, management) = try await unit(of: agent)
        let dates = input.dates.sorted()
        let today = LocalDate(of: services.now, in: unit.zone)
        guard let code = unit.codes[input.code], code.category == .timeOff else {
            throw Problem.invalid("/code", "names no activity code for time off")
        }
        guard dates[0] >= today - (user.has(.editTimeOff) ? 366 : 0) else {
            throw Problem.invalid("/dates", "must not be in the past")
        }
        guard dates[dates.count - 1] <= today + Self.daysAhead else {
            throw Problem.invalid("/dates", "must be within two years")
        }
        let length = input.from.map { (input.to?.minutes ?? 0) - $0.minutes }
        let period = dates[0]..<dates[dates.count - 1] + 1
        let holidays = try await unit.closedDays(during: period, services)
        return try await services.database.transaction { transaction in
            try await book.lock(transaction)
            let store = TimeOffStore(database: transaction)
            let open = try await store.open(of: agent, endingFrom: min(today, dates[0]))
            let old = id == nil ? nil : try await store.read(id, for: user)
            if let old { try requireChangeable(old, hasBegun: old.start(in: unit.zone) <= services.now) }
            guard old != nil || open.count < Self.openLimit else {
                throw Problem.conflict("An agent can have at most \(Self.openLimit) open requests.")
            }
            try requireNoOverlap(of: input, with: open.filter { $0.id != id })
            let limit = try await book.plan(for: input.code, in: management, transaction)?.limit
            let calendar = try await TimeOffCalendar(
                of: agent, during: period, holidays: holidays, unit, in: transaction)
            let dayMinutes =
                input.from.map { from in dates.map { calendar.minutes(on: $0, from: from, length: length ?? 0) } }
                ?? calendar.minutes(on: dates, code: code, replacing: old?.dates ?? [])
            // A changed request takes a new id, and with it the last place on the waiting list.
            if let old { try await store.delete(old.id) }
            let new = try await store.add(
                TimeOffStore.NewRequest(
                    agent: agent, unit: management, division: unit.division, code: input.code, dates: dates,
                    from: input.from, minutes: length ?? dayMinutes.max() ?? 0, dayMinutes: dayMinutes,
                    note: input.note, limit: limit, createdAt: services.now))
            let request = try await store.read(new, for: user)
            let waiting = try await store.waitingDays(under: limit, on: request.workdays)
            if try await book.fullDays(for: request, in: transaction).isEmpty, waiting.isEmpty {
                try await book.admit(request, in: transaction)
            } else {
                try await book.set(.waitlisted, of: request, by: user.id == agent ? user : nil, in: transaction)
            }
            for key in old.map({ ["time-off/\($0.id)", "time-off/\($0.id)/\(agent)"] }) ?? [] {
                try await AlertInbox(services).resolve(key, in: transaction)
            }
            for limit in Set([limit, old?.limit]) { try await book.serveWaitingList(of: limit, in: transaction) }
            return try await store.read(new, for: user)
        }
    }

    private func requireNoOverlap(of input: NewTimeOff, with others: [TimeOffRequest]) throws {
        let own = (input.from?.minutes ?? 0)..<(input.to?.minutes ?? 1_440)
        for other in others {
            let theirs = other.from.map { $0.minutes..<$0.minutes + other.minutes } ?? 0..<1_440
            if own.overlaps(theirs), let date = input.dates.filter(other.dates.contains).min() {
                throw Problem.conflict("There is already a request for \(date).")
            }
        }
    }

    private func requireChangeable(_ request: TimeOffRequest, hasBegun: Bool) throws {
        guard request.isOpen else { throw Problem.conflict("The request was \(request.state.rawValue).") }
        guard
            request.state != .approved || !hasBegun || user.has(.editTimeOff)
                || user.has(.administerTimeOff)
        else {
            throw Problem.conflict("The time off has begun. Only a supervisor can change it.")
        }
    }

    func decide(_ id: Int?, _ state: TimeOffRequest.State, _ decision: TimeOffDecision?) async throws -> TimeOffRequest
    {
        try await services.database.transaction { transaction in
            let store = TimeOffStore(database: transaction)
            try await book.lock(transaction)
            let request = try await store.read(id, for: user)
            guard request.state != state else { return request }
            let zone = try await services.timeZone(
                preferring: PlanningUnit.of(agent: request.agent, services, in: transaction)?.zone)
            try requireChangeable(request, hasBegun: request.start(in: zone) <= services.now)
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
            return try await store.read(request.id, for: user)
        }
    }
}
