import AppCore
import Foundation
import JSONDocuments
import Planning
import Workforce

enum CoachingRoutes {

    private struct NewCoachingNote: APIModel {
        static let rules = [
            "text": FieldRule(.text(1...10_000)),
            "isPrivate": FieldRule(note: "Only you can read it.", standard: false),
        ]
        let text: String
        let isPrivate: Bool
    }

    private struct CoachingDetail: APIModel {
        let appointment: Appointment
        let files: [DevelopmentFile]
        let notes: [CoachingNote]
    }

    private struct CoachingSlots: APIModel {
        static let rules = [
            "timeZone": FieldRule(
                note: "Absent if workforce management does not schedule the agent; an appointment then has only a date."
            )
        ]
        let timeZone: String?
        let slots: [Bookings.Slot]
    }

    private struct CoachingStateChange: APIModel {
        static let rules = ["state": FieldRule(.choice(["inProgress", "completed", "cancelled"]))]
        let state: Appointment.State
    }

    private static let slotCount = 10

    static var routes: [Route] {
        let path = "/coaching-appointments/{id}"
        let schedule = Access.permission(.scheduleCoaching)
        let any = Access.anyPermission([.viewActivity, .scheduleCoaching])
        let slotFields: [Schema.Field] = [
            .required("agent", .identifier), .optional("facilitator", .identifier, "By default yourself."),
            .optional("minutes", .integer(5...480), "By default 30."),
            .optional("appointment", .integer(1...1 << 50), "One that is being moved, whose own time is free."),
            Call.periodFields[0], .optional("days", .integer(1...14), "By default 7."),
        ]
        let filters: [Schema.Field] = [
            .optional("agent", .identifier), .optional("attendee", .identifier), .optional("conversation", .identifier),
            .optional("open", .choice(["true", "false"])),
        ]
        return [
            Route(
                .get, "/coaching-slots", "Find the ten times at which coaching harms the service least",
                access: schedule, query: slotFields
            ) { call, user in
                let agent = call.query["agent"] ?? ""
                let facilitator = try await actions(call, user).facilitator(call.query["facilitator"], of: agent).user
                guard let bookings = try await Bookings(agent: agent, facilitator: facilitator.id, call.services) else {
                    return CoachingSlots(timeZone: nil, slots: [])
                }
                let slots = try await bookings.bestSlots(
                    on: call.timeline(in: bookings.zone), minutes: call.query["minutes"].flatMap { Int($0) } ?? 30,
                    count: slotCount, except: call.query["appointment"].map { "coaching/\($0)" })
                return CoachingSlots(timeZone: bookings.zone.identifier, slots: slots)
            },
            Route(
                .get, "/coaching-appointments", "List coaching appointments, newest first", access: any,
                query: filters + Call.periodFields + Route.paging, handler: list),
            Route(.post, "/coaching-appointments", "Schedule coaching", access: schedule, statuses: [201]) {
                (call, user, plan: CoachingPlan) in try await actions(call, user).save(plan, as: nil)
            },
            Route(.get, path, "Read an appointment with its files and notes", access: any) { try await detail($0, $1) },
            Route(.put, path, "Change an appointment", access: schedule) { (call, user, plan: CoachingPlan) in
                try await actions(call, user).save(plan, as: read(call, user))
            },
            Route(.put, "\(path)/state", "Start, complete or cancel an appointment", access: any) {
                (call, user, change: CoachingStateChange) in
                try await actions(call, user).setState(change.state, of: Int(call["id"]))
            },
            Route(.post, "\(path)/notes", "Add a note", access: any, statuses: [201]) {
                (call, user, note: NewCoachingNote) in
                try await AppointmentStore(call.services).addNote(
                    call.services.masked(note.text), isPrivate: note.isPrivate, to: read(call, user).id, by: user)
                return try await detail(call, user)
            },
            Route(.delete, "\(path)/notes/{note}", "Delete a note of yours", access: any) { call, user in
                try await AppointmentStore(call.services).deleteNote(
                    Int(call["note"]), from: read(call, user).id, by: user)
                return NoContent()
            },
        ]
    }

    private static func actions(_ call: Call, _ user: Principal) -> AppointmentActions {
        AppointmentActions(user: user, services: call.services)
    }

    private static func read(_ call: Call, _ user: Principal) async throws -> Appointment {
        try await AppointmentStore(call.services).read(Int(call["id"]), for: user)
    }

    private static func detail(_ call: Call, _ user: Principal) async throws -> CoachingDetail {
        let appointment = try await read(call, user)
        return try await CoachingDetail(
            appointment: appointment, files: DevelopmentFileStore(call.services).files(appointment.plan.files),
            notes: AppointmentStore(call.services).notes(of: appointment.id, for: user))
    }

    @Sendable private static func list(_ call: Call, _ user: Principal) async throws -> ItemList<Appointment> {
        let dates = try await call.timeline(in: call.services.timeZone()).dates
        let filter = AppointmentStore.Filter(
            agent: call.query["agent"], attendee: call.query["attendee"], conversation: call.query["conversation"],
            isOpen: call.query["open"].map { $0 == "true" }, dates: call.query["from"] == nil ? nil : dates)
        return try await AppointmentStore(call.services).page(
            filter, for: user, before: call.descendingCursor(), limit: call.limit)
    }

}
