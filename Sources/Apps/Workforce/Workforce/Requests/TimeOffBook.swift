import Alerts
import AppCore
import Database
import Foundation
import JSONDocuments
import Planning
import Reporting

struct TimeOffRequest: APIModel {
    enum State: String, Choice {
        case pending, waitlisted, approved, denied, cancelled
    }

    static let rules = [
        "from": FieldRule(note: "Absent for whole days."), "minutes": FieldRule(note: "On each day."),
        "position": FieldRule(note: "On the waiting list, from 1."),
        "decidedBy": FieldRule(note: "Absent for an automatic approval."),
    ]

    let id: Int
    let agent: String
    let agentName: String
    let managementUnit: String
    let code: String
    let dates: [LocalDate]
    let from: ClockTime?
    let minutes: Int
    let note: String?
    let state: State
    let position: Int?
    let limit: String?
    let decidedBy: String?
    let reason: String?
    let createdAt: Date

    func start(in zone: TimeZone) -> Date {
        dates[0].time(atMinute: from?.minutes ?? 0, in: zone) ?? dates[0].start(in: zone)
    }

    var isOpen: Bool { state != .denied && state != .cancelled }

    static func all(where condition: SQL, in database: some SQLExecutor) async throws -> [Self] {
        try await database.query(
            """
            SELECT *, to_json(dates) AS days, \(raw: ReportDimension.agent.label(of: "agent")) AS name, CASE WHEN state = 'waitlisted' THEN (
                SELECT count(*) FROM time_off other WHERE other.state = 'waitlisted' AND other.id <= time_off.id
                    AND other.time_off_limit = time_off.time_off_limit AND other.dates && time_off.dates) END AS position
            FROM time_off WHERE \(sql: condition)
            """
        ).map {
            try Self(
                id: $0.get("id"), agent: $0.get("agent"), agentName: $0.get("name"), managementUnit: $0.get("unit"),
                code: $0.get("code"), dates: $0.json("days"),
                from: $0.optional("start_minute").map(ClockTime.init), minutes: $0.get("minutes"),
                note: $0.optional("note"), state: State(rawValue: $0.get("state")) ?? .pending,
                position: $0.optional("position"), limit: $0.optional("time_off_limit"),
                decidedBy: $0.optional("decided_by"), reason: $0.optional("reason"), createdAt: $0.get("began"))
        }
    }
}

/// Applies limits and plans to requests. The waiting list is served in order, and a pending request holds its place within the limit.
struct TimeOffBook {
    let services: Services

    /// One lock for all requests, because units can share a limit.
    func lock(_ transaction: Transaction) async throws { try await transaction.lock("time-off") }

    /// - Parameter request: also counts the pending requests, apart from this one.
    func approvedMinutes(
        under limit: String, on dates: [LocalDate], pendingBeside request: Int? = nil, in database: some SQLExecutor
    ) async throws -> [LocalDate: Int] {
        try await database.query(
            "SELECT day, sum(minutes) FROM time_off, unnest(dates) AS day WHERE (state = 'approved' OR (state = 'pending' AND id <> \(request))) AND time_off_limit = \(limit) AND dates && \(dates.map(\.description))::date[] GROUP BY day"
        ).reduce(into: [:]) { $0[try $1.get("day")] = try $1.get("sum", as: Int.self) }
    }

    func plan(for code: String, in unit: String, _ database: some SQLExecutor) async throws -> TimeOffPlan? {
        try await ConfigurationStore<TimeOffPlan>(services).documents(where: "managementUnit", in: [unit], database)
            .first { $0.document.codes.contains(code) }?.document
    }

    /// Returns the days on which a request exceeds its limit.
    func fullDays(
        for request: TimeOffRequest, countsPending: Bool = true, in transaction: Transaction
    ) async throws -> [LocalDate] {
        guard let id = request.limit,
            let limit = try await ConfigurationStore<TimeOffLimit>(services).document(id, in: transaction)
        else { return [] }
        let used = try await approvedMinutes(
            under: id, on: request.dates, pendingBeside: countsPending ? request.id : nil, in: transaction)
        return request.dates.filter { used[$0, default: 0] + request.minutes > limit.minutes(on: $0) }
    }

    /// Moves the requests that fit the limit off the waiting list.
    func serveWaitingList(of limit: String?, in transaction: Transaction) async throws {
        try await lock(transaction)
        let isWaiting: SQL =
            "state = 'waitlisted' AND time_off_limit IS NOT DISTINCT FROM \(limit) AND dates[1] >= \(LocalDate(of: services.now, in: .gmt) - 1) ORDER BY id LIMIT 2000"
        var blocked: Set<LocalDate> = []
        for request in try await TimeOffRequest.all(where: isWaiting, in: transaction) {
            let full = try await fullDays(for: request, in: transaction)
            // A later, shorter request must not take the time that this one waits for.
            if full.isEmpty, blocked.isDisjoint(with: request.dates) {
                try await admit(request, in: transaction)
            } else {
                blocked.formUnion(full)
            }
        }
    }

    /// Approves a request that fits its limit if its plan allows that, and otherwise leaves it to a supervisor.
    func admit(_ request: TimeOffRequest, in transaction: Transaction) async throws {
        let plan = try await plan(for: request.code, in: request.managementUnit, transaction)
        let zone = try await PlanningUnit.of(agent: request.agent, services, in: transaction)?.zone ?? .gmt
        let isAutomatic =
            plan.map {
                $0.automatic && request.start(in: zone) > services.now
                    && request.dates[0] - LocalDate(of: request.createdAt, in: zone) >= $0.daysAhead
            }
            ?? false
        try await set(isAutomatic ? .approved : .pending, of: request, by: nil, in: transaction)
    }

    func set(
        _ state: TimeOffRequest.State, of request: TimeOffRequest, by user: Principal?, reason: String? = nil,
        in transaction: Transaction
    ) async throws {
        let division: String = try await transaction.query(
            "UPDATE time_off SET state = \(state.rawValue), decided_by = \(state == .waitlisted ? nil : user?.name), reason = \(reason) WHERE id = \(request.id) RETURNING division"
        )[0].get("division")
        let (inbox, key) = (AlertInbox(services), "time-off/\(request.id)")
        let days =
            request.dates.count == 1 ? "\(request.dates[0])" : "\(request.dates.count) days from \(request.dates[0])"
        try await inbox.resolve(key, in: transaction)
        if state == .pending {
            let alert = Alert(
                key: key, severity: .info, title: "\(request.agentName) has requested time off", detail: "\(days).",
                link: "/workforce/time-off",
                audience: .permission(.administerTimeOff, division: division.isEmpty ? nil : division))
            try await inbox.raise(alert, in: transaction)
        }
        guard user?.id != request.agent, state != .pending || request.state == .waitlisted else { return }
        let outcome =
            [.pending: "has left the waiting list", .waitlisted: "is on the waiting list"][state]
            ?? "was \(state.rawValue)"
        try await inbox.notify(
            request.agent, about: key, "Your time off \(outcome)", "\(days). \(reason ?? "")",
            link: "/activity/time-off", in: transaction)
    }
}
