import Alerts
import AppCore
import Database
import Foundation
import JSONDocuments
import NIOPosix
import Planning

/// Adapts the rest of today's published shifts to a reforecast or undoes that, and notifies their agents.
///
/// It plans without the unit's lock, and starts again if the day has changed meanwhile.
struct ReschedulingJob: Sendable {
    private static let name = "workforce.reschedule"
    private static let attempts = 5
    /// The pause while the solver has the schedule, whose run a change would spoil.
    private static let pause: TimeInterval = 5
    /// An older plan would shorten the agents' notice too much.
    private static let planLifetime: TimeInterval = 300

    let services: Services

    var kind: JobKind {
        // The further attempts only record the failure.
        JobKind(
            Self.name, .atLeastOnce(attempts: Self.attempts + 10), ownSlots: 1, timeLimit: Self.planLifetime,
            isInteractive: true
        ) { job in
            let store = ReschedulingStore(database: services.database)
            guard let request = try await store.pending(Int(job.key)) else { return .done }
            do {
                guard job.attempt <= Self.attempts else {
                    throw Problem.conflict("It failed \(Self.attempts) times. The server's log has the cause.")
                }
                return try await run(request)
            } catch let problem as Problem where problem.status < 500 {
                try await fail(request, because: problem.detail)
                return .done
            }
        }
    }

    /// Starts a rescheduling if a management unit has it turned on, and today's published schedule follows the forecast.
    func request(
        after forecast: Forecast, of unit: PlanningUnit, by user: Principal, in transaction: Transaction
    ) async throws {
        let today = LocalDate(of: services.now, in: unit.zone)
        guard unit.units.values.contains(where: \.rescheduling.enabled),
            let schedule = try await ScheduleStore(database: transaction).published(
                in: unit.id, during: today..<today + 1
            ).first
        else { return }
        let newest = try await ForecastStore(database: transaction).newest(in: unit.id, covering: today)
        guard schedule.forecast ?? newest?.id == forecast.id else { return }
        _ = try await start(in: schedule.id, on: today, isUndo: false, by: user, in: transaction)
    }

    /// Starts to undo today's reschedulings. Returns nil if they have changed no shift.
    func requestUndo(in unit: PlanningUnit, by user: Principal) async throws -> Int? {
        let today = LocalDate(of: services.now, in: unit.zone)
        let dates = today..<today + 1
        return try await services.database.transaction { transaction in
            guard try await !ReschedulingStore(database: transaction).changes(in: unit.id, during: dates).isEmpty,
                let schedule = try await ScheduleStore(database: transaction).published(in: unit.id, during: dates)
                    .first
            else { return nil }
            return try await start(in: schedule.id, on: today, isUndo: true, by: user, in: transaction)
        }
    }

    private func start(
        in schedule: Int, on day: LocalDate, isUndo: Bool, by user: Principal, in transaction: Transaction
    ) async throws -> Int {
        let id = try await ReschedulingStore(database: transaction).add(
            to: schedule, on: day, isUndo: isUndo, by: user.name, at: services.now)
        try await services.jobs.schedule(Self.name, key: "\(id)", at: services.now, in: transaction)
        return id
    }

