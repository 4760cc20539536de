import Alerts
import AppCore
import Database
import Foundation
import Planning

/// Applies limits and plans to requests. The waiting list is served in order, and a pending request holds its place
/// within the limit.
struct TimeOffBook {
    let services: Services

    /// One lock for all requests, because units can share a limit.
    func lock(_ transaction: Transaction) async throws { try await transaction.lock("time-off") }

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
        let used = try await TimeOffStore(database: transaction).approvedMinutes(
            under: id, on: request.dates, pendingBeside: countsPending ? request.id : nil)
        return zip(request.dates, request.dayMinutes)
            .filter { date, minutes in minutes > 0 && used[date, default: 0] + minutes > limit.minutes(on: date) }.map(
                \.0)
    }

    /// Moves the requests that fit the limit off the waiting list.
    func serveWaitingList(of limit: String?, in transaction: Transaction) async throws {
        try await lock(transaction)
        let waiting = try await TimeOffStore(database: transaction).waitingList(of: limit, services)
        var blocked: Set<LocalDate> = []
        for request in waiting {
            let full = try await fullDays(for: request, in: transaction)
            // A later, shorter request must not take the time that this one waits for.
            if full.isEmpty, blocked.isDisjoint(with: request.workdays) {
                try await admit(request, in: transaction)
            } else {
                blocked.formUnion(full)
            }
        }
    }

    /// Approves a request that fits its limit if its plan allows that, and otherwise leaves it to a supervisor.
    func admit(_ request: TimeOffRequest, in transaction: Transaction) async throws {
        let plan = try await plan(for: request.code, in: request.managementUnit, transaction)
        let zone = try await services.timeZone(
            preferring: PlanningUnit.of(agent: request.agent, services, in: transaction)?.zone)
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
        let division = try await TimeOffStore(database: transaction).setState(
            state, of: request.id, decidedBy: state == .waitlisted ? nil : user?.name, reason: reason)
        let inbox = AlertInbox(services)
        let key = "time-off/\(request.id)"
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
        let event: PushNotice.Event =
            state == .approved ? .timeOffApproved : state == .denied ? .timeOffDenied : .timeOffChanged
        try await PushNotice(event, link: "/activity/time-off", tag: key)
            .send(to: [request.agent], services, in: transaction)
    }
}
