import Alerts
import AppCore
import Database
import Foundation
import JSONDocuments
import Planning
import Reporting

struct ShiftTrade: APIModel {
    enum State: String, Choice {
        case offered, matched, approved, refused, cancelled, expired
    }

    static let rules = [
        "returned": FieldRule(note: "The partner's shift. Absent if the partner only takes the offered one."),
        "state": FieldRule(note: "A matched trade waits for a supervisor."),
        "reasons": FieldRule(note: "Why it was not approved automatically, or was refused."),
    ]

    let id: Int
    let agent: String
    let agentName: String
    var partner: String?
    let partnerName: String?
    let managementUnit: String
    let state: State
    let offered: Shift
    var returned: Shift?
    let note: String?
    let reasons: [String]
    let decidedBy: String?
    let createdAt: Date

    static func all(where condition: SQL, now: Date, in database: some SQLExecutor) async throws -> [Self] {
        try await database.query(
            """
            SELECT *, coalesce(returned, 'null') AS second, \(raw: ReportDimension.agent.label(of: "agent")) AS name, \(raw: ReportDimension.agent.label(of: "partner")) AS partner_name
            FROM shift_trades, LATERAL (SELECT CASE WHEN state IN ('offered', 'matched') AND starts_at <= \(now) THEN 'expired' ELSE state END AS status) AS current
            WHERE \(sql: condition)
            """
        ).map {
            try Self(
                id: $0.get("id"), agent: $0.get("agent"), agentName: $0.get("name"), partner: $0.optional("partner"),
                partnerName: $0.optional("partner_name"),
                managementUnit: $0.get("unit"), state: State(rawValue: $0.get("status")) ?? .offered,
                offered: $0.json("offered"), returned: $0.json("second"),
                note: $0.optional("note"), reasons: $0.json("reasons"), decidedBy: $0.optional("decided_by"),
                createdAt: $0.get("began"))
        }
    }
}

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
                let schedule = try await Schedule.published(
                    in: unit.id, during: shift.date..<shift.date + 1, transaction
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
            let isNear: SQL =
                "schedule = \(schedule.id) AND agent = ANY(\([trade.agent, partner])) AND \(sql: (shift.date - 1..<shift.date + 2).sql)"
            guard
                try await Shift.all(where: "\(sql: isNear) AND is_published", in: transaction)
                    == Shift.all(where: "\(sql: isNear) AND NOT is_published", in: transaction)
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
                let (old, weeks) = (
                    before.breaches(of: agent), moves.map { $0.shift.date.startOfWeek(on: schedule.start.weekday) }
                )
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
            try await transaction.query(
                "DELETE FROM shifts WHERE schedule = \(schedule.id) AND day = \(shift.date) AND agent = ANY(\([shift.agent, receiver]))"
            )
            try await transaction.query(
                "UPDATE schedules SET revision = revision + 1, published_revision = published_revision + (published_revision = revision)::int WHERE id = \(schedule.id)"
            )
        }
        for (var shift, receiver, schedule) in moves {
            shift.agent = receiver
            for isPublished in [true, false] {
                try await Shift.insert([shift], into: schedule.id, isPublished: isPublished, in: transaction)
            }
        }
    }
}
