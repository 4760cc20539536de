import AppCore
import Foundation
import Hummingbird
import JSONDocuments
import NIOPosix
import Planning
import TextFiles

/// The shifts of a schedule, and how they cover the need.
enum ShiftRoutes {
    private struct AgentShifts: APIModel {
        static let rules = [
            "daysOff": FieldRule(note: "Approved time off, which replaces a shift."),
            "overlays": FieldRule(note: "Appointments, and time off for a part of a day."),
            "paidDaysOff": FieldRule(note: "The paid minutes of each of the days off."),
            "paidMinutes": FieldRule(note: "Of the shifts that are worked, and of the days off."),
            "warnings": FieldRule(note: "Of the whole schedule."),
        ]
        let agent: String
        let name: String
        let shifts: [Shift]
        let daysOff: [LocalDate]
        let overlays: [AgendaEntry]
        let paidDaysOff: [Int]
        let paidMinutes: Int
        let warnings: [ScheduleWarning]
    }

    private struct AgentDay: APIModel {
        static let rules = ["agent": FieldRule(.identifier)]
        let agent: String
        let date: LocalDate
    }

    private struct ShiftChanges: APIModel {
        static let rules = [
            "revision": FieldRule(note: "The one that was read."), "remove": FieldRule(standard: [], count: 0...500),
            "set": FieldRule(note: "Each replaces its agent's shift of that day.", standard: [], count: 0...500),
        ]
        let revision: Int
        let remove: [AgentDay]
        let set: [Shift]
    }

    private struct GroupCoverage: APIModel {
        static let rules = [
            "estimated": FieldRule(note: "The agents that the formulas need."),
            "required": FieldRule(note: "The same, corrected by replays."),
            "scheduled": FieldRule(note: "Agents who serve several groups count where they are needed most."),
            "expected": FieldRule(note: "The last replay."),
            "meetsGoal": FieldRule(note: "In the last replay, over these days."),
        ]
        let group: String
        let name: String
        let goalPercent: Double
        let offered: [Double]
        let estimated: [Int]
        let required: [Int]
        let scheduled: [Int]
        let expected: ReplayCounts?
        let meetsGoal: Bool?
    }

    private struct ScheduleCoverage: APIModel {
        static let rules = [
            "startsAt": FieldRule(note: "The time of the first value. Each is for a real quarter-hour.")
        ]
        let startsAt: Date
        let timeZone: String
        let paidHours: Double
        let groups: [GroupCoverage]
    }

    static var routes: [Route] {
        let path = "/work-schedules/{id}"
        let read = Access.permission(.readWorkforce)
        let period: [Schema.Field] = [
            .optional("from", LocalDate.schema, "By default the first day."),
            .optional("days", .integer(1...42), "By default 7."),
        ]
        return [
            Route(
                .get, "\(path)/shifts", "List the agents with their shifts as the planner sees them", access: read,
                query: period + [
                    .optional("managementUnit", .identifier), .optional("agent", .identifier),
                    .optional("group", .identifier, "A planning group that they can serve."),
                    .optional("warnings", .choice(["true"]), "Only those who break their work plan."),
                    .optional("byStartOn", LocalDate.schema, "Sorts by the start of that day's shift."), Route.search,
                ] + Route.paging, handler: list),
            Route(
                .post, "\(path)/shifts", "Add, change, move, swap or remove shifts",
                access: .permission(.planSchedules), handler: change),
            Route(
                .post, "\(path)/copy-week", "Replace a week's shifts with those of another week",
                access: .permission(.planSchedules)
            ) { (call, user, copy: WeekCopy) in
                try await Schedule.change(call, user) { try await copy.apply(to: $0, $1, call.services, in: $2) }
            },
            Route(
                .get, "\(path)/coverage", "Compare the shifts with the need", access: read, query: period,
                handler: coverage),
            Route(
                .get, "\(path)/export", "Download a schedule's activities as CSV", access: read, output: .bytes,
                handler: export),
        ]
    }

    private static func dates(_ call: Call, _ schedule: Schedule, _ unit: PlanningUnit) throws -> Range<LocalDate> {
        let asked = try call.timeline(in: unit.zone)
        return (call.query["from"] == nil ? schedule.start..<schedule.start + asked.days : asked.dates).clamped(
            to: schedule.dates)
    }

