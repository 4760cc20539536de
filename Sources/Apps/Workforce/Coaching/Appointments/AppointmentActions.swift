import Alerts
import AppCore
import Database
import Foundation
import JSONDocuments
import Planning
import TandemSDK
import Workforce

/// A user's changes to appointments, with their bookings and alerts.
struct AppointmentActions {
    let user: Principal
    let services: Services

    func facilitator(_ id: String?, of agent: String) async throws -> (user: Principal, division: String) {
        let division = try await user.division(ofAgent: agent, at: "/agent", services)
        guard
            let facilitator = id ?? user.id == user.id ? user : try await services.sessions.currentPrincipal(id ?? ""),
            facilitator.id != agent,
            facilitator.has(.viewActivity) || facilitator.has(.scheduleCoaching),
            facilitator.sees(division.isEmpty ? nil : division)
        else { throw Problem.invalid("/facilitator", "must be another user of the agent's division") }
        return (facilitator, division)
    }

    func save(_ given: CoachingPlan, as old: Appointment?) async throws -> Appointment {
        let now = services.now
        guard old?.isOpen != false else { throw Problem.conflict("The appointment is \(old?.state.rawValue ?? "").") }
        guard old?.plan.agent ?? given.agent == given.agent else {
            throw Problem.invalid("/agent", "cannot change, because the notes are about this agent")
        }
        let (facilitator, division) = try await facilitator(given.facilitator, of: given.agent)
        let bookings = try await Bookings(agent: given.agent, facilitator: facilitator.id, services)
        var plan = given

        plan.timeZone = bookings?.zone.identifier
        if let start = given.start, let bookings { plan.date = LocalDate(of: start, in: bookings.zone) }
        let isMoved =
            (old?.plan.date, old?.plan.start, old?.plan.minutes, old?.plan.facilitator) != (
                plan.date, plan.start, plan.minutes, facilitator.id
            )
        if isMoved {
            guard given.start ?? .distantFuture > now else {
                throw Problem.invalid("/start", "must not be in the past")
            }
            guard given.start == nil || bookings != nil else {
                throw Problem.invalid("/start", "needs an agent whom workforce management schedules; give only a date")
            }
            // Without a time zone, a date is past once it has ended everywhere.
            let today = bookings.map { LocalDate(of: now, in: $0.zone) } ?? LocalDate(of: now - 12 * 3_600, in: .gmt)
            guard plan.date ?? today >= today else { throw Problem.invalid("/date", "must not be in the past") }
        }
        try await checkReferences(of: given, changedFrom: old)
        return try await services.database.transaction { [plan] transaction in
            let saved = try await AppointmentStore(services, in: transaction).save(
                plan, as: old?.id, facilitator: facilitator, division: division)
            guard isMoved else { return saved }
            try await Bookings.release(saved.source, in: transaction)
            if let start = plan.start {
                try await bookings?.book(
                    start..<start + 60 * Double(plan.minutes), for: saved.source, title: "Coaching",
                    link: "/activity/\(saved.source)", in: transaction)
            }
            try await notify(
                saved, old == nil ? "Coaching is scheduled" : "Coaching has moved", in: transaction)
            return saved
        }
    }

    private func checkReferences(of given: CoachingPlan, changedFrom old: Appointment?) async throws {
        let usable =
            try await DevelopmentFileStore(services).files(given.files, ownedBy: user.id).map(\.id)
            + (old?.plan.files ?? [])
        if let index = given.files.firstIndex(where: { !usable.contains($0) }) {
            throw Problem.invalid("/files/\(index)", "is not a file that you have uploaded")
        }
        for (index, id) in given.conversations.enumerated() where old?.plan.conversations.contains(id) != true {
            guard try await services.cluster.client(for: user).conversationIfPresent(id) != nil else {
                throw Problem.invalid("/conversations/\(index)", "names no conversation that you may see")
            }
        }
    }

    func setState(_ state: Appointment.State, of id: Int?) async throws -> Appointment {
        try await services.database.transaction { transaction in
            let store = AppointmentStore(services, in: transaction)
            let appointment = try await store.read(id, for: user, locks: true)
            guard appointment.state != state else { return appointment }
            guard appointment.isOpen else {
                throw Problem.conflict("The appointment is \(appointment.state.rawValue).")
            }
            if state == .cancelled, user.id != appointment.plan.facilitator {
                try user.require(.scheduleCoaching)
            }
            try await store.setState(state, of: appointment.id)
            // Only whoever could cancel it frees its time by completing it early.
            let isEarly =
                state == .completed && appointment.plan.start ?? .distantPast > services.now
                && user.id != appointment.plan.agent
            if state == .cancelled || isEarly { try await Bookings.release(appointment.source, in: transaction) }
            if state == .cancelled {
                try await notify(appointment, "Coaching is cancelled", in: transaction)
            }
            return try await store.read(id, for: user)
        }
    }

    /// The title stays out of the alert, because it can name a customer.
    private func notify(_ appointment: Appointment, _ title: String, in transaction: Transaction) async throws {
        let date = appointment.plan.date?.description ?? ""
        let detail = "\(appointment.agentName) with \(appointment.facilitatorName) on \(date)."
        for case let user? in [appointment.plan.agent, appointment.plan.facilitator] {
            try await AlertInbox(services).notify(
                user, about: appointment.source, title, detail, link: "/activity/\(appointment.source)", in: transaction
            )
        }
    }
}
