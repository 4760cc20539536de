import AppCore
import Database
import Foundation
import Planning

/// The exchange of a matched trade's shifts.
struct ShiftExchange {
    private let trade: ShiftTrade
    private let unit: PlanningUnit
    /// Each shift with the agent who gets it, and its schedule.
    private var moves: [(shift: Shift, to: String, schedule: Schedule)] = []
    /// The breaches of work plans in the weeks of the trade, and those that it would add.
    private var breaches: [String] = []

    /// - Throws: a 409 ``Problem`` if the trade is impossible.
    init(
        _ trade: ShiftTrade, with partner: String, _ unit: PlanningUnit, now: Date, in transaction: Transaction
    ) async throws {
        self.trade = trade
        self.unit = unit
        for case (let shift?, let receiver) in [(trade.offered, partner), (trade.returned, trade.agent)] {
            guard shift.start > now else { throw Problem.conflict("The shift of \(shift.date) has begun.") }
            guard
                let schedule = try await ScheduleStore(database: transaction).published(
                    in: unit.id, during: shift.date..<shift.date + 1
                ).first
            else { throw Problem.conflict("The schedule was withdrawn.") }
            moves.append((shift, receiver, schedule))
        }
        let names = try await Staff.names(of: [trade.agent, partner], in: transaction)
        for (shift, _, schedule) in moves {
            let before = try await WorkHistory(
                around: schedule, isPublished: true, agents: [trade.agent, partner], unit, in: transaction)
            guard before.shifts[shift.agent]?[shift.date] == shift,
                before.agenda.daysOff[shift.agent]?.contains(shift.date) != true
            else {
                throw Problem.conflict("The shift of \(shift.date) has changed since it was offered.")
            }
            guard
                before.agenda.overlays[shift.agent]?.contains(where: { $0.start < shift.end && shift.start < $0.end })
                    != true
            else {
                throw Problem.conflict("The shift of \(shift.date) has an appointment or time off in it.")
            }
            guard
                try await !ShiftStore(database: transaction).hasUnpublishedChanges(
                    in: schedule.id, of: [trade.agent, partner], during: shift.date - 1..<shift.date + 2)
            else {
                throw Problem.conflict(
                    "A planner has unpublished changes around \(shift.date). Try again once they are published.")
            }
            var after = before
            for move in moves { after.shifts[move.shift.agent]?[move.shift.date] = nil }
            for (shift, receiver, _) in moves {
                let own = (shift.date - 1...shift.date + 1).compactMap { after.shifts[receiver]?[$0] }
                guard !own.contains(where: { $0.date == shift.date || ($0.start < shift.end && shift.start < $0.end) }),
                    after.agenda.daysOff[receiver]?.contains(shift.date) != true,
                    after.agenda.overlays[receiver]?.contains(where: {
                        $0.category == .timeOff && $0.start < shift.end && shift.start < $0.end
                    }) != true
                else {
                    throw Problem.conflict(
                        "\(names[receiver] ?? receiver) has another shift or time off on \(shift.date).")
                }
                after.shifts[receiver, default: [:]][shift.date] = shift
            }
            for agent in [trade.agent, partner] {
                // A week that breaks a rule already must not be changed unseen either.
                let old = before.breaches(of: agent)
                let weeks = moves.map { $0.shift.date.startOfWeek(on: schedule.start.weekday) }
                let added = after.breaches(of: agent).filter {
                    !old.contains($0) || (weeks.contains($0.date) && WorkRules.Limit(rawValue: $0.rule) != nil)
                }.map {
                    "\(names[agent] ?? agent): \($0.text)"
                }
                breaches += added.filter { !breaches.contains($0) }
            }
        }
    }

    /// Returns the rules that the trade breaks.
    func objections(_ rules: ManagementUnit.Trading, abilities: [String: [Int]], now: Date) -> [String] {
        let shifts = moves.map(\.shift)
        let category = shifts.flatMap(\.activities).compactMap { unit.codes[$0.code] }.first {
            rules.reviewedCategories.contains($0.category)
        }
        let others: [String?] = [
            rules.sameGroups && abilities[trade.agent] != abilities[moves[0].to]
                ? "The agents serve different planning groups." : nil,
            rules.samePaidTime && trade.offered.paidMinutes(unit.codes) != trade.returned?.paidMinutes(unit.codes)
                ? "The shifts differ in paid time." : nil,
            shifts.contains { $0.start < now + 3_600 * Double(rules.hoursAhead) }
                ? "The notice is shorter than \(rules.hoursAhead) hours." : nil,
            category.map { "A shift includes \($0.name)." },
        ]
        return breaches + others.compactMap(\.self)
    }

    /// Changes the published shifts and the planner's draft alike, so that publishing again keeps the trade.
    func perform(in transaction: Transaction) async throws {
        for (shift, receiver, schedule) in moves {
            try await ShiftStore(database: transaction).delete(
                in: schedule.id, of: [shift.agent, receiver], on: shift.date)
            try await ScheduleStore(database: transaction).reviseBothVersions(schedule.id)
        }
        for (var shift, receiver, schedule) in moves {
            shift.agent = receiver
            for isPublished in [true, false] {
                try await ShiftStore(database: transaction).insert([shift], into: schedule.id, isPublished: isPublished)
            }
        }
    }
}
