import Alerts
import AppCore
import Database
import Foundation
import JSONDocuments
import Planning
import TandemSDK
import Workforce

enum CoachingRoutes {
    private struct CoachingNote: APIModel {
        let id: Int
        let author: String
        let authorName: String
        let isPrivate: Bool
        let text: String
        let time: Date
    }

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

    private static let (slotCount, noteLimit) = (10, 200)

    static var routes: [Route] {
        let (path, schedule) = ("/coaching-appointments/{id}", Access.permission(.scheduleCoaching))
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
                let facilitator = try await facilitator(call.query["facilitator"], of: agent, user, call.services).user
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
                (call, user, plan: CoachingPlan) in try await save(plan, as: nil, call, user)
            },
            Route(.get, path, "Read an appointment with its files and notes", access: any) { try await detail($0, $1) },
            Route(.put, path, "Change an appointment", access: schedule) { (call, user, plan: CoachingPlan) in
                try await save(plan, as: read(call, user, in: call.services.database), call, user)
            },
            Route(.put, "\(path)/state", "Start, complete or cancel an appointment", access: any, handler: setState),
            Route(.post, "\(path)/notes", "Add a note", access: any, statuses: [201]) {
                (call, user, note: NewCoachingNote) in
                let id = try await read(call, user, in: call.services.database).id
                let rows = try await call.services.database.query(
                    """
                    INSERT INTO coaching_notes (appointment, author, author_name, is_private, text, time) SELECT \(id), \(user.id), \(user.name), \(note.isPrivate), \(note.text), \(call.services.now)
                    FROM coaching_notes WHERE appointment = \(id) AND author = \(user.id) HAVING count(*) < \(noteLimit) RETURNING 1
                    """)
                guard !rows.isEmpty else {
                    throw Problem.conflict("You can add at most \(noteLimit) notes to an appointment.")
                }
                return try await detail(call, user)
            },
            Route(.delete, "\(path)/notes/{note}", "Delete a note of yours", access: any) { call, user in
                let isOwn: SQL =
                    "appointment = \(try await read(call, user, in: call.services.database).id) AND id = \(Int(call["note"])) AND author = \(user.id)"
                guard
                    try await !call.services.database.query(
                        "DELETE FROM coaching_notes WHERE \(sql: isOwn) RETURNING 1"
                    ).isEmpty
                else { throw Problem.notFound("such note of yours") }
                return NoContent()
            },
        ]
    }

    private static func read(
        _ call: Call, _ user: Principal, locks: Bool = false, in database: some SQLExecutor
    ) async throws -> Appointment {
        let condition: SQL =
            "id = \(Int(call["id"])) AND \(sql: Appointment.isVisible(to: user)) \(raw: locks ? "FOR UPDATE" : "")"
        guard let found = try await Appointment.all(where: condition, in: database).first else {
            throw Problem.notFound("such appointment")
        }
        return found
    }

    private static func detail(_ call: Call, _ user: Principal) async throws -> CoachingDetail {
        let database = call.services.database
        let appointment = try await read(call, user, in: database)
        let notes = try await database.query(
            "SELECT * FROM coaching_notes WHERE appointment = \(appointment.id) AND (author = \(user.id) OR NOT is_private) ORDER BY id"
        ).map {
            try CoachingNote(
                id: $0.get("id"), author: $0.get("author"), authorName: $0.get("author_name"),
                isPrivate: $0.get("is_private"), text: $0.get("text"), time: $0.get("time"))
        }
        return CoachingDetail(
            appointment: appointment,
            files: try await DevelopmentFile.all(where: "id = ANY(\(appointment.plan.files))", in: database),
            notes: notes)
    }

    @Sendable private static func list(_ call: Call, _ user: Principal) async throws -> ItemList<Appointment> {
        let dates = try call.timeline(in: .gmt).dates
        let conditions: [SQL?] = try [
            Appointment.isVisible(to: user), "id < \(call.descendingCursor())",
            call.query["agent"].map { "agent = \($0)" }, call.query["attendee"].map { "\($0) IN (agent, facilitator)" },
            call.query["conversation"].map { "conversations && \([$0])::text[]" },
            call.query["open"].map { "(state IN ('scheduled', 'inProgress')) = \($0)" },
            call.query["from"].map { _ in "day >= \(dates.lowerBound) AND day < \(dates.upperBound)" },
        ]
        let items = try await Appointment.all(
            where: "\(sql: conditions.compactMap(\.self).joined(" AND ")) ORDER BY id DESC LIMIT \(call.limit + 1)",
            in: call.services.database)
        return ItemList(items, limit: call.limit) { "\($0.id)" }
    }

    private static func facilitator(
        _ id: String?, of agent: String, _ user: Principal, _ services: Services
    ) async throws -> (user: Principal, division: String) {
        let division = try await user.division(ofAgent: agent, at: "/agent", services)
        guard
            let facilitator = id ?? user.id == user.id ? user : try await services.sessions.currentPrincipal(id ?? ""),
            facilitator.id != agent,
            facilitator.has(.viewActivity) || facilitator.has(.scheduleCoaching),
            facilitator.sees(division.isEmpty ? nil : division)
        else { throw Problem.invalid("/facilitator", "must be another user of the agent's division") }
        return (facilitator, division)
    }

    private static func save(
        _ given: CoachingPlan, as old: Appointment?, _ call: Call, _ user: Principal
    ) async throws -> Appointment {
        let (services, now) = (call.services, call.services.now)
        guard old?.isOpen != false else { throw Problem.conflict("The appointment is \(old?.state.rawValue ?? "").") }
        guard old?.plan.agent ?? given.agent == given.agent else {
            throw Problem.invalid("/agent", "cannot change, because the notes are about this agent")
        }
        let (facilitator, division) = try await facilitator(given.facilitator, of: given.agent, user, services)
        let bookings = try await Bookings(agent: given.agent, facilitator: facilitator.id, services)
        var plan = given
        plan.facilitator = nil
        plan.conversations = []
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
        let usable =
            try await DevelopmentFile.all(
                where: "id = ANY(\(given.files)) AND owner = \(user.id)", in: services.database
            ).map(\.id) + (old?.plan.files ?? [])
        if let index = given.files.firstIndex(where: { !usable.contains($0) }) {
            throw Problem.invalid("/files/\(index)", "is not a file that you have uploaded")
        }
        for (index, id) in given.conversations.enumerated() where old?.plan.conversations.contains(id) != true {
            guard try await services.cluster.client(for: user).conversationIfPresent(id) != nil else {
                throw Problem.invalid("/conversations/\(index)", "names no conversation that you may see")
            }
        }
        return try await services.database.transaction { [plan] transaction in
            let values: SQL =
                "\(given.agent), \(facilitator.id), \(facilitator.name), \(division), \(plan.date), \(try plan.encodedText()), \(given.files), \(given.conversations)"
            let columns: SQL = "(agent, facilitator, facilitator_name, division, day, plan, files, conversations)"
            let statement: SQL =
                old.map {
                    "UPDATE coaching_appointments SET \(sql: columns) = (\(sql: values)) WHERE id = \($0.id) AND state IN ('scheduled', 'inProgress')"
                }
                ?? "INSERT INTO coaching_appointments \(sql: columns) VALUES (\(sql: values))"
            guard let id: Int = try await transaction.query("\(sql: statement) RETURNING id").first?.get("id") else {
                throw Problem.conflict("The appointment has ended.")
            }
            let saved = try await Appointment.all(where: "id = \(id)", in: transaction)[0]
            guard isMoved else { return saved }
            try await Bookings.release(saved.source, in: transaction)
            if let start = plan.start {
                try await bookings?.book(
                    start..<start + 60 * Double(plan.minutes), for: saved.source, title: "Coaching",
                    link: "/activity/\(saved.source)", in: transaction)
            }
            try await notify(
                saved, old == nil ? "Coaching is scheduled" : "Coaching has moved", services, in: transaction)
            return saved
        }
    }

    @Sendable private static func setState(
        _ call: Call, _ user: Principal, _ change: CoachingStateChange
    ) async throws -> Appointment {
        try await call.services.database.transaction { transaction in
            let appointment = try await read(call, user, locks: true, in: transaction)
            guard appointment.state != change.state else { return appointment }
            guard appointment.isOpen else {
                throw Problem.conflict("The appointment is \(appointment.state.rawValue).")
            }
            if change.state == .cancelled, user.id != appointment.plan.facilitator {
                try user.require(.scheduleCoaching)
            }
            try await transaction.query(
                "UPDATE coaching_appointments SET state = \(change.state.rawValue) WHERE id = \(appointment.id)")
            // Only whoever could cancel it frees its time by completing it early.
            let isEarly =
                change.state == .completed && appointment.plan.start ?? .distantPast > call.services.now
                && user.id != appointment.plan.agent
            if change.state == .cancelled || isEarly { try await Bookings.release(appointment.source, in: transaction) }
            if change.state == .cancelled {
                try await notify(appointment, "Coaching is cancelled", call.services, in: transaction)
            }
            return try await read(call, user, in: transaction)
        }
    }

    /// The title stays out of the alert, because it can name a customer.
    private static func notify(
        _ appointment: Appointment, _ title: String, _ services: Services, in transaction: Transaction
    ) async throws {
        let detail =
            "\(appointment.agentName) with \(appointment.facilitatorName) on \(appointment.plan.date?.description ?? "")."
        for case let user? in [appointment.plan.agent, appointment.plan.facilitator] {
            try await AlertInbox(services).notify(
                user, about: appointment.source, title, detail, link: "/activity/\(appointment.source)", in: transaction
            )
        }
    }
}