    private func run(_ request: ReschedulingStore.Request) async throws -> JobKind.Outcome {
        let database = services.database
        let now = services.now
        let unit = try await PlanningUnit(request.unit, services, in: database)
        let day = try await database.transaction {
            try await RestOfDay(unit, isUndo: request.isUndo, now: now, services, in: $0)
        }
        guard day.today == request.day else { throw Problem.conflict("The day ended before it could run.") }
        guard day.schedules.allSatisfy({ $0.step == nil }) else { return .again(at: now + Self.pause) }
        let need = try await unit.publishedDemand(on: day.timeline, in: database).need
        let teams = Teams(try await Staff(services, division: unit.business.division).abilities(in: unit))
        var histories: ReschedulingPlan.Histories = [:]
        for schedule in day.schedules {
            let agents = day.candidates.filter { $0.schedule == schedule.id }.map(\.shift.agent)
            for isPublished in schedule.revision == schedule.publishedRevision ? [true] : [true, false] {
                let history = try await WorkHistory(
                    around: schedule, isPublished: isPublished, agents: agents, unit, in: database)
                histories[schedule.id, default: []].append(history)
            }
        }
        let preferences = try await AgentSettingsStore(database: database).preferences(
            of: day.candidates.map(\.shift.agent), services)
        let plan = try await NIOThreadPool.singleton.runIfActive { [histories] in
            ReschedulingPlan(day, need: need, teams: teams, histories: histories, preferences: preferences, now: now)
        }
        return try await database.transaction { transaction in
            try await unit.lock(transaction)
            guard try await ReschedulingStore(database: transaction).pending(request.id) != nil else { return .done }
            let current = try await RestOfDay(unit, isUndo: request.isUndo, now: now, services, in: transaction)
            guard current.isUnchanged(since: day), current.schedules.allSatisfy({ $0.step == nil }),
                services.now < now + Self.planLifetime
            else { return .again(at: services.now) }
            try await apply(plan, of: request, in: unit, transaction)
            return .done
        }
    }

    /// Changes the published shifts and the planner's draft alike, so that publishing again keeps the changes.
    private func apply(
        _ plan: ReschedulingPlan, of request: ReschedulingStore.Request, in unit: PlanningUnit,
        _ transaction: Transaction
    ) async throws {
        let shifts = ShiftStore(database: transaction)
        let author = Principal(
            id: "apps:workforce", name: "workforce", clusterRoles: [], divisions: [], permissions: [])
        for (schedule, changes) in Dictionary(grouping: plan.changes, by: \.schedule) {
            for (date, changed) in Dictionary(grouping: changes.map(\.after), by: \.date) {
                try await shifts.delete(in: schedule, of: changed.map(\.agent), on: date)
                try await shifts.insert(changed, into: schedule, isPublished: true)
                try await shifts.insert(changed, into: schedule, isPublished: false)
            }
            try await ScheduleStore(database: transaction).reviseBothVersions(schedule)
            try await AuditLog.record(
                kind: "reschedulings", id: "\(request.id)", before: nil,
                after: [
                    "name": .text("Rescheduling of \(request.day)"), "schedule": .integer(Int64(schedule)),
                    "shifts": .integer(Int64(changes.count)),
                    request.isUndo ? "undoneBy" : "reforecastBy": .text(request.author),
                ], by: author, at: services.now, in: transaction)
        }
        for change in plan.changes {
            let shift = change.after
            let link = "/activity/schedule?from=\(shift.date)"
            // An earlier notice stays, because this one names only the further changes.
            try await AlertInbox(services).notify(
                shift.agent, about: "schedules/\(shift.date)/\(request.id)", "Your schedule has changed",
                "\(shift.date) (\(unit.business.timeZone)): \(change.summary)", link: link, in: transaction)
            try await PushNotice(.scheduleChanged, link: link).send(to: [shift.agent], services, in: transaction)
        }
        try await ReschedulingStore(database: transaction).finish(request.id, with: plan.outcome, plan.changes)
        try await AlertInbox(services).resolve("reschedulings/\(unit.id)", in: transaction)
    }

    private func fail(_ request: ReschedulingStore.Request, because cause: String) async throws {
        let alert = Alert(
            key: "reschedulings/\(request.unit)", severity: .warning, title: "A day was not rescheduled",
            detail: "The shifts of \(request.day) are unchanged. \(cause)",
            link: "/workforce/intraday?unit=\(request.unit)&date=\(request.day)",
            audience: .permission(.planSchedules, division: request.division.isEmpty ? nil : request.division))
        try await services.database.transaction { transaction in
            try await ReschedulingStore(database: transaction).fail(request.id, error: cause)
            try await AlertInbox(services).raise(alert, in: transaction)
        }
    }
}
