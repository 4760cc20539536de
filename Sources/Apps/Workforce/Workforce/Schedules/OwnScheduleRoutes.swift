import AppCore
import Cryptography
import Foundation
import Hummingbird
import JSONDocuments
import Planning

/// The caller's own published schedule.
enum OwnScheduleRoutes {
    private struct OwnSchedule: APIModel {
        static let rules = [
            "timeZone": FieldRule(note: "Of the business unit; absent for a user who is in none."),
            "timeOffCodes": FieldRule(note: "Those that can be requested."),
        ]
        let timeZone: String?
        let today: LocalDate
        let weekStart: Weekday
        let shifts: [Shift]
        let entries: [AgendaEntry]
        let daysOff: [LocalDate]
        let paidMinutes: Int
        let timeOffCodes: [Activity]
        let canTrade: Bool
        let preferences: ShiftPreferences
        let hasCalendarLink: Bool
    }

    private struct CalendarLink: APIModel {
        let url: String
    }

    private static let calendarDaysBack = 14
    private static let calendarDays = 112

    static var routes: [Route] {
        let path = "/my-schedule"
        let own = Access.permission(.readOwnSchedule)
        return [
            Route(.get, path, "Read your published schedule", access: own, query: Call.periodFields, handler: read),
            Route(.put, "\(path)/preferences", "Set your preferred days off and hours", access: own) {
                (call, user, input: ShiftPreferences) in
                try await AgentSettingsStore(database: call.services.database).setPreferences(input, of: user.id)
                return input
            },
            Route(
                .post, "\(path)/calendar-link", "Make a secret link for your calendar; an earlier one stops working",
                access: own, statuses: [201]
            ) { call, user in
                let token = Signer.randomID()
                try await call.services.database.transaction {
                    try await AgentSettingsStore(database: $0)
                        .setCalendarToken(hash: hash(token), of: user.id, call.services.hub)
                }
                return CalendarLink(url: "\(call.services.settings.apiURL)/calendars/\(token)")
            },
            Route(.delete, "\(path)/calendar-link", "Stop your calendar link", access: own) { call, user in
                try await call.services.database.transaction {
                    try await AgentSettingsStore(database: $0).setCalendarToken(
                        hash: nil, of: user.id, call.services.hub)
                }
                return NoContent()
            },
            Route(.get, "/calendars/{token}", "Read a schedule as iCalendar", access: .open, output: .bytes) {
                call, _ in try await calendar(call)
            },
        ]
    }

    private static func hash(_ token: String) -> String { Secrets.hex(Secrets.sha256(Array(token.utf8))) }

    @Sendable private static func read(_ call: Call, _ user: Principal) async throws -> OwnSchedule {
        let database = call.services.database
        let unit = try await PlanningUnit.of(agent: user.id, call.services, in: database)
        let zone = try await call.services.timeZone(preferring: unit?.zone)
        let timeline = try call.timeline(in: zone)
        let agenda = try await Agenda.published(for: [user.id], dates: timeline.dates, unit, or: zone, in: database)
        let shifts = try await ShiftStore(database: database).published(of: [user.id], during: timeline.dates)
        let settings = try await AgentSettingsStore(database: database).settings(of: user.id)
        return try OwnSchedule(
            timeZone: unit?.business.timeZone, today: LocalDate(of: call.services.now, in: timeline.zone),
            weekStart: unit?.business.weekStart ?? .monday, shifts: shifts,
            entries: (agenda.entries[user.id] ?? []).filter { $0.end > timeline.start },
            daysOff: timeline.dates.filter { agenda.daysOff[user.id]?.contains($0) == true },
            paidMinutes: agenda.paidMinutes(of: user.id, shifts: shifts, during: timeline.dates),
            timeOffCodes: Activity.list(unit?.codes ?? [:]).filter { $0.category == .timeOff },
            canTrade: user.has(.tradeShifts) && unit?.settings(of: user.id)?.trading.enabled == true,
            preferences: settings?.preferences ?? ShiftPreferences(json: [:]),
            hasCalendarLink: settings?.hasCalendarLink ?? false)
    }

    /// A shift is one event, with its activities in the description. Appointments and time off are events of their own.
    private static func calendar(_ call: Call) async throws -> Response {
        let services = call.services
        guard
            let agent = try await AgentSettingsStore(database: services.database).agent(
                withCalendarToken: hash(call["token"])),
            try await services.sessions.currentPrincipal(agent)?.has(.readOwnSchedule) == true
        else { throw Problem.notFound("such calendar") }
        let unit = try await PlanningUnit.of(agent: agent, services, in: services.database)
        let zone = try await services.timeZone(preferring: unit?.zone)
        let first = LocalDate(of: services.now, in: zone) - calendarDaysBack
        let agenda = try await Agenda.published(
            for: [agent], dates: first..<first + calendarDays, unit, or: zone, in: services.database)
        var file = CalendarFile(name: "Tandem schedule", owner: hash(agent), now: services.now)
        let overlays = agenda.overlays[agent] ?? []
        let daysOff = agenda.daysOff[agent] ?? []
        for date in daysOff.sorted() { file.add(id: "off-\(date)", "Time off", on: date) }
        for overlay in overlays {
            file.add(
                id: "\(overlay.code)-\(Int(overlay.start.timeIntervalSince1970))", overlay.name,
                during: overlay.start..<overlay.end)
        }
        let clock = Date.ISO8601FormatStyle(timeZone: zone).time(includingFractionalSeconds: false)
        let shifts = try await ShiftStore(database: services.database).published(
            of: [agent], during: first..<first + calendarDays)
        for shift in shifts where !daysOff.contains(shift.date) {
            let lines = (agenda.entries[agent] ?? []).filter { $0.start < shift.end && $0.end > shift.start }.map {
                "\(clock.format($0.start).prefix(5)) \($0.name)"
            }
            file.add(
                id: "shift-\(shift.date)", "Shift", during: shift.start..<shift.end,
                description: lines.joined(separator: "\n"))
        }
        return Response(
            file: "schedule.ics", type: "text/calendar; charset=utf-8",
            body: .init(byteBuffer: .init(bytes: file.bytes)))
    }
}