    @Sendable private static func list(_ call: Call, _ user: Principal) async throws -> ItemList<AgentShifts> {
        let (schedule, unit) = try await Schedule.load(call, user)
        let database = call.services.database
        let dates = try dates(call, schedule, unit)
        // Those who have left the unit are listed while they have shifts.
        let scheduled = try await ShiftStore(database: database).agents(inDraftOf: schedule.id)
        let names = try await Staff.names(of: Array(Set(scheduled).union(unit.members.keys)), in: database)
        let wanted = call.query["q"]?.lowercased() ?? ""
        let skipped = max(0, call.query["cursor"].flatMap { Int($0) } ?? 0)
        var found = names.filter { id, name in
            call.query["agent"] ?? id == id
                && (call.query["managementUnit"] ?? unit.members[id]?.unit) == unit.members[id]?.unit
                && (wanted.isEmpty || "\(id) \(name)".lowercased().contains(wanted))
        }
        if let id = call.query["group"] {
            let group = unit.groups.firstIndex { $0.id == id } ?? -1
            let abilities = try await Staff(call.services, division: unit.business.division).abilities(in: unit)
            found = found.filter { abilities[$0.key]?.contains(group) == true }
        }
        if call.query["warnings"] != nil {
            let all = try await WorkHistory(
                around: schedule, isPublished: false, agents: Array(found.keys), unit, in: database)
            found = found.filter { !all.breaches(of: $0.key).isEmpty }
        }
        let day = try await ShiftStore(database: database).draft(
            of: schedule.id, on: call.query["byStartOn"].flatMap { LocalDate($0) })
        let starts = Dictionary(uniqueKeysWithValues: day.map { ($0.agent, $0.start) })
        let page = found.sorted {
            (starts[$0.key] ?? .distantFuture, $0.value, $0.key) < (starts[$1.key] ?? .distantFuture, $1.value, $1.key)
        }.dropFirst(skipped).prefix(call.limit + 1)
        let history = try await WorkHistory(
            around: schedule, isPublished: false, agents: page.map(\.key), unit, in: database)
        let items = page.map { agent, name in
            let shifts = dates.compactMap { history.shifts[agent]?[$0] }
            let daysOff = dates.filter { history.agenda.daysOff[agent]?.contains($0) == true }
            return AgentShifts(
                agent: agent, name: name, shifts: shifts, daysOff: daysOff,
                overlays: (history.agenda.overlays[agent] ?? []).filter { dates.contains($0.date) },
                paidDaysOff: daysOff.map { history.agenda.paidDaysOff[agent]?[$0] ?? 0 },
                paidMinutes: history.agenda.paidMinutes(of: agent, shifts: shifts, during: dates),
                warnings: history.breaches(of: agent)
            )
        }
        return ItemList(items, limit: call.limit) { _ in "\(skipped + call.limit)" }
    }

    /// A change may break a work plan, which shows as a warning. Shifts may not overlap.
    @Sendable private static func change(
        _ call: Call, _ user: Principal, _ input: ShiftChanges
    ) async throws -> Schedule {
        try await Schedule.change(call, user) { schedule, unit, transaction in
            try schedule.requireRevision(input.revision)
            let days = input.remove.map { ($0.agent, $0.date) } + input.set.map { ($0.agent, $0.date) }
            var shifts = try await WorkHistory(
                around: schedule, isPublished: false, agents: Array(Set(input.set.map(\.agent))), unit, in: transaction
            ).shifts
            for (agent, date) in days { shifts[agent]?[date] = nil }
            for (index, shift) in input.set.enumerated() {
                func expect(_ isMet: Bool, _ field: String, _ detail: String) throws {
                    if !isMet { throw Problem.invalid("/set/\(index)/\(field)", detail) }
                }
                try expect(unit.members[shift.agent] != nil, "agent", "is not in the business unit")
                try expect(schedule.dates.contains(shift.date), "date", "is not a day of the schedule")
                try expect(
                    LocalDate(of: shift.start, in: unit.zone) == shift.date, "start",
                    "must be on \(shift.date) in \(unit.business.timeZone)")
                try expect(
                    shift.start.timeIntervalSince1970.truncatingRemainder(dividingBy: 300) == 0, "start",
                    "must be on a multiple of 5 minutes")
                try expect(shift.end <= shift.start + 86_400, "activities", "must not last more than 24 hours")
                for (number, part) in shift.activities.enumerated() {
                    try expect(unit.codes[part.code] != nil, "activities/\(number)/code", "names no activity code")
                    try expect(
                        part.minutes.isMultiple(of: 5), "activities/\(number)/minutes", "must be a multiple of 5")
                }
                let clash = (shift.date - 1...shift.date + 1).compactMap { shifts[shift.agent]?[$0] }.first {
                    $0.date == shift.date || ($0.start < shift.end && shift.start < $0.end)
                }
                if let clash { try expect(false, "start", "overlaps the agent's shift of \(clash.date)") }
                shifts[shift.agent, default: [:]][shift.date] = shift
            }
            let store = ShiftStore(database: transaction)
            try await store.delete(days, fromDraftOf: schedule.id)
            try await store.insert(input.set, into: schedule.id, isPublished: false)
            try await EditedShifts(database: transaction).add(input.set, in: schedule.id)
            try await ScheduleStore(database: transaction).revise(schedule.id)
        }
    }

