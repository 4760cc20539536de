import AppCore
import Database
import Foundation
import JSONDocuments
import Planning

/// A stretch of one activity in an agent's day.
struct AgendaEntry: APIModel, Equatable {
    static let rules = [
        "date": FieldRule(note: "Of its shift."), "link": FieldRule(note: "The page of an appointment."),
    ]

    let date: LocalDate
    var start: Date
    var end: Date
    let code: String
    let name: String
    let category: ActivityCategory
    var link: String?
}

/// What agents are to do. Approved time off and appointments lie over the shifts, and so apply without publishing.
struct Agenda: Sendable {
    /// By agent, in order.
    private(set) var entries: [String: [AgendaEntry]] = [:]
    private(set) var daysOff: [String: Set<LocalDate>] = [:]
    /// Appointments, and time off for a part of a day.
    private(set) var overlays: [String: [AgendaEntry]] = [:]
    /// The minutes of each whole day off whose activity code is paid.
    private(set) var paidDaysOff: [String: [LocalDate: Int]] = [:]
    private let codes: [String: ActivityCode]
    private var timeOffCodes: [String: [LocalDate: String]] = [:]

    /// Reads the time off and the appointments.
    init(
        of agents: [String], dates: Range<LocalDate>, zone: TimeZone, codes: [String: ActivityCode],
        in database: some SQLExecutor, except source: String? = nil
    ) async throws {
        self.codes = codes
        for request in try await TimeOffStore(database: database).approved(of: agents, during: dates) {
            for (date, minutes) in zip(request.dates, request.dayMinutes) where dates.contains(date) {
                guard let minute = request.from?.minutes else {
                    daysOff[request.agent, default: []].insert(date)
                    timeOffCodes[request.agent, default: [:]][date] = request.code
                    if codes[request.code]?.isPaid == true { paidDaysOff[request.agent, default: [:]][date] = minutes }
                    continue
                }
                let start = date.time(atMinute: minute, in: zone) ?? date.start(in: zone) + 60 * Double(minute)
                overlays[request.agent, default: []].append(entry(request.code, date, start, minutes: request.minutes))
            }
        }
        let period = dates.lowerBound.start(in: zone)..<dates.upperBound.start(in: zone)
        for booking in try await BookingStore(database: database).bookings(
            of: agents, startingIn: period, except: source)
        {
            overlays[booking.agent, default: []].append(
                AgendaEntry(
                    date: LocalDate(of: booking.startsAt, in: zone), start: booking.startsAt, end: booking.endsAt,
                    code: ActivityCode.coaching, name: booking.title, category: .coaching, link: booking.link))
        }
        entries = overlays.mapValues { $0.sorted { $0.start < $1.start } }
    }

    /// Also reads the day before, whose shifts can reach into the dates.
    static func published(
        for agents: [String], dates: Range<LocalDate>, _ unit: PlanningUnit?, or zone: TimeZone = .gmt,
        in database: some SQLExecutor,
        except source: String? = nil
    ) async throws -> Agenda {
        let wider = dates.lowerBound - 1..<dates.upperBound
        return try await Agenda(
            of: agents, dates: wider, zone: unit?.zone ?? zone, codes: unit?.codes ?? ActivityCode.builtIn,
            in: database, except: source
        )
        .adding(ShiftStore(database: database).published(of: agents, during: wider))
    }

    func adding(_ shifts: [Shift]) -> Agenda {
        var agenda = self
        for (agent, shifts) in Dictionary(grouping: shifts, by: \.agent) {
            var entries: [AgendaEntry] = []
            for shift in shifts {
                let parts =
                    timeOffCodes[agent]?[shift.date].map {
                        [Shift.Part(code: $0, minutes: Int(shift.end.timeIntervalSince(shift.start) / 60))]
                    } ?? shift.activities
                var start = shift.start
                for part in parts {
                    entries.append(entry(part.code, shift.date, start, minutes: part.minutes))
                    start += 60 * Double(part.minutes)
                }
            }
            for overlay in overlays[agent] ?? [] {
                entries =
                    [overlay]
                    + entries.flatMap { entry in
                        var before = entry
                        var after = entry
                        before.end = min(entry.end, overlay.start)
                        after.start = max(entry.start, overlay.end)
                        return [before, after].filter { $0.start < $0.end }
                    }
            }
            agenda.entries[agent] = entries.sorted { $0.start < $1.start }
        }
        return agenda
    }

    /// Returns the paid time of an agent's shifts and days off. A day off counts as its request does.
    func paidMinutes(of agent: String, shifts: [Shift], during dates: Range<LocalDate>) -> Int {
        let worked = shifts.filter { dates.contains($0.date) && daysOff[agent]?.contains($0.date) != true }
        return worked.reduce(0) { $0 + $1.paidMinutes(codes) } + dates.reduce(0) { $0 + (paidDaysOff[agent]?[$1] ?? 0) }
    }

    func queueTimes(of agent: String) -> [Range<Date>] {
        (entries[agent] ?? []).filter { $0.category == .onQueue }.map { $0.start..<$0.end }
    }

    private func entry(_ code: String, _ date: LocalDate, _ start: Date, minutes: Int) -> AgendaEntry {
        AgendaEntry(
            date: date, start: start, end: start + 60 * Double(minutes), code: code, name: codes[code]?.name ?? code,
            category: codes[code]?.category ?? .offQueue)
    }
}

/// A unit's agents, in teams that serve the same planning groups.
struct Teams: Sendable {
    let groups: [[Int]]
    let team: [String: Int]

    init(_ abilities: [String: [Int]]) {
        groups = Set(abilities.values).sorted { $0.lexicographicallyPrecedes($1) }
        let positions = Dictionary(uniqueKeysWithValues: groups.enumerated().map { ($1, $0) })
        team = abilities.compactMapValues { positions[$0] }
    }

    /// An agent counts for a slot if the times include its middle.
    func coverage(need: [[Int]], on timeline: Timeline, times: (String) -> [Range<Date>]) -> Coverage {
        var coverage = Coverage(need: need, teams: groups)
        for (agent, team) in team.sorted(by: { $0.key < $1.key }) {
            for slot in times(agent).flatMap(timeline.slots) { coverage.change(team, at: slot, adds: true) }
        }
        return coverage
    }
}

extension Timeline {
    /// Returns the slots whose middle is in a period.
    func slots(in period: Range<Date>) -> Range<Int> {
        slot(at: period.lowerBound + 449)..<slot(at: period.upperBound + 449)
    }
}