    @Sendable private static func coverage(_ call: Call, _ user: Principal) async throws -> ScheduleCoverage {
        let (schedule, unit) = try await Schedule.load(call, user)
        let database = call.services.database
        let dates = try dates(call, schedule, unit)
        let shown = Timeline(from: dates.lowerBound, days: dates.count, in: unit.zone)
        let wider = dates.lowerBound - 1..<dates.upperBound
        let first = unit.timeline(from: schedule.start, weeks: schedule.weeks).slot(at: shown.start)
        let slots = first..<first + shown.count
        let (workloads, corrections) = try await schedule.demand(of: unit, in: database)
        let teams = Teams(try await Staff(call.services, division: unit.business.division).abilities(in: unit))
        let shifts = try await ShiftStore(database: database).planned(
            in: schedule, of: Array(unit.members.keys), during: wider)
        let agenda = try await Agenda(
            of: Array(unit.members.keys), dates: wider, zone: unit.zone, codes: unit.codes, in: database)
        let replays = try await ScheduleStore(database: database).replays(of: schedule.id)
        return try await NIOThreadPool.singleton.runIfActive {
            let need = zip(workloads, corrections).map { $0.need(corrections: $1, in: slots) }
            let staffed = teams.coverage(need: need, on: shown, times: agenda.adding(shifts).queueTimes).staffed
            let groups = zip(unit.groups, workloads).enumerated().map { index, pair in
                let ((id, group), workload) = pair
                let expected = schedule.checkedRevision == nil ? nil : replays[id]?.slice(slots)
                return GroupCoverage(
                    group: id, name: group.name, goalPercent: (100 * workload.goal.level).rounded(),
                    offered: Array(workload.offered[slots]),
                    estimated: corrections[index].isEmpty ? need[index] : workload.need(corrections: [], in: slots),
                    required: need[index], scheduled: staffed[index],
                    expected: expected, meetsGoal: expected?.service.map { workload.miss($0) <= 0 })
            }
            let paid = shifts.filter { dates.contains($0.date) }.reduce(0) { $0 + $1.paidMinutes(unit.codes) }
            return ScheduleCoverage(
                startsAt: shown.start, timeZone: unit.business.timeZone, paidHours: Double(paid) / 60, groups: groups)
        }
    }

    @Sendable private static func export(_ call: Call, _ user: Principal) async throws -> Response {
        let (schedule, unit) = try await Schedule.load(call, user)
        let database = call.services.database
        let shifts = try await ShiftStore(database: database).draft(of: schedule.id)
        let names = try await Staff.names(of: Array(Set(shifts.map(\.agent))), in: database)
        let agenda = try await Agenda(
            of: Array(names.keys), dates: schedule.dates, zone: unit.zone, codes: unit.codes, in: database
        ).adding(shifts)
        let format = Date.ISO8601FormatStyle(timeZoneSeparator: .colon, timeZone: unit.zone)
        var text = "\u{FEFF}agent,name,date,start,end,activity,paid,work\r\n"
        for (agent, entries) in agenda.entries.sorted(by: { $0.key < $1.key }) {
            for entry in entries {
                let code = unit.codes[entry.code]
                let cells = [
                    CSVCell.quoted(agent), CSVCell.quoted(names[agent] ?? agent), "\(entry.date)",
                    format.format(entry.start), format.format(entry.end), CSVCell.quoted(entry.name),
                    "\(code?.isPaid ?? false)", "\(code?.isWork ?? false)",
                ]
                text += cells.joined(separator: ",") + "\r\n"
            }
        }
        return Response(
            file: "schedule-\(schedule.start).csv", type: "text/csv; charset=utf-8",
            body: .init(byteBuffer: .init(string: text)))
    }
}
